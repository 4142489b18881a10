// The fit of the lab's picture, which an edit does not change. picture/fit.ts chooses it.
//
// A low window leaves out some lanes when a scenario opens. An edit never leaves out more, and brings back the lane of a
// timer that now expires or decides the result.

import { type LaneNeeds, laneNeedsOf, NEED } from '../../analysis/results/picture/laneNeeds.ts'
import type { TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { chooseLanesToLeaveOut, type Fit, fitOf, UNLIMITED } from '../picture/fit.ts'
import type { AppState, Room, StoredRun } from '../state/state.ts'
import { drawnVariantsIn, visibleLanes } from '../state/view/visibleLanes.ts'

const asked = new WeakMap<StoredRun, StoredRun>()

/** The earlier run with the present question. It stays the same object, so a drag does not build its lanes again. */
function withQuestionOf({ question }: StoredRun, baselineRun: StoredRun): StoredRun {
  const found = asked.get(baselineRun)
  const run = found && isEqual(found.question, question) ? found : { ...baselineRun, question }
  asked.set(baselineRun, run)
  return run
}

/** The lanes that a room leaves out of one picture. */
type Shortage = {
  /** Says which picture it is: the opening of a scenario, its drawn variants, and the claim that it shows. */
  readonly picture: string
  /** The lanes that are left out, each with the need that it had when that was decided. */
  readonly leftOut: LaneNeeds
  /** The last lanes in which no other lane has had to come back. */
  readonly checked?: TimelineLanes
}

const shortages = new WeakMap<Room, Shortage>()

/** Returns the keys of the lanes that do not fit. `runBefore` and `lanesBefore` are from before the user's edits. */
function listLeftOutLanes(state: AppState, runBefore: StoredRun, lanesBefore: TimelineLanes): string[] {
  const { run, room, gesture } = state
  if (!run || !room) return []
  const picture = [run.openings, drawnVariantsIn(run, state), run.question?.moments].join(' ')
  let shortage = shortages.get(room)
  if (shortage?.picture !== picture) {
    const findNeeds = (): LaneNeeds => laneNeedsOf(runBefore, lanesBefore.groups)
    shortage = { picture, leftOut: chooseLanesToLeaveOut(lanesBefore, room, findNeeds) }
  }
  // A lane that came back during a gesture would move the picture under the pointer.
  if (!gesture && shortage.leftOut.size > 0) shortage = withNeededLanes(shortage, run, visibleLanes(state))
  shortages.set(room, shortage)
  return [...shortage.leftOut.keys()]
}

function withNeededLanes(shortage: Shortage, run: StoredRun, lanes: TimelineLanes): Shortage {
  if (shortage.checked === lanes) return shortage
  const needs = laneNeedsOf(run, lanes.groups)
  const staysOut = ([key, needBefore]: [string, number]): boolean =>
    (needs.get(key) ?? needBefore) <= Math.max(needBefore, NEED.state)
  return { ...shortage, leftOut: new Map([...shortage.leftOut].filter(staysOut)), checked: lanes }
}

let last: { readonly inputs: readonly unknown[]; readonly fit: Fit } | undefined

/** The fit of the question's lanes before the user's edits. So an edit keeps it, and so does the recipient of its link. */
export function fitIn(state: AppState): Fit {
  const { run, baselineRun, room, view } = state
  if (!run || !room) return UNLIMITED
  const runBefore = baselineRun ? withQuestionOf(run, baselineRun) : run
  const lanes = visibleLanes(baselineRun ? { ...state, run: runBefore, baselineRun: undefined } : state)
  const leftOut = listLeftOutLanes(state, runBefore, lanes)
  const { moreLanes, allTimers } = view.chosen
  const inputs = [lanes, room, leftOut.join(), moreLanes, allTimers]
  if (last?.inputs.every((input, index) => input === inputs[index])) return last.fit

  // Lanes that the user brings back scroll, so that the others keep their spacing.
  const fit = { ...fitOf(lanes, room, { ...view.fitted, leftOut }), showsLeftOut: moreLanes || allTimers }
  last = { inputs, fit: last && isEqual(last.fit, fit) ? last.fit : fit }
  return last.fit
}
