// Runs the sweep of the scenario in the pool, while its tab is open: a curve, or with a requirement or 2 sides the search for safe
// ranges. The last result is kept, so that Back shows it at once.

import { create } from 'zustand'
import { splitAxis } from '../../analysis/sweep/axis.ts'
import type { Curve } from '../../analysis/sweep/curve.ts'
import {
  asksBothSides,
  differsOnlyInOwnValue,
  readSweepQuestion,
  withChosenVariant,
} from '../../analysis/sweep/question.ts'
import { isIncomplete, showsHarmWithoutFault, withSuggestions } from '../../analysis/sweep/suggest.ts'
import { type Sweep, sweepOf } from '../../analysis/sweep/sweep.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Problem } from '../../base/core/problem.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { draftProblemsOf } from '../../base/scenario/draftProblems.ts'
import { isLoaded, loadPart } from '../../base/scenario/labs.ts'
import { openingAxisOf, parseCurveAxis, withRange } from '../sweep/curveAxis.ts'
import { startingKeyOf, withShownVariant } from '../sweep/sides/shownKey.ts'
import { performInPool } from './analysis.ts'
import { completeCurve, readCurveQuestion, resumed } from './curve.ts'
import { runCurrentScenario } from './run.ts'
import { type AppState, appState, isDrag, setAppState, useAppState } from './state.ts'
import { showsSafeRange, withShownCurve } from './sweepTab.ts'

type SweepState = {
  /** The result so far, of which at most one is defined. After an edit, it is the earlier one until the first runs are done. */
  readonly sweep: Sweep | undefined
  readonly curve: Curve | undefined
  readonly isOutdated: boolean
  /** Only the user's own value has changed since `sweep`. Its chart and its ranges stay until the next one is complete. */
  readonly awaitsOwnValue: boolean
  /** What keeps the question from being run. */
  readonly problems: readonly Problem[]
}

export const useSweep = create<SweepState>()(() => ({
  sweep: undefined,
  curve: undefined,
  isOutdated: true,
  awaitsOwnValue: false,
  problems: [],
}))

/** The sweep or the curve of the scenario as it is now, once all its runs are done. */
export function finishedSweep({ sweep, curve, isOutdated, awaitsOwnValue }: SweepState): Sweep | Curve | undefined {
  const result = sweep ?? curve
  return result?.isComplete && !isOutdated && !(sweep && awaitsOwnValue) ? result : undefined
}

/** Sweeps the scenario, and again after each edit. Returns a function that ends this. */
export function followScenario(): () => void {
  let current = new AbortController()
  const restart = (): void => {
    current.abort()
    current = new AbortController()
    const { signal } = current
    const state = appState()
    const [problem] = draftProblemsOf(state.draft.scenario)
    if (problem) return refuse(problem)
    answer(signal).catch((error: unknown) => {
      if (!signal.aborted) refuse({ path: '', what: `The sweep failed: ${errorMessage(error)}`, hint: '' })
    })
  }
  const unsubscribe = useAppState.subscribe((state, before) => {
    const { draft, view, run, openings, gesture, edits } = state
    if (view.chosen.tab !== 'sweep') return
    const isEdited = draft.scenario !== before.draft.scenario
    if (isEdited && (openings !== before.openings || !isEqual(draft.scenario.vary, before.draft.scenario.vary)))
      setAppState({ curveAxis: draft.scenario.vary?.[0] })
    const hasMoved = showsSafeRange(state)
      ? (run !== before.run && isIncomplete(withShownCurve(state))) || isDrag(gesture) !== isDrag(before.gesture)
      : run !== before.run ||
        edits !== before.edits ||
        isDrag(gesture) !== isDrag(before.gesture) ||
        view.chosen.compared !== before.view.chosen.compared
    if (isEdited || hasMoved) restart()
  })
  restart()
  return () => {
    unsubscribe()
    current.abort()
    setAppState({ curveAxis: undefined, hasFirstCurve: false, shownSides: undefined })
  }
}

async function answer(signal: AbortSignal): Promise<void> {
  const { lab } = appState().draft.scenario
  if (!isLoaded(lab, 'tradeOffs')) await loadPart(lab, 'tradeOffs')
  signal.throwIfAborted()
  const shownSides = sidesToShow(appState())
  if (!isEqual(shownSides, appState().shownSides)) setAppState({ shownSides })
  return (showsSafeRange(appState()) ? sweepDraft : drawCurve)(appState(), signal)
}

/** A timeout shows both sides by itself, unless the user has chosen a measure or a requirement for it. */
function sidesToShow(state: AppState): AppState['shownSides'] {
  const { scenario } = state.draft
  const { vary = [], requirements, measure, bothSides: stored } = scenario
  if (vary.length > 1 || (requirements && !asksBothSides(scenario))) return undefined
  const timeout = settingIdOf(requirements && stored ? stored.timeout : splitAxis(settleAxis(state)).id)
  const isIt = (text: string): boolean => settingIdOf(splitAxis(text).id) === timeout
  const hasStoredKey = stored !== undefined && isIt(stored.timeout)
  const prefersCurve = measure !== undefined || showsHarmWithoutFault(scenario, timeout)
  if (!hasStoredKey && prefersCurve) return undefined
  const bothSides = withShownVariant(scenario, hasStoredKey ? stored : startingKeyOf(scenario, timeout))
  return bothSides && { bothSides, vary: [vary.find(isIt) ?? timeout] }
}

function refuse(problem: Problem): void {
  useSweep.setState({ isOutdated: true, problems: [problem] })
  setAppState({ hasFirstCurve: true })
}

/** This many points show the shape of a curve. */
const FIRST_POINTS = 8

function showCurve(curve: Curve): void {
  useSweep.setState({ sweep: undefined, curve, isOutdated: false, problems: [] })
  if (!appState().hasFirstCurve && (curve.isComplete || curve.points.length >= FIRST_POINTS))
    setAppState({ hasFirstCurve: true })
}

/** The axis of the curve. The range stays during a drag, and an input that the page has chosen goes with its fault or release. */
function settleAxis(state: AppState): string {
  const { curveAxis, draft, gesture } = state
  const { scenario } = draft
  if (curveAxis !== undefined && isDrag(gesture)) return curveAxis
  const isKept =
    curveAxis !== undefined && (curveAxis === scenario.vary?.[0] || 'value' in parseCurveAxis(curveAxis, scenario))
  const text = withRange(isKept ? curveAxis : openingAxisOf(state), scenario)
  if (text !== curveAxis) setAppState({ curveAxis: text })
  return text
}

async function drawCurve(state: AppState, signal: AbortSignal): Promise<void> {
  const { run, draft, view, openings, edits, gesture } = state
  const { curve: last } = useSweep.getState()
  const axis = settleAxis(state)
  if (run?.openings !== openings || run.scenario.lab !== draft.scenario.lab)
    return useSweep.setState({ sweep: undefined, isOutdated: true, problems: [] })
  const isCurrent = run.scenario === draft.scenario && run.edits === edits && !isDrag(gesture)
  const question = readCurveQuestion(state, run, axis)
  if ('problem' in question) return refuse(question.problem)
  const kept = resumed(last, question, state)
  if (kept) showCurve(kept)
  else useSweep.setState({ sweep: undefined, isOutdated: true, problems: [] })
  // The page's own run comes first. It can also change the measure.
  if (!isCurrent) return
  const start = kept ?? { question, points: [], isComplete: false }
  await completeCurve(start, run, { hasOwnLength: view.fitted.hasOwnLength, signal }, showCurve)
}

async function sweepDraft(state: AppState, signal: AbortSignal): Promise<void> {
  const scenario = withShownCurve(state)
  const { sweep: last } = useSweep.getState()
  const before = last?.question.scenario
  if (last?.isComplete && isEqual(before, state.shownSides ? withChosenVariant(scenario) : scenario))
    return useSweep.setState({ isOutdated: false, awaitsOwnValue: false, problems: [] })
  const question = readSweepQuestion(state.draft.page.model, scenario)
  const show = (sweep: Sweep): void => {
    useSweep.setState({ sweep, isOutdated: false, awaitsOwnValue: false })
    if (!appState().hasFirstCurve) setAppState({ hasFirstCurve: true })
  }
  if (last && !('problems' in question) && differsOnlyInOwnValue(last.question, question)) {
    useSweep.setState({ isOutdated: false, awaitsOwnValue: true, problems: [] })
    if (!isDrag(state.gesture)) show(await performInPool(sweepOf(question, last.isComplete ? undefined : show), signal))
    return
  }
  const problems = 'problems' in question ? question.problems : []
  useSweep.setState({
    curve: undefined,
    isOutdated: true,
    problems,
    ...(before?.lab !== scenario.lab && { sweep: undefined }),
  })
  if (isIncomplete(scenario)) {
    const { run } = appState()
    // The sweep starts again when the run of this scenario is there.
    const complete = run?.scenario === scenario ? withSuggestions(run) : scenario
    if (isEqual(complete, scenario)) return
    // A suggestion is no edit of the user's, so it is not an undo step.
    setAppState(({ draft }) => ({ draft: { ...draft, scenario: complete } }))
    return runCurrentScenario()
  }
  if ('problems' in question) return
  show(await performInPool(sweepOf(question, show), signal))
}
