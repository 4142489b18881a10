// Puts an automatic step into the view, and brings the user's view back afterward.

import { type AutomaticStep, automaticStepsOf } from '../../analysis/present/automaticSteps.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { comparedIn } from '../state/results.ts'
import { appState, type StoredRun } from '../state/state.ts'
import { changeView } from '../state/view/changeView.ts'
import { showWholeRun } from '../state/view/playback.ts'
import { visibleRange } from '../state/view/view.ts'
import { initialView } from '../state/view/viewState.ts'
import { beginSlides } from './ownState.ts'
import { withSentMessages } from './sentMessages.ts'

/** Turns off the options of the view, such as a real run, which has the answer. Returns the function that ends the steps. */
export function beginAutomaticSteps(): () => void {
  const { baselineScenario, question, compared } = appState().view.chosen
  const endSlides = beginSlides()
  changeView({
    ...initialView.chosen,
    baselineScenario,
    question,
    compared,
    revealed: [],
    showsAllFaults: true,
  })
  return endSlides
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

/** Returns the steps of the page's run in a picture. They keep the axis that the user's edits have kept. */
export function listAutomaticSteps(
  run: StoredRun,
  compared: Compared,
  tab: AutomaticStep['tab'],
): readonly AutomaticStep[] {
  const isKept = appState().view.fitted.preferredAxis && tab !== 'cluster'
  const range = isKept ? visibleRange(appState()) : undefined
  return withSentMessages(run, automaticStepsOf(run, { compared, tab, range }))
}
