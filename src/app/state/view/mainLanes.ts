// The lanes that the lab's picture has until the user asks for more.
//
// laneNeeds.ts chooses them from the present run and from the one before the user's edits.

import { listUnneededLanes, withoutLanes } from '../../../analysis/results/picture/laneNeeds.ts'
import type { TimelineLanes } from '../../../analysis/results/picture/timelineLanes.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { AppState, StoredRun } from '../state.ts'
import { drawnVariantsIn, visibleLanes } from './visibleLanes.ts'

/** `picture` names the opening of a scenario, its drawn variants, its outcome and the claim that it shows. */
let last: { readonly picture: string; readonly lanes: TimelineLanes; readonly leftOut: string[] } | undefined

/** Returns the keys of the lanes that only "More lanes" shows. */
export function listLeftOutLanes(state: AppState): string[] {
  const { run, gesture } = state
  const before = stateBeforeEdits(state)
  if (!run || !before.run) return []
  const { question } = run
  const picture = [run.openings, drawnVariantsIn(run, state), question?.measure, question?.moments].join(' ')
  const lanes = visibleLanes(state)
  // A lane that came or went during a gesture would move the picture under the pointer.
  if (last?.picture === picture && (gesture || last.lanes === lanes)) return last.leftOut
  const opened = { run: before.run, groups: visibleLanes(before).groups }
  last = { picture, lanes, leftOut: listUnneededLanes({ run, groups: lanes.groups }, opened) }
  return last.leftOut
}

const filteredLanes = memoize((_: TimelineLanes) => new Map<string, TimelineLanes>())

/** Returns the lanes that matter, without those that the user has asked for. It is the same object until they change. */
export function mainLanesOf(lanes: TimelineLanes, leftOut: readonly string[]): TimelineLanes {
  const main = filteredLanes(lanes).get(leftOut.join()) ?? { ...lanes, groups: withoutLanes(lanes.groups, leftOut) }
  filteredLanes(lanes).set(leftOut.join(), main)
  return main
}

/** Returns the lanes of the lab's picture. */
export function pictureLanes(state: AppState): TimelineLanes {
  const { moreLanes, allTimers } = state.view.chosen
  const lanes = visibleLanes(state)
  return moreLanes || allTimers ? lanes : mainLanesOf(lanes, listLeftOutLanes(state))
}

const askedRuns = new WeakMap<StoredRun, StoredRun>()

/** Returns the state with the run from before the user's edits, which is asked the present question. */
export function stateBeforeEdits(state: AppState): AppState {
  const { run, baselineRun } = state
  if (!run || !baselineRun) return state
  // It stays the same object, so a drag does not build its lanes again.
  const known = askedRuns.get(baselineRun)
  const asked = known && isEqual(known.question, run.question) ? known : { ...baselineRun, question: run.question }
  askedRuns.set(baselineRun, asked)
  return { ...state, run: asked, baselineRun: undefined }
}
