// Laws: a draft comes early and stays until other values have passed. Neither it nor the order of the work changes a result.

import fc from 'fast-check'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { createJobHost } from '../../../src/analysis/workers/jobHost.ts'
import { Pool } from '../../../src/analysis/workers/pool.ts'
import { performWith } from '../../../src/base/runs/trial.ts'
import { setReviewFailures } from '../../../src/base/scenario/edit/edit.ts'
import { toFile } from '../../../src/base/scenario/file/write.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { bandOf, drawnCaseOf, drawnFailuresOf } from '../../../src/tools/review/failurePicture.ts'
import { reviewReportOf } from '../../../src/tools/review/formats/report.ts'
import { ReviewWork, reviewOf } from '../../../src/tools/review/review.ts'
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

const FAILURES = ['broker-crashes', 'broker-drops-packets', 'follower-stalls']
const anyDraft = fc.constantFrom([], ['delivery.timeout.ms=60000'], ['delivery.timeout.ms=31000'], ['acks=0'], ['what'])
const anySystem = fc.record({
  config: fc.constantFrom(SHORT_TIMEOUTS, { acks: '1', 'delivery.timeout.ms': 31_000 }, {}),
  requirements: fc.constantFrom(['lost = 0', 'failed = 0'], ['failed = 0', 'outage <= 25 s']),
  seed: fc.nat(99),
})

/** A pool whose workers run in this thread. */
const poolOf = (size) =>
  new Pool((onResponse) => ({ post: createJobHost(onResponse), terminate: () => undefined }), size)

/** Returns a listener that throws if a draft gives way to values that lack the full test in a failure that misses a requirement today. */
function watchDrafts() {
  let shown: string | undefined
  return ({ variants: [{ failures, changes }] }) => {
    const values = JSON.stringify(changes?.proposal)
    const isReplaced = shown !== undefined && values !== shown
    if (isReplaced)
      expect(failures.filter((failure, n) => failure.status === 'fails' && !changes.failures[n].isFinal)).toHaveLength(
        0,
      )
    shown = values
  }
}

test('the draft, the order of the work and the number of workers change no final result', async () => {
  const anyOrder = fc.array(fc.constantFrom(...FAILURES, 'no-failure', undefined), { minLength: 1, maxLength: 5 })
  const law = fc.asyncProperty(
    anySystem,
    anyDraft,
    anyOrder,
    fc.integer({ min: 1, max: 8 }),
    async ({ config, ...rest }, draft, order, workers) => {
      const question = smallQuestion(FAILURES, config, rest)
      const [work, pool] = [new ReviewWork(question), poolOf(workers)]
      work.startWith(question, 0, draft)
      let chunks = 0
      const focus = () => ({ failureId: order[chunks++ % order.length], causes: 'none' })
      await performWith(work.review(question, { onProgress: watchDrafts(), focus }), (trials) =>
        pool.runTrials(trials, undefined, { isLong: true }),
      )
      expect(reviewReportOf(perform(work.review(question)))).toEqual(reviewReportOf(perform(reviewOf(question))))
    },
  )
  const examples = [[{ config: SHORT_TIMEOUTS }, [], FAILURES, 8]]
  await fc.assert(law, { numRuns: examples.length + sampledRuns(12), examples, endOnFailure: true })
})

test('a draft comes before any failure holds, the selected failure is tested first, and only it gets its cause', () => {
  const question = smallQuestion(FAILURES, SHORT_TIMEOUTS)
  const steps = []
  const focus = () => ({ failureId: 'broker-crashes', causes: 'none' })
  const last = perform(
    new ReviewWork(question).review(question, { onProgress: ({ variants }) => steps.push(variants[0]), focus }),
  )
  const first = steps.find(({ changes }) => changes)
  expect(first.changes).toMatchObject({ isDraft: true, proposal: [{ id: 'delivery.timeout.ms' }] })
  expect([...first.failures, ...first.changes.failures].map(verdictOf)).not.toContain('holds')
  const idsOf = (failures, has) => failures.filter(has).map(({ failure }) => failure.id)
  const holding = steps.map(({ changes }) =>
    idsOf(changes?.failures ?? [], (failure) => verdictOf(failure) === 'holds'),
  )
  expect(holding.find((ids) => ids.length > 0)).toEqual(['broker-crashes'])
  const [{ failures, changes }] = last.variants
  expect([changes.isDraft, idsOf(failures, (failure) => failure.decidedBy)]).toEqual([false, ['broker-crashes']])
})

function opened(system) {
  const question = readSmallReview(system)
  const work = new ReviewWork(question)
  work.startWith(question, 0, system.view.draft.set ?? [])
  return work.knownReviewOf(question)
}

test('a link and a file open with the sender’s proposal and picture, and without a verdict', () => {
  const sent = perform(reviewOf(smallQuestion(FAILURES, SHORT_TIMEOUTS)))
  const shared = sharedSystemOf(sent)
  for (const { scenario } of [decode(encode(shared)), fromFile(toFile(shared))]) {
    const [{ draft }, received] = [scenario.view, opened(scenario)]
    const [ofSender, ofRecipient] = [sent, received].map((review) => {
      const [variant] = review.variants
      const failures = drawnFailuresOf(
        variant,
        variant.failures.find(({ failure }) => failure.id === draft.row),
      )
      const { where } = drawnCaseOf(review, failures, 'failed', caseOfDraft(draft, draft.row))
      return failures.map(({ name, failure }) => bandOf(name, failure, where))
    })
    expect([ofRecipient.length, ofRecipient]).toEqual([2, ofSender])
    const [{ failures, changes }] = received.variants
    expect([changes.isDraft, new Set([...failures, ...changes.failures].map(verdictOf))]).toEqual([
      true,
      new Set(['testing']),
    ])
  }
})

test.each([
  [{ proposals: [{ set: ['linger.ms=7'] }] }, 'delivery.timeout.ms=60000', [{ id: 'linger.ms', value: 7 }]],
  [{ keep: ['producer'] }, 'delivery.timeout.ms=60000', undefined],
  [{}, 'delivery.timeout.ms=1', undefined],
  [{}, 'nodes=1', undefined],
])('with %j, the draft %s is not shown', (rest, entry, proposal) => {
  const { system } = smallQuestion(FAILURES, SHORT_TIMEOUTS, { ...rest, view: { draft: { set: [entry] } } })
  expect(opened(system).variants[0].changes?.proposal).toEqual(proposal)
})

test.each([
  [{ 'min.insync.replicas': 2 }, [], []],
  [{ 'min.insync.replicas': 2 }, ['two-brokers-fail'], ['holds']],
  [{ 'unclean.leader.election.enable': true }, [], ['fails']],
])('with %j and the added failures %j, a failure of "ifFailing" is listed as %j', (config, added, statuses) => {
  const { system } = smallQuestion(['two-brokers-fail'], config, { proposals: [{}] })
  const review = perform(
    reviewOf(readSmallReview(setReviewFailures(system, { with: added, ifFailing: ['two-brokers-fail'] }))),
  )
  expect(review.variants[0].failures.slice(1).map(verdictOf)).toEqual(statuses)
})
