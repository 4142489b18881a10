// The spacing of the lab's picture. picture/fit.ts chooses it.

import { isEqual } from '../../base/core/isEqual.ts'
import { SPACINGS } from '../../drawing/timeline/laneRows.ts'
import { type Fit, fitOf } from '../picture/fit.ts'
import { type AppState, isDrag } from '../state/state.ts'
import { listLeftOutLanes, mainLanesOf, stateBeforeEdits } from '../state/view/mainLanes.ts'
import { visibleLanes } from '../state/view/visibleLanes.ts'

let last: { readonly inputs: readonly unknown[]; readonly fit: Fit } | undefined

/**
 * Returns the fit of the main lanes before the user's edits, or a tighter one if the present lanes need that. A drag keeps
 * it, and so does "More lanes".
 */
export function fitIn(state: AppState): Fit {
  if (last && isDrag(state.gesture)) return last.fit
  const leftOut = listLeftOutLanes(state)
  const pictures = [stateBeforeEdits(state), state].map((each) => mainLanesOf(visibleLanes(each), leftOut))
  const inputs = [...pictures, state.room]
  if (last?.inputs.every((input, index) => input === inputs[index])) return last.fit
  const [before, now] = pictures.map((lanes) => fitOf(lanes, state.room))
  const needsLess = now.hidesState || SPACINGS.indexOf(now.spacing) > SPACINGS.indexOf(before.spacing)
  const fit = needsLess ? now : before
  last = { inputs, fit: last && isEqual(last.fit, fit) ? last.fit : fit }
  return last.fit
}
