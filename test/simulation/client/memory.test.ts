// send() and buffer.memory: which calls block, for how long, with what outcome, and when a batch releases its memory.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { kindOf, type Trace, wordAt } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { recordIndexOf, recordLifetimeOf } from '../../../src/labs/shared/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../src/labs/shared/client/results/recordIntervals.ts'
import type { ProduceCall, ProduceWorkload } from '../../../src/labs/shared/client/scenario/types.ts'
import {
  APPEND,
  AWAITS_MEMORY,
  BATCH,
  CALLBACK,
  CLOSED,
  FREED,
  THREW,
} from '../../../src/simulation/client/trace/producerEvents.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { sentence } from '../../support/results.ts'
import { eventTexts, traceOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

/** Batches of 1000 bytes and records of 900 bytes, so a batch holds 1 record. */
const SMALL = { 'batch.size': 1_000, 'buffer.memory': 2_000 }

type Sent = { readonly faults?: readonly Fault[]; readonly calls: readonly ProduceCall[] } & Partial<ProduceWorkload>

function ran([kafka, config]: VariantSpec, until: number, { faults = [], calls, ...topic }: Sent): Trace {
  const workload: ProduceWorkload = {
    kind: 'produce',
    partitions: 1,
    topicKnown: true,
    recordSize: 900,
    ...topic,
    calls,
  }
  return traceOf(
    clientScenario(1, until, [[kafka, { ...SMALL, ...config }]], { faults, workload, selectOvershootMs: 0 }),
  )
}

const send = (at: number, count = 1): ProduceCall => ({ at, what: 'send', ...(count > 1 && { count }) })

/** The time, record and outcome of each completion. */
const came = (trace: Trace): string[] =>
  eventTexts(trace, [CALLBACK, THREW], 2).map((line) => line.replace(' CALLBACK caller', '').replace(' caller', ''))

/** When each record was appended to a batch, such as `5 record 2`. */
const appends = (trace: Trace): string[] =>
  eventTexts(trace, [APPEND], 1).map((line) => line.replace(/ APPEND .* (\d+)$/, ' record $1'))

const mute = [fault(1, 'mute', 50)]

describe('what a send() gets that finds no memory', () => {
  // The first record opens the connection. Then the broker stops responding, and the next 2 records fill the buffer.
  const calls = [send(0), send(100, 2), send(200)]
  const short = { 'max.block.ms': 400 }

  // biome-ignore format: a case is one line.
  test.each<[name: string, asked: VariantSpec, expected: string[]]>([
    ['0.8.2 waits for ever', ['0.8.2'], []],
    ['unless block.on.buffer.full is false: it throws at once', ['0.8.2', { 'block.on.buffer.full': 'false' }], ['200 THREW 3 BufferExhaustedException']],
    ['0.9 waits for max.block.ms: TimeoutException', ['0.9', short], ['600 3 TimeoutException']],
    ['there block.on.buffer.full takes the bound away', ['0.9', { ...short, 'block.on.buffer.full': 'true' }], []],
    ['1.1: the same', ['1.1', short], ['600 3 TimeoutException']],
    ['2.5: the same', ['2.5', short], ['600 3 TimeoutException']],
    ['2.6: BufferExhaustedException', ['2.6', short], ['600 3 BufferExhaustedException']],
    ['4.4: the same', ['4.4', short], ['600 3 BufferExhaustedException']],
    ['max.block.ms of 0 does not wait', ['3.9', { 'max.block.ms': 0 }], ['200 3 BufferExhaustedException']],
  ])('%s', (_, asked, expected) => {
    const trace = ran(asked, 5_000, { faults: mute, calls })
    expect(came(trace).filter((line) => / 3 /.test(line))).toEqual(expected)
    expect(recordIntervalsOf(trace, 3).map(({ what }) => what)).toEqual(expected[0]?.startsWith('200') ? [] : ['memory'])
  })

  test.each<[name: string, config: NonNullable<VariantSpec[1]>, recordSize: number, expected: string]>([
    ['a batch that is more than all memory throws', { 'batch.size': 3_000 }, 900, '0 THREW 0 IllegalArgumentException'],
    ['a record that is more than all memory fails', {}, 1_940, '0 0 RecordTooLargeException'],
  ])('%s', (_, config, recordSize, expected) =>
    expect(came(ran(['3.9', config], 100, { recordSize, calls: [send(0)] }))).toEqual([expected]),
  )
})

describe('where the budget goes', () => {
  test('what waiting for metadata leaves of max.block.ms is left for memory', () => {
    const trace = ran(['3.9', { 'max.block.ms': 1_000 }], 3_000, {
      topicKnown: false,
      faults: [{ ...fault(1, 'mute', 0), answers: 'all but PRODUCE' }],
      calls: [send(0, 3)],
    })
    expect(came(trace)).toEqual(['1000 2 BufferExhaustedException'])
    const life = recordIntervalsOf(trace, 2)
    expect(life.map(({ what, rule }) => [what, rule.setting])).toEqual([
      ['metadata', 'max.block.ms'],
      ['memory', 'max.block.ms'],
    ])
    expect(life.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(1_000)
  })

  test('it says who holds the memory, and how many wait before', () => {
    const trace = ran(['3.9'], 300, { faults: mute, calls: [send(0), send(100, 2), send(200, 2)] })
    const events = Array.from({ length: trace.eventCount }, (_, event) => event).filter(
      (event) => kindOf(trace, event) === AWAITS_MEMORY,
    )
    expect(events.map((event) => sentence(trace, event).replace(/\u202f/g, ' '))).toEqual([
      'send() of record 3 blocks for up to 60 s (max.block.ms). It needs 1000 bytes of buffer.memory, and the buffer has 0 free. Batch 1 is the oldest batch that still holds memory.',
      'send() of record 4 blocks for up to 60 s (max.block.ms). It needs 1000 bytes of buffer.memory, and the buffer has 0 free. 1 earlier call is waiting. Batch 1 is the oldest batch that still holds memory.',
    ])
  })
})

describe('when memory comes back', () => {
  test('a completed batch gives it to the send() that has waited longest', () => {
    const trace = ran(['3.9'], 100, { calls: [send(0, 4)] })
    const [first, second, third, fourth] = appends(trace).map((line) => Number(line.split(' ')[0]))
    expect([first, second]).toEqual([0, 0])
    expect(third).toBeGreaterThan(0)
    expect(fourth).toBeGreaterThanOrEqual(third ?? 0)
    expect(appends(trace).map((line) => line.split(' ')[2])).toEqual(['0', '1', '2', '3'])
    expect(came(trace).map((line) => line.split(' ').slice(1).join(' '))).toEqual(['0 ok', '1 ok', '2 ok', '3 ok'])
  })

  test('a retry keeps it', () => {
    const error: Fault = { ...fault(1, 'answer error', 50, 700), error: 'NOT_ENOUGH_REPLICAS' }
    const trace = ran(['3.9'], 2_000, { faults: [error], calls: [send(0), send(100, 2), send(200)] })
    const retried = eventTexts(trace, [BATCH], 3).filter((line) => line.endsWith('RETRYING'))
    expect(retried.length).toBeGreaterThan(2)
    const [freed] = eventTexts(trace, [FREED], 1)
    expect(Number(freed?.split(' ')[0])).toBeGreaterThan(700)
  })

  const expires = { 'delivery.timeout.ms': 1_500, 'request.timeout.ms': 1_500, retries: 0 }
  const inFlight = (kafka: string) =>
    ran([kafka, { ...expires, 'max.block.ms': 10_000 }], 6_000, {
      faults: mute,
      calls: [send(0), send(100, 2), send(200)],
    })

  test.each<[name: string, kafka: string, sameInstant: boolean]>([
    ['2.1: one that expires in flight gives it back at once', '2.1', true],
    ['3.8: still so', '3.8', true],
    ['3.9.2 (KAFKA-19012): when its request is over', '3.9', false],
    ['4.4: the same', '4.4', false],
  ])('%s', (_, kafka, sameInstant) => {
    const trace = inFlight(kafka)
    const at = (line: string | undefined) => Number(line?.split(' ')[0])
    const failed = at(came(trace).find((line) => line.endsWith('1 TimeoutException')))
    const freed = at(eventTexts(trace, [FREED], 1)[0])
    expect(failed).toBe(1_600)
    if (sameInstant) expect(freed).toBe(failed)
    else expect(freed).toBeGreaterThan(failed)
  })
})

describe('close() while a send() waits for memory', () => {
  const closed = (kafka: string) =>
    ran([kafka, { 'max.block.ms': 2_000 }], 4_000, {
      faults: mute,
      calls: [send(0), send(100, 2), send(200), { at: 300, what: 'close', timeout: 500 }],
    })

  test.each<[name: string, kafka: string, expected: string]>([
    ['2.5: it throws at once', '2.5', '300 THREW 3 KafkaException'],
    ['2.4.1: the same', '2.4.1', '300 THREW 3 KafkaException'],
    ['2.4.0: when a batch is done, and that is by force', '2.4.0', '800 THREW 3 KafkaException'],
    ['1.1: the same, by another name', '1.1', '800 THREW 3 IllegalStateException'],
  ])('%s', (_, kafka, expected) => {
    const trace = closed(kafka)
    expect(came(trace).filter((line) => / 3 /.test(line))).toEqual([expected])
    expect(eventTexts(trace, [CLOSED])).toHaveLength(1)
  })
})

describe('batches', () => {
  test.each<[name: string, recordSize: number, batchSize: number, sizes: number[]]>([
    ['hold as many records as fit beside their header', 300, 1_000, [3, 3, 1]],
    ['hold the one record that is larger', 1_200, 1_000, [1, 1, 1, 1, 1, 1, 1]],
    ['of 0 bytes hold one record', 300, 0, [1, 1, 1, 1, 1, 1, 1]],
  ])('%s', (_, recordSize, batchSize, sizes) => {
    const memory = { 'batch.size': batchSize, 'buffer.memory': 100_000, 'linger.ms': 50 }
    const trace = ran(['3.9', memory], 300, { recordSize, calls: [send(0, 7)] })
    expect([...recordIndexOf(trace).size]).toEqual(sizes)
  })

  test('do not linger while somebody waits for their memory', () => {
    const linger = { 'linger.ms': 5_000, 'max.block.ms': 60_000 }
    const trace = ran(['3.9', linger], 10_000, { partitions: 3, calls: [{ at: 0, what: 'send', count: 3 }] })
    const ends = came(trace).map((line) => Number(line.split(' ')[0]))
    expect(Math.min(...ends)).toBeLessThan(5_000)
  })
})

test('the intervals of each record are contiguous, and memory use never exceeds buffer.memory', () => {
  const kafka = fc.constantFrom('0.8.2', '0.9', '1.1', '2.1', '2.5', '3.8', '3.9', '4.4')
  const calls = fc.array(fc.record({ at: fc.nat({ max: 3_000 }), count: fc.integer({ min: 1, max: 6 }) }), {
    minLength: 1,
    maxLength: 6,
  })
  const world = fc.record({
    kafka,
    calls,
    memory: fc.integer({ min: 0, max: 4_000 }),
    recordSize: fc.integer({ min: 1, max: 1_500 }),
    block: fc.nat({ max: 2_000 }),
    mute: fc.nat({ max: 3_000 }),
    topicKnown: fc.boolean(),
    close: fc.option(fc.nat({ max: 4_000 }), { nil: undefined }),
  })
  fc.assert(
    fc.property(world, ({ kafka, calls, memory, recordSize, block, mute, topicKnown, close }) => {
      const config = {
        'buffer.memory': memory,
        ...(kafka === '0.8.2' ? { 'metadata.fetch.timeout.ms': block + 1 } : { 'max.block.ms': block }),
        ...(kafka >= '0.9' && { 'request.timeout.ms': 700 }),
      }
      const trace = ran([kafka, config], 6_000, {
        partitions: 2,
        recordSize,
        topicKnown,
        faults: [fault(1, 'mute', mute, mute + 1_000)],
        calls: [
          ...calls.map(({ at, count }) => ({ at, what: 'send' as const, count })),
          ...(close === undefined ? [] : [{ at: close, what: 'close' as const, timeout: 300 }]),
        ],
      })
      for (let record = 0; record < recordIndexOf(trace).count; record++) {
        const { from, to } = recordLifetimeOf(trace, record)
        const life = recordIntervalsOf(trace, record)
        expect(life.reduce((at, interval) => (interval.from === at ? interval.to : Number.NaN), from)).toBe(to)
      }
      expect(mostTaken(trace, recordSize)).toBeLessThanOrEqual(memory)
    }),
    { numRuns: sampledRuns(150) },
  )
})

/** The peak memory used by incomplete batches. */
function mostTaken(trace: Trace, recordSize: number): number {
  let open = 0
  let most = 0
  for (let event = 0; event < trace.eventCount; event++) {
    if (kindOf(trace, event) !== BATCH) continue
    if (wordAt(trace, event, 'from') === 'ABSENT') most = Math.max(most, ++open)
    if (['SUCCEEDED', 'FAILED', 'ABORTED'].includes(wordAt(trace, event, 'to'))) open--
  }
  return most * Math.max(SMALL['batch.size'], recordSize)
}
