// Tests the result of the run that is shown, in the pool. An edit stops it, and playback holds it.

import { create } from 'zustand'
import type { AnsweredRun } from '../../analysis/answer/answer.ts'
import { type SampledRun, sampleRun } from '../../analysis/causes/sampleRun.ts'
import type { TestedTable } from '../../analysis/causes/testTable.ts'
import type { Analysis, TableRuns } from '../../analysis/results/analysis.ts'
import { withOnlyTable } from '../../analysis/results/analysis.ts'
import { isOwnScenario } from '../../analysis/results/comparison/ownComparison.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { Compared } from '../../analysis/results/result.ts'
import type { Run } from '../../analysis/results/run.ts'
import { pool } from '../../analysis/workers/pagePool.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { type Experiment, performWith, type Trial, type TrialResult } from '../../base/runs/trial.ts'
import { answerOnce, isComparison, stopAnswer } from './answer.ts'
import { findDrawnChoice } from './drawLine.ts'
import { followTable } from './followTable.ts'
import { usePanels } from './panels.ts'
import { runWhilePaused } from './pausedTrials.ts'
import { comparedIn } from './results.ts'
import { appState, endsRun, isDrag, type StoredRun, stateWhere, useAppState } from './state.ts'
import { awaitsCurve, showsSafeRange } from './sweepTab.ts'

/** While the user types, the next edit is likely to come within this time. */
const GESTURE_PAUSE_MS = 200

type AnalysisState = {
  /** That of the run and the compared variants that are shown. It arrives in parts. */
  readonly analysis: Analysis | undefined
  /** What to set in each variant of that run, once it was asked for. */
  readonly advice: AnsweredRun['advice']
  readonly isTesting: boolean
  readonly error: string | undefined
}

export const useAnalysis = create<AnalysisState>()(() => ({
  analysis: undefined,
  advice: undefined,
  isTesting: false,
  error: undefined,
}))

/** The runs of the current analysis. It stays 0 in one that ends quickly. */
export const useRunCount = create<number>()(() => 0)
const QUICK_MS = 1000

/** The advice is tested when What to set is opened. */
const wantsAdvice = (): boolean => usePanels.getState().tab === 'advice'

/** The tests behind each table that lacks its advice. The analysis goes on from them when What to set is opened. */
const awaitingAdvice = new WeakMap<Analysis, TestedTable>()

/** By the traces of their run. `sampled` is absent if the sampling was stopped after the table was complete. */
const knownSamples = new WeakMap<
  StoredRun['traces'],
  { readonly tableRuns: TableRuns; readonly sampled?: SampledRun }
>()

/** The runs that are about to be replaced by the one that their table has chosen. */
const redrawing = new WeakSet<StoredRun>()

function knownTableOf(run: StoredRun): Analysis | undefined {
  const tableRuns = knownSamples.get(ownRunOf(run).traces)?.tableRuns
  return tableRuns && withOnlyTable(tableRuns)
}

/** Analyzes each new run, and again when other variants are compared. Returns a function that ends this. */
export function analyzeRuns(): () => void {
  let current = new AbortController()
  function stopAll(): void {
    current.abort()
    stopAnswer()
  }
  const addAdvice = (): void => {
    const { run, openings, view } = appState()
    const { analysis } = useAnalysis.getState()
    const tested = analysis && awaitingAdvice.get(analysis)
    // A scenario that was just opened has its view before its run.
    if (!run || !tested || run.openings !== openings || !wantsAdvice()) return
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
    if (showsSafeRange(state)) return stopAll()
    // A review has taken the place of the run.
    if (before.run && !run) {
      stopAll()
      return useAnalysis.setState({ analysis: undefined, advice: undefined, isTesting: false })
    }
    if (edits !== before.edits) stopAll()
    const wasWaiting = showsSafeRange(before) || (isDrag(before.gesture) && !isDrag(gesture))
    if (!run || (run === before.run && state.view.chosen.compared === before.view.chosen.compared && !wasWaiting)) {
      // The run of the edit has failed, so the last one stays on the page.
      if (endsRun(state.notice) && current.signal.aborted) useAnalysis.setState({ isTesting: false })
      // So does it if the case that the table has chosen fails or is stopped.
      if (endsRun(state.notice) && run && redrawing.has(run))
        useAnalysis.setState({ analysis: knownTableOf(run), isTesting: false })
      return addAdvice()
    }
    current.abort()
    current = new AbortController()
    const { signal } = current
    // Another row, case or pair of variants needs other causes, but the table stays.
    useAnalysis.setState({
      analysis: knownTableOf(run),
      advice: undefined,
      isTesting: true,
      error: undefined,
    })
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
    stopAll()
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
  function showTable(tableRuns: TableRuns): void {
    if (!signal.aborted && !useAnalysis.getState().analysis) show(withOnlyTable(tableRuns))
  }
  try {
    await stateWhere((state) => (!state.playing && !awaitsCurve(state)) || signal.aborted)
    signal.throwIfAborted()
    const [sampled, { testSampledRun }] = await Promise.all([
      sampleOnce(ownRunOf(run), runTrials, showTable),
      import('../../analysis/causes/testTable.ts'),
    ])
    if (!known) showTable(sampled.tableRuns)
    if (signal.aborted || redrawing.has(run)) return
    // The table of a comparison matters more than its causes. For the edit of an example, it is the other way round.
    if (!known) {
      const answering = isComparison(run) && answerOnce(sampled.tableRuns)
      await Promise.all([drawTableChoice(run, compared, sampled.tableRuns, signal), answering])
    }
    if (signal.aborted || redrawing.has(run)) return
    // The causes and the advice are about the user's own faults.
    const ofOwnFaults = run.chosenCase?.situation ? ownRunOf(run) : run
    const tested = known ?? (await performWith(testSampledRun(ofOwnFaults, compared, sampled, show), runTrials))
    signal.throwIfAborted()
    show(tested.table)
    await answerOnce(sampled.tableRuns)
    signal.throwIfAborted()
    if (wantsAdvice()) {
      const { findAdvice } = await import('../../analysis/advice/whatToSet.ts')
      signal.throwIfAborted()
      useAnalysis.setState({ advice: await performWith(findAdvice(ofOwnFaults, tested), runTrials) })
    } else awaitingAdvice.set(tested.table, tested)
    useAnalysis.setState({ isTesting: false })
  } catch (error) {
    if (!signal.aborted) useAnalysis.setState({ isTesting: false, error: errorMessage(error) })
  }
}

/** Draws the measure and the seed that show the table of the user's own scenario. The new run starts another analysis. */
async function drawTableChoice(
  run: StoredRun,
  compared: Compared,
  tableRuns: TableRuns,
  signal: AbortSignal,
): Promise<void> {
  if (run.chosenCase?.situation || !isOwnScenario(ownRunOf(run).scenario, compared)) return
  const choice = await findDrawnChoice(run, tableRuns, compared, signal)
  if (!signal.aborted && followTable(tableRuns, choice)) redrawing.add(run)
}

/** Samples a run, unless that was done before. `onTable` gets the runs of the table as soon as they are complete. */
async function sampleOnce(
  run: Run,
  runTrials: (trials: readonly Trial[]) => Promise<readonly TrialResult[]>,
  onTable?: (tableRuns: TableRuns) => void,
): Promise<SampledRun> {
  const knownSample = knownSamples.get(run.traces)?.sampled
  if (knownSample) return knownSample
  function keepTable(tableRuns: TableRuns): void {
    knownSamples.set(run.traces, { tableRuns })
    onTable?.(tableRuns)
  }
  const sampled = await performWith(sampleRun(run, keepTable), runTrials)
  knownSamples.set(run.traces, { tableRuns: sampled.tableRuns, sampled })
  return sampled
}

/** Returns the run with the runs of its table. Rejects if a run fails or the signal is aborted. */
export async function withTable(run: Run, signal: AbortSignal): Promise<Run> {
  const { tableRuns } =
    knownSamples.get(run.traces) ?? (await sampleOnce(run, (trials) => pool.runTrials(trials, signal)))
  return { ...run, analysis: withOnlyTable(tableRuns) }
}

/** Rejects if a run fails or the signal is aborted. */
export const performInPool = <Result>(experiment: Experiment<Result>, signal: AbortSignal): Promise<Result> =>
  performWith(experiment, (trials) => pool.runTrials(trials, signal))
