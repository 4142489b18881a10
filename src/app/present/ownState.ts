// Puts the user's own scenario aside while slides are shown, and brings it back.

import { setStateBeforeSlides, showsSlides } from '../state/presentedState.ts'
import { requestRun } from '../state/run.ts'
import { appState, setAppState } from '../state/state.ts'

/** Returns the function that ends the slides. Their edits leave no step of Undo. */
export function beginSlides(): () => void {
  const own = appState()
  setStateBeforeSlides(own)
  return () => {
    const last = appState()
    const isOwnScenarioAside = showsSlides(last)
    setStateBeforeSlides(undefined)
    // Otherwise the user has opened another scenario meanwhile.
    if (!isOwnScenarioAside) return
    const { draft, view, past, future } = own
    const hasOpenedOthers = last.openings !== own.openings
    const openings = hasOpenedOthers ? last.openings + 1 : last.openings
    setAppState({ draft, view, past, future, openings, gesture: undefined, playing: false })
    if (hasOpenedOthers || last.draft.scenario !== draft.scenario) requestRun('undone', view)
  }
}
