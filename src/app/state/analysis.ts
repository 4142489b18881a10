// Tests the result of the run that is shown, in the pool. An edit stops it, and playback holds it.

import { create } from 'zustand'
import type { OtherRuns } from '../../analysis/causes/otherRuns/otherRuns.ts'
import type { TestedTable } from '../../analysis/causes/testTable.ts'
import type { Analysis } from '../../analysis/results/analysis.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { pool } from '../../analysis/workers/pagePool.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { type Experiment, performWith, type Trial, type TrialResult } from '../../base/runs/trial.ts'
import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { usePanels } from './panels.ts'
import { comparedIn } from './results.ts'
import { appState, endsRun, isDrag, type StoredRun, stateWhere, useAppState } from './state.ts'
import { awaitsCurve, showsSafeRange } from './sweepTab.ts'

/** While the user types, the next edit is likely to come within this time. */
const GESTURE_PAUSE_MS = 200

type AnalysisState = {
  /** That of the run and the compared variants that are shown. It arrives in parts. */
  readonly analysis: Analysis | undefined
  /** The runs for the lane below each variant's result. They arrive after the table. */
  readonly otherRuns?: readonly OtherRuns[] | undefined
  readonly isTesting: boolean
  readonly error: string | undefined
}

export const useAnalysis = create<AnalysisState>()(() => ({ analysis: undefined, isTesting: false, error: undefined }))

/** The runs of the current analysis. It stays 0 in one that ends quickly. */
export const useRunCount = create<number>()(() => 0)
const QUICK_MS = 1000

/** In an example, the advice is tested when What to set is opened. For the user's own system, it is tested at once. */
const wantsAdvice = (run: StoredRun): boolean =>
  usePanels.getState().tab === 'advice' || sourcePresetOf(run.scenario) === undefined

/** The tests behind each table that lacks its advice. The analysis goes on from them when What to set is opened. */
const awaitingAdvice = new WeakMap<Analysis, TestedTable>()

/** Analyzes each new run, and again when other variants are compared. Returns a function that ends this. */
export function analyzeRuns(): () => void {
  let current = new AbortController()
  const addAdvice = (): void => {
    const { run, openings, view } = appState()
    const { analysis } = useAnalysis.getState()
    const tested = analysis && awaitingAdvice.get(analysis)
    // A scenario that was just opened has its view before its run.
    if (!run || !tested || run.openings !== openings || !wantsAdvice(run)) return
    awaitingAdvice.delete(analysis)
    current = new AbortController()
    useAnalysis.setState({ isTesting: true })
    useRunCount.setState(0)
    void analyze(run, comparedIn(run, view.chosen.compared), current.signal, tested)
  }
  const stopTabs = usePanels.subscribe(addAdvice)
  const unsubscribe = useAppState.subscribe((state, before) => {
    const { run, edits, gesture } = state
    // A search for safe ranges needs the pool, and shows no causes.
    if (showsSafeRange(state)) return current.abort()
    // A review has taken the place of the run.
    if (before.run && !run) {
      current.abort()
      return useAnalysis.setState({ analysis: undefined, otherRuns: undefined, isTesting: false })
    }
    if (edits !== before.edits) current.abort()
    const wasWaiting = showsSafeRange(before) || (isDrag(before.gesture) && !isDrag(gesture))
    if (!run || (run === before.run && state.view.chosen.compared === before.view.chosen.compared && !wasWaiting)) {
      // The run of the edit has failed, so the last one stays on the page.
      if (endsRun(state.notice) && current.signal.aborted) useAnalysis.setState({ isTesting: false })
      return addAdvice()
    }
    current.abort()
    current = new AbortController()
    const { signal } = current
    useAnalysis.setState({ analysis: undefined, otherRuns: undefined, isTesting: true, error: undefined })
    useRunCount.setState(0)
    // Trials would take the processor from the runs of the drag.
    if (isDrag(gesture)) return
    setTimeout(
      () => void analyze(run, comparedIn(run, state.view.chosen.compared), signal),
      gesture ? GESTURE_PAUSE_MS : 0,
    )
  })
  return () => {
    unsubscribe()
    stopTabs()
    current.abort()
  }
}

async function analyze(run: StoredRun, compared: Compared, signal: AbortSignal, known?: TestedTable): Promise<void> {
  if (signal.aborted) return
  const start = performance.now()
  let runs = 0
  const runTrials = (trials: readonly Trial[]): Promise<readonly TrialResult[]> => {
    if (performance.now() - start > QUICK_MS) useRunCount.setState(runs)
    runs += trials.length
    return runWhilePaused(trials, signal)
  }
  const show = (analysis: Analysis): void => useAnalysis.setState({ analysis })
  try {
    await stateWhere((state) => (!state.playing && !awaitsCurve(state)) || signal.aborted)
    signal.throwIfAborted()
    const [{ testTable }, { otherRunsOf }] = await Promise.all([
      import('../../analysis/causes/testTable.ts'),
      import('../../analysis/causes/otherRuns/otherRuns.ts'),
    ])
    signal.throwIfAborted()
    const tested = known ?? (await performWith(testTable(run, compared, show), runTrials))
    if (!known) {
      show(tested.table)
      const otherRuns = await performWith(otherRunsOf(run, tested), runTrials)
      signal.throwIfAborted()
      useAnalysis.setState({ otherRuns })
    }
    if (!wantsAdvice(run)) {
      awaitingAdvice.set(tested.table, tested)
      return useAnalysis.setState({ analysis: tested.table, isTesting: false })
    }
    const { withAdvice } = await import('../../analysis/causes/analyze.ts')
    signal.throwIfAborted()
    const analysis = await performWith(withAdvice(run, tested), runTrials)
    useAnalysis.setState({ analysis, isTesting: false })
  } catch (error) {
    if (!signal.aborted) useAnalysis.setState({ isTesting: false, error: errorMessage(error) })
  }
}

/** Trials would take the processor from playback. Those that it interrupts run again after it. */
async function runWhilePaused(trials: readonly Trial[], signal: AbortSignal): Promise<readonly TrialResult[]> {
  await stateWhere(({ playing }) => !playing || signal.aborted)
  signal.throwIfAborted()
  const attempt = new AbortController()
  const abort = (): void => attempt.abort()
  const stop = useAppState.subscribe(({ playing }) => playing && abort())
  signal.addEventListener('abort', abort)
  try {
    return await pool.runTrials(trials, attempt.signal)
  } catch (error) {
    if (!attempt.signal.aborted) throw error
    return runWhilePaused(trials, signal)
  } finally {
    stop()
    signal.removeEventListener('abort', abort)
  }
}

/** Rejects if a run fails or the signal is aborted. */
export const performInPool = <Result>(experiment: Experiment<Result>, signal: AbortSignal): Promise<Result> =>
  performWith(experiment, (trials) => pool.runTrials(trials, signal))
