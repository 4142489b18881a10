// The Fit button zooms the axis to the headline's result. It is needed because an edit never shortens the axis or resets
// the zoom.

import type { Compared } from '../../../analysis/results/result.ts'
import { fittedRangeOf, resultRangeOf } from '../../../analysis/results/resultRange.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { comparedIn } from '../results.ts'
import { type AppState, isDrag, type Run } from '../state.ts'
import { changeView } from './changeView.ts'
import { visibleRange, withResultFitted } from './view.ts'

/** With less than this share of the axis, the parts of a result have no room for their labels. */
const SMALL_SHARE = 0.25

const rangesOf = memoize((run: Run) =>
  memoize((compared: Compared) => [resultRangeOf(run, compared), fittedRangeOf(run, compared)]),
)

/** Whether the result is small or out of view. */
export function offersFit(state: AppState): boolean {
  const { run, view, gesture } = state
  if (!run || isStepBased(run.scenario) || view.fitted.shownUntil || isDrag(gesture)) return false
  const [result, fitted] = rangesOf(run)(comparedIn(run, view.chosen.compared))
  if (!result || !fitted) return false
  const visible = visibleRange(state)
  return result.from < visible.from || result.to > visible.to || lengthOf(fitted) < SMALL_SHARE * lengthOf(visible)
}

export const fitResult = (): void => changeView(withResultFitted)
