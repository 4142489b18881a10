// Grouping records that have the same history.

import { expect, test } from 'vitest'
import { type Rule, rules } from '../../../../src/base/core/trace/rules.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import {
  barSegmentsOf,
  groupTimeShares,
  MAX_RECORDS_FOR_EXACT_GROUPING,
  RunLifetimes,
} from '../../../../src/labs/client/requests/timeSpent/lifetimes.ts'
import { recordIntervalsOf } from '../../../../src/models/client/results/recordIntervals.ts'
import { HELD_BY_ORDER } from '../../../../src/models/client/trace/producerRules.ts'
import { muteAt50, producerScenario, send } from '../../../support/client/producer.ts'
import { run, runInputOf } from '../../../support/run.ts'

const traceOf = (scenario: Scenario) => run(runInputOf(scenario, 0)).trace

function livesOf(scenario: Scenario): RunLifetimes {
  const lifetimes = new RunLifetimes(traceOf(scenario))
  lifetimes.advance(Number.POSITIVE_INFINITY)
  return lifetimes
}

test('in a small run, only records with identical intervals are grouped', () => {
  const { groups, isDone } = livesOf(producerScenario({ calls: [send(0, { count: 3 }), send(50), send(99)] }))
  expect(isDone).toBe(true)
  expect(groups.map(({ records, total, least }) => [records, total, least])).toEqual([
    [[0, 1, 2], 6, 6],
    [[3, 4], 2, 2],
  ])
})

test('in a large run, the slowest record represents similar records', () => {
  const { groups, count } = livesOf(
    producerScenario({ calls: [send(0, { count: 2 * MAX_RECORDS_FOR_EXACT_GROUPING, every: 1 })], recordsPerBatch: 4 }),
  )
  expect(count).toBe(2 * MAX_RECORDS_FOR_EXACT_GROUPING)
  expect(groups.flatMap(({ records }) => records).sort((a, b) => a - b)).toEqual(
    Array.from({ length: count }, (_, i) => i),
  )
  expect(groups.length).toBeLessThan(20)
  for (const { total, least } of groups) expect(total).toBeGreaterThanOrEqual(least)
})

test('records with different outcomes are never grouped', () => {
  const { groups } = livesOf(
    producerScenario({ calls: [send(0, { count: 80, every: 10 })], faults: [{ ...muteAt50, at: 400 }] }),
  )
  expect(new Set(groups.map(({ outcome }) => outcome))).toEqual(new Set(['ok', 'TimeoutException']))
})

test('the shares of each lifetime add up to it, to the millisecond', () => {
  const { groups } = livesOf(
    producerScenario({ calls: [send(0, { count: 20, every: 7 })], faults: [muteAt50], topicKnown: false }),
  )
  for (const lifetimes of groups) {
    expect(groupTimeShares(lifetimes).reduce((sum, { total }) => sum + total, 0)).toBe(lifetimes.total)
    expect(lifetimes.intervals.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(lifetimes.total)
  }
})

test('records that share a batch keep their own intervals', () => {
  const calls = [{ at: 0, what: 'send', count: 45, every: 7 }] as const
  const asking = { partitions: 3, recordsPerBatch: 4, faults: [{ ...muteAt50, at: 100 }] }
  const slow = variant('', '3.9', { 'linger.ms': 30, 'delivery.timeout.ms': 40_000 })
  for (const topicKnown of [true, false]) {
    const scenario = producerScenario({ calls, ...asking, topicKnown, variants: [slow] })
    const trace = traceOf(scenario)
    for (const { record, intervals } of livesOf(scenario).groups)
      expect(intervals).toEqual(recordIntervalsOf(trace, record))
  }
})

test('many short intervals are merged into segments of the same total length', () => {
  const intervals = Array.from({ length: 500 }, (_, i) => ({ from: i * 10, to: i * 10 + 10, ...rest }))
  const long = [...intervals, { from: 5_000, to: 9_000, ...rest }]
  const segments = barSegmentsOf({
    records: [0],
    outcome: undefined,
    record: 0,
    total: 9_000,
    least: 9_000,
    intervals: long,
    row: -1,
  })
  expect(segments.length).toBeLessThan(100)
  expect(segments.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(9_000)
  expect(segments.reduce((sum, { parts }) => sum + parts, 0)).toBe(501)
  expect(segments.at(-1)).toMatchObject({ from: 5_000, parts: 1 })
})

const rest = { what: 'queued', rule: rules[HELD_BY_ORDER] as Rule, row: 1, batch: 0, attempt: 1 } as const

test('incremental processing gives the same result', () => {
  const scenario = producerScenario({ calls: [send(0, { count: 120, every: 3 })], faults: [muteAt50] })
  const trace = traceOf(scenario)
  const segments = new RunLifetimes(trace)
  for (let i = 0; i < 12; i++) {
    expect(segments.isDone).toBe(false)
    segments.advance(10)
  }
  expect(segments.isDone).toBe(true)
  expect(segments.groups).toEqual(livesOf(scenario).groups)
  expect(segments.groups[0]?.intervals).toEqual(recordIntervalsOf(trace, segments.groups[0]?.record ?? -1))
})
