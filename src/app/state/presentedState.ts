// The slides of a presentation change the scenario and the view. This keeps the user's own state from before them.

import type { SlidesRoute } from './route.ts'
import type { AppState } from './state.ts'
import { changedView } from './view/viewState.ts'

let before: { readonly state: AppState; readonly openings: number } | undefined

/**
 * Call it when the first slide is shown, and with undefined when the user's own view is back. `openings` is that of the
 * slide, if it has opened a scenario of its own. A scenario that the user opens has another, and so ends the slides.
 */
export function setStateBeforeSlides(state: AppState | undefined, openings = state?.openings ?? 0): void {
  before = state && { state, openings }
}

export const showsSlides = ({ openings }: AppState): boolean => before?.openings === openings

/** Returns the user's own state, whatever the slides have changed. */
export const withoutSlides = (state: AppState): AppState => (before && showsSlides(state) ? before.state : state)

/** Returns a state from which a recipient gets the slide that is shown. It has the presenter's edits, but no slide's view. */
export function stateOfSlide(state: AppState, { tab }: SlidesRoute): AppState {
  const own = withoutSlides(state)
  const { scenario } = own.draft
  if (scenario.steps) return own
  const isEdited = state.draft.scenario !== scenario
  const base = isEdited ? state : own
  const chosenTab = tab === 'timeline' ? undefined : (tab ?? own.view.chosen.tab)
  const { playhead, selected } = own.view.chosen
  const cursor = isEdited ? { playhead: undefined, selected: undefined } : { playhead, selected }
  // The table chooses no other run during a presentation, so the link must name the one that is drawn.
  const drawnRun = base.run?.chosenCase?.index ?? base.view.chosen.drawnRun
  return { ...base, view: changedView(base.view, { ...cursor, tab: chosenTab, drawnRun }) }
}
