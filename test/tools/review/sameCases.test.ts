// Laws: both sides of an arrow, a cost and a picture have the same cases.

import fc from 'fast-check'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { keyOfCase } from '../../../src/analysis/trials/cases.ts'
import { groupBy } from '../../../src/base/core/groupBy.ts'
import { FailureComparison } from '../../../src/tools/review/failureComparison.ts'
import { bandOf, drawnCaseOf, drawnFailuresOf } from '../../../src/tools/review/failurePicture.ts'
import { resultsTable } from '../../../src/tools/review/formats/tables.ts'
import { withProposal } from '../../../src/tools/review/proposal.ts'
import { ReviewWork, reviewOf } from '../../../src/tools/review/review.ts'
import { runBand } from '../../../src/tools/review/runBand.ts'
import { hasArrow } from '../../../src/tools/review/shownFailures.ts'
import { Today } from '../../../src/tools/review/today.ts'
import { buildReviewCell } from '../../../src/tools/review/words.ts'
import { smallQuestion } from '../../support/reviewedSystem.ts'
import { sampledRuns } from '../../support/sample.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { SHORT_TIMEOUTS } from '../../support/smallSystem.ts'
import '../../support/smallReview.ts'
import '../../support/propertySeed.ts'
import { describe, expect, test } from 'vitest'

const proposing = (...set) => ({ proposals: [{ set }] })

test('a proposal whose settings cannot affect a failure shows no arrow there, at any moment', () => {
  // A lag time also changes which fault times are tested. A killed broker is fenced before any of these.
  const anyEntry = fc.constantFrom('replica.lag.time.max.ms=20000', 'max.block.ms=50000', 'buffer.memory=67108864')
  const law = fc.property(
    anyEntry,
    fc.constantFrom('outage <= 10 s', 'failed = 0'),
    fc.nat(99),
    (entry, required, seed) => {
      const question = smallQuestion(
        ['broker-crashes', 'controller-crashes'],
        {},
        { seed, requirements: [required], ...proposing(entry) },
      )
      const work = new ReviewWork(question)
      perform(work.review(readSmallReview(withProposal(question.system, 0, []))))
      const steps = []
      const last = perform(work.review(question, { onProgress: (review) => steps.push(review) }))
      expect(steps.length).toBeGreaterThan(1)
      for (const review of [...steps, last]) {
        const [{ failures, changes }] = review.variants
        expect(
          failures.flatMap((failure, n) =>
            review.columns.filter((id) => hasArrow(review, id, failure, changes.failures[n])),
          ),
        ).toEqual([])
      }
    },
  )
  fc.assert(law, { numRuns: sampledRuns(10), endOnFailure: true })
})

const anySystem = fc.record({
  id: fc.constantFrom('broker-crashes', 'broker-pauses', 'broker-drops-packets', 'follower-stalls'),
  config: fc.constantFrom(SHORT_TIMEOUTS, { acks: '1' }, {}),
  entry: fc.constantFrom('delivery.timeout.ms=60000', 'replica.lag.time.max.ms=10000', 'request.timeout.ms=6000'),
  consumers: fc.constantFrom(0, 1),
  seed: fc.nat(99),
})

test('no drawn run is worse than its failure’s worst, unless the review warns of that run', () => {
  const law = fc.property(anySystem, ({ id, config, entry, consumers, seed }) => {
    const review = perform(
      reviewOf(smallQuestion([id], config, { seed, workload: { consumers }, ...proposing(entry) })),
    )
    const [variant] = review.variants
    const failures = drawnFailuresOf(variant, variant.failures[1])
    const cases = review.columns.flatMap((measure) => [
      drawnCaseOf(review, failures, measure).where,
      ...failures.map(({ failure }) => failure.outcomes[measure].where),
    ])
    for (const [where] of groupBy(cases, keyOfCase).values())
      for (const { name, failure } of failures) {
        const [readings] = runBand(bandOf(name, failure, where)).run.readings
        // Today’s figures leave out a run that only the test of the proposal has found. A warning then tells of it.
        const warnedRun = failure.warning && failure.sharedRuns.find((run) => keyOfCase(run.where) === keyOfCase(where))
        for (const measure of review.columns) {
          const worst = warnedRun?.readings?.[measure] ?? failure.outcomes[measure].reading
          expect(readings[measure].value, `${name}: ${measure}`).toBeLessThanOrEqual(worst.value)
        }
      }
  })
  const examples = [
    [{ id: 'follower-stalls', config: SHORT_TIMEOUTS, entry: 'delivery.timeout.ms=60000', consumers: 1, seed: 1 }],
    [{ id: 'broker-drops-packets', config: {}, entry: 'delivery.timeout.ms=60000', consumers: 0, seed: 1 }],
  ]
  fc.assert(law, { numRuns: examples.length + sampledRuns(15), examples, endOnFailure: true })
})

test('today’s figures and findings do not depend on the proposal', () => {
  const law = fc.property(anySystem, ({ id, config, entry, consumers, seed }) => {
    const [alone, proposed] = [proposing(), proposing(entry)].map((proposal) => {
      const review = perform(reviewOf(smallQuestion([id], config, { seed, workload: { consumers }, ...proposal })))
      const [{ failures, findings }] = review.variants
      return {
        cells: failures.map((failure) => [
          failure.status,
          review.columns.map((each) => failure.outcomes[each]?.reading.value),
        ]),
        findings: findings.filter(({ fate }) => fate !== 'new').map(({ text }) => text),
      }
    })
    expect(proposed).toEqual(alone)
  })
  const examples = [
    [{ id: 'follower-stalls', config: SHORT_TIMEOUTS, entry: 'delivery.timeout.ms=60000', consumers: 1, seed: 1 }],
  ]
  fc.assert(law, { numRuns: examples.length + sampledRuns(15), examples, endOnFailure: true })
})

describe('a case that only the other side’s test has', () => {
  /** Both sides have the same system. One has only its first case, in which writes stop for less than the limit. */
  function compared(lucky) {
    const question = smallQuestion(['follower-stalls'], {}, { requirements: ['outage <= 40 s'] })
    const sides = [0, 1].map(() => new Today(question, 0).tests[1])
    sides[lucky].finish = sides[lucky].runFirst
    return perform(new FailureComparison(sides[1], new FailureComparison(sides[0])).test())
  }

  test('gives today a warning, but leaves its verdict and its value', () => {
    const { before, extended, after, warning } = compared(0)
    expect([before.statusFor(), after.statusFor()]).toEqual(['holds', 'fails'])
    expect(extended.worst.get('outage').reading).toEqual(after.worst.get('outage').reading)
    expect(before.worst.get('outage').reading.value).toBeLessThanOrEqual(40_000)
    expect(warning).toMatch(/do not meet outage <= 40\ss/)
  })

  test('makes the proposal fail', () => {
    expect(compared(1).after.statusFor()).toBe('fails')
  })
})

test.each([
  [0, 0, 'Today'],
  [2, 0, 'Today'],
  [0, 1, 'Proposed'],
])(
  'if the proposal’s worst case fails %i records today and %i as proposed, that of %s is drawn',
  (today, proposed, name) => {
    const question = smallQuestion(['follower-stalls'], {})
    const review = new ReviewWork(question).knownReviewOf(question)
    const cases = [1, 2].map((seed) => ({ arrangement: 0, delay: 0, seed }))
    const failureWith = (counts, worst) => ({
      ...review.variants[0].failures[1],
      outcomes: { failed: { reading: { value: counts[worst] }, where: cases[worst] } },
      sharedRuns: cases.map((where, n) => ({ where, readings: { failed: { value: counts[n] } } })),
    })
    const failures = [
      { name: 'Today', failure: failureWith([5, today], 0) },
      { name: 'Proposed', failure: failureWith([0, proposed], 1) },
    ]
    expect(drawnCaseOf(review, failures, 'failed').worstOf.name).toBe(name)
  },
)

test('a document has the figures and the arrows of the list, and none that a limit makes look equal', () => {
  const question = smallQuestion(
    ['broker-crashes'],
    {},
    { requirements: ['outage <= 20 s'], ...proposing('linger.ms=7') },
  )
  const review = new ReviewWork(question).knownReviewOf(question)
  const [variant] = review.variants
  const anyWait = fc.integer({ min: 17_000, max: 23_000 })
  const law = fc.property(anyWait, anyWait, (...waits) => {
    const [today, changed] = waits.map((value) => ({
      ...{ ...variant.failures[1], runs: 4, sharedRuns: [] },
      outcomes: { outage: { reading: { value }, status: value > 20_000 ? 'fails' : 'holds' } },
    }))
    const shown = { ...variant, failures: [today], changes: { ...variant.changes, failures: [changed] } }
    const [, , { before, text }] = resultsTable(review, shown, [[]]).rows[0].cells
    const listed = (hasArrow(review, 'outage', today, changed) ? [today, changed] : [today]).map(
      (failure) => buildReviewCell(review, failure, 'outage').text,
    )
    expect([...(before?.text ?? []), ...text]).toEqual(listed)
    expect(Number.parseFloat(listed[0]) > 20, listed[0]).toBe(waits[0] > 20_000)
  })
  fc.assert(law, { numRuns: sampledRuns(500) })
})
