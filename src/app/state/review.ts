// Runs the review of the system in the pool, while the review is shown.
//
// The work on a system stops when the user edits it or opens a run in the lab. It is kept with the batch of trials that
// it waits for. So Back and undo show a finished review at once, and continue an unfinished one. The user's proposals
// belong to the work on their system, as do the locks, so an edit of either keeps today's rows.
//
// Each edit replaces the review before its listeners return. During a drag, no trial is run, so that the picture can follow.

import { create } from 'zustand'
import { readReview } from '../../analysis/review/question.ts'
import { ReviewWork } from '../../analysis/review/review.ts'
import type { Review } from '../../analysis/review/types.ts'
import { pool } from '../../analysis/workers/pagePool.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import type { Problem } from '../../base/core/problem.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { setTitle } from '../../base/scenario/edit/edit.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { rememberSystem } from './chooseSystem.ts'
import { showFileRemarks } from './fileRemarks.ts'
import { type AppState, appState, isDrag, isReview, useAppState } from './state.ts'
import { scenarioWithView } from './view/storedView.ts'

/** A review holds no traces, so it is small. */
const MAX_KEPT = 8

type ReviewState = {
  /** That of the system and the proposal as they are now. Undefined if there are problems. */
  readonly review: Review | undefined
  /** The last review before an edit that had a value in each row. Its verdicts are not those of the values on screen. */
  readonly earlier: Review | undefined
  /** What keeps the review from being run. */
  readonly problems: readonly Problem[]
}

const NO_REVIEW: ReviewState = { review: undefined, earlier: undefined, problems: [] }

export const useReview = create<ReviewState>()(() => NO_REVIEW)

/** By the key of the system. The last one was used last. */
const kept = new Map<string, ReviewWork>()

/** It leaves out what changes no result of today's system. */
const keyOf = ({ proposals, keep, example, assumedSizes, ...system }: Scenario): string => encode(setTitle(system, ''))

const hasValues = ({ variants }: Review): boolean =>
  variants.every(({ rows, changes }) => [...rows, ...(changes?.rows ?? [])].every(({ status }) => status !== undefined))

/** Reviews the system, and again after each edit. Returns a function that ends this. */
export function followSystem(): () => void {
  let current = new AbortController()
  let openings: number | undefined
  const update = (state: AppState, before?: AppState): void => {
    if (!isReview(state)) return current.abort()
    rememberSystem(scenarioWithView(state))
    const system = state.draft.scenario
    const isEdited = system !== before?.draft.scenario
    if (!isEdited && (isDrag(state.gesture) || !isDrag(before?.gesture))) return
    const key = keyOf(system)
    const isEdit = state.openings === openings
    showFileRemarks(key, { isEdit })
    openings = state.openings
    const shown = useReview.getState()
    const last = isEdited && shown.review && hasValues(shown.review) ? shown.review : shown.earlier
    const earlier = isEdit ? last : undefined
    const show: Show = (review, problems = []) => useReview.setState({ review, earlier, problems })
    current.abort()
    current = new AbortController()
    const { signal } = current
    runReview(state, key, show, signal).catch((error: unknown) => {
      if (signal.aborted) return
      kept.delete(key)
      show(undefined, [{ path: '', what: `The review failed: ${errorMessage(error)}`, hint: '' }])
    })
  }
  const unsubscribe = useAppState.subscribe(update)
  update(appState())
  return () => {
    unsubscribe()
    current.abort()
    useReview.setState(NO_REVIEW)
  }
}

type Show = (review: Review | undefined, problems?: readonly Problem[]) => void

async function runReview(
  { draft, gesture, view }: AppState,
  key: string,
  show: Show,
  signal: AbortSignal,
): Promise<void> {
  const problems = draftProblemsOf(draft.scenario)
  if (problems.length > 0) return show(undefined, problems)
  const question = readReview(draft.scenario)
  if ('problems' in question) return show(undefined, question.problems)
  const work = kept.get(key) ?? new ReviewWork(question)
  if (isDrag(gesture)) return show(work.knownReviewOf(question))
  keepWork(key, work)
  const experiment = work.review(question, show, view.chosen.row)
  let step = experiment.next([])
  while (!step.done) {
    // A listener of the review may have made an edit, which continues the same work.
    signal.throwIfAborted()
    const results = await pool.runTrials(step.value, signal, { isLong: true })
    signal.throwIfAborted()
    step = experiment.next(results)
  }
  show(step.value)
}

function keepWork(key: string, work: ReviewWork): void {
  kept.delete(key)
  kept.set(key, work)
  for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old)
}
