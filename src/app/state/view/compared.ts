// The user's choice of the two variants that the headline, the open lanes and the overlay are about.

import type { Compared } from '../../../analysis/results/result.ts'
import { initialRange } from '../../../analysis/results/view.ts'
import { comparedIn } from '../results.ts'
import { appState, setAppState, useAppState } from '../state.ts'
import { newVariantIndexes } from './keepSelection.ts'
import { activeOverlay, selectedEvent } from './view.ts'

/** The variant of a pair that was chosen last. */
const chosenLast = new WeakMap<Compared, number>()

/** Compares two variants and goes to their default selection. A range that the user chose is kept. */
export function compareVariants(kept: number, added: number): void {
  const { run, overlay, range, opens } = appState()
  if (run === undefined) return
  const compared = [Math.min(kept, added), Math.max(kept, added)] as const
  chosenLast.set(compared, added)
  const initial = initialRange(run, compared)
  setAppState({
    compared,
    overlay: overlay && compared,
    revealed: [],
    selected: undefined,
    playhead: undefined,
    playing: false,
    ...(range === opens && { range: initial, opens: initial }),
  })
}

/**
 * Makes a variant one of the compared two. The variant that was chosen last stays, so that 2 clicks reach any pair.
 * At first, the variant of the selected event stays.
 */
export function includeInCompared(variant: number): void {
  const state = appState()
  const pair = state.run && comparedIn(state.run, state.compared)
  if (!pair || pair.includes(variant)) return
  const preferred = chosenLast.get(pair) ?? selectedEvent(state)?.variant
  compareVariants(pair.find((each) => each === preferred) ?? pair[0], variant)
}

/** Draws the compared variants in one lane group, or separates them again. */
export function toggleOverlay(): void {
  const state = appState()
  if (!state.run || activeOverlay(state)) return setAppState({ overlay: undefined })
  const [first, second] = comparedIn(state.run, state.compared)
  // The default pair can change with an edit, so an overlay makes it the user's choice.
  if (second !== undefined) setAppState({ overlay: [first, second], compared: [first, second] })
}

/**
 * Keeps the same variants compared when others are added or removed, and then compares an added variant. Returns a
 * function that unsubscribes.
 */
export const followVariants = (): (() => void) =>
  useAppState.subscribe(({ run, compared, overlay, before }, { run: last }) => {
    if (!run || !last || run.variants.length === last.variants.length) return
    // A scenario that was just opened has its own view.
    if (run.scenario.world !== last.scenario.world) return
    const indexes = newVariantIndexes(last, run)
    const [first, second] = indexes.filter((_, old) => compared?.includes(old))
    const pair = first === undefined || second === undefined ? undefined : ([first, second] as const)
    setAppState({ compared: pair, overlay: overlay && pair, revealed: [] })
    const added = run.variants.findIndex((_, variant) => !indexes.includes(variant))
    if (before && added >= 0) includeInCompared(added)
  })
