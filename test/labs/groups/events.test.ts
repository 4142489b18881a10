import { describe, expect, test } from 'vitest'
import { type EventIndex, type Trace, timeOf } from '../../../src/base/core/trace/trace.ts'
import type { Value } from '../../../src/base/kafka/settings/types.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { events } from '../../../src/labs/groups/events/events.ts'
import { worldWithGroup } from '../../../src/labs/groups/scenario/presetParts.ts'
import type { GroupFaultKind } from '../../../src/simulation/group/input/world.ts'
import { causesOf, decidedBy } from '../../support/results.ts'
import { traceOf } from '../../support/run.ts'

type Settings = { readonly [key: string]: Value }

const consumerProtocol = { 'group.protocol': 'consumer' }
const shortPolls = { 'max.poll.interval.ms': 20_000 }

/** A fault of consumer 2 from 10 s to 100 s. */
const fault = (kind: GroupFaultKind): Fault => ({ kind, node: 1, at: 10_000, until: 100_000, on: true })
const newConsumer: Fault = { kind: 'start', node: 2, at: 20_000, on: true }
const eventsOf = (trace: Trace): EventIndex[] => [...Array(trace.eventCount).keys()]

function explain(kafka: string, group: Settings, ...faults: Fault[]) {
  const world = worldWithGroup(3, { partitions: 6, recordEvery: 1000 }, faults)
  const variants = [{ name: kafka, kafka, config: { group } }]
  const scenario: Scenario = { v: 1, lab: 'groups', title: '', seed: 1, until: 120_000, world, variants }
  const trace = traceOf(scenario)
  function find(text: string): number {
    const event = eventsOf(trace).findIndex((n) => timeOf(trace, n) > 0 && events.sentence(trace, n).includes(text))
    expect(event, text).toBeGreaterThan(0)
    return event
  }
  return {
    scenario,
    trace,
    find,
    decided: (text: string) => decidedBy(trace, find(text), scenario, 0),
    causes: (text: string) => causesOf(trace, find(text)).map((cause) => cause.text),
    timers: (at: number) =>
      trace.periods
        .filter(
          ({ timer, routine, armedAt, endedAt }) =>
            ['session', 'poll', 'rebalance'].includes(timer) && (routine?.from ?? armedAt) <= at && at < endedAt,
        )
        .map(({ timer, node, peer = node, deadline }) => ({ name: `${peer}: ${timer}`, deadline }))
        .sort((a, b) => a.deadline - b.deadline),
  }
}

test.each<[string, Settings]>([
  ['0.9', {}],
  ['2.3', { ...shortPolls, 'group.instance.id': 'per-consumer' }],
  ['3.9', { 'partition.assignment.strategy': 'CooperativeStickyAssignor', 'enable.auto.commit': false }],
  ['4.4', { ...shortPolls, ...consumerProtocol }],
])('every event of Kafka %s has a sentence', (kafka, settings) => {
  for (const kind of [
    'crash',
    'close',
    'close without leaving',
    'pause',
    'slow batch',
    'cut link',
    'slow link',
    'move coordinator',
  ] as const) {
    const { trace } = explain(kafka, settings, fault(kind), newConsumer)
    for (const sentence of new Set(eventsOf(trace).map((event) => events.sentence(trace, event)))) {
      expect(sentence).toMatch(/^(?!.*(undefined|NaN|Infinity|\bever))[A-Z].*\.$/)
    }
  }
})

test.each<[string, GroupFaultKind, string, string, Settings]>([
  ['2.8', 'crash', 'removes consumer 2', 'session.timeout.ms=10000', {}],
  ['4.4', 'crash', 'removes consumer 2', 'group.consumer.session.timeout.ms=45000', consumerProtocol],
  ['3.9', 'crash', 'learns that the group is rebalancing', 'heartbeat.interval.ms=3000', {}],
  ['0.9', 'slow batch', 'removes consumer 2', 'session.timeout.ms=30000', {}],
  ['3.9', 'slow batch', 'consumer poll timeout has expired', 'max.poll.interval.ms=20000', shortPolls],
  [
    '4.4',
    'slow batch',
    'poll timeout has expired',
    'max.poll.interval.ms=20000',
    { ...shortPolls, ...consumerProtocol },
  ],
])('in Kafka %s after a %s, "%s" is decided by %s', (kafka, kind, text, expected, settings) => {
  expect(explain(kafka, settings, fault(kind)).decided(text)).toBe(expected)
})

describe('the chain of causes', () => {
  test('leads from a new owner to the crash', () => {
    expect(explain('3.9', {}, fault('crash')).causes('is assigned').slice(-3)).toEqual([
      'A rebalance starts.',
      'The coordinator removes consumer 2 after 45 s without a heartbeat.',
      'Consumer 2 is killed.',
    ])
  })

  test('includes the batch that a rebalance waits for', () => {
    expect(explain('3.9', {}, fault('slow batch'), newConsumer).causes('All members have joined')).toContain(
      'Consumer 2 starts a batch of 3 records that takes 90 s.',
    )
  })
})

describe('the timers', () => {
  test('the session of a crashed consumer expires at its removal', () => {
    const { trace, find, timers } = explain('3.9', { 'auto.commit.interval.ms': 100 }, fault('crash'))
    const deadline = timeOf(trace, find('removes consumer 2'))
    expect(timers(deadline - 1)[0]).toMatchObject({ name: 'consumer 2: session', deadline })
    expect(timers(deadline).filter(({ name }) => name.startsWith('consumer 2'))).toEqual([])
  })

  test('a member that waits for a rebalance has no session timer', () => {
    const { timers } = explain('3.9', {}, fault('slow batch'), newConsumer)
    expect(timers(50_000).map(({ name }) => name)).toEqual([
      'consumer 2: session',
      'consumer 2: poll',
      'coordinator: rebalance',
    ])
    expect(timers(110_000).filter(({ name }) => !name.endsWith('poll'))).toHaveLength(3)
  })
})
