// After the user edits one variant, selects that variant's headline event in the new run.

import { measureOf } from '../../../analysis/results/measures.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { type Run, useAppState } from '../state.ts'
import { selectEvent, selectedEvent } from './view.ts'

/** The index of the only variant that changed. Undefined if none or several changed, or if the world changed. */
function changedVariant({ scenario: before }: Run, { scenario: after }: Run): number | undefined {
  if (before.variants.length !== after.variants.length || !isSame(before.world, after.world)) return undefined
  const changed = after.variants.flatMap((variant, index) =>
    isSameExceptName(variant, before.variants[index]) ? [] : [index],
  )
  return changed.length === 1 ? changed[0] : undefined
}

/** The name does not affect a run. */
const isSameExceptName = (a: Variant, b: Variant): boolean => isSame(a, { ...b, name: a.name })

const isSame = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** The gesture that last moved the selection. The headline event can change while that gesture continues. */
let followedGesture: string | undefined

/** Makes the selection follow edits. Returns a function that unsubscribes. */
export const followEdits = (): (() => void) =>
  useAppState.subscribe((now, { run: before }) => {
    const { run, gesture } = now
    if (!run || !before || run === before || run.scenario.lab !== before.scenario.lab) return
    // A scenario that was just opened is not an edit.
    if (!now.before && now.past.length > 0) return
    const variant = changedVariant(before, run)
    if (variant === undefined) return
    const continues = gesture !== undefined && gesture === followedGesture
    if (selectedEvent(now)?.variant === variant && !continues) return
    followedGesture = gesture
    const row = run.readings[variant][measureOf(run)]?.row ?? -1
    if (row >= 0) selectEvent(variant, row)
  })
