// Decides what the page shows when a run arrives: the compared variants, the selected event and the visible range.
//
// A scenario that is opened gets the view that suits its result. An edit keeps the view, so that only its consequences
// move. For example, writes stop for 31 s, and a shorter timeout makes that 11 s. The axis and the lanes
// stay, so the bar is a third as long. Undo returns to the picture that the scenario had.
//
// In a view, `range` is the visible time range, and `opens` is the one that the page has chosen. They are the same object
// until the user zooms.

import { ownRunOf } from '../../../analysis/results/outcomes/tableRuns.ts'
import type { EventRef } from '../../../analysis/results/result.ts'
import { initialEvent, initialRange } from '../../../analysis/results/view.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { sameRange } from '../../../base/core/range.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { comparedIn } from '../results.ts'
import type { AppState, StoredRun } from '../state.ts'
import { type ViewAction, withViewChanged } from './changeView.ts'
import { withVariantCompared } from './compared.ts'
import { followsPlayhead } from './hiddenFuture.ts'
import { newVariantIndexes, selectionInNewRun } from './keepSelection.ts'
import { rangeAfterEdit } from './rangeAfterEdit.ts'
import {
  asChosenAxis,
  findLiveClusterRange,
  hasResultWithEnd,
  lastEventRef,
  selectedEvent,
  withResultFitted,
} from './view.ts'
import type { ViewState } from './viewState.ts'
import { drawnVariantsIn } from './visibleLanes.ts'

/** Why a scenario was run. `undone` is also a redo. `repeated` is a run of the same scenario, as after a crash. */
export type RunReason = 'opened' | 'edited' | 'undone' | 'repeated'

type StateWithRun = AppState & { readonly run: StoredRun }

/**
 * Returns the change of the view for a new run. `state` still has the last run. After Undo or Redo, `restored` is the
 * view that the scenario had.
 */
export function viewAfterRun(state: AppState, run: StoredRun, reason: RunReason, restored?: ViewState): ViewAction {
  const lastRun = state.run
  if (!lastRun || reason === 'opened') return viewAfterOpening(state, run)

  // An edit changes the indexes of events, so the selected one is looked up again. It is undefined if it no longer
  // happens.
  const sameEvent = selectionInNewRun(lastRun, run, state.view.chosen.selected)
  const stateWithNewRun = withViewChanged({ ...state, run }, { selected: sameEvent })
  const hasSameVariants = lastRun.variants.length === run.variants.length
  if (!hasSameVariants || !isSameExample(lastRun, run)) {
    const pairChange = hasSameVariants ? {} : renumberCompared(stateWithNewRun, lastRun, reason)
    const nextState = withViewChanged(stateWithNewRun, pairChange)
    const change = { selected: sameEvent, ...pairChange }
    // Another example is not compared with the one that was opened.
    if (!isSameExample(lastRun, run)) return { ...change, openedRun: undefined, ...refitUnlessZoomed(nextState) }
    return { ...change, ...rangeAfterEdit(state, run, comparedIn(run, nextState.view.chosen.compared)) }
  }

  const pairChange = restored ? { compared: restored.chosen.compared } : keepCompared(stateWithNewRun, lastRun)
  const nextState = withViewChanged(stateWithNewRun, pairChange)
  const change: ViewAction = { ...pairChange, selected: selectionAfterEdit(state, nextState, lastRun) }
  if (restored) return { ...change, ...restoreAxis(state.view, restored) }
  // The example is the same here, so this means that the user has set the length of the run.
  if (!keepsAxis(state.view, lastRun, ownRunOf(run).scenario)) return { ...change, ...refitUnlessZoomed(nextState) }

  const compared = comparedIn(run, nextState.view.chosen.compared)
  const changeWithAxis: ViewAction = { ...change, ...rangeAfterEdit(state, run, compared) }
  // During playback or in a live run, a click on a node adds or ends a fault, and also selects that node. That
  // selection is cleared, so that the side column can show the state machine of the node that reacts to the fault.
  const releasesNode =
    followsPlayhead(state) && !isEqual(ownRunOf(lastRun).scenario.world.faults, ownRunOf(run).scenario.world.faults)
  return releasesNode ? { ...changeWithAxis, node: undefined } : changeWithAxis
}

/** Returns whether an edit keeps the time axis. It does not if the example changes, or if the user sets the length of the run. */
export function keepsAxis({ fitted }: ViewState, lastRun: StoredRun, scenario: Scenario): boolean {
  if (!isSameExample(lastRun, { scenario })) return false
  const hasUserSetLength = fitted.hasOwnLength && ownRunOf(lastRun).scenario.until !== scenario.until
  return !hasUserSetLength
}

/** Returns whether two runs have the same lab, kind of workload and preset. An edit can convert a scenario to another. */
export function isSameExample(
  { scenario: a }: Pick<StoredRun, 'scenario'>,
  { scenario: b }: Pick<StoredRun, 'scenario'>,
): boolean {
  if (a.lab !== b.lab || a.world.workload.kind !== b.world.workload.kind) return false
  return sourcePresetOf(a)?.id === sourcePresetOf(b)?.id
}

/** Returns the view for a scenario's first run. The page chooses the range, unless the scenario came with a view. */
function viewAfterOpening({ view }: AppState, run: StoredRun): ViewAction {
  const { range, tab, selected } = view.chosen
  const change: ViewAction = { selected: selectionInNewRun(undefined, run, selected), picksRange: false }
  if (!range) return view.fitted.picksRange ? { ...change, ...chooseRange(run, view) } : change

  // The stored axis suits the stored measure, which a more serious outcome can have replaced.
  const storedMeasure = view.chosen.question?.measure
  const hasOtherMeasure = storedMeasure !== undefined && storedMeasure !== run.question?.measure
  if (hasOtherMeasure && hasAutomaticRange(view)) return { ...change, ...chooseRange(run, view) }

  // A live run is a healthy system that the user breaks in the Cluster tab, where the time range does not depend on the
  // result. A link to its timeline can still have that range, which is then replaced by one that fits the result.
  const isTimeline = tab === undefined
  const hasRangeOfCluster = isTimeline && sameRange(range, findLiveClusterRange(run))
  if (hasRangeOfCluster && hasResultWithEnd(run)) return { ...change, ...withResultFitted({ run, view }) }
  return change
}

function chooseRange(run: StoredRun, view: ViewState): ViewAction {
  return asChosenAxis(initialRange(run, comparedIn(run, view.chosen.compared)))
}

/** Chooses the range anew. If the user has zoomed, their range stays, and the page's outdated choice is dropped. */
function refitUnlessZoomed({ run, view }: StateWithRun): ViewAction {
  return hasAutomaticRange(view) ? chooseRange(run, view) : { opens: undefined, preferredAxis: undefined }
}

/** Brings back the axis of a step of Undo. A zoom of the user's stays. */
function restoreAxis(view: ViewState, restored: ViewState): ViewAction {
  const range = hasAutomaticRange(view) ? restored.chosen.range : view.chosen.range
  return { opens: restored.fitted.opens, range }
}

const hasAutomaticRange = ({ chosen, fitted }: ViewState): boolean => chosen.range === fitted.opens

/** Keeps the same variants compared when others are added or removed. One that an edit adds is compared at once. */
function renumberCompared(state: StateWithRun, lastRun: StoredRun, reason: RunReason): ViewAction {
  const { run } = state
  const { compared, overlay } = state.view.chosen
  const newIndexes = newVariantIndexes(lastRun, run)
  // `newIndexes` has the new index of each old variant, or undefined if it was removed. The pair stays only if both are
  // left.
  const [first, second] = newIndexes.filter((_, oldIndex) => compared?.includes(oldIndex))
  const hasBoth = first !== undefined && second !== undefined
  const pair = hasBoth ? ([first, second] as const) : undefined
  // `overlay` is the pair again if it is drawn in the same lanes. `revealed` has the variants that earlier selections have
  // opened.
  const renumbered: ViewAction = { compared: pair, overlay: overlay ? pair : undefined, revealed: [] }

  // A variant that Undo or Redo brings back is not new. This tests for `undone` and not for `edited`, because the run
  // of an edit arrives as `repeated` if it needed more time.
  if (reason === 'undone') return renumbered
  const addedVariant = run.variants.findIndex((_, variant) => !newIndexes.includes(variant))
  if (addedVariant < 0) return renumbered
  return { ...renumbered, ...withVariantCompared(withViewChanged(state, renumbered), addedVariant) }
}

/** Keeps the two compared variants after an edit. If it changes only other variants, the first of those joins the pair. */
function keepCompared(state: StateWithRun, lastRun: StoredRun): ViewAction {
  const chosenPair = state.view.chosen.compared
  const lastPair = comparedIn(lastRun, chosenPair)
  const editedVariants = findEditedVariants(ownRunOf(lastRun).scenario, ownRunOf(state.run).scenario)
  const isEditOutOfView = editedVariants.length > 0 && !editedVariants.some((variant) => lastPair.includes(variant))
  if (isEditOutOfView) return withVariantCompared(withViewChanged(state, { compared: lastPair }), editedVariants[0])

  // The new run can have another default pair. The last pair then has to be stored.
  return isEqual(lastPair, comparedIn(state.run, chosenPair)) ? {} : { compared: lastPair }
}

/** Returns the indexes of the variants that have changed in more than their name. Empty if the world has changed. */
function findEditedVariants(before: Scenario, after: Scenario): number[] {
  if (before.variants.length !== after.variants.length || !isEqual(before.world, after.world)) return []
  return [...after.variants.keys()].filter((index) => {
    const variant = after.variants[index]
    return !isEqual(variant, { ...before.variants[index], name: variant.name })
  })
}

/**
 * Returns the event to select, or undefined for the run's default. The selection stays in its variant. If it was on the
 * result, or if its event is gone, it goes to the new result.
 */
function selectionAfterEdit(lastState: AppState, nextState: StateWithRun, lastRun: StoredRun): EventRef | undefined {
  const { run } = nextState
  const lastSelection = lastState.view.chosen.selected
  const { selected: sameEvent, playhead } = nextState.view.chosen
  const variant = selectedEvent(lastState)?.variant ?? 0
  if (!drawnVariantsIn(run, nextState).includes(variant)) return undefined

  // With a playhead, the cursor stays at its time. So an event that is gone is replaced by the last one before that
  // time.
  if (playhead !== undefined) {
    if (!lastSelection) return undefined
    return sameEvent ?? lastEventRef(run, playhead, variant)
  }
  if (sameEvent && !isEqual(lastSelection, findResultEvent(lastRun, variant))) return sameEvent

  // The selection goes to the variant's result. If that is the default anyway, nothing has to be stored.
  const defaultEvent = selectedEvent(withViewChanged(nextState, { selected: undefined }))
  return defaultEvent?.variant === variant ? undefined : findResultEvent(run, variant)
}

/** Returns the event of a variant's result. The variant is passed as both of the pair, so that no other can be chosen. */
const findResultEvent = (run: StoredRun, variant: number): EventRef => initialEvent(run, [variant, variant])
