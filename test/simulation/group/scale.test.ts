// Large groups run for a day within a bounded amount of work.

import { expect, test } from 'vitest'
import { LIMIT } from '../../../src/base/core/trace/eventKinds.ts'
import { fieldOf, kindOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { simulateGroup } from '../../../src/simulation/group/standalone/group.ts'
import { ADDED, BATCH, REMOVED, SKIPPED } from '../../../src/simulation/group/trace/events.ts'
import { eventsOf, groupWorld, protocols, type Setup, traceOf } from './worlds.ts'

const HOUR = 3_600_000
const large: Setup = { consumers: 20, partitions: 200, until: 24 * HOUR }

test.each(protocols)('a day of 20 consumers and 200 partitions takes few steps: %s', (protocol) => {
  const simulation = simulateGroup(
    groupWorld({ ...large, config: { protocol }, faults: [['crash', 1, 12 * HOUR, 13 * HOUR]] }),
  )
  expect(simulation.advance(20_000)).toBe(true)
  const { trace } = simulation.finish()
  expect(trace).toMatchObject({ ended: 'until', until: 24 * HOUR })
  expect(trace.eventCount).toBeLessThan(5000)
  const [removedAt = 0, addedAt = 0] = eventsOf(trace, REMOVED, ADDED).map((event) => timeOf(trace, event))
  expect(removedAt - 12 * HOUR).toBeGreaterThanOrEqual(42_000)
  expect(removedAt - 12 * HOUR).toBeLessThanOrEqual(45_001)
  expect(addedAt).toBeCloseTo(13 * HOUR, -1)
})

test.each(protocols)('so does a day of 200 consumers and 1000 partitions: %s', (protocol) => {
  const faults = [['crash', 180, 12 * HOUR, 13 * HOUR]] as const
  const simulation = simulateGroup(
    groupWorld({ ...large, consumers: 200, partitions: 1000, config: { protocol }, faults }),
  )
  expect(simulation.advance(200_000)).toBe(true)
  expect(simulation.finish().trace).toMatchObject({ ended: 'until', until: 24 * HOUR })
})

test('a high latency takes few steps too', () => {
  const world = groupWorld({ ...large, latency: 500, faults: [['crash', 1, 12 * HOUR, 13 * HOUR]] })
  expect(simulateGroup(world).advance(20_000)).toBe(true)
})

test.each(protocols)('the poll timer and a batch of hours end on time: %s', (protocol) => {
  const trace = traceOf({ until: 24 * HOUR, config: { protocol }, faults: [['slow batch', 1, HOUR, 20 * HOUR]] })
  expect(eventsOf(trace, REMOVED).map((event) => timeOf(trace, event))).toEqual([expect.closeTo(HOUR + 300_000, -3)])
  expect(eventsOf(trace, ADDED).map((event) => timeOf(trace, event))).toEqual([expect.closeTo(20 * HOUR, -3)])
  expect(eventsOf(trace, SKIPPED)).toHaveLength(3)
})

test.each(protocols)('the backlog of a long outage is complete: %s', (protocol) => {
  const config = { protocol, maxPollRecords: Infinity, initialRebalanceDelay: 0 }
  const trace = traceOf({
    until: 24 * HOUR,
    consumers: 1,
    partitions: 1,
    config,
    faults: [['close', 0, HOUR, 2 * HOUR]],
  })
  expect(fieldOf(trace, eventsOf(trace, BATCH)[0] ?? 0, 'records')).toBeCloseTo(36_000, -1)
})

test('a run of 30 minutes is simulated in full', () => {
  expect(eventsOf(traceOf({ until: HOUR / 2, recordEvery: 10_000 }), SKIPPED)).toEqual([])
})

test.each<[string, string, Setup]>([
  ['endless rebalances', 'rows', { config: { maxPollInterval: 1 }, timePerRecord: 100 }],
  ['polls that write no events', 'steps', { config: { maxPollRecords: 1 }, recordEvery: 1 }],
])('%s end at the limit of %s, with an event that says so', (_, limit, setup) => {
  const trace = traceOf({ ...large, ...setup, eventLimit: 1000 })
  expect(trace.ended).toBe(limit)
  expect(kindOf(trace, trace.eventCount - 1)).toBe(LIMIT)
})
