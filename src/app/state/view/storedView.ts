// Converts between the view in the app state and the view that a link, a file or a presented step stores.

import { readQuestion } from '../../../analysis/results/picture/pictureQuestion.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import {
  detailsOf,
  initialRange,
  leavesRangeOpen,
  showsEachNode,
  showsRealRun,
} from '../../../analysis/results/view.ts'
import { clipRange, sameRange } from '../../../base/core/range.ts'
import type { View } from '../../../base/scenario/declared/view.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { encode } from '../../../base/scenario/link/link.ts'
import { readWas, writeWas } from '../../../base/scenario/link/was.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { comparedIn } from '../results.ts'
import { type AppState, isReview, type Range, setAppState } from '../state.ts'
import { withShownCurve } from '../sweepTab.ts'
import { baselineScenarioIn } from './baseline.ts'
import { writeQuestion } from './question.ts'
import { isSelectionAutomatic, pickedMoment, rangeWithin, visibleRange } from './view.ts'
import { type ChosenView, changedView, initialView, type ViewChange, type ViewState } from './viewState.ts'

/** Rounds a range outward to whole milliseconds and clips it to the run. Undefined if it is outside the run. */
const roundedRange = ({ from, to }: Range, until: number): Range | undefined =>
  clipRange({ from: Math.floor(from), to: Math.ceil(to) }, until)

/**
 * The range to store in a link. The automatic initial range is omitted. If there is one and the user zoomed all the way
 * out, the whole run is stored explicitly.
 */
function rangeForLink(range: Range | undefined, opens: Range | undefined, until: number): Range | undefined {
  if (opens === undefined) return range && roundedRange(range, until)
  return range === opens ? undefined : roundedRange(range ?? { from: 0, to: until }, until)
}

/** The view to store in a link. It has only what the user chose and what is valid for the scenario. */
export function viewOf(state: AppState): View | undefined {
  const { range, brush, selected, axis, overlay, only, opened, allLanes, allMessages } = state.view.chosen
  const playhead = state.view.chosen.playhead ?? pickedMoment(state)
  const { opens } = state.view.fitted
  const { draft } = state
  const { tab, node, hideRoutine, realRun, allVariants, allTimers, eachNode } = state.view.chosen
  if (isReview(state)) return reviewViewOf(state.view.chosen, draft.scenario)
  const edits = editKeysOf(state)
  if (tab === 'sweep') return { tab, ...edits }
  const [first = 0, second] = state.view.chosen.compared ?? []
  const { variants } = draft.scenario
  const until = draft.scenario.until === 'auto' ? (state.run?.until ?? limits.untilMs) : draft.scenario.until
  const marked = brush && roundedRange(brush, until)
  // An overlay already names the compared variants.
  const hasPair = !overlay && second !== undefined && second < variants.length && variants.length > 2
  const options: View = {
    ...(marked && { brush: [marked.from, marked.to] as const }),
    ...(playhead !== undefined && { playhead: Math.min(Math.max(playhead, 0), until) }),
    ...(selected &&
      selected.variant < variants.length &&
      !isSelectionAutomatic(state) && { selected: [selected.variant, selected.row] as const }),
    ...(axis === 'elastic' && { axis }),
    ...(overlay?.every((variant) => variant < variants.length) && { overlay }),
    ...(only && { only }),
    ...(opened && { opened: [opened.lane, opened.first] as const }),
    ...(hasPair && { compared: [first, second] as const }),
    ...(allTimers && { allTimers }),
    ...(allLanes && { allLanes }),
    ...(allMessages && { allMessages }),
    ...(realRun !== showsRealRun(draft.scenario) && { realRun }),
    ...(tab && { tab, ...(hideRoutine && { hideRoutine }) }),
    ...(node && { node }),
    ...(allVariants && variants.length > 2 && { allVariants }),
  }
  const chosen: View = { ...options, ...(eachNode !== showsEachNode(options) && { eachNode }) }
  // Only a link without a view gets the automatic range, so any other link must store it.
  const automatic = range && Object.keys(chosen).length > 0 ? undefined : opens
  const view = { ...(keptRangeOf(state, until) ?? rangeForLink(range, automatic, until)), ...chosen, ...edits }
  return Object.keys(view).length > 0 ? view : undefined
}

/** The keys for what a recipient cannot tell from the scenario: what it was, and the question that it has kept. */
function editKeysOf(state: AppState): View {
  const { run, draft, openings } = state
  const earlier = baselineScenarioIn(state)
  const was = earlier && writeWas(earlier, draft.scenario)
  return { ...(run?.openings === openings && writeQuestion(run)), ...(was && { was }) }
}

/** The key for an axis that edits have kept. Undefined if the run would choose it too, or for a zoom within `until` ms. */
function keptRangeOf(state: AppState, until: number): View | undefined {
  const { run, view } = state
  const { range, compared } = view.chosen
  const { kept, opens } = view.fitted
  if (run?.openings !== state.openings || isStepBased(run.scenario) || !(kept || opens)) return undefined
  const shown = visibleRange(state)
  const automatic = rangeWithin(initialRange(run, comparedIn(run, compared)), run.until)
  // A recipient takes `from` and `to` for a zoom, and shows the minimap.
  const isKept =
    range === opens ? !sameRange(shown, automatic) || baselineScenarioIn(state) : shown.to > until && run.until <= until
  return isKept ? { range: [Math.floor(shown.from), Math.ceil(shown.to)] } : undefined
}

const reviewViewOf = ({ reviewed, row, rowMeasure, draft }: ChosenView, { variants }: Scenario): View => ({
  tab: 'review',
  ...(reviewed > 0 && reviewed < variants.length && { reviewed }),
  ...(row && { row }),
  ...(rowMeasure && { rowMeasure }),
  ...(draft && { draft }),
})

function withView({ view: _, ...scenario }: Scenario, view: View | undefined): Scenario {
  return view === undefined ? scenario : { ...scenario, view }
}

/** The current scenario, including the view. "was" is left out if the link would be too long with it. */
export function scenarioWithView(state: AppState): Scenario {
  const whole = withView(withShownCurve(state), viewOf(state))
  const { was, ...others } = whole.view ?? {}
  const fits = !was || JSON.stringify(whole).length < limits.linkLength / 4 || fitsLink(encode(whole))
  return fits ? whole : withView(whole, others)
}

/** The link to the current scenario and view, without the leading #. */
export const linkOf = (state: AppState): string => encode(scenarioWithView(state))

/** Whether a link is within the length limit. */
export const fitsLink = (link: string): boolean => link.length <= limits.linkLength

/** The view that a scenario opens with. */
export function viewStateOf(scenario: Scenario, opening: number): ViewState {
  const { view } = scenario
  const { from, to, brush: marked, selected, compared, tab, ...plain } = view ?? {}
  const isWhole = from === undefined || to === undefined || (from <= 0 && to >= endOf(scenario))
  const opens = view?.range && { from: view.range[0], to: view.range[1] }
  const range = isWhole ? opens : { from, to }
  const brush = marked && { from: marked[0], to: marked[1] }
  const pair = view?.overlay ?? compared
  return changedView(initialView, {
    ...plain,
    opening,
    baselineScenario: readWas(scenario),
    question: readQuestion(view),
    opens,
    given: range,
    range,
    picksRange: leavesRangeOpen(view) || tab === 'sweep',
    // A visible range that equals the marked range counts as a zoom into it.
    trail: range && sameRange(range, brush) ? [range] : [],
    brush,
    selected: selected && { variant: selected[0], row: selected[1] },
    compared: pair && [Math.min(...pair), Math.max(...pair)],
    ...detailsOf(view),
    realRun: showsRealRun(scenario),
    tab: tab === 'review' ? undefined : tab,
  })
}

/** A scenario as a draft has it: without its view, except for the mark of a review. */
export const withoutView = (scenario: Scenario): Scenario =>
  withView(scenario, scenario.view?.tab === 'review' ? { tab: 'review' } : undefined)

/** Shows a scenario's view, without a step of Undo. Returns the scenario for the draft. `kept` replaces parts of it. */
export function applyView(scenario: Scenario, kept: ViewChange = {}): Scenario {
  setAppState(({ view }) => ({ view: changedView(viewStateOf(scenario, view.fitted.opening), kept), playing: false }))
  return withoutView(scenario)
}
