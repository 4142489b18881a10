// An example can open on a part of its run, such as the first of three elections. The slides of that part keep this
// close-up, because the race of two timers would be small on the axis of the whole run.

import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'

/** The share of a close-up that must follow an event, as room for its label. */
const SHARE_AFTER_EVENT = 0.1

/** Returns the step with the close-up as its range, if it tells an event in it. */
export function inCloseUp(step: AutomaticStep, closeUp: Range | undefined): AutomaticStep {
  const { kind, playhead, range } = step
  if (!closeUp || kind !== 'event' || playhead === undefined) return step
  const isInside = closeUp.from <= playhead && playhead <= closeUp.to - SHARE_AFTER_EVENT * lengthOf(closeUp)
  return isInside && lengthOf(closeUp) < lengthOf(range) ? { ...step, range: closeUp } : step
}
