// Duplicate detection in the broker: which settings enable it, and how it handles retries.

import { describe, expect, test } from 'vitest'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { ProduceWorkload } from '../../../src/labs/shared/client/scenario/types.ts'
import { APPENDED, BATCH, CALLBACK, KNOWN_AGAIN } from '../../../src/simulation/client/trace/producerEvents.ts'
import { clientScenario, fault, type VariantSpec } from '../../support/client/scenario.ts'
import { eventTexts, traceOf } from '../../support/run.ts'

const SHORT = { 'request.timeout.ms': 1_000 }

function ran([kafka, config]: VariantSpec, faults: readonly Fault[], change: Partial<ProduceWorkload> = {}): Trace {
  const calls = [0, 100].map((at) => ({ at, what: 'send' }) as const)
  const workload: ProduceWorkload = { kind: 'produce', partitions: 1, topicKnown: true, calls, ...change }
  return traceOf(clientScenario(1, 8_000, [[kafka, { ...SHORT, ...config }]], { faults, workload }))
}

/** The number of batches that the broker appended, and the number of duplicates that it detected. */
const counts = (trace: Trace) => [APPENDED, KNOWN_AGAIN].map((kind) => eventTexts(trace, [kind]).length)

/** Longer than request.timeout.ms, so the second record's first attempt times out but is still written. */
const slow = [fault(1, 'pause', 50, 2_500)]

describe('what arrives twice', () => {
  // biome-ignore format: a case is one line.
  test.each<[name: string, asked: VariantSpec, expected: number[]]>([
    ['0.9 knows nothing of it: written as often as it is sent', ['0.9', { retries: 5 }], [4, 0]],
    ['2.7 as it comes: written twice', ['2.7'], [3, 0]],
    ['2.7 with enable.idempotence: known again', ['2.7', { 'enable.idempotence': 'true' }], [2, 1]],
    ['3.9 as it comes: known again', ['3.9'], [2, 1]],
    ['3.9 with acks=1, which switches it off', ['3.9', { acks: '1' }], [3, 0]],
    ['3.9 with six requests in flight, which switch it off', ['3.9', { 'max.in.flight.requests.per.connection': 6 }], [3, 0]],
    ['3.9 with enable.idempotence=false', ['3.9', { 'enable.idempotence': 'false' }], [3, 0]],
  ])('%s', (_, asked, expected) => {
    const trace = ran(asked, slow)
    expect(counts(trace)).toEqual(expected)
    expect(eventTexts(trace, [CALLBACK], 2).map((line) => line.split(' ').at(-1))).toEqual(['ok', 'ok'])
  })

  test('each partition has its own sequence, and only written batches are deduplicated', () => {
    const trace = ran(['3.9'], [{ ...fault(1, 'answer error', 50, 700), error: 'NOT_ENOUGH_REPLICAS' }])
    expect(counts(trace)).toEqual([2, 0])
  })
})

describe('batches that come back together', () => {
  const calls = [0, 100, 110, 120].map((at) => ({ at, what: 'send' }) as const)
  const drained = (asked: VariantSpec): string[] =>
    eventTexts(ran(asked, slow, { recordsPerBatch: 1, calls }), [BATCH], 3)
      .filter((line) => line.endsWith('RETRYING IN_FLIGHT'))
      .map((line) => line.split(' ').at(-3) ?? '')

  test.each<[name: string, asked: VariantSpec, expected: string[]]>([
    ['are sent again from the last one on', ['3.9', { 'enable.idempotence': 'false' }], ['3', '2', '1']],
    ['keep their order where the producer is idempotent', ['3.9'], ['1', '2', '3']],
  ])('%s', (_, asked, expected) => expect(drained(asked)).toEqual(expected))
})
