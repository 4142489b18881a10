// Runs the sweep of the scenario in the pool, while its tab is open. The last result is kept, so that Back shows it at once.

import { create } from 'zustand'
import { readQuestion } from '../../analysis/sweep/question.ts'
import { isIncomplete, withSuggestions } from '../../analysis/sweep/suggest.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import { sweepOf } from '../../analysis/sweep/sweep.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Problem } from '../../base/core/problem.ts'
import { performInPool } from './analysis.ts'
import { runCurrentScenario } from './run.ts'
import type { Draft } from './state.ts'
import { appState, setAppState, useAppState } from './state.ts'

type SweepState = {
  /** The result so far. After an edit, it is the earlier one until the first runs are done. */
  readonly sweep: Sweep | undefined
  readonly isOutdated: boolean
  /** What keeps the question from being run. */
  readonly problems: readonly Problem[]
}

export const useSweep = create<SweepState>()(() => ({ sweep: undefined, isOutdated: true, problems: [] }))

/** The sweep of the scenario as it is now, once all its runs are done. */
export const finishedSweep = ({ sweep, isOutdated }: SweepState): Sweep | undefined =>
  sweep?.isComplete && !isOutdated ? sweep : undefined

/** Sweeps the scenario, and again after each edit. Returns a function that ends this. */
export function followScenario(): () => void {
  let current = new AbortController()
  const restart = (): void => {
    current.abort()
    current = new AbortController()
    const { signal } = current
    sweepDraft(appState().draft, signal).catch((error: unknown) => {
      const problem = { path: '', what: `The sweep failed: ${errorMessage(error)}`, hint: '' }
      if (!signal.aborted) useSweep.setState({ problems: [problem] })
    })
  }
  const unsubscribe = useAppState.subscribe(({ draft, view, run }, before) => {
    const { tab } = view.chosen
    const canSuggest = run !== before.run && isIncomplete(draft.scenario)
    if (tab === 'sweep' && (draft.scenario !== before.draft.scenario || canSuggest)) restart()
  })
  restart()
  return () => {
    unsubscribe()
    current.abort()
  }
}

async function sweepDraft({ scenario, page: { model } }: Draft, signal: AbortSignal): Promise<void> {
  const { sweep: last } = useSweep.getState()
  const before = last?.question.scenario
  if (last?.isComplete && isEqual(before, scenario)) return useSweep.setState({ isOutdated: false, problems: [] })
  const question = readQuestion(model, scenario)
  const problems = 'problems' in question ? question.problems : []
  useSweep.setState({ isOutdated: true, problems, ...(before?.lab !== scenario.lab && { sweep: undefined }) })
  if (isIncomplete(scenario)) {
    const { run } = appState()
    // The sweep starts again when the run of this scenario is there.
    const complete = run?.scenario === scenario ? withSuggestions(run) : scenario
    if (isEqual(complete, scenario)) return
    // A suggestion is no edit of the user's, so it is not an undo step.
    setAppState(({ draft }) => ({ draft: { ...draft, scenario: complete } }))
    return appState().notice?.kind === 'refused' ? undefined : runCurrentScenario()
  }
  if ('problems' in question) return
  const show = (sweep: Sweep): void => useSweep.setState({ sweep, isOutdated: false })
  show(await performInPool(sweepOf(question, show), signal))
}
