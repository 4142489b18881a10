// Puts an automatic step into the view, and brings the user's view back afterward.

import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import { comparedIn } from '../state/results.ts'
import { appState } from '../state/state.ts'
import { changeView, restoreView } from '../state/view/changeView.ts'
import { showWholeRun } from '../state/view/playback.ts'
import { initialView } from '../state/view/viewState.ts'
import { beginSteps } from './showStep.ts'

/** Turns off the options of the view, such as a real run, which has the answer. Returns the function that ends the steps. */
export function beginAutomaticSteps(): () => void {
  const { view, openings } = appState()
  const { baselineScenario, question, compared } = view.chosen
  const endSteps = beginSteps()
  changeView({
    ...initialView.chosen,
    baselineScenario,
    question,
    compared,
    revealed: [],
    showsAllFaults: true,
  })
  return () => {
    endSteps()
    if (appState().openings === openings) restoreView(view)
  }
}

/** With `holdsAxis`, the range stays, so that a grip stays under the pointer. */
export function showAutomaticStep(step: AutomaticStep, { holdsAxis }: { readonly holdsAxis: boolean }): void {
  const { tab, range, playhead, shownUntil } = step
  const { run, view } = appState()
  if (!run) return
  const { variant = comparedIn(run, view.chosen.compared)[0], event = 0 } = step
  const selected = shownUntil && { variant, event }
  showWholeRun()
  changeView({ tab, playhead, shownUntil, selected, ...(!holdsAxis && { range, opens: range }) })
}
