// Laws: no output of a review reads as an all-clear if a failure holds only in part, or if no failure could be tested.

import { shortHeadlineOf } from '../../../src/tools/review/pageHeadline.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import '../../support/smallReview.ts'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { holds } from '../../../src/analysis/trials/requirement.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { failureNotesOf } from '../../../src/tools/review/failureTexts.ts'
import { reviewMarkdownOf, reviewTextOf } from '../../../src/tools/review/formats/documents.ts'
import { reviewReportOf } from '../../../src/tools/review/formats/report.ts'
import { headlineNotesOf, headlineOf } from '../../../src/tools/review/headline.ts'
import { writeReviewDocument } from '../../../src/tools/review/html/reviewDocument.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const TWO = 'two-brokers-fail'
const options = { date: '2026-01-02', urlOf: () => undefined }
const plain = (text: string): string => text.replace(/\s+/g, ' ')

function reviewed(id, cluster, rest, isQuick = false) {
  const file = smallSystem([id], {
    world: { faults: [], workload: { rate: 1, partitions: 1, consumers: 0 } },
    variants: [{ kafka: '3.9', config: { cluster } }],
    ...rest,
  })
  const review = { ...file.review, ...(id === TWO && { with: [TWO] }) }
  return perform(reviewOf({ ...readSmallReview(fromValue({ ...file, review }).scenario), isQuick }))
}

const headlinesOf = (review): string[] => [headlineOf, shortHeadlineOf].map((of) => plain(toPlainText(of(review))))
const documentsOf = (review): string[] =>
  [reviewTextOf(review, options), reviewMarkdownOf(review, options), writeReviewDocument(review, options, [])].map(
    plain,
  )

test('each output says that a failure holds although it misses a requirement, and why', () => {
  const anyTimeout = fc.constantFrom(31_000, 300_000)
  const anyLimit = fc.constantFrom('failed = 0', 'outage <= 20 s', 'outage <= 10 min')
  const seen = new Set<string>()
  const law = fc.property(anyTimeout, anyTimeout, anyLimit, fc.nat(99), (today, proposed, limit, seed) => {
    const review = reviewed(
      TWO,
      { 'min.insync.replicas': 2, 'delivery.timeout.ms': today },
      {
        seed,
        requirements: ['lost = 0', limit],
        proposals: [{ variant: 0, set: [`delivery.timeout.ms=${proposed}`] }],
      },
    )
    const [variant] = review.variants
    const both = [variant.failures[1], variant.changes.failures[1]]
    const required = review.requirements[1]
    const misses = both.map((failure) => !holds(required, failure.outcomes[required.id].reading))
    expect(both.map(({ status }) => status)).toEqual(['holds', 'holds'])
    seen.add(String(misses))
    const report = reviewReportOf(review)
    const ofFailures = [report.failures[1], report.failuresWithChanges[1]].map(
      ({ notCounted }) => notCounted !== undefined,
    )
    expect([report.status, ofFailures]).toEqual(['holds', misses])
    const isMissed = misses.includes(true)
    for (const text of headlinesOf(review)) expect(text.includes('only in part'), text).toBe(isMissed)
    const notes = [headlineNotesOf(review), failureNotesOf(variant, both[0].failure)].map((all) =>
      plain(JSON.stringify(all)),
    )
    for (const text of [...notes, ...documentsOf(review)]) {
      expect(text.includes('only tests that no records are lost'), text).toBe(isMissed)
      if (isMissed) expect(text).toMatch(required.id === 'failed' ? /records fail/i : /writes stop for/i)
    }
  })
  const examples = [
    [31_000, 300_000, 'failed = 0', 1],
    [300_000, 31_000, 'failed = 0', 1],
    [300_000, 300_000, 'outage <= 20 s', 1],
    [31_000, 31_000, 'outage <= 10 min', 1],
  ]
  fc.assert(law, { numRuns: examples.length + sampledRuns(2), examples, endOnFailure: true })
  expect(seen.size).toBe(4)
})

test.each([
  ['a quick review', {}, true],
  ['a failure that no requirement is about', { requirements: ['failed = 0 with no faults'] }, false],
])('the headline of %s says that no failure could be tested, and the outputs say why', (_, rest, isQuick) => {
  const review = reviewed('broker-crashes', {}, rest, isQuick)
  const [reason] = review.variants[0].failures[1].problems
  for (const text of headlinesOf(review)) expect(text).toContain('no failure could be tested')
  for (const text of [JSON.stringify(headlineNotesOf(review)), ...documentsOf(review)]) expect(text).toContain(reason)
})
