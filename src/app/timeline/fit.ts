// The fit of the lab's picture, which an edit does not change. picture/fit.ts chooses it.

import type { TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { type Fit, fitOf, UNLIMITED } from '../picture/fit.ts'
import type { AppState, Room, StoredRun } from '../state/state.ts'
import { pageLanes } from '../state/view/visibleLanes.ts'

const asked = new WeakMap<StoredRun, StoredRun>()

/** The earlier run with the present question. It stays the same object, so a drag does not build its lanes again. */
function withQuestionOf({ question }: StoredRun, baselineRun: StoredRun): StoredRun {
  const found = asked.get(baselineRun)
  const run = found && isEqual(found.question, question) ? found : { ...baselineRun, question }
  asked.set(baselineRun, run)
  return run
}

let last: { readonly lanes: TimelineLanes; readonly room: Room; readonly fit: Fit } | undefined

/** The fit of the question's lanes before the user's edits. So an edit keeps it, and so does the recipient of its link. */
export function fitIn(state: AppState): Fit {
  const { run, baselineRun, room } = state
  if (!run || !room) return UNLIMITED
  const lanes = pageLanes(
    baselineRun ? { ...state, run: withQuestionOf(run, baselineRun), baselineRun: undefined } : state,
  )
  if (last?.lanes !== lanes || last.room !== room) last = { lanes, room, fit: fitOf(lanes, room, state.view.fitted) }
  return last.fit
}
