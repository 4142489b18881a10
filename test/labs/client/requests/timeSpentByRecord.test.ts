// The intervals that make up a record's lifetime, and the columns they are computed from.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sharesOf } from '../../../../src/analysis/results/waits/wait.ts'
import { fieldOf, kindOf, type Trace, timeOf } from '../../../../src/base/core/trace/trace.ts'
import {
  recordIndexOf,
  recordLifetimeOf,
  recordOutcomeOf,
} from '../../../../src/labs/shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../../src/labs/shared/client/results/recordIntervals.ts'
import { asPart } from '../../../../src/labs/shared/client/results/recordTime.ts'
import { SEND } from '../../../../src/simulation/client/trace/events.ts'
import { close, flush, producerTrace, send } from '../../../support/client/producer.ts'
import { fault } from '../../../support/client/scenario.ts'
import { causesOf, sentence } from '../../../support/results.ts'
import { sampledRuns } from '../../../support/sample.ts'

/** A record's intervals, such as `0-2 connection latency`. Shows the setting instead of the rule if there is one. */
const textOf = (trace: Trace, record: number): string[] =>
  recordIntervalsOf(trace, record).map(
    ({ from, to, what, rule, collateralOf, behind }) =>
      `${from}-${to} ${what} ${rule.setting ?? rule.id}${collateralOf === undefined ? '' : ', collateral'}${behind === undefined ? '' : `, behind batch ${behind}`}`,
  )

const SHORT = { 'request.timeout.ms': 1_000 }

describe('what the time of a record is spent on', () => {
  // biome-ignore format: a case is one line.
  test.each<[string, Trace, number, readonly string[]]>([
    ['a healthy broker: the connection, and the way there and back', producerTrace({ kafka: '3.9', until: 100 }), 0,
      ['0-4 connection latency', '4-6 in flight latency']],
    ['linger.ms, and nothing else once the connection is up', producerTrace({ kafka: '3.9', until: 200, producer: { linger: 20 as never }, calls: [send(0), send(100)] }), 1,
      ['100-121 queued linger.ms', '121-123 in flight latency']],
    ['metadata first: max.block.ms bounds it', producerTrace({ kafka: '3.9', until: 100, topicKnown: false }), 0,
      ['0-6 metadata max.block.ms', '6-10 connection latency', '10-12 in flight latency']],
    ['0.8.2 and a mute broker: nothing ends the wait', producerTrace({ kafka: '0.8.2', until: 9_000, faults: [fault(1, 'mute', 50)], calls: [send(0), send(100)] }), 1,
      ['100-9000 in flight nothing-ends']],
    ['3.9 and a mute broker without retries: request.timeout.ms', producerTrace({ kafka: '3.9', settings: SHORT, until: 9_000, faults: [fault(1, 'mute', 50)], producer: { retries: 0 }, calls: [send(0), send(100)] }), 1,
      ['100-1101 in flight request.timeout.ms']],
    ['a refused leader: round trips and reconnect backoffs', producerTrace({ kafka: '2.6', settings: { 'reconnect.backoff.max.ms': 50 }, until: 110, faults: [fault(1, 'refuse')] }), 0,
      ['0-2 connection latency', '2-53 connection reconnect.backoff.ms', '53-55 connection latency', '55-106 connection reconnect.backoff.ms', '106-108 connection latency', '108-110 connection reconnect.backoff.ms']],
    ['a silent leader in 2.6: the kernel ends the attempt, and nobody else', producerTrace({ kafka: '2.6', until: 130_000, faults: [fault(1, 'black hole')] }), 0,
      ['0-120001 connection tcp_syn_retries']],
    ['a silent leader in 3.9: the setup timeout, and who looked late', producerTrace({ kafka: '3.9', until: 10_500, faults: [fault(1, 'black hole')] }), 0,
      ['0-10001 connection socket.connection.setup.timeout.ms', '10001-10052 connection reconnect.backoff.ms', '10052-10500 connection socket.connection.setup.timeout.ms']],
    ['one request in flight: the next batch waits for its turn', producerTrace({ kafka: '3.9', settings: { 'max.in.flight.requests.per.connection': 1 }, until: 300, faults: [fault(1, 'slow link', 50)], calls: [send(0), send(100), send(101)] }), 2,
      ['101-300 queued max.in.flight.requests.per.connection']],
    ['a slow broker: the world', producerTrace({ kafka: '3.9', until: 400, world: { service: 50 } }), 0,
      ['0-54 connection latency', '54-106 in flight service']],
  ])('%s', (_, trace, record, intervals) => expect(textOf(trace, record)).toEqual(intervals))

  test('a timeout cancels the newer requests on its connection', () => {
    const trace = producerTrace({
      kafka: '3.9',
      settings: SHORT,
      until: 4_000,
      faults: [fault(1, 'mute', 50)],
      producer: { retries: 0 },
      calls: [send(0), send(100), send(900), send(1_150)],
    })
    expect(textOf(trace, 2)).toEqual(['900-1150 in flight request.timeout.ms, collateral'])
    const [collateral] = recordIntervalsOf(trace, 2)
    if (collateral?.collateralOf === undefined) throw new Error('nothing took it down')
    expect(kindOf(trace, collateral.collateralOf)).toBe(SEND)
    expect(timeOf(trace, collateral.collateralOf)).toBe(100)
    expect(recordIntervalsOf(trace, 1)[0]?.collateralOf).toBeUndefined()
  })

  test('queued batches share the wait of the first batch of their partition', () => {
    const trace = producerTrace({
      kafka: '3.9',
      until: 5_000,
      faults: [fault(1, 'black hole')],
      recordsPerBatch: 1,
      calls: [send(0, { count: 3 })],
    })
    expect(textOf(trace, 2)).toEqual(['0-5000 connection socket.connection.setup.timeout.ms, behind batch 0'])
  })

  test('if close() interrupts the API versions request, the wait counts for the timeout that would end it', () => {
    const trace = producerTrace({ kafka: '2.4', until: 400, calls: [send(0), close(2, 0)] })
    expect(textOf(trace, 0)).toEqual(['0-2 connection request.timeout.ms'])
  })

  test('a broker slower than request.timeout.ms has written what it is sent again', () => {
    const trace = producerTrace({
      kafka: '3.9',
      settings: SHORT,
      until: 6_000,
      faults: [fault(1, 'pause', 50, 1_500)],
      calls: [send(0), send(100)],
    })
    const { copies, batch } = recordIndexOf(trace)
    expect(copies[batch[1] ?? 0]).toBeGreaterThan(1)
  })
})

const releases = [
  '0.8.2',
  'kip-19-draft',
  '0.9',
  '1.1',
  '2.0',
  '2.1',
  '2.4',
  '2.6',
  '2.7',
  '3.4',
  '3.9',
  '4.4',
] as const
const kinds = ['black hole', 'pause', 'mute', 'cut link', 'slow link', 'lose message', 'stop', 'refuse'] as const

/** An arbitrary producer in a small scenario with faults. */
const troubles = fc.record({
  kafka: fc.constantFrom(...releases),
  brokers: fc.integer({ min: 1, max: 3 }),
  partitions: fc.integer({ min: 1, max: 4 }),
  perBatch: fc.constantFrom(1, 2, 5, Number.POSITIVE_INFINITY),
  inFlight: fc.constantFrom(1, 2, 5),
  requestTimeout: fc.integer({ min: 1, max: 3_000 }),
  known: fc.boolean(),
  retries: fc.constantFrom(0, 1, 3, 2_147_483_647),
  linger: fc.constantFrom(0, 5, 200),
  deliveryTimeout: fc.integer({ min: 1, max: 8_000 }),
  maxBlock: fc.integer({ min: 0, max: 5_000 }),
  faults: fc.array(
    fc.record({
      broker: fc.integer({ min: 1, max: 3 }),
      kind: fc.constantFrom(...kinds),
      from: fc.nat({ max: 4_000 }),
      lasts: fc.integer({ min: 1, max: 6_000 }),
    }),
    { maxLength: 4 },
  ),
  sends: fc.array(
    fc.tuple(fc.nat({ max: 6_000 }), fc.integer({ min: 1, max: 6 }), fc.constantFrom(0, 3, 200), fc.nat({ max: 3 })),
    { minLength: 1, maxLength: 5 },
  ),
  flushAt: fc.option(fc.nat({ max: 6_000 }), { nil: undefined }),
  closeAt: fc.option(fc.tuple(fc.nat({ max: 8_000 }), fc.constantFrom(0, 500, undefined)), { nil: undefined }),
})

function troubled(of: typeof troubles extends fc.Arbitrary<infer T> ? T : never): Trace {
  const requests = of.kafka === '0.8.2' ? {} : { 'request.timeout.ms': of.requestTimeout }
  const settings = { ...requests, 'max.in.flight.requests.per.connection': of.inFlight }
  const sends = of.sends.map(([from, count, every, to]) => send(from, { count, every, partition: to % of.partitions }))
  return producerTrace({
    kafka: of.kafka,
    settings,
    brokers: of.brokers,
    until: 10_000,
    world: { jitter: true },
    faults: of.faults.map(({ broker, kind, from, lasts }) => ({ ...fault(broker, kind, from, from + lasts) })),
    partitions: of.partitions,
    recordsPerBatch: of.perBatch,
    topicKnown: of.known,
    producer: {
      retries: of.retries,
      linger: of.linger as never,
      deliveryTimeout: of.deliveryTimeout as never,
      maxBlock: of.maxBlock as never,
    },
    calls: [
      ...sends,
      ...(of.flushAt === undefined ? [] : [flush(of.flushAt)]),
      ...(of.closeAt === undefined ? [] : [close(...of.closeAt)]),
    ],
  })
}

/** Checks a property on the runs of many producers. */
const always = (law: (trace: Trace) => void, runs = 40): void =>
  fc.assert(
    fc.property(troubles, (notice) => law(troubled(notice))),
    { numRuns: sampledRuns(runs) },
  )

describe('with any faults', () => {
  test('the intervals of a record are contiguous and add up to its lifetime', () => {
    always((trace) => {
      for (let record = 0; record < recordIndexOf(trace).count; record++) {
        const { from, to } = recordLifetimeOf(trace, record)
        let end = from
        for (const interval of recordIntervalsOf(trace, record)) {
          expect(interval.from).toBe(end)
          expect(interval.to).toBeGreaterThan(end)
          end = interval.to
        }
        expect(end).toBe(to)
        expect(sharesOf(recordIntervalsOf(trace, record).map(asPart)).reduce((sum, { total }) => sum + total, 0)).toBe(
          to - from,
        )
      }
    })
  })

  test('each interval has a rule and an event', () => {
    always((trace) => {
      for (let record = 0; record < recordIndexOf(trace).count; record++)
        for (const { event, rule, collateralOf, attempt } of recordIntervalsOf(trace, record)) {
          expect(event).toBeGreaterThanOrEqual(0)
          expect(event).toBeLessThan(trace.eventCount)
          expect(rule.id).not.toBe('none')
          expect(attempt).toBeGreaterThanOrEqual(0)
          if (collateralOf !== undefined) expect(kindOf(trace, collateralOf)).toBe(SEND)
        }
    })
  })

  test('every event has a sentence and a chain of causes', () => {
    always((trace) => {
      for (let event = 0; event < trace.eventCount; event += 1 + Math.floor(trace.eventCount / 80)) {
        expect(sentence(trace, event)).toMatch(/^[A-Zbcfls].*[^.]\.$/)
        expect(sentence(trace, event)).not.toMatch(/undefined|NaN|Infinity|-1/)
        for (const { text } of causesOf(trace, event)) expect(text).not.toMatch(/undefined|NaN|Infinity/)
      }
    }, 20)
  })

  test('every record ends once, or is open at the end of the run', () => {
    always((trace) => {
      const { count, ended, batch, appended } = recordIndexOf(trace)
      for (let record = 0; record < count; record++) {
        expect(ended[record] === -1).toBe(recordOutcomeOf(trace, record) === undefined)
        expect(batch[record] === -1).toBe(appended[record] === -1)
        if ((ended[record] ?? -1) >= 0) expect(fieldOf(trace, ended[record] as number, 'record')).toBe(record)
      }
    })
  })
})
