// The bar of a wait and the timers below it tell the same thing, in generated scenarios and in edited examples.

import { expect, test } from 'vitest'
import { measuresBySeverity } from '../../../src/analysis/results/measures.ts'
import { pictureOf } from '../../../src/analysis/results/picture/picture.ts'
import { resultMarksOf } from '../../../src/analysis/results/picture/resultMarks.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isTimed } from '../../../src/analysis/results/waits/waitEnds.ts'
import { fromLink } from '../../../src/entry/library/index.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { randomEditsOf, timedExamples } from '../../support/editedExamples.ts'
import { variantsOf } from '../../support/pictures.ts'
import { reproductionOf } from '../../support/reproduction.ts'
import { sampledInputs } from '../../support/sample.ts'

/** Each part that has the name of a timeout, with the periods that the lane of that timeout draws. */
function* namedPartsIn(run) {
  const groups = variantsOf(run).map(({ group }) => group)
  for (const variant of groups.keys())
    for (const measure of measuresBySeverity(run)) {
      const parts = resultMarksOf(run, variant, measure).parts.filter((part) => isTimed(part) && part.timerId)
      if (parts.length === 0) continue
      const question = { measure, timers: parts.map(({ timerId }) => timerId) }
      const { lanes } = pictureOf(run, groups, { variants: [variant], question })[variant]
      for (const { to, timerId } of parts) {
        const { isInterval, periods } = lanes.find(({ timer }) => timer?.id === timerId).timer
        if (!isInterval) yield { to, periods, name: `variant ${variant}, ${measure}: ${timerId} at ${to} ms` }
      }
    }
}

/** A late check is a part of its own, so a part ends between the deadline and the check. */
const hasItsPeriod = ({ to, periods }): boolean =>
  periods.some(({ end, deadline, endedAt, isPale }) => end === 'expired' && !isPale && deadline <= to && to <= endedAt)

const withoutPeriod = (parts): string[] => parts.filter((part) => !hasItsPeriod(part)).map(({ name }) => name)

const LAW = 'each part with the name of a timeout ends with a strong, expired period of that timer'

conditionalLaws(LAW, { cases: 100, minimums: { named: 15 } }, (scenario, applies) => {
  const parts = [...namedPartsIn(runScenario(scenario))]
  if (parts.length > 0) applies('named')
  expect(withoutPeriod(parts)).toEqual([])
})

test.each(sampledInputs(timedExamples))(`$id and its edits: ${LAW}`, (preset) => {
  const first = runScenario(preset.scenario)
  for (const run of [first, ...randomEditsOf(preset, first.until).map(([, scenario]) => runScenario(scenario))])
    expect(withoutPeriod([...namedPartsIn(run)]), reproductionOf(run.scenario)).toEqual([])
})

test('an election timer of 0 ms gives its name to no part', () => {
  const scenario = fromLink(
    '#c1.e.spin.2&until=40000&nodes=5&faults=2&f1=append,1,3000&f2=pause,2,6000-14000&variants=2&v1.kafka=3.9.0&v1.controller.quorum.election.timeout.ms=10&title=.f2a6daab',
  )
  expect(withoutPeriod([...namedPartsIn(runScenario(scenario))])).toEqual([])
})
