// Runs a review, the most urgent work first. The order changes no result.
//
// A `ReviewWork` has all tests of one system: today's, the search, and those of the user's latest proposals. A review
// continues the ones that its question needs. For example, the user proposes 20 s while the search runs. The next review
// finds today's failures done, and tests only the proposal. If the user then returns to ours, the search continues.

import { isBad } from '../../analysis/results/measures.ts'
import { measuresNeededBy } from '../../analysis/trials/requirement.ts'
import { KnownTrials } from '../../base/runs/knownTrials.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { addCause, addNearMiss, addNotes } from './details.ts'
import { isListed } from './failureComparison.ts'
import { notesOfTest } from './failureResult.ts'
import { labReviewOf } from './failures.ts'
import { FAILURES_AT_ONCE, type FailureTest } from './failureTest.ts'
import { withoutLocks } from './locks.ts'
import { openQuestionsOf } from './openQuestions.ts'
import { ownEntriesOf, proposedIn } from './proposal.ts'
import { ProposalTest } from './proposalTest.ts'
import type { ReviewQuestion } from './question.ts'
import { Scheduler } from './scheduler.ts'
import { ProposalSearch } from './search.ts'
import { changedResultsOf } from './shownFailures.ts'
import { Today } from './today.ts'
import type { FailureResult, Review, VariantReview } from './types.ts'
import { pairFailureTests, variantReviewOf } from './variantReview.ts'
import { VariantWork } from './variantWork.ts'
import { hasVerdicts, statusOfReview, verdictOf } from './words.ts'

/** The tests of this many proposals are kept for Undo. */
const MAX_PROPOSALS = 16
/** About this share of the work comes before the last verdict. */
const SHARE_OF_VERDICTS = 0.8
/** A trial's key has about 1300 characters. A small system gets the most trials, about 15,000. */
const MAX_KEY_CHARACTERS = 30_000_000
/** A review with its causes has about 40 traces, of 1 MB each at 40 records per second. */
const MAX_TRACE_BYTES = 100_000_000

/** For reviews that follow each other as the user edits. It has room for all runs of a review, also those with a trace. */
export const knownTrialsForEdits = (): KnownTrials => new KnownTrials(MAX_KEY_CHARACTERS, MAX_TRACE_BYTES)

/** What the user reads. The failure with `failureId` is selected, and gets its cause in any case. `causes` says which others do. */
export type Focus = { readonly failureId?: string | undefined; readonly causes: 'none' | 'failing' | 'all' }

type Watcher = {
  /** Gets the review as far as it is known, at once and then often. Without it, nobody would see a first draft, so there is none. */
  readonly onProgress?: ((review: Review) => void) | undefined
  /** It is read before each chunk of trials. */
  readonly focus?: () => Focus
}

/** The lab's usual columns, and those that a requirement is about. */
function columnsOf({ system, requirements }: ReviewQuestion, tests: readonly FailureTest[]): string[] {
  const { measures } = labOf(system)
  const has = (id: string | undefined): boolean => tests.some(({ worst }) => worst.has(id ?? ''))
  const occurs = (id: string): boolean => tests.some(({ worst }) => isBad(worst.get(id)?.reading))
  const fails = (id: string): boolean => tests.some((test) => test.statusFor(id) === 'fails')
  const { waits } = labReviewOf(system)
  const isUsual = (id: string): boolean =>
    Boolean(measures[id].place) && has(id) && (!has(measures[id].yieldsTo) || occurs(id))
  const placeOf = (id: string): number =>
    waits.includes(id) ? waits.indexOf(id) - waits.length : (measures[id].place ?? Infinity)
  return Object.keys(measures)
    .filter((id) => isUsual(id) || measuresNeededBy(requirements).includes(id) || fails(id))
    .sort((a, b) => placeOf(a) - placeOf(b))
}

/** The questions of its methods may differ from the first one only in the proposals, in the locks, and in keys that change no result, such as the title. */
export class ReviewWork {
  private readonly todays: readonly Today[]
  /** By the variant and its proposal, or else its locks. The least recently used comes first. */
  private readonly works = new Map<string, VariantWork>()
  private readonly scheduler: Scheduler

  /**
   * Reviews of similar systems can share `known`. For example, a new length of one failure leaves the runs of the
   * others as they are.
   */
  constructor(question: ReviewQuestion, known = new KnownTrials()) {
    this.todays = question.system.variants.map((_, variant) => new Today(question, variant))
    this.scheduler = new Scheduler(known)
  }

  /** Shows entries such as `delivery.timeout.ms=60000` as our draft for a variant, unless it has changes already. */
  startWith(question: ReviewQuestion, variant: number, entries: readonly string[]): void {
    this.worksOf(question).at(variant)?.search?.startWith(entries)
  }

  /** What is known without a further run. */
  knownReviewOf(question: ReviewQuestion): Review {
    return resultOf(question, this.worksOf(question))
  }

  /** Runs each failure once. Unlike the rest of a review, that does not need the part `checkSettings`. */
  *begin(question: ReviewQuestion, onProgress: Watcher['onProgress']): Experiment<void> {
    const works = this.worksOf(question)
    yield* this.scheduler.run(
      () => runFirstCases(works),
      () => onProgress?.(resultOf(question, works)),
    )
  }

  *review(question: ReviewQuestion, { onProgress, focus }: Watcher = {}): Experiment<Review> {
    const works = this.worksOf(question)
    let progress = 0
    yield* this.scheduler.run(
      () => inOrderOfUrgency(works, focus?.() ?? { causes: 'all' }, onProgress !== undefined),
      () => {
        if (!onProgress) return
        const review = resultOf(question, works)
        // New values of the search start their failures again.
        progress = Math.max(progress, review.progress)
        onProgress({ ...review, progress })
      },
    )
    return { ...resultOf(question, works), activity: undefined, progress: 1 }
  }

  private worksOf(question: ReviewQuestion): VariantWork[] {
    const { works } = this
    const current = this.todays.map((today, variant) => {
      const entries = ownEntriesOf(question.system, variant)
      const key = JSON.stringify([variant, entries ?? { keep: question.system.keep }])
      const own = (): ProposalTest => {
        const test = new ProposalTest(
          question,
          today,
          proposedIn(withoutLocks(question.system), variant, today.failures),
        )
        // The user's own values get the figures that a review of the changed system would have.
        for (const failureTest of test.tests) failureTest.findsWorstValues = true
        return test
      }
      const work = works.get(key) ?? new VariantWork(today, entries ? own() : new ProposalSearch(question, today))
      works.delete(key)
      works.set(key, work)
      return work
    })
    // A drag passes many values that are never tested. Searches are few and slow, so they all stay.
    const others = [...works].filter(([, work]) => !work.search && !current.includes(work))
    const latest = others.filter(([, { shown }]) => shown?.tests.some(({ runs }) => runs > 0)).slice(-MAX_PROPOSALS)
    for (const [key] of others.filter((each) => !latest.includes(each))) works.delete(key)
    return current
  }
}

const runFirstCases = (works: readonly VariantWork[]): Experiment<unknown> =>
  together(works.map((work) => work.runFirstCases()))

/** All work of a review. The scheduler starts it again after each chunk of trials. */
function* inOrderOfUrgency(
  works: readonly VariantWork[],
  { failureId, causes }: Focus,
  wantsDraft: boolean,
): Experiment<void> {
  const searches = works.flatMap(({ search }) => search ?? [])
  const selected = (): FailureTest[] =>
    failureId === undefined ? [] : works.flatMap((work) => work.finishedTests(failureId))
  yield* runFirstCases(works)
  if (wantsDraft) yield* together(searches.map((search) => search.findDraft()))
  // A batch has the trials of one lab, so the checks of the variants cannot run side by side.
  for (const { today } of works) yield* today.check()
  yield* together(works.map((work) => work.sampleIfNoDraft()))
  yield* together(works.map((work) => work.testFailure(failureId)))
  yield* together(works.map((work) => work.testAll()))
  for (const work of works) yield* work.checkChanges()
  yield* together(searches.map((search) => search.explain()))
  yield* together(selected().flatMap((test) => [addCause(test), addNearMiss(test)]))
  const tests = works.flatMap((work) => work.finishedTests())
  yield* together(tests.map(addNearMiss), 2 * FAILURES_AT_ONCE)
  const needsCause = (test: FailureTest): boolean =>
    causes === 'all' || (causes === 'failing' && test.statusFor() === 'fails')
  const details = tests.map((test) => (needsCause(test) ? addCause(test) : addNotes(test)))
  yield* together(details, 2 * FAILURES_AT_ONCE)
}

/** The review as far as it is known. */
function resultOf(question: ReviewQuestion, works: readonly VariantWork[]): Review {
  const variants = works.map((work, variant) => variantReviewOf(question, variant, work))
  const tests = [
    ...new Set(
      works
        .flatMap(pairFailureTests)
        .filter(isListed)
        .flatMap(({ before, after }) => [before, after]),
    ),
  ]
  const averageOf = (shareOf: (test: FailureTest) => number): number =>
    tests.reduce((sum, test) => sum + shareOf(test), 0) / tests.length
  const shareOfNotes = averageOf((test) => (notesOfTest(test) ? 1 : 0))
  return {
    ...{ system: question.system, requirements: question.requirements, variants },
    columns: columnsOf(question, tests),
    openSettings: openQuestionsOf(
      question.system,
      works.map(({ today }) => today),
    ),
    activity: describeActivity(variants),
    progress: SHARE_OF_VERDICTS * averageOf(({ shareDone }) => shareDone) + (1 - SHARE_OF_VERDICTS) * shareOfNotes,
    runs: tests.reduce((sum, { runs }) => sum + runs, 0),
  }
}

function describeActivity(variants: readonly VariantReview[]): string {
  const done = (failures: readonly FailureResult[]): string =>
    `${failures.filter((failure) => verdictOf(failure) !== 'testing').length} of ${failures.length} done`
  if (variants.some(({ isTesting }) => isTesting.today))
    return `Testing today’s settings: ${done(variants.flatMap(({ failures }) => failures))}`
  if (hasVerdicts({ variants })) return 'Looking for causes and near misses'
  const changed = variants.flatMap((variant) => changedResultsOf(variant) ?? [])
  if (changed.some((failure) => verdictOf(failure) === 'testing')) return `Testing the changes: ${done(changed)}`
  return statusOfReview({ variants }) === 'fails' ? 'Looking for changes' : 'Testing the worst runs'
}

/** The same question has the same review on every machine. `onProgress` gets it as far as it is known, at once and then often. */
export const reviewOf = (question: ReviewQuestion, onProgress?: (review: Review) => void): Experiment<Review> =>
  new ReviewWork(question).review(question, { onProgress })
