// Keeps the answer to the user's comparison, or to the edit of an example. It belongs to the scenario's own run, so its
// runs go on while the user draws other cells of the table.

import { create } from 'zustand'
import { findEditComparison } from '../../analysis/answer/editComparison.ts'
import type { Answer } from '../../analysis/answer/types.ts'
import { type TableRuns, withOnlyTable } from '../../analysis/results/analysis.ts'
import { findComparedColumns } from '../../analysis/results/comparison/ownComparison.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { memoize } from '../../base/core/memoize.ts'
import { performWith } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { runWhilePaused } from './pausedTrials.ts'
import { comparedIn } from './results.ts'
import { type AppState, appState, type StoredRun, useAppState } from './state.ts'
import { baselineScenarioIn } from './view/baseline.ts'

/** What an answer is about: the traces of the user's comparison, or the scenario with the variants Before and After. */
type AnswerKey = StoredRun['traces'] | Scenario

type AnswerState = { readonly key?: AnswerKey; readonly answer?: Answer }

const useAnswerStore = create<AnswerState>()(() => ({}))

let current: { readonly key: AnswerKey; readonly done: Promise<void>; readonly controller: AbortController } | undefined

export const isComparison = (run: StoredRun | undefined): boolean =>
  run !== undefined && findComparedColumns(ownRunOf(run).scenario) !== undefined

/** Its keys are the compared variants. */
const getEditComparisons = memoize((_: StoredRun['traces']) => new Map<string, Scenario | undefined>())

/** Returns the scenario with the variants Before and After, if the user has edited a variant of an example. */
export function editComparisonIn(state: AppState): Scenario | undefined {
  const { run, view, draft } = state
  if (!run) return undefined
  const ownRun = ownRunOf(run)
  const compared = comparedIn(run, view.chosen.compared)
  const known = getEditComparisons(ownRun.traces)
  const id = compared.join()
  // The baseline in the state belongs to the draft, which can be ahead of the run.
  if (!known.has(id) && draft.scenario.lab === ownRun.scenario.lab)
    known.set(
      id,
      findEditComparison(
        ownRun,
        compared,
        baselineScenarioIn({ view, draft: { ...draft, scenario: ownRun.scenario } }),
      ),
    )
  return known.get(id)
}

const findKey = (state: AppState): AnswerKey | undefined =>
  state.run && isComparison(state.run) ? ownRunOf(state.run).traces : editComparisonIn(state)

/** Returns the answer as far as it is known. Undefined if the run has neither a comparison nor an edit, or no runs of it yet. */
export function currentAnswer(): Answer | undefined {
  const { key, answer } = useAnswerStore.getState()
  return key === findKey(appState()) ? answer : undefined
}

export function useAnswer(): Answer | undefined {
  const key = useAppState(findKey)
  return useAnswerStore((state) => (state.key === key ? state.answer : undefined))
}

/** Completes the answer of the page's run, unless that is done or under way. Rejects if a run fails, or after `stopAnswer`. */
export function answerOnce(tableRuns: TableRuns): Promise<void> {
  const state = appState()
  const key = findKey(state)
  if (!key || !state.run) return Promise.resolve()
  if (current?.key !== key) {
    stopAnswer()
    const controller = new AbortController()
    current = { key, controller, done: completeAnswer(ownRunOf(state.run), tableRuns, key, controller.signal) }
  }
  return current.done
}

export function stopAnswer(): void {
  current?.controller.abort()
  current = undefined
}

async function completeAnswer(
  ownRun: StoredRun,
  tableRuns: TableRuns,
  key: AnswerKey,
  signal: AbortSignal,
): Promise<void> {
  const { answerComparison, answerEdit } = await import('../../analysis/answer/compare.ts')
  function show(answer: Answer): void {
    if (!signal.aborted) useAnswerStore.setState({ key, answer })
  }
  const experiment =
    'variants' in key
      ? answerEdit(ownRun, key, show)
      : answerComparison({ ...ownRun, analysis: withOnlyTable(tableRuns) }, show)
  show(await performWith(experiment, (trials) => runWhilePaused(trials, signal)))
}
