// The Skip button goes to the next timeout, so that the user need not watch a timer run for 30 s. Playback continues from
// one real second before the timeout, and a paused page stops right at it.
//
// A live run is a healthy system for the user to break while it plays. If its next timeout is after its end, it is first
// run again for longer.

import { milestonesIn } from '../../../analysis/results/story/milestones.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import { limits } from '../../../base/scenario/limits.ts'
import {
  lengthBeyond,
  lengthForTimeouts,
  nextStop,
  type RunningVariant,
  type Stop,
} from '../../../drawing/cluster/live/timeouts.ts'
import type { TimerInRun } from '../../../drawing/cluster/periods.ts'
import { shiftView } from '../../../drawing/timeline/axis/view.ts'
import { clusterIn } from '../clusters.ts'
import { comparedIn } from '../results.ts'
import { lengthenRun } from '../run.ts'
import { type AppState, appState, endsRun, type StoredRun, stateWhere } from '../state.ts'
import { advanceAutomatically } from './automaticPace.ts'
import { changeView } from './changeView.ts'
import { hidesFuture, isLiveRun } from './hiddenFuture.ts'
import { fixedSpeedOf, isCursorUnmoved, playFrom, rangeToPlay } from './playback.ts'
import { axisEnd, cursorTime, lastEventRef, pickedMoment, setVisibleRange, visibleRange, withoutSweep } from './view.ts'
import { drawnVariantsIn } from './visibleLanes.ts'

/** After a skip, playback takes this many real ms to reach the timeout. */
const LEAD_REAL_MS = 1000
/** A timeout that was out of view is scrolled to this share of the visible range. */
const POSITION_IN_VIEW = 0.7

/**
 * A variant with what `nextStop` searches: its `timers`, its `activities`, which say what it waits for, and its
 * `milestones`, which are its main events, such as faults and expiries. `variant` is its index in the scenario.
 */
type VariantToSearch = RunningVariant & { readonly variant: number; readonly timers: readonly TimerInRun[] }

/** The stretch of time that the last skip plays up to its timeout. */
let lastLeadIn: { readonly run: StoredRun; readonly from: number; readonly to: number } | undefined

/** Goes to the next timeout. Resolves to false if no further timeout expires. */
export async function skipToNextTimeout(): Promise<boolean> {
  const { run } = await stateWhere(hasLatestRun)
  if (!run) return false
  const state = appState()
  const searchFromAt = findSearchStart(state, run)
  const variants = listVariantsToSearch(state, run)
  const stop = nextStop(variants, searchFromAt)
  if (stop && stop.at <= run.until) {
    scrollIntoView(stop.at)
    moveCursorToStop(run, variants[stop.index].variant, stop, searchFromAt)
    return true
  }

  const neededLengthMs = findNeededLength(variants, stop)
  // If the scenario already asks for this length, another attempt would change nothing, and this function would never
  // end.
  const canLengthen = isLiveRun(run) && neededLengthMs > run.until && neededLengthMs !== state.draft.scenario.until
  if (!canLengthen) return false
  lengthenRun(neededLengthMs)
  return skipToNextTimeout()
}

/** Returns whether there is no run to wait for: that of the last edit has arrived, or has ended without a result. */
function hasLatestRun({ run, edits, notice }: AppState): boolean {
  return !run || run.edits >= edits || endsRun(notice)
}

/** Returns the time in ms after which the next timeout is looked for. */
function findSearchStart(state: AppState, run: StoredRun): number {
  // A cursor that the user has not moved is at the result, after the timeouts that lead to it. So the search starts at
  // the moment that the Cluster tab has picked to draw, or else at 0.
  const cursorAt = isCursorUnmoved(state) ? (pickedMoment(state) ?? 0) : cursorTime(state)
  if (!state.playing || lastLeadIn?.run !== run || cursorAt < lastLeadIn.from) return cursorAt
  // A second skip during the lead-in goes on to the timeout after that.
  return Math.max(cursorAt, lastLeadIn.to)
}

function listVariantsToSearch(state: AppState, run: StoredRun): VariantToSearch[] {
  // A live run in the Cluster tab hides what comes after the cursor, and announces the timeout that each variant waits
  // for instead. Skip has to agree with that announcement, so only then does it get the activities.
  const announcesWaits = hidesFuture(state)
  const shownVariants = announcesWaits
    ? comparedIn(run, state.view.chosen.compared).filter((variant) => variant !== undefined)
    : drawnVariantsIn(run, state)
  return shownVariants.map((variant) => {
    const { activities, timers } = clusterIn(run, variant)
    return { variant, timers, activities: announcesWaits ? activities : [], milestones: milestonesIn(run, variant) }
  })
}

/** Returns the length in ms that the run needs for its timers to expire, and to include a stop that is after its end. */
function findNeededLength(variants: readonly VariantToSearch[], stop: Stop | undefined): number {
  const lengthsMs = variants.map(({ milestones, timers }) => lengthForTimeouts(milestones, timers))
  const lengthForStopMs = stop ? lengthBeyond(stop.at) : 0
  return Math.min(Math.max(...lengthsMs, lengthForStopMs), limits.untilMs)
}

/** Scrolls the timeline to an instant that is out of view. */
function scrollIntoView(at: number): void {
  const visible = visibleRange(appState())
  if (at < visible.from || at >= visible.to) {
    const shiftMs = at - visible.from - POSITION_IN_VIEW * lengthOf(visible)
    setVisibleRange(shiftView(visible, shiftMs, axisEnd(appState())))
  }
}

/** Puts a paused cursor on the stop. Playback continues from shortly before it, but not from before `earliestAt`. */
function moveCursorToStop(run: StoredRun, variant: number, stop: Stop, earliestAt: number): void {
  const state = appState()
  // These two fields clear the selected node, and say that the page has selected the event, and not the user. The side
  // column then shows a state machine of the variant that has the timeout.
  const followVariant = { isSelectionAutomatic: true, node: undefined }
  if (!state.playing) {
    const selected = stop.event === NO_EVENT ? lastEventRef(run, stop.at, variant) : { variant, event: stop.event }
    return changeView({ ...followVariant, ...withoutSweep(state), selected, playhead: stop.at, palesFuture: true })
  }

  // The speed is in simulated ms per real ms. If it is automatic, it varies, so the run is played backward from the
  // stop.
  const fixedSpeed = fixedSpeedOf(state)
  const leadInAt = fixedSpeed
    ? stop.at - fixedSpeed * LEAD_REAL_MS
    : advanceAutomatically(state, rangeToPlay(state, run, stop.at), stop.at, -LEAD_REAL_MS)
  const startAt = Math.max(Math.floor(leadInAt), earliestAt)
  lastLeadIn = { run, from: startAt, to: stop.at }
  playFrom(startAt, { ...followVariant, selected: lastEventRef(run, startAt, variant) })
}
