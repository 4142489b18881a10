// The user's choice of the two variants that the headline, the open lanes and the overlay are about.

import { initialRange } from '../../../analysis/results/view.ts'
import { comparedIn } from '../results.ts'
import { type AppState, appState, setAppState } from '../state.ts'
import { activeOverlay, selectedEvent } from './view.ts'

/** The view that compares two variants at their default selection. A range that the user chose is kept. */
function comparing({ run, overlay, range, opens }: AppState, kept: number, added: number): Partial<AppState> {
  const compared = [Math.min(kept, added), Math.max(kept, added)] as const
  const initial = run && initialRange(run, compared)
  return {
    compared,
    chosenLast: added,
    overlay: overlay && compared,
    revealed: [],
    selected: undefined,
    playhead: undefined,
    playing: false,
    ...(range === opens && { range: initial, opens: initial }),
  }
}

export const compareVariants = (kept: number, added: number): void =>
  setAppState((state) => comparing(state, kept, added))

/**
 * The view in which a variant is one of the compared two. The variant that was chosen last stays, so that 2 clicks
 * reach any pair. At first, the variant of the selected event stays.
 */
export function withVariantCompared(state: AppState, variant: number): Partial<AppState> {
  const pair = state.run && comparedIn(state.run, state.compared)
  if (!pair || pair.includes(variant)) return {}
  const preferred = state.compared ? state.chosenLast : undefined
  const kept = [preferred, selectedEvent(state)?.variant].find((each) => each !== undefined && pair.includes(each))
  return comparing(state, kept ?? pair[0], variant)
}

export const includeInCompared = (variant: number): void => setAppState((state) => withVariantCompared(state, variant))

/** Draws the compared variants in one lane group, or separates them again. */
export function toggleOverlay(): void {
  const state = appState()
  if (!state.run || activeOverlay(state)) return setAppState({ overlay: undefined })
  const [first, second] = comparedIn(state.run, state.compared)
  // The default pair can change with an edit, so an overlay makes it the user's choice.
  if (second !== undefined) setAppState({ overlay: [first, second], compared: [first, second] })
}
