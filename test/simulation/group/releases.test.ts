// The rules of single releases that no recording covers.

import { describe, expect, test } from 'vitest'
import { fieldOf, ruleOf, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { analyzeRun } from '../../../src/labs/groups/results/analysis.ts'
import {
  ADDED,
  ASSIGNED,
  COMMIT_FAILED,
  POLL_TIMEOUT,
  REMOVED,
  RESPONSE,
  REVOKED,
  SESSION,
} from '../../../src/simulation/group/trace/events.ts'
import { eventsOf, groupWorld, type Setup, traceOf } from './worlds.ts'

const timesOf = (setup: Setup, kind: number) => {
  const trace = traceOf(setup)
  return eventsOf(trace, kind).map((event) => [ruleOf(trace, event).id, Math.round(timeOf(trace, event) / 1000)])
}
const metricsOf = (setup: Setup) => analyzeRun(traceOf(setup), groupWorld(setup))

test.each([
  ['2.1.0', []],
  ['2.1.1', [['new-member-timeout', 315]]],
])('in %s, a new member that waits for a long batch has the removals %j', (kafka, removals) => {
  const faults = [
    ['slow batch', 1, 10_000, 410_000],
    ['start', 2, 15_000],
  ] as const
  const setup = { kafka, until: 420_000, faults, config: { maxPollInterval: 1_004_000 } }
  expect(timesOf(setup, REMOVED)).toEqual(removals)
  expect(
    timesOf(setup, ASSIGNED)
      .slice(2)
      .map(([, at]) => at),
  ).toEqual([410, 410, 410])
})

test.each([
  ['2.8.0', 'session-timeout'],
  ['2.8.1', 'rebalance-timeout'],
])('in %s, a member that sends no SyncGroup is removed by the %s', (kafka, rule) => {
  // The first consumer pauses after its JoinGroup, while the second one holds up the rebalance.
  const faults = [
    ['slow batch', 1, 9000, 17_000],
    ['start', 2, 10_000],
    ['pause', 0, 15_000],
  ] as const
  const [[first]] = timesOf({ kafka, faults, config: { maxPollInterval: 20_000 } }, REMOVED)
  expect(first).toBe(rule)
})

test.each([
  ['3.1', false],
  ['3.2.0', false],
  ['3.2.1', true],
  ['3.2.2', true],
  ['3.2', false],
])('in %s, an eager consumer processes a batch after its commit: %s', (kafka, processes) => {
  const config = { maxPollRecords: 20, maxPollInterval: 60_000 }
  const setup = { kafka, backlog: 1000, timePerRecord: 1000, faults: [['start', 2, 26_000]] as const, config }
  expect(timesOf(setup, REVOKED)[0][1]).toBe(processes ? 60 : 40)
  expect(metricsOf(setup).processedTwice > 0).toBe(processes)
})

test.each([
  ['0.10.2', 0, true],
  ['0.11', 0, false],
  ['4.4', 1000, true],
])('in %s with %i ms per record, heartbeats are late: %s', (kafka, timePerRecord, areLate) => {
  const trace = traceOf({ kafka, consumers: 1, timePerRecord, backlog: 1000, config: { maxPollRecords: 100 } })
  const times = eventsOf(trace, SESSION).map((event) => timeOf(trace, event))
  const longest = Math.max(...times.slice(2).map((at, n) => at - times[n + 1]))
  expect(longest > 3000).toBe(areLate)
  expect(longest).toBeLessThanOrEqual(3100)
})

test('commitSync() without a coordinator throws after each timeout, and the application polls again', () => {
  const setup = {
    consumers: 1,
    commitsSync: true,
    until: 200_000,
    faults: [['move coordinator', 0, 10_000, 170_000]] as const,
  }
  expect(timesOf(setup, COMMIT_FAILED)).toEqual([
    ['commit-timeout', 70],
    ['commit-timeout', 131],
  ])
})

test('a group that reads without a coordinator gains no lag in skipped time', () => {
  const { totals } = traceOf({ until: 7_200_000, faults: [['move coordinator', 0, 10_000]] })
  expect(totals.lag).toBeLessThanOrEqual(12)
})

test.each([
  ['0.11', 'eager', false, false],
  ['1.0', 'eager', false, true],
  ['4.4', 'cooperative', false, true],
  ['4.4', 'cooperative', true, false],
  ['4.4', 'consumer', false, false],
])(
  'in %s, %s, with commitSync() %s, a consumer reads the backlog of a long pause: %s',
  (kafka, protocol, commitsSync, reads) => {
    const config = { protocol, sessionTimeout: 10_000, autoCommitInterval: 500 }
    const { processedTwice } = metricsOf({
      kafka,
      commitsSync,
      timePerRecord: 0,
      faults: [['pause', 0, 10_000, 40_000]],
      config,
    })
    // 2 partitions get 300 records each during the pause.
    expect(Math.round(processedTwice / 100) * 100).toBe(reads ? 600 : 0)
  },
)

describe('with the consumer protocol and a poll interval of 10 s', () => {
  /** How long each seed takes to detect a slow batch, if it does. */
  const detectionsOf = (takes, heartbeatInterval, commitsSync = false) =>
    Array.from({ length: 30 }).flatMap((_, seed) => {
      const config = { protocol: 'consumer', maxPollInterval: 10_000, heartbeatInterval }
      const trace = traceOf({
        seed,
        until: 40_000,
        commitsSync,
        faults: [['slow batch', 0, 5000, 5000 + takes]],
        config,
      })
      return eventsOf(trace, POLL_TIMEOUT).map((event) => fieldOf(trace, event, 'since'))
    })

  test.each([
    [2000, 12],
    [15_000, 15],
  ])('a consumer with a heartbeat every %i ms leaves after 10 s to %i s', (interval, latest) => {
    const times = detectionsOf(25_000, interval)
    expect([times.length, Math.floor(Math.min(...times) / 1000), Math.ceil(Math.max(...times) / 1000)]).toEqual([
      30,
      10,
      latest,
    ])
  })

  test('a poll before the next heartbeat keeps the membership, but commitSync() ends it', () => {
    expect(detectionsOf(11_000, 5000).length).toBeLessThan(15)
    expect(detectionsOf(11_000, 5000, true)).toHaveLength(30)
  })
})

test('a static member that has missed a rebalance joins again with its member ID', () => {
  const faults = [
    ['cut link', 0, 9000, 25_000],
    ['start', 2, 10_000],
  ] as const
  const trace = traceOf({ isStatic: true, faults, config: { maxPollInterval: 10_000 } })
  expect(eventsOf(trace, RESPONSE, COMMIT_FAILED).map((event) => wordAt(trace, event, 'error'))).toContain(
    'ILLEGAL_GENERATION',
  )
  expect(eventsOf(trace, ADDED).filter((event) => timeOf(trace, event) >= 25_000)).toEqual([])
})
