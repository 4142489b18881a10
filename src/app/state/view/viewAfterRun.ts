// Decides what the page shows when a run arrives: the compared variants, the selected event and the visible range.
//
// What the user chose stays, and the rest follows the result. For example, the user has selected the second timeout
// of broker 1 in variant A, and shortens a timeout of variant B. The selection moves to the result of B, since that is
// what the edit was about. If the user has not zoomed, the range moves to the new result too.

import { measureOf } from '../../../analysis/results/measures.ts'
import { initialRangeOf } from '../../../analysis/results/view.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { comparedIn } from '../results.ts'
import type { AppState, Run } from '../state.ts'
import { withVariantCompared } from './compared.ts'
import { newVariantIndexes, selectionInNewRun } from './keepSelection.ts'
import { isDrag, selectedEvent, withEventSelected } from './view.ts'

/** Why a scenario was run. `undone` is also a redo. `repeated` is a run of the same scenario, as after a crash. */
export type RunReason = 'opened' | 'edited' | 'undone' | 'repeated'

/** `state` still has the previous run. */
export function viewAfterRun(state: AppState, run: Run, reason: RunReason): Partial<AppState> {
  const last = reason === 'opened' ? undefined : state.run
  const kept = { ...state, run, selected: selectionInNewRun(last, run, state.selected) }
  const variants = !last
    ? {}
    : last.variants.length === run.variants.length
      ? withEditedCompared(kept, last)
      : comparedAfter(kept, last, reason)
  const next = { ...kept, ...variants }
  const edited = last && selectionAfterEdit(next, state, run)
  // The axis must not move under the pointer.
  const follows = last ? state.range === state.opens && !isDrag(state.gesture) : state.picksRange && !state.range
  const range = follows ? initialRangeOf(state.tab, run, comparedIn(run, next.compared)) : undefined
  return { selected: next.selected, ...variants, ...edited, ...(follows && { range, opens: range }) }
}

/** The same variants stay compared when others are added or removed. One that an edit adds is compared at once. */
function comparedAfter(state: AppState & { run: Run }, last: Run, reason: RunReason): Partial<AppState> {
  const { run, compared, overlay } = state
  const indexes = newVariantIndexes(last, run)
  const [first, second] = indexes.filter((_, old) => compared?.includes(old))
  const pair = first === undefined || second === undefined ? undefined : ([first, second] as const)
  const renumbered = { compared: pair, overlay: overlay && pair, revealed: [] }
  const added = run.variants.findIndex((_, variant) => !indexes.includes(variant))
  return {
    ...renumbered,
    ...(reason === 'edited' && added >= 0 && withVariantCompared({ ...state, ...renumbered }, added)),
  }
}

/** An edit of some variants keeps the pair that was in view. If it has none of them, the first takes a place in it. */
function withEditedCompared(state: AppState & { run: Run }, last: Run): Partial<AppState> {
  const changed = changedVariants(last, state.run)
  if (changed.length === 0 || changed.length === last.variants.length) return {}
  const compared = comparedIn(last, state.compared)
  if (!changed.some((variant) => compared.includes(variant)))
    return withVariantCompared({ ...state, compared }, changed[0])
  return isEqual(compared, comparedIn(state.run, state.compared)) ? {} : { compared }
}

/** After a change of one variant, its result is selected, unless the user has selected another of its events. */
function selectionAfterEdit(state: AppState, before: AppState, run: Run): Partial<AppState> | undefined {
  const last = before.run
  const [variant, another] = last ? changedVariants(last, run) : []
  if (!last || variant === undefined || another !== undefined) return undefined
  const resultIn = (each: Run): number => each.readings[variant][measureOf(each)]?.row ?? -1
  // During a drag, the result can become another kind of event.
  const isOnResult = before.gesture !== undefined && before.selected?.row === resultIn(last)
  if ((selectedEvent(state)?.variant === variant && !isOnResult) || resultIn(run) < 0) return undefined
  return withEventSelected(state, { variant, row: resultIn(run) })
}

/** The indexes of the variants that changed. Empty if the world changed, or the number of variants. */
function changedVariants({ scenario: before }: Run, { scenario: after }: Run): number[] {
  if (before.variants.length !== after.variants.length || !isEqual(before.world, after.world)) return []
  return after.variants.flatMap((variant, index) =>
    isEqual(variant, { ...before.variants[index], name: variant.name }) ? [] : index,
  )
}
