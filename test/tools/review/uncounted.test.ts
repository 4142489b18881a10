// Laws: no output of a review reads as an all-clear if a failure holds only in part, or if no failure could be tested.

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
import { headlineOf } from '../../../src/tools/review/headline/headline.ts'
import { headlineNotesOf } from '../../../src/tools/review/headline/notes.ts'
import { writeReviewDocument } from '../../../src/tools/review/html/reviewDocument.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { shownVerdictOf } from '../../../src/tools/review/words.ts'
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

const headlineTextOf = (review): string => plain(toPlainText(headlineOf(review)))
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
    expect(headlineTextOf(review).includes('only in part'), headlineTextOf(review)).toBe(isMissed)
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

// biome-ignore format: one line a case
test.each([
  ['a quick review', {}, {}, true, 'no problem', /^No problem found in a quick test$/],
  ['a failure that no requirement is about', {}, { requirements: ['failed = 0 with no faults'] }, false, 'not tested', /did not test what happens if a broker crashes$/],
  ['a setting that is not simulated', {}, { unsimulated: ['transactional.id'] }, false, 'depends', /^The result depends on transactional.id$/],
])('%s has the status "not tested", and the outputs say what that means', (_, cluster, rest, isQuick, word, headline) => {
  const review = reviewed('broker-crashes', cluster, rest, isQuick)
  const result = review.variants[0].failures[1]
  expect([reviewReportOf(review).status, shownVerdictOf(result)]).toEqual(['not tested', word])
  expect(headlineTextOf(review)).toMatch(headline)
  for (const text of [JSON.stringify(headlineNotesOf(review)), ...documentsOf(review)]) expect(text).toContain(plain(result.problems[0]))
})

test('with few retries, each output gives the one condition with its number, and none says "not tested"', () =>
  fc.assert(
    fc.property(fc.integer({ min: 3, max: 5 }), fc.boolean(), (retries, isQuick) => {
      const review = reviewed('broker-crashes', { retries }, { requirements: ['failed = 0'] }, isQuick)
      const result = review.variants[0].failures[1]
      expect([result.status, shownVerdictOf(result), result.problems.length]).toEqual(['not tested', 'depends', 1])
      const threshold = { 3: '700 ms', 4: '1.5 s', 5: '2.5 s' }[retries]
      const condition = `Records fail if the brokers need more than ${threshold} to learn of a new leader`
      expect(headlineTextOf(review)).toMatch(new RegExp(`^${condition}. To fix that, .*retries`))
      for (const text of documentsOf(review)) {
        expect(text).toContain(`${condition}, because of retries=${retries}.`)
        expect(text.replace('Also recommended, but not tested', '')).not.toContain('not tested')
      }
    }),
    { numRuns: sampledRuns(4), endOnFailure: true },
  ))
