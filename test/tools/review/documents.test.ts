// The document of a review as text, Markdown and HTML.

import { JSDOM } from 'jsdom'
import { marked } from 'marked'
import { beforeAll, expect, test } from 'vitest'
import { readExport } from '../../../src/analysis/export/reopen.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { toHtmlFile } from '../../../src/drawing/htmlFile/htmlFile.ts'
import { withAssumedSizes } from '../../../src/tools/review/assumedSizes.ts'
import { asReview } from '../../../src/tools/review/failures.ts'
import { reviewMarkdownOf, reviewTextOf } from '../../../src/tools/review/formats/documents.ts'
import { reviewReportOf } from '../../../src/tools/review/formats/report.ts'
import { writeReviewDocument } from '../../../src/tools/review/html/reviewDocument.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { sharedSystemOf } from '../../../src/tools/review/sharedDraft.ts'
import type { Review } from '../../../src/tools/review/types.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../support/smallSystem.ts'

const TYPED = '<img src=x> | *a* [b](c) </main> &amp;'
const options = { date: '2026-01-02', urlOf: (scenario) => `https://example.org/#${encode(scenario)}` }
let review: Review

beforeAll(() => {
  const file = smallSystem(['broker-crashes'], { title: TYPED, variants: [{ kafka: '3.9', config: SHORT_TIMEOUTS }] })
  review = perform(reviewOf(readSmallReview(fromValue(file).scenario)))
})

const bodyOf = (html: string) => new JSDOM(html).window.document.body
const textsOf = (body, selector: string): string[] =>
  [...body.querySelectorAll(selector)].map((each) => each.textContent)
const oneLine = (text: string): string => text.replace(/\s+/g, ' ')

/** The same results under several names, with `change` in each failure. */
function withVariants(names: readonly string[], change = {}) {
  const [variant] = review.variants
  const failuresOf = (failures, n) =>
    failures.map((failure) => ({ ...failure, ...change, scenario: { ...failure.scenario, seed: n } }))
  const variants = names.map((name, n) => ({
    ...variant,
    name,
    failures: failuresOf(variant.failures, n),
    changes: { ...variant.changes, failures: failuresOf(variant.changes.failures, n) },
  }))
  return { ...review, variants }
}

test('all formats have the same headings and sentences, and typed text stays text', () => {
  const [compared, given] = [withVariants([TYPED, 'B']), { ...options, notes: [TYPED] }]
  const [markdown, html] = [marked(reviewMarkdownOf(compared, given)), writeReviewDocument(compared, given, [])].map(
    bodyOf,
  )
  const parts = textsOf(html, 'h1, h2, h3, li')
  expect(parts).toEqual(expect.arrayContaining([TYPED, 'Comparison', 'Changes', 'Results', 'Assumed']))
  expect(textsOf(markdown, 'h2, h3, h4, li')).toEqual(parts)
  expect(textsOf(markdown, 'table:first-of-type th')).toEqual(['Failure', TYPED, 'B'])
  expect([markdown, html].map((body) => body.querySelector('img'))).toEqual([null, null])
  const text = oneLine(reviewTextOf(compared, given))
  for (const part of parts) expect(text).toContain(oneLine(part))
})

test('lists the settings by owner, and marks what fails without color', () => {
  const text = reviewTextOf(review, options)
  expect(text).toMatch(/Settings of the producer: .*delivery\.timeout\.ms=8000/)
  expect(text).toMatch(/A broker crashes +fails → holds .* \d+! → 0 /)
  expect(reviewMarkdownOf(review, options)).toMatch(/\| \*\*fails\*\* → holds .*\| \*\*\d+\*\* → 0 \|/)
})

test('a caveat of many failures is written once, and the failures refer to it', () => {
  const all = withVariants(['A'], { caveats: ['It differs.'], nearMiss: undefined })
  const [variant] = all.variants
  const failures = [{ ...variant.failures[0], caveats: [] }, ...variant.failures.slice(1)]
  const text = reviewTextOf(
    { ...all, variants: [{ ...variant, failures, changes: { ...variant.changes, failures } }] },
    options,
  )
  expect(text.match(/.*It differs\./g)).toEqual(['  - Note 1: It differs.'])
  expect(text.match(/note 1\)/g)).toHaveLength(1)
  // The reference is in the first column, with the failure, and not with its verdict.
  expect(text).toMatch(/^ {2}\S+( \S+)* note 1\)/m)
  // One that all failures have needs no reference.
  expect(reviewTextOf(all, options)).not.toContain('note 1)')
})

test('the changes come before the only table, and the limit to settings is said once', () => {
  const body = bodyOf(writeReviewDocument(review, options, []))
  expect(textsOf(body, 'h2').slice(0, 3)).toEqual(['Changes', 'Other risks', 'Results'])
  expect(textsOf(body, 'table')).toHaveLength(1)
  expect(body.textContent.match(/code of your application/g)).toHaveLength(1)
  expect(textsOf(body, 'li')).toContain(`${review.variants[0].changes.advice[0].reason}.`)
})

const STATUSES = ['holds', 'fails', 'not tested']

test.each(STATUSES.flatMap((today) => STATUSES.map((changed) => [today, changed])))(
  'each reason is said once for failures that go from "%s" to "%s"',
  (today, changed) => {
    const [variant] = review.variants
    const reasonsOf = (status, id, when) => (status === 'holds' ? [] : ['Shared reason.', `Reason of ${id} ${when}.`])
    const [failures, after] = [today, changed].map((status, when) =>
      variant.failures.map((result) => ({
        ...{ ...result, status, decidedBy: undefined },
        problems: reasonsOf(status, result.failure.id, when),
      })),
    )
    const variants = [
      { ...variant, failures, leftOut: ['Shared reason.'], changes: { ...variant.changes, failures: after } },
    ]
    const text = oneLine(reviewTextOf({ ...review, variants }, options))
    const reasons = [...failures, ...after].flatMap(({ problems }) => problems)
    for (const reason of ['Shared reason.', ...reasons]) expect(text.split(reason), reason).toHaveLength(2)
  },
)

test('a reason of most failures names the other failures, and the table points to it', () => {
  const [variant] = review.variants
  const [first] = variant.failures
  const failures = ['A', 'B', 'C', 'D'].map((title) => ({
    ...first,
    failure: { ...first.failure, title },
    ...(title === 'D'
      ? { status: 'holds', problems: [] }
      : { status: 'not tested', dependence: {}, problems: ['A file is missing.', 'Add it.'] }),
  }))
  const text = oneLine(reviewTextOf({ ...review, variants: [{ ...variant, failures, changes: undefined }] }, options))
  expect(text).toContain('All failures but “D”: Add it.')
  expect(text).toContain('see “What the result depends on”')
})

test('a wait is red only if it misses a requirement', () => {
  const { outcomes } = review.variants[0].failures[1]
  const missing = withVariants(['A'], { outcomes: { ...outcomes, outage: { ...outcomes.outage, status: 'fails' } } })
  const isRed = (each) => bodyOf(writeReviewDocument(each, options, [])).querySelector('rect.failed') !== null
  expect([review, missing].map(isRed)).toEqual([false, true])
})

test('text fits 120 columns, except for its link', () => {
  const long = withVariants(['a'.repeat(150), 'b '.repeat(40), 'C', 'D'], { decidedBy: ['x'.repeat(130)] })
  const lines = reviewTextOf(long, options).split('\n')
  expect(lines.filter(({ length }) => length > 120)).toEqual([`  ${options.urlOf(sharedSystemOf(long))}`])
})

test('Markdown that is too long keeps the links of the review and of failures that miss a requirement', () => {
  const urlOf = (scenario) => options.urlOf(scenario).padEnd(10_000, 'x')
  const markdown = reviewMarkdownOf(withVariants(['A', 'B', 'C', 'D']), { ...options, urlOf })
  expect(markdown.length).toBeLessThanOrEqual(65_000)
  const body = bodyOf(marked(markdown))
  expect(textsOf(body, 'p a')).toEqual(['Open the review'])
  expect(textsOf(body, 'tr:has(strong) a')).toHaveLength(4)
  expect(body.textContent).not.toContain('[run-')
})

test('Markdown that is too long even without links says where it ends', () => {
  const markdown = reviewMarkdownOf(review, { ...options, notes: ['word '.repeat(14_000)] })
  expect(markdown.length).toBeLessThanOrEqual(65_000)
  expect(markdown).toMatch(/Results.*The rest of the review is too long.*\[Open the review\]/s)
})

test('the HTML file has a bar and a link for each failure, and is a scenario file', () => {
  const scenario = asReview(review.system)
  const html = toHtmlFile({
    scenario,
    preview: writeReviewDocument(review, options, []),
    address: undefined,
    application: '',
  })
  const failure = bodyOf(html).querySelector('tbody tr:first-child')
  expect(failure.querySelectorAll('.bar rect').length).toBeGreaterThan(0)
  expect(decode(failure.querySelector('a').getAttribute('href')).scenario.world.faults).toMatchObject([
    { kind: 'kill' },
  ])
  expect(readExport(html).scenario).toEqual(scenario)
})

test('a problem of a configuration file comes before the results', () => {
  const markdown = reviewMarkdownOf(review, { ...options, problems: ['The value of acks is not in the file.'] })
  expect(markdown).toMatch(/Parts of the configuration that could not be used.*The value of acks.*## Changes/s)
  expect(reviewMarkdownOf(review, options)).not.toContain('that could not be used')
})

const textsInAllFormats = (each): string[] =>
  [
    reviewTextOf(each, options),
    bodyOf(marked(reviewMarkdownOf(each, options))).textContent,
    bodyOf(writeReviewDocument(each, options, [])).textContent,
  ].map(oneLine)

test('bars start together on one scale, and a wait that the changes alter has its earlier outline', () => {
  const [variant] = review.variants
  const withOutage = (failures, value) =>
    failures.map((failure) => {
      const { outage } = failure.outcomes
      return { ...failure, outcomes: { outage: { ...outage, reading: { ...outage.reading, value } } } }
    })
  const barsOf = (after: number) => {
    const changes = { ...variant.changes, failures: withOutage(variant.changes.failures, after) }
    const variants = [{ ...variant, failures: withOutage(variant.failures, 40_000), changes }]
    const rects = bodyOf(writeReviewDocument({ ...review, variants }, options, [])).querySelector('.bar').children
    return [...rects].map((rect) => ['class', 'x', 'width'].map((name) => rect.getAttribute(name)))
  }
  expect(barsOf(40_000)).toEqual([[null, null, '79']])
  expect(barsOf(10_000)).toEqual([
    [null, null, '19.75'],
    ['earlier', null, '79'],
  ])
})

test('assumed sizes stand right after the headline', () => {
  const assumed = { ...review, system: withAssumedSizes(review.system, ['nodes', 'rate']) }
  for (const text of textsInAllFormats(assumed))
    expect(text).toMatch(/Assumed, because you did not state it: 3 brokers and 5 records\/s\. ?Required/)
  expect(reviewReportOf(assumed).assumedSizes).toEqual(['3 brokers', '5 records/s'])
  expect(textsInAllFormats(review).join()).not.toContain('because you did not state it')
  expect(reviewReportOf(review)).not.toHaveProperty('assumedSizes')
})

test.each([
  [['delivery.timeout.ms=60 s'], /Your change fixes that/, true],
  [['delivery.timeout.ms=7 s'], /Your change does not fix that.*What fails with the changes/, false],
  [[], /The proposal is to change nothing\./, false],
  [['<img src=x>=1'], /It was not tested: The entry "<img src=x>=1" of the proposal/, false],
])('all formats say that %j is the user’s proposal, and how it does', (set, verdict, holdsWithChanges) => {
  const own = perform(reviewOf(readSmallReview({ ...review.system, proposals: [{ variant: 0, set }] })))
  for (const text of textsInAllFormats(own)) {
    expect(text).toContain('This is the user’s own proposal, so the review did not search for changes.')
    expect(text).toMatch(verdict)
  }
  const report = reviewReportOf(own)
  expect(report).toMatchObject({ status: 'fails', isOwnProposal: true, holdsWithChanges })
  expect(report.proposalProblem).toBe(own.variants[0].changes.rejection)
})

test('the changes of the search are not called the user’s', () => {
  expect(textsInAllFormats(review).join()).not.toContain('own proposal')
  expect(reviewReportOf(review)).not.toHaveProperty('isOwnProposal')
})
