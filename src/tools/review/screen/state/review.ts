// Runs the review of the system in the pool, while the review is shown.
//
// The work on a system stops when the user edits it or opens a run in the lab. It is kept with the batch of trials that
// it waits for. So Back and undo show a finished review at once, and continue an unfinished one. The user's proposals
// belong to the work on their system, as do the locks, so an edit of either keeps today's failures.
//
// Each edit replaces the review before its listeners return. During a drag, no trial is run, so that the picture can follow.
//
// The screen needs the cause of only the selected failure. A document needs all, so an export first finds the others.

import { create } from 'zustand'
import { type CaseBudget, FULL_BUDGET } from '../../../../analysis/trials/budget.ts'
import { pool } from '../../../../analysis/workers/pagePool.ts'
import { yieldToMessages } from '../../../../analysis/workers/slices.ts'
import { loadAllPages } from '../../../../app/state/loadPage.ts'
import { whenPicturesHaveRun } from '../../../../app/state/pictureRuns.ts'
import { type AppState, appState, isDrag, isReview, useAppState } from '../../../../app/state/state.ts'
import { scenarioWithView } from '../../../../app/state/view/storedView.ts'
import { errorMessage } from '../../../../base/core/errorMessage.ts'
import type { Problem } from '../../../../base/core/problem.ts'
import type { Trial, TrialResult } from '../../../../base/runs/trial.ts'
import { performWith } from '../../../../base/runs/trial.ts'
import { draftProblemsOf } from '../../../../base/scenario/draftProblems.ts'
import { setTitle } from '../../../../base/scenario/edit/edit.ts'
import { isLoaded, loadPart } from '../../../../base/scenario/labs.ts'
import { encode } from '../../../../base/scenario/link/link.ts'
import { type Scenario, withWorld } from '../../../../base/scenario/scenario.ts'
import { readReview } from '../../question.ts'
import { type Focus, knownTrialsForEdits, ReviewWork } from '../../review.ts'
import type { Review } from '../../types.ts'
import { rememberSystem } from './chooseSystem.ts'
import { showFileRemarks } from './fileRemarks.ts'

/** A review holds no traces, so it is small. */
const MAX_KEPT = 8

type ReviewState = {
  /** That of the system and the proposal as they are now. Undefined if there are problems. */
  readonly review: Review | undefined
  /** The last review before an edit that had a value in each failure. Its verdicts are not those of the values on screen. */
  readonly earlier: Review | undefined
  /** What keeps the review from being run. */
  readonly problems: readonly Problem[]
}

const NO_REVIEW: ReviewState = { review: undefined, earlier: undefined, problems: [] }

export const useReview = create<ReviewState>()(() => NO_REVIEW)

/** The system whose export the user has asked for. A document has the cause of each failure. */
const useExported = create<{ readonly system?: Scenario }>()(() => ({}))

/** By the key of the system. The least recently used comes first. */
const kept = new Map<string, ReviewWork>()
const knownTrials = knownTrialsForEdits()

/** It leaves out what changes no result of today's system. */
const keyOf = ({ proposals, keep, example, assumedSizes, ...system }: Scenario): string => encode(setTitle(system, ''))

/** If this stays the same, an edit has changed only the failures or the assumptions. Our last proposal is then still a good draft. */
const keyOfDraft = ({ review, assume, ...system }: Scenario): string => encode(withWorld(system, { faults: [] }))

const hasValues = ({ variants }: Review): boolean =>
  variants.every(({ failures, changes }) =>
    [...failures, ...(changes?.failures ?? [])].every(({ status }) => status !== undefined),
  )

const focusOf = ({ view: { chosen }, draft }: AppState): Focus => ({
  failureId: chosen.row ?? chosen.draft?.row,
  causes: useExported.getState().system === draft.scenario ? 'all' : 'none',
})

/** Reviews the system, and again after each edit. Returns a function that ends this. */
export function followSystem(budget: CaseBudget = FULL_BUDGET): () => void {
  let current = new AbortController()
  let openings: number | undefined

  function start(state: AppState, earlier: Review | undefined, entries?: readonly string[]): void {
    const show: Show = (review, problems = []) => useReview.setState({ review, earlier, problems })
    current.abort()
    current = new AbortController()
    const { signal } = current
    runReview(state, entries, budget, show, signal).catch((error: unknown) => {
      if (signal.aborted) return
      kept.delete(keyOf(state.draft.scenario))
      show(undefined, [{ path: '', what: `The review failed: ${errorMessage(error)}`, hint: '' }])
    })
  }

  /** A review that is still running reads the new focus by itself. */
  function continueIfIdle(): void {
    const { review, earlier } = useReview.getState()
    if (review && review.activity === undefined) start(appState(), earlier)
  }

  function update(state: AppState, before?: AppState): void {
    if (!isReview(state)) return current.abort()
    rememberSystem(scenarioWithView(state))
    const system = state.draft.scenario
    const hasChanged = system !== before?.draft.scenario
    const hasDragEnded = isDrag(before?.gesture) && !isDrag(state.gesture)
    if (before && !hasChanged && !hasDragEnded)
      return focusOf(state).failureId === focusOf(before).failureId ? undefined : continueIfIdle()
    const isEdit = state.openings === openings
    showFileRemarks(keyOf(system), { isEdit })
    openings = state.openings
    const shown = useReview.getState()
    const last = hasChanged && shown.review && hasValues(shown.review) ? shown.review : shown.earlier
    // The example's values say nothing about the user's own system.
    const earlier = isEdit && last?.system.example === system.example ? last : undefined
    const keepsDraft = !isEdit || (before && keyOfDraft(before.draft.scenario) === keyOfDraft(system))
    start(state, earlier, keepsDraft ? state.view.chosen.draft?.set : undefined)
  }

  const subscriptions = [useAppState.subscribe(update), useExported.subscribe(continueIfIdle)]
  update(appState())
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe()
    current.abort()
    useReview.setState(NO_REVIEW)
  }
}

/** Tests the remaining causes without delay. Returns the review at once if it has them. Rejects if the user edits or leaves it meanwhile. */
export function reviewWithCauses(): Review | Promise<Review> {
  const system = appState().draft.scenario
  useExported.setState({ system })
  const known = useReview.getState().review
  if (known && known.activity === undefined) return known
  return new Promise((resolve, reject) => {
    const unsubscribe = useReview.subscribe(({ review, problems }) => {
      if (review?.system === system && review.activity !== undefined) return
      unsubscribe()
      if (review?.system === system) resolve(review)
      else reject(new Error(problems.at(0)?.what ?? 'the review has changed. Export it again.'))
    })
  })
}

type Show = (review: Review | undefined, problems?: readonly Problem[]) => void

/** `entries` are those of a draft to start with. */
async function runReview(
  { draft, gesture, view }: AppState,
  entries: readonly string[] | undefined,
  budget: CaseBudget,
  show: Show,
  signal: AbortSignal,
): Promise<void> {
  const problems = draftProblemsOf(draft.scenario)
  if (problems.length > 0) return show(undefined, problems)
  const read = readReview(draft.scenario)
  if ('problems' in read) return show(undefined, read.problems)
  const question = { ...read, budget }
  const key = keyOf(draft.scenario)
  const work = kept.get(key) ?? new ReviewWork(question, knownTrials)
  if (entries) work.startWith(question, view.chosen.reviewed, entries)
  if (isDrag(gesture)) return show(work.knownReviewOf(question))
  keepWork(key, work)
  // With a draft, draw the picture first. Trials would compete with its runs for the cores.
  let waitsForPictures = Boolean(entries || view.chosen.draft)
  const runTrials = async (trials: readonly Trial[]): Promise<readonly TrialResult[]> => {
    if (waitsForPictures) await yieldToMessages().then(whenPicturesHaveRun)
    waitsForPictures = false
    // A listener of the review may have made an edit, which continues the same work.
    signal.throwIfAborted()
    const results = await pool.runTrials(trials, signal, { isLong: true })
    signal.throwIfAborted()
    return results
  }

  // The checks need the scripts of all labs, so the first figures do not wait for them.
  const { lab } = draft.scenario
  if (!isLoaded(lab, 'checkSettings')) {
    await performWith(work.begin(question, show), runTrials)
    signal.throwIfAborted()
    show(work.knownReviewOf(question))
    await loadAllPages()
    await loadPart(lab, 'checkSettings')
    signal.throwIfAborted()
  }

  const experiment = work.review(question, { onProgress: show, focus: () => focusOf(appState()) })
  // A finished review is shown at once, without an `await`.
  let step = experiment.next([])
  while (!step.done) step = experiment.next(await runTrials(step.value))
  show(step.value)
}

function keepWork(key: string, work: ReviewWork): void {
  kept.delete(key)
  kept.set(key, work)
  for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old)
}
