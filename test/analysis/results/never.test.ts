// "Never" needs a run that outlasts each timer that could end the wait.

import { expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { runLengthNote } from '../../../src/analysis/results/notes/runLengthNote.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { reachesLimit } from '../../../src/base/runs/outcome.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { randomEditsOf, timedExamples } from '../../support/editedExamples.ts'
import { sampledInputs } from '../../support/sample.ts'
import reconnectRace from './cases/reconnect-race.json'

/** Returns whether the scenario has a wait that never ends. */
function expectNoEnd(scenario): boolean {
  const run = runScenario(scenario)
  const endless = run.readings.flatMap((readings, variant) =>
    Object.keys(readings).flatMap((id) =>
      readings[id]?.isEndless && labOf(scenario).measures[id].unit === 'ms' ? { id, variant } : [],
    ),
  )
  if (endless.length === 0) return false
  const long = runScenario({ ...scenario, until: Math.min(5 * run.until, limits.untilMs) }, { extend: false })
  if (reachesLimit(long)) return false
  for (const { id, variant } of endless) expect(long.readings[variant][id].atLeast, id).toBe(true)
  return true
}

const withoutRepairs = (scenario) =>
  withWorld(scenario, { faults: scenario.world.faults.map(({ until: _, ...fault }) => fault) })

conditionalLaws(
  'what never ends does not end in a run 5 times as long',
  { cases: 80, minimums: { never: 5 } },
  (scenario, applies) => {
    if (expectNoEnd(withoutRepairs(scenario))) applies('never')
  },
)

test.each(sampledInputs(timedExamples))(
  'what never ends after an edit of $id does not end in a longer run',
  (preset) => {
    for (const [, scenario] of randomEditsOf(preset, runScenario(preset.scenario).until)) expectNoEnd(scenario)
  },
)

test('a wait that the rebootstrap trigger ends after the run is a lower bound', () => {
  const run = runScenario(parse(reconnectRace))
  expect(run.until).toBe(270_000)
  expect(headlineText(headlineOf(run, [0]))).toMatch(/^Writes stop for at least 254\ss$/)
  expect(runLengthNote(run, [0])).toMatch(/Writes stop for 333\ss/)
})

test('a wait is a lower bound if the run that outlasts the timers would be too large', () => {
  const faults = [0, 1, 2].map((node) => ({ kind: 'kill', node, at: 5000 }))
  const scenario = parse({ lab: 'failover', until: 'auto', world: { faults } })
  const { readings, traces } = runScenario(scenario)
  expect(readings[0].outage.isEndless).toBe(true)
  const [{ outage }] = runScenario(scenario, { eventLimit: 2 * traces[0].eventCount }).readings
  expect([outage.atLeast, outage.isEndless]).toEqual([true, undefined])
})
