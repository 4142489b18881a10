// Keeps the result of the Sweep tab up to date while that tab is open. The tab runs the scenario with many values of one
// input, in a pool of workers. The input and its range are called the axis: `request.timeout.ms=1000..60000`.
//
// There are two kinds of result:
// - A `curve` plots a measure, such as the outage, over the axis.
// - A `sweep` searches for the safe ranges. Those are the values that meet the user's requirements, or that suit both
//   sides of a timeout: it is long enough for a passing delay, and short enough for a real failure.
//
// The last result is kept, so that Back shows it at once. Its `question` is what it was computed for: the scenario and the
// axis, with the measure or the requirements.

import { create } from 'zustand'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import type { Curve } from '../../analysis/sweep/curve.ts'
import {
  asksBothSides,
  differsOnlyInOwnValue,
  readSweepQuestion,
  withChosenVariant,
} from '../../analysis/sweep/question.ts'
import { isIncomplete, withSuggestions } from '../../analysis/sweep/suggest.ts'
import { type Sweep, sweepOf } from '../../analysis/sweep/sweep.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Problem } from '../../base/core/problem.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { isLoaded, loadPart } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { chooseOpeningAxis, parseCurveAxis, withRange } from '../sweep/curveAxis.ts'
import { withShownVariant } from '../sweep/sides/shownKey.ts'
import { performInPool } from './analysis.ts'
import { completeCurve, readCurveQuestion, resumeCurve } from './curve.ts'
import { runCurrentScenario } from './run.ts'
import { type AppState, appState, isDrag, type StoredRun, setAppState, useAppState } from './state.ts'
import { showsSafeRange, showsSides, withShownCurve } from './sweepTab.ts'
import { changeView } from './view/changeView.ts'

type SweepState = {
  /** The result so far, of which at most one is defined. After an edit, it is the earlier one until the first runs are done. */
  readonly sweep: Sweep | undefined
  readonly curve: Curve | undefined
  readonly isOutdated: boolean
  /**
   * Since `sweep`, the user has changed only their own value of the swept input. The chart and its ranges stay until the
   * next sweep is complete.
   */
  readonly awaitsOwnValue: boolean
  /** What keeps the runs from starting. */
  readonly problems: readonly Problem[]
}

export const useSweep = create<SweepState>()(() => ({
  sweep: undefined,
  curve: undefined,
  isOutdated: true,
  awaitsOwnValue: false,
  problems: [],
}))

/** Returns the sweep or the curve of the scenario as it is now, once all its runs are done. */
export function finishedSweep({ sweep, curve, isOutdated, awaitsOwnValue }: SweepState): Sweep | Curve | undefined {
  if (isOutdated || (sweep && awaitsOwnValue)) return undefined
  const result = sweep ?? curve
  return result?.isComplete ? result : undefined
}

/** Computes the tab's result, and again after each edit. Returns a function that stops this. */
export function followScenario(): () => void {
  let controller = new AbortController()
  const restart = (): void => {
    controller.abort()
    controller = new AbortController()
    startComputing(controller.signal)
  }

  const unsubscribe = useAppState.subscribe((state, previous) => {
    if (state.view.chosen.tab !== 'sweep') return
    const isEdited = state.draft.scenario !== previous.draft.scenario
    if (isEdited && bringsOwnAxis(state, previous)) setAppState({ curveAxis: state.draft.scenario.vary?.[0] })
    if (isEdited || needsRestart(state, previous)) restart()
  })
  restart()

  return () => {
    unsubscribe()
    controller.abort()
    setAppState({ curveAxis: undefined, hasFirstCurve: false, shownSides: undefined })
  }
}

/**
 * Returns whether the scenario's own axis replaces the tab's choice. It does if the user has opened another scenario,
 * which `openings` counts, or if an edit has changed `vary`.
 */
function bringsOwnAxis(state: AppState, previous: AppState): boolean {
  return state.openings !== previous.openings || !isEqual(state.draft.scenario.vary, previous.draft.scenario.vary)
}

/** Returns whether something other than the scenario has changed that the result depends on. */
function needsRestart(state: AppState, previous: AppState): boolean {
  // Some work is put off during a drag, so its start and its end both matter.
  if (isDrag(state.gesture) !== isDrag(previous.gesture)) return true
  if (state.view.chosen.screen !== previous.view.chosen.screen) return true
  const hasNewRun = state.run !== previous.run
  // A sweep needs the page's own run only to suggest a missing input, range or requirement.
  if (showsSafeRange(state)) return hasNewRun && isIncomplete(withShownCurve(state))
  // A curve is computed from the page's own run and its compared variants.
  return hasNewRun || state.edits !== previous.edits || state.view.chosen.compared !== previous.view.chosen.compared
}

function startComputing(signal: AbortSignal): void {
  const [problem] = draftProblemsOf(appState().draft.scenario)
  if (problem) return showProblem(problem)
  computeResult(signal).catch((error: unknown) => {
    if (!signal.aborted) showProblem({ path: '', what: `The sweep failed: ${errorMessage(error)}`, hint: '' })
  })
}

async function computeResult(signal: AbortSignal): Promise<void> {
  const { lab } = appState().draft.scenario
  // `tradeOffs` is the part of a lab that describes the two sides of its timeouts. It is loaded on demand.
  if (!isLoaded(lab, 'tradeOffs')) await loadPart(lab, 'tradeOffs')
  signal.throwIfAborted()

  const shownSides = chooseSidesToShow(appState())
  if (!isEqual(shownSides, appState().shownSides)) setAppState({ shownSides })
  // A scenario without such a timeout gets the Sweep tab, which starts this work again.
  if (!shownSides && showsSides(appState())) return changeView({ screen: 'lab' })
  const state = appState()
  return showsSafeRange(state) ? computeSweep(state, signal) : computeCurve(state, signal)
}

/** Returns the settings of Choose a timeout. They are undefined on another screen, and if the scenario has no such timeout. */
function chooseSidesToShow(state: AppState): AppState['shownSides'] {
  const { scenario } = state.draft
  if (!showsSides(state) || !scenario.bothSides || !asksBothSides(scenario)) return undefined
  // This adds the variant to draw. It returns undefined if no variant has this input as a timeout with two sides.
  const bothSides = withShownVariant(scenario, scenario.bothSides)
  if (!bothSides) return undefined
  return { bothSides, vary: [scenario.vary?.[0] ?? settingIdOf(bothSides.timeout)] }
}

/** Chooses the axis of the curve, stores it and returns it. It does not change during a drag. */
function updateAxis(state: AppState, run: StoredRun): string {
  const { curveAxis, draft, gesture } = state
  const { scenario } = draft
  if (curveAxis !== undefined && isDrag(gesture)) return curveAxis
  const keepsInput = curveAxis !== undefined && canKeepAxis(curveAxis, scenario)
  const axis = withRange(keepsInput ? curveAxis : chooseOpeningAxis(state, run), scenario)
  if (axis !== curveAxis) setAppState({ curveAxis: axis })
  return axis
}

/**
 * Returns whether the axis stays after an edit. The scenario's own axis always does. One that the page has chosen stays
 * while it is valid, which it is not once its fault or its release is removed.
 */
function canKeepAxis(axis: string, scenario: Scenario): boolean {
  return axis === scenario.vary?.[0] || 'value' in parseCurveAxis(axis, scenario)
}

/** Shows what is still valid of the last curve at once, and then computes the missing points. */
async function computeCurve(state: AppState, signal: AbortSignal): Promise<void> {
  const { run, draft, view, openings, edits, gesture } = state
  const { curve: lastCurve } = useSweep.getState()
  const isRunOfThisExample = run?.openings === openings && run.scenario.lab === draft.scenario.lab
  if (!isRunOfThisExample) return markCurveOutdated()

  const question = readCurveQuestion(draft.scenario, run, updateAxis(state, ownRunOf(run)))
  if ('problem' in question) return showProblem(question.problem)
  const reusedCurve = resumeCurve(lastCurve, question, state)
  if (reusedCurve) showCurve(reusedCurve)
  else markCurveOutdated()

  // The new points wait until the page's own run has caught up with the edits, because that run can change the measure.
  // Its arrival restarts this function.
  const isRunCurrent = ownRunOf(run).scenario === draft.scenario && run.edits === edits && !isDrag(gesture)
  if (!isRunCurrent) return
  const curveSoFar = reusedCurve ?? { question, points: [], isComplete: false }
  // `hasOwnLength` says that the user has set the length of the run, which is then not extended.
  await completeCurve(curveSoFar, ownRunOf(run), { hasOwnLength: view.fitted.hasOwnLength, signal }, showCurve)
}

/** Searches for the safe ranges, unless the last sweep already has them. */
async function computeSweep(state: AppState, signal: AbortSignal): Promise<void> {
  const scenario = withShownCurve(state)
  const { sweep: lastSweep } = useSweep.getState()
  const lastScenario = lastSweep?.question.scenario
  const isUpToDate =
    lastSweep?.isComplete && isEqual(lastScenario, state.shownSides ? withChosenVariant(scenario) : scenario)
  if (isUpToDate) return useSweep.setState({ isOutdated: false, awaitsOwnValue: false, problems: [] })

  const question = readSweepQuestion(state.draft.page.model, scenario)
  const hasProblems = 'problems' in question
  // The user has changed only the swept input, for example from 30 s to 20 s. The sweep replaces that value in its runs
  // anyway, so the last chart is still right, and stays in view while the new sweep is computed.
  if (lastSweep && !hasProblems && differsOnlyInOwnValue(lastSweep.question, question)) {
    useSweep.setState({ isOutdated: false, awaitsOwnValue: true, problems: [] })
    if (isDrag(state.gesture)) return
    // A complete chart is not replaced by a partial one.
    const onProgress = lastSweep.isComplete ? undefined : showSweep
    return showSweep(await performInPool(sweepOf(question, onProgress), signal))
  }

  // Anything else makes the last chart outdated. It stays in view for now, unless it is from another lab.
  useSweep.setState({
    sweep: lastScenario?.lab === scenario.lab ? lastSweep : undefined,
    curve: undefined,
    isOutdated: true,
    problems: hasProblems ? question.problems : [],
  })
  if (isIncomplete(scenario)) return addSuggestions(scenario)
  if (hasProblems) return
  showSweep(await performInPool(sweepOf(question, showSweep), signal))
}

/** Gives the scenario the input, the range or the requirement that it lacks. They are chosen from its run. */
function addSuggestions(scenario: Scenario): void {
  const { run } = appState()
  // The sweep starts again when the run of this scenario is there.
  if (run?.scenario !== scenario) return
  const completeScenario = withSuggestions(run)
  if (isEqual(completeScenario, scenario)) return
  // A suggestion is no edit of the user's, so it is not a step of Undo.
  setAppState(({ draft }) => ({ draft: { ...draft, scenario: completeScenario } }))
  runCurrentScenario()
}

function showSweep(sweep: Sweep): void {
  useSweep.setState({ sweep, isOutdated: false, awaitsOwnValue: false })
  if (!appState().hasFirstCurve) setAppState({ hasFirstCurve: true })
}

function showCurve(curve: Curve): void {
  useSweep.setState({ sweep: undefined, curve, isOutdated: false, problems: [] })
  if (!appState().hasFirstCurve) setAppState({ hasFirstCurve: true })
}

function markCurveOutdated(): void {
  useSweep.setState({ sweep: undefined, isOutdated: true, problems: [] })
}

function showProblem(problem: Problem): void {
  useSweep.setState({ isOutdated: true, problems: [problem] })
  // Other work waits for the first curve, which will not come.
  setAppState({ hasFirstCurve: true })
}
