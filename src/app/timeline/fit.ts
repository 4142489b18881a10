// The fit of the lab's picture, which an edit does not change. picture/fit.ts chooses it.

import type { TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { type Fit, fitOf, UNLIMITED } from '../picture/fit.ts'
import type { AppState, Room, StoredRun } from '../state/state.ts'
import { visibleLanes } from '../state/view/visibleLanes.ts'

const asked = new WeakMap<StoredRun, StoredRun>()

/** The earlier run with the present question. It stays the same object, so a drag does not build its lanes again. */
function withQuestionOf({ question }: StoredRun, before: StoredRun): StoredRun {
  const found = asked.get(before)
  const run = found && isEqual(found.question, question) ? found : { ...before, question }
  asked.set(before, run)
  return run
}

let last: { readonly lanes: TimelineLanes; readonly room: Room; readonly fit: Fit } | undefined

/** The fit of the question's lanes before the user's edits. So an edit keeps it, and so does the recipient of its link. */
export function fitIn(state: AppState): Fit {
  const { run, before, room } = state
  if (!run || !room) return UNLIMITED
  const lanes = visibleLanes(before ? { ...state, run: withQuestionOf(run, before), before: undefined } : state)
  if (last?.lanes !== lanes || last.room !== room) last = { lanes, room, fit: fitOf(lanes, room, state.view.fitted) }
  return last.fit
}
