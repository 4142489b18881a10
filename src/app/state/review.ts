// Runs the review of the system in the pool, while the review is shown.
//
// The work on a system stops when the user edits it or opens a run in the lab. It is kept with the batch of trials that
// it waits for. So Back and undo show a finished review at once, and continue an unfinished one.

import { create } from 'zustand'
import { type ReviewQuestion, readReview } from '../../analysis/review/question.ts'
import { reviewOf } from '../../analysis/review/review.ts'
import type { Review } from '../../analysis/review/types.ts'
import { pool } from '../../analysis/workers/pagePool.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import type { Problem } from '../../base/core/problem.ts'
import type { Experiment, Trial } from '../../base/runs/trial.ts'
import { setTitle } from '../../base/scenario/edit/edit.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { rememberSystem } from './chooseSystem.ts'
import { showFileRemarks } from './fileRemarks.ts'
import { type AppState, appState, isReview, useAppState } from './state.ts'
import { scenarioWithView } from './view/storedView.ts'

/** A review holds no traces, so it is small. */
const MAX_KEPT = 8

type ReviewState = {
  /** That of the system as it is now. Undefined if there are problems. */
  readonly review: Review | undefined
  /** What keeps the review from being run. */
  readonly problems: readonly Problem[]
}

export const useReview = create<ReviewState>()(() => ({ review: undefined, problems: [] }))

type Work = {
  readonly experiment: Experiment<Review>
  step?: IteratorResult<readonly Trial[], Review>
  review?: Review
}

/** By the link of the system. The last one was used last. */
const kept = new Map<string, Work>()

/** The title changes no result. */
const keyOf = (system: Scenario): string => encode(setTitle(system, ''))

/** Reviews the system, and again after each edit. Returns a function that ends this. */
export function followSystem(): () => void {
  let current = new AbortController()
  let openings: number | undefined
  const update = (state: AppState, before?: AppState): void => {
    if (!isReview(state)) return current.abort()
    rememberSystem(scenarioWithView(state))
    const system = state.draft.scenario
    if (system === before?.draft.scenario) return
    showFileRemarks(keyOf(system), { isEdit: state.openings === openings })
    openings = state.openings
    current.abort()
    current = new AbortController()
    const { signal } = current
    review(system, signal).catch((error: unknown) => {
      if (signal.aborted) return
      kept.delete(keyOf(system))
      const problem = { path: '', what: `The review failed: ${errorMessage(error)}`, hint: '' }
      useReview.setState({ review: undefined, problems: [problem] })
    })
  }
  const unsubscribe = useAppState.subscribe(update)
  update(appState())
  return () => {
    unsubscribe()
    current.abort()
  }
}

async function review(system: Scenario, signal: AbortSignal): Promise<void> {
  const question = readReview(system)
  if ('problems' in question) return useReview.setState({ review: undefined, problems: question.problems })
  const work = workOn(question, keyOf(system))
  work.step ??= work.experiment.next([])
  for (;;) {
    const latest = work.step.done ? work.step.value : work.review
    useReview.setState({ review: latest && { ...latest, system }, problems: [] })
    if (work.step.done) return
    const results = await pool.runTrials(work.step.value, signal, { isLong: true })
    // The same work may have been continued for a later edit.
    signal.throwIfAborted()
    work.step = work.experiment.next(results)
  }
}

function workOn(question: ReviewQuestion, key: string): Work {
  const work: Work = kept.get(key) ?? {
    experiment: reviewOf(question, (review) => {
      work.review = review
    }),
  }
  kept.delete(key)
  kept.set(key, work)
  for (const old of [...kept.keys()].slice(0, -MAX_KEPT)) kept.delete(old)
  return work
}
