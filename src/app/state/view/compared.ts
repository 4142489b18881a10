import { initialRange } from '../../../analysis/results/view.ts'
import { comparedIn } from '../results.ts'
import { type AppState, appState } from '../state.ts'
import { changeView, type ViewAction } from './changeView.ts'
import { extraTimersIn } from './question.ts'
import { activeOverlay, selectedEvent } from './view.ts'

/** The view that compares two variants at their default selection. A range that the user chose is kept. */
function comparing(state: AppState, kept: number, added: number): ViewAction {
  const { run } = state
  const { overlay, range } = state.view.chosen
  const { opens } = state.view.fitted
  const compared = [Math.min(kept, added), Math.max(kept, added)] as const
  const initial = run && initialRange(run, compared)
  return {
    compared,
    chosenLast: added,
    extraTimers: extraTimersIn(run, compared),
    overlay: overlay && compared,
    revealed: [],
    selected: undefined,
    playhead: undefined,
    playing: false,
    palesFuture: false,
    ...(range === opens && { range: initial, opens: initial }),
  }
}

/**
 * The variant that stays in the picture when another one is compared. It is the one that was chosen last, so that 2
 * clicks reach any pair. At first, it is the variant of the selected event.
 */
export function keptVariantIn(state: AppState): number | undefined {
  const pair = state.run && comparedIn(state.run, state.view.chosen.compared)
  if (!pair) return undefined
  const preferred = state.view.chosen.compared ? state.view.fitted.chosenLast : undefined
  return [preferred, selectedEvent(state)?.variant].find((each) => each !== undefined && pair.includes(each)) ?? pair[0]
}

/** The view in which a variant is one of the compared two. */
export function withVariantCompared(state: AppState, variant: number): ViewAction {
  const pair = state.run && comparedIn(state.run, state.view.chosen.compared)
  if (!pair || pair.includes(variant)) return {}
  return comparing(state, keptVariantIn(state) ?? pair[0], variant)
}

/** Makes a drawn variant the one that stays when the next edit adds a variant. */
export const keepInPicture = (variant: number): void =>
  changeView(({ run, view }) => {
    const [first, second] = run ? comparedIn(run, view.chosen.compared) : []
    return first === undefined || second === undefined ? {} : { compared: [first, second], chosenLast: variant }
  })

export const includeInCompared = (variant: number): void => changeView((state) => withVariantCompared(state, variant))

/** Draws the compared variants in one lane group, or separates them again. */
export function toggleOverlay(): void {
  const state = appState()
  if (!state.run || activeOverlay(state)) return changeView({ overlay: undefined })
  const [first, second] = comparedIn(state.run, state.view.chosen.compared)
  // The default pair can change with an edit, so an overlay makes it the user's choice.
  if (second !== undefined) changeView({ overlay: [first, second], compared: [first, second] })
}
