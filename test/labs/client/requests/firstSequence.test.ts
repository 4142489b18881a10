// A leader rejects the first batches of a burst, and the later ones reach its log first.

import { expect, test } from 'vitest'
import { run } from '../../../../src/entry/library/index.ts'
import { sampledRuns } from '../../../support/sample.ts'
import { dice, seeds } from '../../failover/random.ts'
import burst from './firstBatchRejected.json'

test('the first batch of a new producer is rejected until it expires', () => {
  const { failed, slowest } = run(burst).variants[0].measures
  expect(failed.value).toBe(16)
  expect(slowest.value).toBeGreaterThanOrEqual(120_000)
})

test.each(seeds(sampledRuns(30)))(
  'seed %i: an overtaken batch fails only from 2.5, and only without producer state',
  (seed) => {
    const { below, pick } = dice(seed)
    const [kafka, isLenient] = pick([
      ['2.3', false],
      ['2.4.1', false],
      ['2.5', true],
      ['3.9', true],
      ['4.4', true],
    ])
    const [newProducer, topicKnown, recordsPerBatch] = [pick([true, false]), pick([true, false]), 1 + below(20)]
    const batches = 3 + below(8)
    // The broker reads a request every 100 ms, so three arrive during the fault. For an unknown topic, the first of them
    // asks for metadata. Only a later batch can overtake the rejected ones.
    const rejectedBatches = topicKnown ? 3 : 2
    const isOvertaken = batches > rejectedBatches
    const calls = [{ what: 'partitionsFor' }, { what: 'send', at: 2000, count: recordsPerBatch * batches }]
    const { failed, duplicated, pending } = run({
      ...burst,
      seed,
      until: 20_000,
      world: {
        nodes: 1,
        service: 100,
        faults: [{ ...burst.world.faults[0], at: 0, until: 2250 }],
        workload: { partitions: 1, newProducer, topicKnown, recordsPerBatch, calls },
      },
      variants: [
        {
          kafka,
          config: { 'enable.idempotence': true, acks: 'all', 'request.timeout.ms': 2000, 'delivery.timeout.ms': 8000 },
        },
      ],
    }).variants[0].measures
    expect(failed.value > 0).toBe(isOvertaken && isLenient && (newProducer || !topicKnown))
    expect([duplicated.value, pending.value]).toEqual([0, 0])
  },
)
