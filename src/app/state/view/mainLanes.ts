// The lanes that the lab's picture has until the user asks for more.
//
// They are chosen when a scenario opens (laneNeeds.ts). An edit never leaves out more, and brings back the lane of a timer
// that now expires or decides the result.

import {
  chooseLeftOutLanes,
  keepUnneeded,
  type LaneNeeds,
  withoutLanes,
} from '../../../analysis/results/picture/laneNeeds.ts'
import type { TimelineLanes } from '../../../analysis/results/picture/timelineLanes.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { AppState, StoredRun } from '../state.ts'
import { drawnVariantsIn, visibleLanes } from './visibleLanes.ts'

type Omission = {
  /** Says which picture it is: the opening of a scenario, its drawn variants, its outcome and the claim that it shows. */
  readonly picture: string
  /** The lanes that are left out, each with the need that it had when that was decided. */
  readonly leftOut: LaneNeeds
  /** The last lanes in which no other lane has had to come back. */
  readonly checked?: TimelineLanes
}

let omission: Omission | undefined

/** Returns the keys of the lanes that only "More lanes" shows. */
export function listLeftOutLanes(state: AppState): string[] {
  const { run, gesture } = state
  const before = stateBeforeEdits(state)
  if (!run || !before.run) return []
  const { question } = run
  const picture = [run.openings, drawnVariantsIn(run, state), question?.measure, question?.moments].join(' ')
  if (omission?.picture !== picture) {
    omission = { picture, leftOut: chooseLeftOutLanes(before.run, visibleLanes(before).groups) }
  }
  const lanes = visibleLanes(state)
  // A lane that came back during a gesture would move the picture under the pointer.
  if (!gesture && omission.checked !== lanes) {
    omission = { picture, leftOut: keepUnneeded(omission.leftOut, run, lanes.groups), checked: lanes }
  }
  return [...omission.leftOut.keys()]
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
