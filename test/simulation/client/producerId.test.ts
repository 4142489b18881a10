// An idempotent producer's Sender: the wait for a producer ID, and what sequence numbers guarantee.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ms } from '../../../src/base/core/time.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  kindOf,
  ruleOf,
  type Trace,
  timeOf,
} from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { CLOSE, COMPLETED, POLL, SEND } from '../../../src/simulation/client/trace/events.ts'
import { APPENDED, CALLBACK, CLOSED, PRODUCER_ID } from '../../../src/simulation/client/trace/producerEvents.ts'
import { close, type ProducerOptions, producerOrder, send } from '../../support/client/producer.ts'
import { fault } from '../../support/client/scenario.ts'
import { eventTexts, run } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

function traceOf(options: ProducerOptions, isNew = false): Trace {
  const input = producerOrder({ until: 20_000, ...options, producer: { idempotent: true, ...options.producer } })
  return run({ ...input, world: { ...input.world, producer: { ...input.world.producer!, isNew } } }).trace
}

const allEvents = (trace: Trace): EventIndex[] => Array.from({ length: trace.eventCount }, (_, event) => event)
const eventsOf = (trace: Trace, kind: number): EventIndex[] =>
  allEvents(trace).filter((event) => kindOf(trace, event) === kind)
const timesOf = (trace: Trace, kind: number): number[] => eventsOf(trace, kind).map((event) => timeOf(trace, event))
const outcomes = (trace: Trace) => eventTexts(trace, [CALLBACK], 2).map((line) => line.split(' ').at(-1))

/** The batches in a partition's log. */
const logOf = (trace: Trace, partition = 0): number[] =>
  eventsOf(trace, APPENDED).flatMap((event) =>
    fieldOf(trace, event, 'partition') === partition ? fieldOf(trace, event, 'batch') : [],
  )

describe('the producer ID', () => {
  const deliveryTimeout = ms(3_000)

  test.each([
    ['a new idempotent producer', true, true, []],
    ['a running idempotent producer', false, true, ['TimeoutException']],
    ['a new producer without idempotence', true, false, ['TimeoutException']],
  ])('delivery.timeout.ms and %s', (_, isNew, idempotent, expected) => {
    const trace = traceOf({ faults: [fault(1, 'refuse')], producer: { idempotent, deliveryTimeout } }, isNew)
    expect(outcomes(trace)).toEqual(expected)
  })

  test('an overdue record expires when the ID arrives', () => {
    const trace = traceOf({ faults: [fault(1, 'refuse', 0, 5_000)], producer: { deliveryTimeout } }, true)
    expect(outcomes(trace)).toEqual(['TimeoutException'])
    expect(timesOf(trace, CALLBACK)).toEqual(timesOf(trace, PRODUCER_ID))
  })

  test('a forced close() does not interrupt the wait for a node', () => {
    const settings = { 'request.timeout.ms': 2_000 }
    const trace = traceOf({ settings, faults: [fault(1, 'black hole')], calls: [send(0), close(10, 0)] }, true)
    expect(timesOf(trace, CLOSED)).toEqual([2_101])
  })
})

describe('sequence numbers', () => {
  const batches = {
    recordsPerBatch: 1,
    calls: [send(0), send(200, { count: 3, every: 10, partition: 0 })],
    world: { service: 50 },
  }
  const failing = (error: NonNullable<Fault['error']>): Fault[] => [{ ...fault(1, 'answer error', 200, 205), error }]

  test.each<[string, ProducerOptions, number[]]>([
    ['later batches wait for a retry', { faults: failing('NOT_ENOUGH_REPLICAS') }, [0, 1, 2, 3]],
    [
      'without them, later batches go first',
      { faults: failing('NOT_ENOUGH_REPLICAS'), producer: { idempotent: false } },
      [0, 2, 3, 1],
    ],
    ['a new epoch closes the gap of a failed batch', { faults: failing('INVALID_TOPIC_EXCEPTION') }, [0, 2, 3]],
  ])('%s', (_, options, expected) => expect(logOf(traceOf({ ...batches, ...options }))).toEqual(expected))

  test.each([
    ['3.5', 'ok'],
    ['3.9', 'TimeoutException'],
  ])('in %s, the record after one that expired in its first attempt ends with %s', (kafka, expected) => {
    const trace = traceOf({
      kafka,
      settings: { 'request.timeout.ms': 1_000 },
      producer: { deliveryTimeout: ms(900) },
      faults: [fault(1, 'mute', 50, 500)],
      calls: [0, 100, 5_000, 10_000].map((at) => send(at)),
    })
    expect(outcomes(trace)).toEqual(['ok', 'TimeoutException', expected, 'ok'])
  })

  test('1 retry is in flight at a time', () => {
    const trace = traceOf({ ...batches, faults: failing('NOT_ENOUGH_REPLICAS') })
    const kinds = eventTexts(trace, [SEND, COMPLETED]).map((line) => line.split(' ')[1])
    expect(kinds.slice(-6)).toEqual(['SEND', 'COMPLETED', 'SEND', 'COMPLETED', 'SEND', 'COMPLETED'])
  })

  test.each(['3.1', '3.9'])('the busy loop of %s takes few events and notices a timeout immediately', (kafka) => {
    const faults = [...failing('NOT_ENOUGH_REPLICAS'), fault(1, 'mute', 300)]
    const trace = traceOf({ ...batches, kafka, partitions: 3, faults, until: 31_000 })
    const polls = eventsOf(trace, POLL)
    expect(polls.map((event) => ruleOf(trace, event).id)).toContain('wait-busy')
    expect(polls.length).toBeLessThan(200)
    const sentAt = timeOf(trace, armedByOf(trace, eventsOf(trace, CLOSE)[0]))
    expect(timesOf(trace, CLOSE)).toEqual([sentAt + 30_001])
  })
})

test('in any world, the log is in order, nothing is written before the ID, and the producer recovers', () => {
  const anyFault = fc
    .tuple(
      fc.integer({ min: 1, max: 2 }),
      fc.constantFrom('mute', 'black hole', 'refuse', 'stop', 'pause', 'answer error'),
      fc.integer({ min: 0, max: 15 }),
      fc.constantFrom(30, 400, 2_500),
    )
    .map(
      ([broker, kind, at, length]): Fault => ({
        ...fault(broker, kind, at * 70, at * 70 + length),
        ...(kind === 'answer error' && { error: 'NOT_ENOUGH_REPLICAS' }),
      }),
    )
  const anyWorld = fc.record({
    kafka: fc.constantFrom('2.7', '3.1', '3.6', '4.4'),
    isNew: fc.boolean(),
    topicKnown: fc.boolean(),
    faults: fc.array(anyFault, { minLength: 1, maxLength: 3 }),
    every: fc.constantFrom(10, 90, 300),
    backoff: fc.constantFrom(0, 100),
    retries: fc.constantFrom(1, 1_000),
  })
  const holds = fc.property(anyWorld, ({ isNew, every, backoff, retries, ...options }) => {
    const calls = [0, 1, 2].map((partition) => send(0, { partition, count: 6, every }))
    const trace = traceOf(
      {
        ...options,
        brokers: 2,
        partitions: 3,
        recordsPerBatch: 1,
        calls: [...calls, send(15_000, { partition: 0, count: 2, every: 2_500 })],
        settings: { 'request.timeout.ms': 500, 'retry.backoff.ms': backoff },
        producer: { retries, deliveryTimeout: ms(1_500) },
        world: { service: 20 },
      },
      isNew,
    )
    for (const log of [0, 1, 2].map((partition) => logOf(trace, partition)))
      expect(log).toEqual([...new Set(log)].sort((a, b) => a - b))
    expect(eventsOf(trace, PRODUCER_ID).map((event) => event < eventsOf(trace, APPENDED)[0])).toEqual(
      isNew ? [true] : [],
    )
    expect(allEvents(trace).filter((event) => causeOf(trace, event) >= event)).toEqual([])
    expect(outcomes(trace)).toHaveLength(20)
    // The record before the last can fail because of a gap in the sequence numbers. That bumps the epoch.
    expect(outcomes(trace).at(-1)).toBe('ok')
  })
  fc.assert(holds, { numRuns: sampledRuns(150) })
})
