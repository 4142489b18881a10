// Decides what the page shows when a run arrives: the compared variants, the selected event and the visible range.
//
// A scenario that is opened gets the view that suits its result. An edit keeps the view, so that only its consequences
// move. For example, writes stop for 31 s, and a shorter timeout makes that 11 s. The axis and the lanes
// stay, so the bar is a third as long. Undo returns to the picture that the scenario had.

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
import { hasResultWithEnd, lastEventRef, selectedEvent, stripRangeOf, visibleRange, withResultFitted } from './view.ts'
import type { ViewState } from './viewState.ts'
import { drawnVariantsIn } from './visibleLanes.ts'

/** Why a scenario was run. `undone` is also a redo. `repeated` is a run of the same scenario, as after a crash. */
export type RunReason = 'opened' | 'edited' | 'undone' | 'repeated'

/** `state` still has the previous run. `before` is the run before the edit or the gesture. */
export function viewAfterRun(
  state: AppState,
  run: StoredRun,
  reason: RunReason,
  before?: StoredRun,
  restored?: ViewState,
): ViewAction {
  const { run: last } = state
  const { kept, opens } = state.view.fitted
  const { range } = state.view.chosen
  if (!last || reason === 'opened') {
    const selected = selectionInNewRun(undefined, run, state.view.chosen.selected)
    // A link to the timeline of a live run can still have the time range of the Cluster tab.
    if (range && !state.view.chosen.tab && sameRange(range, stripRangeOf(run)) && hasResultWithEnd(run))
      return { selected, picksRange: false, ...withResultFitted({ ...state, run }) }
    return { selected, picksRange: false, ...(state.view.fitted.picksRange && !range && automaticRange(state, run)) }
  }
  const carried = withViewChanged(
    { ...state, run },
    { selected: selectionInNewRun(last, run, state.view.chosen.selected) },
  )
  const hasSameVariants = last.variants.length === run.variants.length
  if (!hasSameVariants || !isSameExample(last, run)) {
    const variants = hasSameVariants ? {} : comparedAfter(carried, last, reason)
    const fitted = range === opens ? automaticRange(withViewChanged(state, variants), run) : { opens: undefined }
    return { selected: carried.view.chosen.selected, ...variants, kept: undefined, ...fitted }
  }
  const variants = restored ? { compared: restored.chosen.compared } : withEditedCompared(carried, last)
  const next = withViewChanged(carried, variants)
  const selected = selectionAfterEdit(next, state, last)
  if (restored)
    return {
      ...variants,
      kept: restored.fitted.kept,
      opens: restored.fitted.opens,
      selected,
      range: range === opens ? restored.chosen.range : range,
    }
  if (!keepsAxis(state.view, last, run.scenario))
    return {
      ...variants,
      selected,
      kept: { axisEnd: 0 },
      ...(range === opens ? automaticRange(next, run) : { opens: undefined }),
    }
  return {
    ...variants,
    selected,
    // The user has clicked the node to break or repair it. The state machine goes on to the node that reacts.
    ...(followsPlayhead(state) &&
      !isEqual(last.scenario.world.faults, run.scenario.world.faults) && { node: undefined }),
    ...rangeAfterEdit(state, run, comparedIn(run, next.view.chosen.compared), before ?? last),
    kept: { axisEnd: Math.max(kept?.axisEnd ?? 0, visibleRange(state).to) },
  }
}

/** Whether an edit keeps the time axis. It does not if the variants change, or if the user sets the length of the run. */
export const keepsAxis = ({ fitted }: ViewState, last: StoredRun, scenario: Scenario): boolean =>
  isSameExample(last, { scenario }) &&
  last.variants.length === scenario.variants.length &&
  !(fitted.hasOwnLength && last.scenario.until !== scenario.until)

/** An edit can convert a scenario to another lab or kind of workload. */
export const isSameExample = ({ scenario: a }: StoredRun, { scenario: b }: Pick<StoredRun, 'scenario'>): boolean =>
  a.lab === b.lab && a.world.workload.kind === b.world.workload.kind && sourcePresetOf(a)?.id === sourcePresetOf(b)?.id

function automaticRange({ view }: AppState, run: StoredRun): ViewAction {
  const { compared } = view.chosen
  const range = initialRange(run, comparedIn(run, compared))
  return { range, opens: range }
}

/** The same variants stay compared when others are added or removed. One that an edit adds is compared at once. */
function comparedAfter(state: AppState & { run: StoredRun }, last: StoredRun, reason: RunReason): ViewAction {
  const { run } = state
  const { compared, overlay } = state.view.chosen
  const indexes = newVariantIndexes(last, run)
  const [first, second] = indexes.filter((_, old) => compared?.includes(old))
  const pair = first === undefined || second === undefined ? undefined : ([first, second] as const)
  const renumbered = { compared: pair, overlay: overlay && pair, revealed: [] }
  const added = run.variants.findIndex((_, variant) => !indexes.includes(variant))
  return {
    ...renumbered,
    // The run of an edit is repeated if it needs more time.
    ...(reason !== 'undone' && added >= 0 && withVariantCompared(withViewChanged(state, renumbered), added)),
  }
}

/** The 2 compared variants stay after an edit. If it changes only other variants, the first of those replaces one of the 2. */
function withEditedCompared(state: AppState & { run: StoredRun }, last: StoredRun): ViewAction {
  const changed = changedVariants(last, state.run)
  const compared = comparedIn(last, state.view.chosen.compared)
  if (changed.length > 0 && !changed.some((variant) => compared.includes(variant)))
    return withVariantCompared(withViewChanged(state, { compared }), changed[0])
  return isEqual(compared, comparedIn(state.run, state.view.chosen.compared)) ? {} : { compared }
}

/** The selection stays in its variant. If it was on the result, or if its event is gone, it goes to the new result. */
function selectionAfterEdit(
  next: AppState & { run: StoredRun },
  state: AppState,
  last: StoredRun,
): EventRef | undefined {
  const { run } = next
  const { selected, playhead } = next.view.chosen
  const { variant = 0 } = selectedEvent(state) ?? {}
  if (!drawnVariantsIn(run, next).includes(variant)) return undefined
  if (playhead !== undefined) return state.view.chosen.selected && (selected ?? lastEventRef(run, playhead, variant))
  if (selected && !isEqual(state.view.chosen.selected, initialEvent(last, [variant, variant]))) return selected
  const isDefault = selectedEvent(withViewChanged(next, { selected: undefined }))?.variant === variant
  return isDefault ? undefined : initialEvent(run, [variant, variant])
}

/** The indexes of the variants that changed. Empty if the world changed, or the number of variants. */
function changedVariants({ scenario: before }: StoredRun, { scenario: after }: StoredRun): number[] {
  if (before.variants.length !== after.variants.length || !isEqual(before.world, after.world)) return []
  return after.variants.flatMap((variant, index) =>
    isEqual(variant, { ...before.variants[index], name: variant.name }) ? [] : index,
  )
}
