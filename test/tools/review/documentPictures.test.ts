// Law: each failure that misses a requirement of a review has a picture in its HTML document, with the figure that the list gives.

import fc from 'fast-check'
import { JSDOM } from 'jsdom'
import { expect, test } from 'vitest'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { isSameCase } from '../../../src/analysis/trials/cases.ts'
import { drawnCaseOf, drawnFailuresOf } from '../../../src/tools/review/failurePicture.ts'
import { buildReviewCell } from '../../../src/tools/review/words.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import '../../support/labs.ts'
import '../../support/propertySeed.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { loadAll } from '../../../src/base/scenario/labs.ts'
import { failureImagesOf } from '../../../src/tools/review/html/failureImages.ts'
import { writeReviewDocument } from '../../../src/tools/review/html/reviewDocument.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { runBand } from '../../../src/tools/review/runBand.ts'
import { mainMeasureOf } from '../../../src/tools/review/shownFailures.ts'
import { sampledRuns } from '../../support/sample.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../support/smallSystem.ts'

await loadAll('review')

async function documentOf(file) {
  const review = perform(reviewOf({ ...readSmallReview(fromValue(file).scenario), isQuick: true }))
  const html = writeReviewDocument(
    review,
    { date: '2026-01-02', urlOf: () => undefined },
    await failureImagesOf(review, runBand),
  )
  return { review, html, body: new JSDOM(html).window.document.body }
}

const textOf = (node): string => node.textContent.replace(/\s+/g, ' ').trim()

const systems = fc
  .record({
    ids: fc.subarray(['broker-crashes', 'broker-pauses', 'follower-stalls', 'broker-drops-packets'], {
      minLength: 1,
      maxLength: 2,
    }),
    today: fc.constantFrom(6000, 8000, 20_000, 120_000),
    proposed: fc.constantFrom(7000, 15_000, 60_000),
    requirements: fc.constantFrom(['failed = 0'], ['outage <= 5 s'], ['failed = 0', 'outage <= 20 s']),
    seed: fc.integer({ min: 1, max: 1000 }),
  })
  .map(({ ids, today, proposed, ...rest }) =>
    smallSystem(ids, {
      ...rest,
      variants: [{ kafka: '3.9', config: { ...SHORT_TIMEOUTS, 'delivery.timeout.ms': today } }],
      proposals: [{ variant: 0, set: [`delivery.timeout.ms=${proposed}`] }],
    }),
  )

test('each failure that misses a requirement has a picture, whose lanes have the figures of the review’s runs of that case', async () => {
  let pictures = 0
  const law = fc.asyncProperty(systems, async (file) => {
    const { review, html, body } = await documentOf(file)
    const [{ failures, changes }] = review.variants
    const lines = [...body.querySelectorAll('tbody tr')].filter((line) => textOf(line.cells[1]).includes('fails'))
    const figures = [...body.querySelectorAll('figure')]
    const titles = figures.map((figure) => textOf(figure.querySelector('strong')))
    expect(titles).toEqual(lines.map((line) => textOf(line.querySelector('a'))))
    for (const n of lines.keys()) {
      const both = [failures, changes.failures].map((all) => all.find(({ failure }) => failure.title === titles[n]))
      const measure = mainMeasureOf(
        review,
        both.find(({ status }) => status === 'fails'),
      )
      const drawn = drawnFailuresOf(review.variants[0], both[0])
      const { where, worstOf } = drawnCaseOf(review, drawn, measure)
      const cells = drawn.map(({ failure }) => {
        const reading = failure.sharedRuns.find((run) => isSameCase(run.where, where)).readings[measure]
        return buildReviewCell(review, { ...failure, outcomes: { [measure]: { reading } } }, measure).text
      })
      expect(cells[drawn.indexOf(worstOf)]).toBe(buildReviewCell(review, worstOf.failure, measure).text)
      // These labels come from the picture's own runs.
      const labels = [...figures[n].querySelectorAll('[clip-path] text')].map(textOf).join(' | ')
      for (const figure of cells.map(normalizeSpaces).filter((each) => each !== '0'))
        expect(labels).toMatch(new RegExp(`(^| )${figure}\\b`))
      pictures++
    }
    expect(html.split('@font-face').length - 1).toBe(Math.min(figures.length, 1))
  })
  await fc.assert(law, { numRuns: sampledRuns(12), endOnFailure: true })
  expect(pictures).toBeGreaterThan(0)
})

test('the pictures of a failure have one axis in all variants, and typed names stay text', async () => {
  const name = '<img src=x></svg>'
  const variants = [9000, 60_000].map((session) => ({
    name: `${name} ${session}`,
    kafka: '3.9',
    config: { ...SHORT_TIMEOUTS, 'broker.session.timeout.ms': session },
  }))
  const world = { nodes: [{ name }, { name: 'b' }, { name: 'c' }], faults: [{ kind: 'kill', node: 0, at: '10 s' }] }
  const proposals = [0, 1].map((variant) => ({ variant }))
  const { body } = await documentOf(smallSystem([], { variants, world, proposals }))
  const axes = [...body.querySelectorAll('figure svg')].map((svg) => textOf(svg.querySelector(':scope > g')))
  expect(axes).toEqual([expect.stringContaining('60 s'), axes[0]])
  expect(body.querySelector('img')).toBeNull()
  expect(textOf(body.querySelector('figure svg'))).toContain(name)
})
