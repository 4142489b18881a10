// A run lasts until its outcome is known.

import fc from 'fast-check'
import { assert, expect, test } from 'vitest'
import { runLengthNote } from '../../../src/analysis/results/notes/runLengthNote.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isSettled } from '../../../src/base/runs/outcome.ts'
import { toFile } from '../../../src/base/scenario/file/write.ts'
import { fromFile } from '../../../src/base/scenario/file.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { anyQuorumScenario } from '../../support/quorum/anyScenario.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const newScenario = (lab: string, world: object, more: object = {}): Scenario => {
  const read = fromFile(JSON.stringify({ lab, until: 'auto', world, ...more }))
  assert('scenario' in read, JSON.stringify(read))
  return read.scenario
}

const outage = (until?: string, more?: object) =>
  newScenario('requests', { faults: [{ kind: 'black hole', node: 0, at: 0, until }] }, more)

const overloaded = newScenario('groups', { nodes: 12, workload: { partitions: 48, timePerRecord: 800 } })

const noteOf = (scenario: Scenario) => runLengthNote(runScenario(scenario), [0])

test('an automatic run outlasts the fault and ends soon after the records arrive', () => {
  const run = runScenario(outage('25 s'))
  const [{ failed, pending, slowest }] = run.readings
  expect([failed.value, pending.value]).toEqual([0, 0])
  expect(slowest.value).toBeGreaterThan(25_000)
  expect(run.until).toBeGreaterThan(slowest.value)
  expect(run.until).toBeLessThan(1.5 * slowest.value)
  expect(runLengthNote(run, [0])).toBeUndefined()
})

test('a fault without an end is followed until the delivery timeout', () =>
  expect(runScenario(outage()).readings[0].slowest).toMatchObject({
    value: expect.closeTo(120_000, -2),
    severity: 'failure',
  }))

test('a late fault is included', () => {
  const run = runScenario(newScenario('quorum', { faults: [{ kind: 'stop', node: 0, at: '2 min' }] }))
  expect(run.readings[0].elections.value).toBeGreaterThan(0)
  expect(isSettled(run)).toBe(true)
})

test('a run that does not settle says so', () => {
  expect(noteOf(overloaded)).toBe('The result is still not final after 30 min: the lag keeps growing.')
  expect(runScenario(overloaded).readings[0].removals.value).toBeGreaterThan(0)
})

test('a fixed length is kept, and a longer run shows the open outcome', () => {
  const short = outage('25 s', { until: '10 s' })
  expect(runScenario(short).traces[0].until).toBe(10_000)
  expect(noteOf(short)).toMatch(
    /^The run ends at 10 s, before the faults are over\. A run of \d+ s shows the outcome\. .* is delivered after \d\d s/,
  )
  expect(noteOf(outage('25 s', { until: '60 s' }))).toBeUndefined()
})

test.each([
  ['Connections and Requests', anyClientScenario],
  ['quorum', anyQuorumScenario],
])('an automatic run equals a fixed one of its length: %s', (_, scenarios) => {
  const property = fc.property(scenarios, (scenario: Scenario) => {
    const automatic = runOf({ ...scenario, until: 'auto' }, 3000)
    const fixed = runOf({ ...scenario, until: automatic.until }, 3000)
    expect(fixed.traces.map(({ digest }) => digest)).toEqual(automatic.traces.map(({ digest }) => digest))
    expect(fixed.readings).toEqual(automatic.readings)
  })
  fc.assert(property, { numRuns: sampledRuns(25) })
})

test('links and files keep the automatic length', () => {
  expect(decode(encode(overloaded))).toEqual({ scenario: overloaded })
  expect(fromFile(toFile(overloaded))).toMatchObject({ scenario: { until: 'auto' } })
})
