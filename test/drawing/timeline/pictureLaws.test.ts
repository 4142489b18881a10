// Laws of the picture, for each example with each slider at both ends, and after seeded edits of sliders and faults.

import { expect, test } from 'vitest'
import { measuresBySeverity } from '../../../src/analysis/results/measures.ts'
import { pictureOf } from '../../../src/analysis/results/picture/picture.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { fromLink } from '../../../src/entry/library/index.ts'
import { pictureFor } from '../../support/drawnPicture.ts'
import { editsOf, timedExamples } from '../../support/editedExamples.ts'
import { flawsOfLanes, flawsOfResults, windows } from '../../support/pictureFlaws.ts'
import { reproductionOf } from '../../support/reproduction.ts'
import { sampledInputs } from '../../support/sample.ts'

/** The lane of state has a row for each voter or member, so only the same nodes give it the same height. */
const shapeOf = ({ groups }, hasSameNodes: boolean) =>
  windows.map(([, options]) => {
    const { left, groups: boxes } = layoutOf(groups, options)
    return groups.flatMap(({ lanes }, g) =>
      lanes.map(({ id, name }, l) =>
        id === 'state' && !hasSameNodes ? id : `${id} ${name} ${left} ${boxes[g].lanes[l].height}`,
      ),
    )
  })

const flawsOf = (picture, to: number): string[] => [
  ...flawsOfResults(picture),
  ...flawsOfLanes(picture.groups, { from: 0, to }),
]

test.each(sampledInputs(timedExamples))('$id keeps its lanes, its sums and its labels over edits', (preset) => {
  const first = pictureFor(preset.scenario)
  const { until } = first.run
  for (const variant of first.variants)
    expect(first.groups[variant].lanes.map(({ kind }) => kind).join(' ')).toMatch(
      /^result(( events)? timer){1,3} state$/,
    )
  const flaws = [...flawsOf(first, until), ...flawsOf(first, until / 2)]
  for (const [name, scenario] of editsOf(preset, until)) {
    const edited = pictureFor(scenario, first)
    // With fewer zones, a fault hits several replicas, and the lane of state gets a row for the ISR.
    const hasSameZones = scenario.world.workload?.zones === preset.scenario.world.workload?.zones
    const hasSameNodes = hasSameZones && scenario.world.nodes.length === preset.scenario.world.nodes.length
    // Without consumers, nothing is read. The page then asks another question.
    const hasMeasure = edited.run.readings.some((readings) => readings[first.question.measure])
    // A timer that does not run has no lane.
    const runsAllTimers = first.variants.every((variant) =>
      first.groups[variant].lanes.every(
        ({ timer }) =>
          !timer?.periods.length || edited.groups[variant].periods.some((period) => period.timer === timer.id),
      ),
    )
    if (hasMeasure && runsAllTimers)
      expect(shapeOf(edited, hasSameNodes), `${name}, ${reproductionOf(scenario)}`).toEqual(
        shapeOf(first, hasSameNodes),
      )
    // The axis stays during a gesture, and grows after it.
    for (const to of new Set([until, Math.max(until, edited.run.until)]))
      flaws.push(...flawsOf(edited, to).map((flaw) => `${name}: ${flaw}, ${reproductionOf(scenario)}`))
  }
  expect(flaws).toEqual([])
})

test('a long count with later events leaves room for the count before the edit', () => {
  const first = pictureFor(fromLink('#c1.far-apart.1'))
  const edited = fromLink('#c1.e.far-apart.1&f1=pause,1,2793-4204&v1.controller.quorum.fetch.timeout.ms=180.e96e8b43')
  expect(flawsOf(pictureFor(edited, first), first.run.until)).toEqual([])
})

test.each(sampledInputs(timedExamples))('$id can draw each of its measures', ({ scenario }) => {
  const { run, groups, variants } = pictureFor(scenario)
  const timers = run.model.timers(scenario, 0).map(({ id }) => id)
  const flaws = measuresBySeverity(run).flatMap((measure) => {
    const choice = { variants, question: { measure, timers } }
    const picture = { run, ...choice, groups: pictureOf(run, groups, choice) }
    return flawsOf(picture, run.until).map((flaw) => `${measure}: ${flaw}`)
  })
  expect(flaws).toEqual([])
})
