// Which of several sets that hold is proposed. What an engineer would choose is model-labelled.

import fc from 'fast-check'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { FULL_BUDGET } from '../../../src/analysis/trials/budget.ts'
import { reviewTextOf } from '../../../src/tools/review/formats/documents.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { analyzeWithoutTables } from '../../support/advice.ts'
import { proposedValuesOf, smallQuestion } from '../../support/reviewedSystem.ts'
import { SHORT_TIMEOUTS } from '../../support/smallSystem.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import '../../support/smallReview.ts'
import '../../support/propertySeed.ts'
import { expect, test } from 'vitest'

const [DELIVERY, REQUEST] = ['delivery.timeout.ms', 'request.timeout.ms']
const RECORD_INTERVAL_MS = 1000

const fullReviewOf = (question) => perform(reviewOf({ ...question, budget: FULL_BUDGET }))

wholeRunTest('a deadline that we propose has a fifth of its length to spare in each failure', () => {
  const between = (min, max) => fc.integer({ min, max })
  const law = fc.property(between(10, 50), fc.constantFrom('java', 'librdkafka'), fc.nat(99), (lag, client, seed) => {
    const own = client === 'java' ? SHORT_TIMEOUTS : { 'message.timeout.ms': 8000 }
    const config = { ...own, 'replica.lag.time.max.ms': 1000 * lag }
    const review = fullReviewOf(smallQuestion(['follower-stalls'], config, { seed, client }))
    const [, failure] = review.variants[0].changes.failures
    expect(failure.status).toBe('holds')

    const proposed = proposedValuesOf(review)
    const tighter = { ...proposed, [DELIVERY]: 0.8 * proposed[DELIVERY] }
    // The outage counts from the last acknowledgment, and the first record that waits is sent up to one interval later.
    expect(failure.outcomes.outage.reading.value - RECORD_INTERVAL_MS).toBeLessThanOrEqual(tighter[DELIVERY])
    const proposals = [{ set: Object.entries(tighter).map(([key, value]) => `${key}=${value}`) }]
    const tighterReview = fullReviewOf(smallQuestion(['follower-stalls'], config, { seed, client, proposals }))
    expect(tighterReview.variants[0].changes.failures[1].status).toBe('holds')
  })
  // biome-ignore format: one line a case.
  const examples = [[30, 'java', 1], [11, 'librdkafka', 27]]
  fc.assert(law, { numRuns: 22, examples, endOnFailure: true })
})

const native = (timeout) => ({ 'message.timeout.ms': timeout, 'enable.idempotence': true })
const BOTH = ['broker-drops-packets', 'follower-stalls']
/** In a rare timing, a Java producer keeps reconnecting to the old leader. A longer backoff prevents that. */
const BACKOFF = 'reconnect.backoff.ms'

// The check's fix for a short deadline is to delete its line. That gives 120 s in Java, and 300 s in librdkafka.
wholeRunTest.each([
  ['ends the outage sooner', native(58_000), { client: 'librdkafka' }, { [REQUEST]: 10_000, [DELIVERY]: 300_000 }],
  [
    'needs no shorter request timeout once the deadline has its default',
    native(30_000),
    { client: 'librdkafka' },
    { [DELIVERY]: 300_000 },
  ],
  [
    'waits if the timeout is locked',
    native(58_000),
    { client: 'librdkafka', keep: [REQUEST] },
    { [DELIVERY]: 300_000 },
  ],
  [
    'gives a margin to a deadline that a shorter stall only just meets',
    { [REQUEST]: 5000, [DELIVERY]: 16_000 },
    { requirements: ['failed = 0', 'outage <= 20 s'] },
    {
      'replica.lag.time.max.ms': 10_000,
      [DELIVERY]: 20_000,
      [BACKOFF]: 250,
      'socket.connection.setup.timeout.ms': 5000,
    },
  ],
  [
    'leaves the brokers as they are',
    { [REQUEST]: 10_000, [DELIVERY]: 15_000 },
    {},
    { [DELIVERY]: 120_000, [BACKOFF]: 250 },
  ],
])('the proposal %s', (_, config, rest, values) => {
  expect(proposedValuesOf(fullReviewOf(smallQuestion(BOTH, config, rest)))).toEqual(values)
})

wholeRunTest('a poll interval of librdkafka is not shortened for the sake of the session', () => {
  const faults = [{ kind: 'crash', consumer: 1, at: 10_000 }]
  const world = { faults, workload: { rate: 1, partitions: 2, consumers: 2 } }
  const rest = { client: 'librdkafka', world, requirements: ['readGap <= 60 s', 'readGap <= 30 s with fault 1'] }
  const review = fullReviewOf(smallQuestion(['consumer-hangs'], { 'session.timeout.ms': 120_000 }, rest))
  expect(proposedValuesOf(review)).toEqual({ 'session.timeout.ms': 20_000, 'max.poll.interval.ms': 45_000 })
})

test('a document has a near miss that the changes remove, with the time that the longest outage leaves', () => {
  const rest = { client: 'librdkafka', proposals: [{ set: ['message.timeout.ms=90000'] }] }
  const review = perform(reviewOf(smallQuestion(['follower-stalls'], native(47_000), rest)))
  const [, { nearMiss, outcomes }] = review.variants[0].failures
  expect(nearMiss.margin).toBe(47_000 - outcomes.outage.reading.value)
  expect(reviewTextOf(review, { date: '', urlOf: () => undefined })).toContain('today: Near miss: message.timeout.ms')
})

wholeRunTest.each([
  [
    'groups',
    { kind: 'rolling restart', at: '10 s', downtime: '55 s', gap: '15 s' },
    { kafka: '3.9', config: { 'group.instance.id': 'per-consumer' } },
    { 'group.instance.id': 'none' },
  ],
  [
    'failover',
    { kind: 'pause', node: 0, at: '5 s', length: '24 s' },
    { kafka: '2.8' },
    { acks: 'all', 'enable.idempotence': 'true' },
  ],
])('the first advice in %s for %j', (lab, fault, variant, values) => {
  const world = { faults: [fault], workload: { partitions: 3, rate: 3 } }
  expect(
    analyzeWithoutTables({ lab, until: 'auto', world, variants: [variant] }).variants[0].changes[0].set,
  ).toMatchObject(values)
})
