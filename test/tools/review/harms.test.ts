// Laws: a failure says only what its runs show, and does not hold for a group that can never commit.

import { readSmallReview } from '../../support/smallBudget.ts'
import '../../support/smallReview.ts'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { harmsOf } from '../../../src/tools/review/shownFailures.ts'
import { buildReviewCell } from '../../../src/tools/review/words.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { smallSystem } from '../../support/smallSystem.ts'

function pausedSystem(kafka, cluster, seed = 1) {
  const file = smallSystem(['broker-pauses'], {
    seed,
    world: { faults: [], workload: { rate: 2, partitions: 1, replicas: 2, consumers: 1 } },
    variants: [{ kafka, config: { cluster } }],
    requirements: ['lost = 0', 'failed = 0'],
  })
  const review = perform(reviewOf({ ...readSmallReview(fromValue(file).scenario), isQuick: true }))
  return { review, failures: review.variants[0].failures }
}

const offsets = { 'offsets.topic.replication.factor': 1, 'broker.min.insync.replicas': 2 }

test('each failure names an offsets topic with fewer replicas than its minimum ISR, if the release refuses its writes', () => {
  for (const [kafka, isRefused] of [
    ['3.6', true],
    ['3.7', false],
  ])
    for (const { problems } of pausedSystem(kafka, offsets).failures)
      expect(problems.join().includes('every commit fails'), kafka).toBe(isRefused)
})

wholeRunTest('records fail until the run ends only if writes do not resume', () => {
  const law = fc.property(fc.integer({ min: 11_000, max: 20_000 }), fc.nat(99), (delivery, seed) => {
    const producer = { 'request.timeout.ms': 10_000, 'delivery.timeout.ms': delivery }
    const { review, failures } = pausedSystem('3.6', { ...offsets, ...producer, 'min.insync.replicas': 2 }, seed)
    const [, failure] = failures
    expect(failure.outcomes.failed.reading.value).toBeGreaterThan(0)
    expect(failure.outcomes.outage.reading.atLeast).toBeFalsy()
    const texts = [...harmsOf(review, failure).map(({ text }) => text), buildReviewCell(review, failure, 'failed').text]
    expect(texts.join()).not.toMatch(/until the run ends|unlimited/)
  })
  fc.assert(law, { numRuns: sampledRuns(3) })
})

test('a failure that misses a requirement by a rule names a risk, and no loss', () => {
  const { review, failures } = pausedSystem('3.9', { acks: '1' })
  const failure = { ...failures[1], outcomes: { lost: { ...failures[0].outcomes.lost, status: 'fails' } } }
  expect(harmsOf(review, failure)).toEqual([{ id: 'lost', text: 'Risk that records are lost' }])
})
