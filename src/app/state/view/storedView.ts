// Converts between the view in the app state (`ViewState`) and the `View` that a link, a file or a presented step stores.
//
// A stored view has only what its recipient would not get anyway. For example, a user who has zoomed in and put the
// cursor at 12 s shares `{ from: 10000, to: 20000, playhead: 12000 }`. A user who has done nothing shares no view at all.
//
// There are two ways to store a time range. `from` and `to` are a zoom of the user's. `range` is an axis that the page has
// chosen, and kept over edits. In the app state, the range that the page has chosen is called `opens`.

import { ownRunOf } from '../../../analysis/results/outcomes/tableRuns.ts'
import { readQuestion } from '../../../analysis/results/picture/pictureQuestion.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import {
  initialRange,
  leavesRangeOpen,
  readUnfoldedLanes,
  showsEachNode,
  showsRealRun,
} from '../../../analysis/results/view.ts'
import { clipRange, sameRange } from '../../../base/core/range.ts'
import type { View } from '../../../base/scenario/declared/view.ts'
import { readSelectedNode, writeSelectedNode } from '../../../base/scenario/faultFields.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { encode } from '../../../base/scenario/link/link.ts'
import { readLinkedBaseline, writeBaselineText } from '../../../base/scenario/link/was.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { comparedIn } from '../results.ts'
import { type AppState, isReview, type Range, setAppState } from '../state.ts'
import { withShownCurve } from '../sweepTab.ts'
import { baselineScenarioIn } from './baseline.ts'
import { writeQuestion } from './question.ts'
import { isSelectionAutomatic, pickedMoment, rangeWithin, visibleRange } from './view.ts'
import { type ChosenView, changedView, initialView, type ViewChange, type ViewState } from './viewState.ts'

type WritableView = { -readonly [Key in keyof View]: View[Key] }

/** Returns the view to store. It has only what the user chose and what is valid for the scenario. */
export function writeStoredView(state: AppState): View | undefined {
  const { chosen } = state.view
  const { scenario } = state.draft
  if (isReview(state)) return writeReviewView(chosen, scenario)
  const editKeys = writeEditKeys(state)
  // The Sweep tab has no time axis and no cursor.
  if (chosen.tab === 'sweep') return { tab: chosen.tab, ...editKeys }

  // The faults of another case start later, and its run is longer by as much.
  const isLengthOfRun = scenario.until === 'auto' || state.run?.chosenCase !== undefined
  const runEndAt = isLengthOfRun ? (state.run?.until ?? limits.untilMs) : Number(scenario.until)
  const choices: WritableView = { ...writeCursor(state, runEndAt), ...writeOptions(chosen, scenario) }
  // `eachNode` shows the lanes of each node. It is on by default if another key implies those lanes, so it is written
  // last.
  if (chosen.eachNode !== showsEachNode(choices)) choices.eachNode = chosen.eachNode

  const hasChoices = Object.keys(choices).length > 0
  const rangeKeys = writeKeptAxis(state, runEndAt) ?? writeZoom(state.view, hasChoices, runEndAt)
  const view = { ...rangeKeys, ...choices, ...editKeys }
  // A moment belongs to its run, and would keep the recipient's table from choosing that.
  const hasMoment = choices.selected !== undefined || choices.playhead !== undefined
  const caseIndex = state.run?.openings === state.openings ? state.run.chosenCase?.index : undefined
  if (hasMoment && caseIndex !== undefined) return { ...view, drawnRun: caseIndex }
  return Object.keys(view).length > 0 ? view : undefined
}

/** Returns the keys for the playhead and the selected event. */
function writeCursor(state: AppState, runEndAt: number): View {
  const { selected } = state.view.chosen
  const keys: WritableView = {}

  // Without a playhead, the Cluster tab picks a moment to draw. The recipient should see the same one.
  const playhead = state.view.chosen.playhead ?? pickedMoment(state)
  if (playhead !== undefined) keys.playhead = Math.min(Math.max(playhead, 0), runEndAt)

  const hasValidSelection = selected && selected.variant < state.draft.scenario.variants.length
  // An event that was selected only because playback has passed it is no choice of the user's.
  if (hasValidSelection && !isSelectionAutomatic(state)) keys.selected = [selected.variant, selected.event]
  return keys
}

/** Returns the keys for the options of the picture that are not at their defaults. */
function writeOptions(chosen: ChosenView, scenario: Scenario): View {
  const variantCount = scenario.variants.length
  const hasFurtherVariants = variantCount > 2
  const keys: WritableView = {}
  if (chosen.axis === 'elastic') keys.axis = chosen.axis
  if (chosen.overlay?.every((variant) => variant < variantCount)) keys.overlay = chosen.overlay
  // `only` limits the list of events to the differences between variants.

  // An overlay already names the compared variants.
  if (chosen.compared && !chosen.overlay && hasFurtherVariants) {
    const [first, second] = chosen.compared
    if (second !== undefined && second < variantCount) keys.compared = [first, second]
  }

  if (chosen.allTimers) keys.allTimers = true
  if (chosen.moreLanes) keys.moreLanes = true
  if (chosen.allLanes) keys.allLanes = true
  if (chosen.allMessages) keys.allMessages = true
  // `realRun` draws the recording of a real cluster. Its default depends on the preset.
  if (chosen.realRun !== showsRealRun(scenario)) keys.realRun = chosen.realRun
  if (chosen.tab) keys.tab = chosen.tab
  if (chosen.tab && chosen.hideRoutine) keys.hideRoutine = true
  if (chosen.node) keys.node = writeSelectedNode(scenario, chosen.node)
  if (chosen.allVariants && hasFurtherVariants) keys.allVariants = true
  return keys
}

/** Returns the keys for what edits have left behind: the picture's measure, timers and run, and the baseline, as `was`. */
function writeEditKeys(state: AppState): View {
  const { run, draft, openings } = state
  // `openings` counts the scenarios that were opened. Right after one is opened, the run is still that of the one
  // before.
  const isRunOfThisScenario = run?.openings === openings
  const { compared, drawnRun, situation } = state.view.chosen
  const questionKeys: WritableView = isRunOfThisScenario ? writeQuestion(ownRunOf(run), compared) : {}
  if (drawnRun !== undefined) questionKeys.drawnRun = drawnRun
  if (situation !== undefined) questionKeys.situation = situation
  const baselineScenario = baselineScenarioIn(state)
  const was = baselineScenario && writeBaselineText(baselineScenario, draft.scenario)
  return was ? { ...questionKeys, was } : questionKeys
}

/**
 * Returns the key `range`, or undefined if `writeZoom` decides instead. `range` is needed for a zoom that reaches
 * beyond the run, and for an axis of the page's that the recipient's page might not choose.
 */
function writeKeptAxis(state: AppState, runEndAt: number): View | undefined {
  const { run, view } = state
  const isRunOfThisScenario = run?.openings === state.openings
  if (!isRunOfThisScenario || isStepBased(run.scenario)) return undefined
  // Without an edit and without `opens`, the page has no axis of its own to store.
  if (!view.fitted.openedRun && !view.fitted.opens) return undefined

  const visible = visibleRange(state)
  const keys: View = { range: [Math.floor(visible.from), Math.ceil(visible.to)] }
  const isUsersZoom = view.chosen.range !== view.fitted.opens
  if (isUsersZoom) {
    // `from` and `to` cannot reach beyond the run, as the axis does after an edit has made the run shorter.
    const reachesBeyondRun = visible.to > runEndAt && run.until <= runEndAt
    return reachesBeyondRun ? keys : undefined
  }

  // The page has chosen this range. It is not stored as `from` and `to`, because the recipient's page would take those
  // for a zoom, and show the minimap. It is left out if there are no edits and that page would choose the same range.
  const recipientsRange = rangeWithin(initialRange(run, comparedIn(run, view.chosen.compared)), run.until)
  const isEdited = baselineScenarioIn(state) !== undefined
  return isEdited || !sameRange(visible, recipientsRange) ? keys : undefined
}

/**
 * Returns the keys `from` and `to`, or undefined if the recipient gets the visible range without them. `hasChoices`
 * says whether the link stores a cursor or an option.
 */
function writeZoom({ chosen, fitted }: ViewState, hasChoices: boolean, runEndAt: number): Range | undefined {
  const { range } = chosen
  if (!range) {
    // The whole run is visible. That has to be stored if the page would choose a part of it.
    return fitted.opens && roundOutward({ from: 0, to: runEndAt }, runEndAt)
  }
  // The recipient's page chooses a range only for a link without choices. So a link with choices stores even the page's
  // range.
  const isAutomatic = range === fitted.opens && !hasChoices
  return isAutomatic ? undefined : roundOutward(range, runEndAt)
}

/** Rounds a range outward to whole ms, and clips it to the run. Returns undefined if it is outside the run. */
function roundOutward({ from, to }: Range, runEndAt: number): Range | undefined {
  return clipRange({ from: Math.floor(from), to: Math.ceil(to) }, runEndAt)
}

/**
 * Returns the view of a review: the `reviewed` variant, the selected failure (`row`) and measure, and the proposal that
 * the review last showed (`draft`).
 */
function writeReviewView({ reviewed, row, rowMeasure, draft }: ChosenView, { variants }: Scenario): View {
  const view: WritableView = { tab: 'review' }
  if (reviewed > 0 && reviewed < variants.length) view.reviewed = reviewed
  if (row) view.row = row
  if (rowMeasure) view.rowMeasure = rowMeasure
  if (draft) view.draft = draft
  return view
}

/** Returns the current scenario, including the view. The baseline is left out if the link would be too long with it. */
export function scenarioWithView(state: AppState): Scenario {
  const scenario = withView(withShownCurve(state), writeStoredView(state))
  const { was, ...viewWithoutBaseline } = scenario.view ?? {}
  if (!was) return scenario
  // A scenario that is far below the limit need not be encoded to find that out.
  const isSurelyShort = JSON.stringify(scenario).length < limits.linkLength / 4
  if (isSurelyShort || fitsLink(encode(scenario))) return scenario
  return withView(scenario, viewWithoutBaseline)
}

/** Returns the link to the current scenario and view, without the leading #. */
export const linkOf = (state: AppState): string => encode(scenarioWithView(state))

export const fitsLink = (link: string): boolean => link.length <= limits.linkLength

/** Returns the view that a scenario opens with. `opening` is the number of scenarios that were opened before it. */
export function readStoredView(scenario: Scenario, opening: number): ViewState {
  const { view } = scenario
  // The other keys have the same form in the app state, or are replaced below.
  const { from, to, brush, selected, compared, tab, ...otherKeys } = view ?? {}
  const keptAxis = view?.range && { from: view.range[0], to: view.range[1] }
  const hasZoom = from !== undefined && to !== undefined && (from > 0 || to < endOf(scenario))
  // Older links can have a marked range, which opens as a zoom.
  const markedRange = brush && { from: brush[0], to: brush[1] }
  const range = markedRange ?? (hasZoom ? { from, to } : keptAxis)
  const pair = view?.overlay ?? compared
  return changedView(initialView, {
    ...otherKeys,
    opening,
    node: readSelectedNode(scenario),
    baselineScenario: readLinkedBaseline(scenario),
    // The measure and the timers that the picture is about.
    question: readQuestion(view),
    opens: keptAxis,
    // `given` remembers the range that the link came with, and `picksRange` lets the first run choose one if there is
    // none.
    given: range,
    range,
    picksRange: leavesRangeOpen(view) || tab === 'sweep',
    selected: selected && { variant: selected[0], event: selected[1] },
    compared: pair && [Math.min(...pair), Math.max(...pair)],
    ...readUnfoldedLanes(view),
    realRun: showsRealRun(scenario),
    screen: readScreen(scenario),
    tab: tab === 'review' ? undefined : tab,
  })
}

function readScreen({ view, bothSides }: Scenario): ChosenView['screen'] {
  if (view?.tab === 'review') return 'review'
  return view?.tab === 'sweep' && bothSides ? 'choose' : 'lab'
}

/** Shows a scenario's view with some `overrides`, without a step of Undo. Returns the scenario for the draft. */
export function applyView(scenario: Scenario, overrides: ViewChange = {}): Scenario {
  setAppState((state) => {
    const storedView = readStoredView(scenario, state.view.fitted.opening)
    return { view: changedView(storedView, overrides), playing: false }
  })
  return withView(scenario, undefined)
}

function withView({ view: _, ...scenario }: Scenario, view: View | undefined): Scenario {
  return view === undefined ? scenario : { ...scenario, view }
}
