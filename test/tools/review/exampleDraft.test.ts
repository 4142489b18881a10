// This file has the full budget of cases, because the page does too.

import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { exampleOf } from '../../../src/tools/review/example.ts'
import { headlineOf } from '../../../src/tools/review/headline/headline.ts'
import { unlimitedStopOf } from '../../../src/tools/review/headline/unlimitedStop.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { ReviewWork } from '../../../src/tools/review/review.ts'
import { sharedSystemOf } from '../../../src/tools/review/sharedDraft.ts'
import '../../support/smallReview.ts'
import '../../support/propertySeed.ts'
import { expect, test } from 'vitest'

test('the search finds the draft that the example opens with, and draws the same case', () => {
  const example = exampleOf(partOf('failover', 'review'))
  const question = readReview(example)
  const review = perform(new ReviewWork(question).review(question, { focus: () => ({ causes: 'none' }) }))
  expect(sharedSystemOf(review).view).toEqual(example.view)
  expect(normalizeSpaces(toPlainText(headlineOf(review)))).toBe(
    'Records fail if a follower stalls. To fix that, set delivery.timeout.ms=60000',
  )
  expect(unlimitedStopOf(review, review.variants[0]).text).toMatch(/^Reads stop for up to 30\d\ss if a consumer hangs/)
})
