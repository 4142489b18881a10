// The words and colors of a result's bar after edits.

import { expect, test } from 'vitest'
import { resultLaneOf } from '../../../src/analysis/results/picture/resultLane.ts'
import { resultMarksOf } from '../../../src/analysis/results/picture/resultMarks.ts'
import { resultSoFar } from '../../../src/analysis/results/picture/resultSoFar.ts'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { fromLink, parse } from '../../../src/entry/library/index.ts'
import { writeLabel } from '../../support/lanes.ts'
import { runOf } from '../../support/run.ts'

const edited = (link, values) =>
  Object.entries(values).reduce(
    (scenario, [id, value]) => inputOf(scenario, id).set(scenario, [...scenario.variants.keys()], value),
    fromLink(link),
  )
const withFaultsUntil = (scenario, until) => ({
  ...scenario,
  world: { ...scenario.world, faults: scenario.world.faults.map((fault) => ({ ...fault, until })) },
})
const laneOf = (run, variant, id, was?) => resultLaneOf(run, variant, id, resultMarksOf(run, variant, id), was)

test('the end of a fault that does not move the result changes neither its label nor its colors', () => {
  const lasting = edited('#c1.cutoff.3', { latency: 100 })
  const [before, after] = [lasting, withFaultsUntil(lasting, 3000)].map((each) => laneOf(runOf(each), 0, 'leaderless'))
  expect(after.captions).toEqual(before.captions)
  expect(after.tracks[0].tone).toEqual(before.tracks[0].tone)
})

test('the fetch timeout has its own length, although a last response resets it after the crash', () => {
  const scenario = edited('#c1.break-kraft.1', { latency: 150, nodes: 5 })
  const run = runOf({
    ...scenario,
    world: { ...scenario.world, faults: [{ kind: 'stop', node: 0, at: 5000, on: true }] },
  })
  expect(laneOf(run, 0, 'leaderless').captions[0]).toContain(': 2 s fetch timeout, then')
})

test('a second gap has its cause', () => {
  const faults = [
    { kind: 'pause', node: 0, at: 5000, until: 45_000 },
    { kind: 'kill', node: 1, at: 60_000 },
  ]
  const scenario = parse({
    lab: 'failover',
    until: 80_000,
    world: { workload: { consumers: 1, coordinator: 3 }, faults },
  })
  const { tracks, labels } = laneOf(runOf(scenario), 0, 'readGap')
  expect(writeLabel(labels[tracks[1].label[0]])).toMatch(/^[\d.]+.s.* broker session timeout$/)
})

test('records that are read again make no second gap', () => {
  const run = runOf(edited('#c1.zone-fails.2', { 'session.timeout.ms': 10_000, latency: 20 }))
  const { readGap, outage, processedTwice } = run.readings[1]
  expect(processedTwice.value).toBeGreaterThan(0)
  expect(readGap.value).toBeGreaterThanOrEqual(outage.value)
  expect(laneOf(run, 1, 'readGap').tracks[1].label).toHaveLength(0)
})

test('the earlier result says that the record used to fail', () => {
  const before = fromLink('#c1.retries.3')
  expect(laneOf(runOf(withFaultsUntil(before, 70_000)), 1, 'slowest', runOf(before)).result.was.label).toBe(
    'used to fail after 120 s',
  )
})

test.each([0, 1])('variant %i: a wait for a setting has its color before it ends', (variant) => {
  const run = runOf(fromLink('#c1.frozen.1'))
  const result = resultMarksOf(run, variant, 'outage')
  const at = result.marks[0].from + 5000
  const { tracks } = resultSoFar(laneOf(run, variant, 'outage'), result, { run, variant, id: 'outage', at })
  expect(tones[tracks[0].tone.at(-1)]).toBe('setting')
})

test('a wait that outlasts the run has the color of the timer that would end it, but not its name', () => {
  const { tracks, captions } = laneOf(runOf({ ...fromLink('#c1.two-dead.1'), until: 50_000 }), 0, 'metadata')
  expect(tones[tracks[0].tone.at(-1)]).toBe('kernel')
  expect(captions.join()).not.toContain('timeout')
})
