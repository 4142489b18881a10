// The gain and the cost of a review's changes are those of one table, whichever failures the review lists.

import { expect, test } from 'vitest'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { statedMoveOf } from '../../../src/analysis/results/stated/move.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { listVariantDifferences } from '../../../src/base/scenario/inputs/variantDifferences.ts'
import { laterTablesTextOf, reviewMarkdownOf } from '../../../src/tools/review/formats/documents.ts'
import { reviewReportOf } from '../../../src/tools/review/formats/report.ts'
import { ReviewWork, reviewOf } from '../../../src/tools/review/review.ts'
import { withTables } from '../../../src/tools/review/tables.ts'
import { gainAndCostOf } from '../../support/advice.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { smallSystem } from '../../support/smallSystem.ts'

function questionOf(ids, cluster, entry?) {
  const file = smallSystem(ids, {
    world: { faults: [], workload: { rate: 1, partitions: 1 } },
    variants: [{ kafka: '3.9', config: { cluster } }],
    ...(entry && { proposals: [{ variant: 0, set: [entry] }] }),
  })
  return { ...readSmallReview(fromValue(file).scenario), isQuick: true }
}

const changesOf = (question) => new ReviewWork(question).knownReviewOf(question).variants[0].changes

test('the changes for acks=1 have the cost of a failure that the review does not list, in each format', () => {
  const review = perform(withTables(perform(reviewOf(questionOf(['broker-crashes', 'follower-stalls'], { acks: 1 })))))
  const [{ gain, cost, table }] = reviewReportOf(review).changes
  expect([gain, cost]).toEqual([expect.stringMatching(/^Records lost: .* → 0, if/), expect.stringMatching(/→.*, if/)])
  expect(cost).toContain('Each write waits for the followers.')
  expect(table).toMatch(/^#c1\./)
  const options = { date: '2026-01-02', urlOf: () => undefined }
  for (const text of [reviewMarkdownOf(review, options), laterTablesTextOf(review, options)])
    for (const sentence of `Cost: ${cost.slice(0, -1)}`.split('. '))
      expect(text.replace(/\s+/g, ' ')).toContain(sentence)
})

test('the cost of the user’s own delivery timeout is the later error, with its value', () => {
  const today = { 'delivery.timeout.ms': 25_000, 'request.timeout.ms': 10_000 }
  const changes = changesOf(questionOf([], today, 'delivery.timeout.ms=40 s'))
  expect(listVariantDifferences(changes.comparison, [0, 1])).toHaveLength(1)
  expect(gainAndCostOf(changes)[1]).toMatch(/^Time until the error: 2[56] s → 4[01] s/)
})

test.each([
  ['min.insync.replicas', 2, 1, /single copy/, /Writes fail/],
  ['acks', 'all', '1', /can be lost/, /waits for the followers/],
  ['acks', '1', '0', /can be lost/, /waits for/],
  ['unclean.leader.election.enable', 'false', 'true', /records are lost/, /offline/],
  ['enable.idempotence', 'true', 'false', /duplicate/, /./],
])('the text for %s from %s to %s states its risk, and the way back its own cost', (key, safe, unsafe, risk, cost) => {
  const [down, up] = [
    [safe, unsafe],
    [unsafe, safe],
  ].map(([from, to]) => {
    const { system, advice } = changesOf(questionOf([], { [key]: from }, `${key}=${to}`))
    return statedMoveOf(system, advice[0].settings[0]).cost.text
  })
  expect(down).toMatch(risk)
  expect(up).not.toMatch(risk)
  expect(up).toMatch(cost)
})
