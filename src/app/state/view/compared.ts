// A scenario has up to four variants, and the headline and the picture compare two of them. This changes which two.
//
// The variant that the user has chosen last stays in the pair, so two clicks reach any pair. For example, A and B are
// compared. A click on C gives C and one of those two, and a click on D then gives C and D.

import { findComparedColumns } from '../../../analysis/results/comparison/ownComparison.ts'
import type { Compared } from '../../../analysis/results/result.ts'
import { initialRange } from '../../../analysis/results/view.ts'
import { comparedIn } from '../results.ts'
import { type AppState, appState } from '../state.ts'
import { changeView, type ViewAction } from './changeView.ts'
import { extraTimersIn } from './question.ts'
import { activeOverlay, asChosenAxis, selectedEvent } from './view.ts'

export function includeInCompared(variant: number): void {
  changeView((state) => withVariantCompared(state, variant))
}

/** Returns the change of the view that makes a variant one of the compared two. It also resets the selection and pauses. */
export function withVariantCompared(state: AppState, addedVariant: number): ViewAction {
  const { run, view } = state
  if (!run) return {}
  const oldPair = comparedIn(run, view.chosen.compared)
  if (oldPair.includes(addedVariant)) return {}

  const keptVariant = chooseVariantToKeep(state, oldPair)
  const compared = [Math.min(keptVariant, addedVariant), Math.max(keptVariant, addedVariant)] as const
  const change: ViewAction = {
    compared,
    chosenLast: addedVariant,
    // The timers that decide the results of the new pair get lanes.
    extraTimers: extraTimersIn(run, compared),
    overlay: view.chosen.overlay ? compared : undefined,
    // The lanes that earlier selections have opened close again.
    revealed: [],
    selected: undefined,
    playhead: undefined,
    playing: false,
    // Playback no longer draws the time after the cursor pale.
    palesFuture: false,
  }

  // `opens` is the time range that the page has chosen. It follows the new pair, but a range that the user chose is kept.
  const isRangeAutomatic = view.chosen.range === view.fitted.opens
  if (!isRangeAutomatic) return change
  return { ...change, ...asChosenAxis(initialRange(run, compared)) }
}

/** Returns today, or else the variant of the pair that was chosen last. Until the user chooses one, it is that of the selected event. */
function chooseVariantToKeep(state: AppState, pair: Compared): number {
  const [today] = findComparedColumns(state.draft.scenario) ?? []
  if (today !== undefined && pair.includes(today)) return today
  const { chosen, fitted } = state.view
  const lastChosenVariant = chosen.compared ? fitted.chosenLast : undefined
  if (lastChosenVariant !== undefined && pair.includes(lastChosenVariant)) return lastChosenVariant
  const selectedVariant = selectedEvent(state)?.variant
  if (selectedVariant !== undefined && pair.includes(selectedVariant)) return selectedVariant
  return pair[0]
}

/** Makes a drawn variant the one that stays when the next edit adds a variant. */
export function keepInPicture(variant: number): void {
  changeView(({ run, view }) => {
    if (!run) return {}
    const [first, second] = comparedIn(run, view.chosen.compared)
    if (second === undefined) return {}
    return { compared: [first, second], chosenLast: variant }
  })
}

/** Draws the compared variants in the same lanes, or separates them again. */
export function toggleOverlay(): void {
  const state = appState()
  if (!state.run || activeOverlay(state)) return changeView({ overlay: undefined })
  const [first, second] = comparedIn(state.run, state.view.chosen.compared)
  // The default pair can change with an edit, so an overlay makes it the user's choice.
  if (second !== undefined) changeView({ overlay: [first, second], compared: [first, second] })
}
