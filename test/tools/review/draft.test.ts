// Laws: a draft comes early and stays until other values have passed. Neither it nor the order of the work changes a result.

import fc from 'fast-check'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { createJobHost } from '../../../src/analysis/workers/jobHost.ts'
import { Pool } from '../../../src/analysis/workers/pool.ts'
import { performWith } from '../../../src/base/runs/trial.ts'
import { setReviewRows } from '../../../src/base/scenario/edit/edit.ts'
import { toFile } from '../../../src/base/scenario/file/write.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { reviewReportOf } from '../../../src/tools/review/formats/report.ts'
import { ReviewWork, reviewOf } from '../../../src/tools/review/review.ts'
import { bandOf, drawnCaseOf, drawnRowsOf } from '../../../src/tools/review/rowPicture.ts'
import { caseOfDraft, sharedSystemOf } from '../../../src/tools/review/sharedDraft.ts'
import { verdictOf } from '../../../src/tools/review/words.ts'
import { smallQuestion } from '../../support/reviewedSystem.ts'
import { sampledRuns } from '../../support/sample.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { SHORT_TIMEOUTS } from '../../support/smallSystem.ts'
import '../../support/smallReview.ts'
import '../../support/propertySeed.ts'
import { expect, test } from 'vitest'
import { fromFile } from '../../../src/base/scenario/file.ts'

const ROWS = ['broker-crashes', 'broker-drops-packets', 'follower-stalls']
const anyDraft = fc.constantFrom([], ['delivery.timeout.ms=60000'], ['delivery.timeout.ms=31000'], ['acks=0'], ['what'])
const anySystem = fc.record({
  config: fc.constantFrom(SHORT_TIMEOUTS, { acks: '1', 'delivery.timeout.ms': 31_000 }, {}),
  requirements: fc.constantFrom(['lost = 0', 'failed = 0'], ['failed = 0', 'outage <= 25 s']),
  seed: fc.nat(99),
})

/** A pool whose workers run in this thread. */
const poolOf = (size) =>
  new Pool((onResponse) => ({ post: createJobHost(onResponse), terminate: () => undefined }), size)

/** Returns a listener that throws if a draft gives way to values that lack the full test in a row that fails today. */
function watchDrafts() {
  let shown: string | undefined
  return ({ variants: [{ rows, changes }] }) => {
    const values = JSON.stringify(changes?.proposal)
    const isReplaced = shown !== undefined && values !== shown
    if (isReplaced) expect(rows.filter((row, n) => row.status === 'fails' && !changes.rows[n].isFinal)).toHaveLength(0)
    shown = values
  }
}

test('the draft, the order of the work and the number of workers change no final result', async () => {
  const anyOrder = fc.array(fc.constantFrom(...ROWS, 'no-failure', undefined), { minLength: 1, maxLength: 5 })
  const law = fc.asyncProperty(
    anySystem,
    anyDraft,
    anyOrder,
    fc.integer({ min: 1, max: 8 }),
    async ({ config, ...rest }, draft, order, workers) => {
      const question = smallQuestion(ROWS, config, rest)
      const [work, pool] = [new ReviewWork(question), poolOf(workers)]
      work.startWith(question, 0, draft)
      let chunks = 0
      const focus = () => ({ row: order[chunks++ % order.length], needsAllCauses: false })
      await performWith(work.review(question, { onProgress: watchDrafts(), focus }), (trials) =>
        pool.runTrials(trials, undefined, { isLong: true }),
      )
      expect(reviewReportOf(perform(work.review(question)))).toEqual(reviewReportOf(perform(reviewOf(question))))
    },
  )
  const examples = [[{ config: SHORT_TIMEOUTS }, [], ROWS, 8]]
  await fc.assert(law, { numRuns: examples.length + sampledRuns(12), examples, endOnFailure: true })
})

test('a draft comes before any row holds, the selected row is tested first, and only it gets its cause', () => {
  const question = smallQuestion(ROWS, SHORT_TIMEOUTS)
  const steps = []
  const focus = () => ({ row: 'broker-crashes', needsAllCauses: false })
  const last = perform(
    new ReviewWork(question).review(question, { onProgress: ({ variants }) => steps.push(variants[0]), focus }),
  )
  const first = steps.find(({ changes }) => changes)
  expect(first.changes).toMatchObject({ isDraft: true, proposal: [{ id: 'delivery.timeout.ms' }] })
  expect([...first.rows, ...first.changes.rows].map(verdictOf)).not.toContain('holds')
  const idsOf = (rows, has) => rows.filter(has).map(({ failure }) => failure.id)
  const holding = steps.map(({ changes }) => idsOf(changes?.rows ?? [], (row) => verdictOf(row) === 'holds'))
  expect(holding.find((ids) => ids.length > 0)).toEqual(['broker-crashes'])
  const [{ rows, changes }] = last.variants
  expect([changes.isDraft, idsOf(rows, (row) => row.decidedBy)]).toEqual([false, ['broker-crashes']])
})

function opened(system) {
  const question = readSmallReview(system)
  const work = new ReviewWork(question)
  work.startWith(question, 0, system.view.draft.set ?? [])
  return work.knownReviewOf(question)
}

test('a link and a file open with the sender’s proposal and picture, and without a verdict', () => {
  const sent = perform(reviewOf(smallQuestion(ROWS, SHORT_TIMEOUTS)))
  const shared = sharedSystemOf(sent)
  for (const { scenario } of [decode(encode(shared)), fromFile(toFile(shared))]) {
    const [{ draft }, received] = [scenario.view, opened(scenario)]
    const [ofSender, ofRecipient] = [sent, received].map((review) => {
      const [variant] = review.variants
      const rows = drawnRowsOf(
        variant,
        variant.rows.find(({ failure }) => failure.id === draft.row),
      )
      const { where } = drawnCaseOf(review, rows, 'failed', caseOfDraft(draft, draft.row))
      return rows.map(({ name, row }) => bandOf(name, row.declared, where))
    })
    expect([ofRecipient.length, ofRecipient]).toEqual([2, ofSender])
    const [{ rows, changes }] = received.variants
    expect([changes.isDraft, new Set([...rows, ...changes.rows].map(verdictOf))]).toEqual([true, new Set(['testing'])])
  }
})

test.each([
  [{ proposals: [{ set: ['linger.ms=7'] }] }, 'delivery.timeout.ms=60000', [{ id: 'linger.ms', value: 7 }]],
  [{ keep: ['producer'] }, 'delivery.timeout.ms=60000', undefined],
  [{}, 'delivery.timeout.ms=1', undefined],
  [{}, 'nodes=1', undefined],
])('with %j, the draft %s is not shown', (rest, entry, proposal) => {
  const { system } = smallQuestion(ROWS, SHORT_TIMEOUTS, { ...rest, view: { draft: { set: [entry] } } })
  expect(opened(system).variants[0].changes?.proposal).toEqual(proposal)
})

test.each([
  [{ 'min.insync.replicas': 2 }, [], []],
  [{ 'min.insync.replicas': 2 }, ['two-brokers-fail'], ['holds']],
  [{ 'unclean.leader.election.enable': true }, [], ['fails']],
])('with %j and the added rows %j, a row of "ifFailing" is listed as %j', (config, added, statuses) => {
  const { system } = smallQuestion(['two-brokers-fail'], config, { proposals: [{}] })
  const review = perform(
    reviewOf(readSmallReview(setReviewRows(system, { with: added, ifFailing: ['two-brokers-fail'] }))),
  )
  expect(review.variants[0].rows.slice(1).map(verdictOf)).toEqual(statuses)
})
