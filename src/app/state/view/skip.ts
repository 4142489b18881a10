// Goes to the next timeout. Playback continues from just before it, and a paused page stops at it.

import { milestonesIn } from '../../../analysis/results/story/milestones.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { lengthBeyond, lengthForTimeouts, nextStop, type Stop } from '../../../drawing/cluster/live/timeouts.ts'
import { shiftView } from '../../../drawing/timeline/axis/view.ts'
import { clusterIn } from '../clusters.ts'
import { comparedIn } from '../results.ts'
import { lengthenRun } from '../run.ts'
import { type AppState, appState, endsRun, type StoredRun, stateWhere } from '../state.ts'
import { advanceAutomatically } from './automaticPace.ts'
import { changeView } from './changeView.ts'
import { hidesFuture, isLiveRun } from './hiddenFuture.ts'
import { fixedSpeedOf, isCursorUnmoved, playFrom, rangeToPlay } from './playback.ts'
import {
  axisEnd,
  cursorTime,
  lastEventRef,
  markedRange,
  pickedMoment,
  setVisibleRange,
  visibleRange,
  withoutSweep,
} from './view.ts'
import { drawnVariantsIn } from './visibleLanes.ts'

/** The real ms from a skip to its timeout. */
const LEAD_MS = 1000
/** The share of the visible range before a timeout that was out of view. */
const SHARE_BEFORE = 0.7

/** The time that the last skip plays up to its timeout. Another skip in it goes on to the timeout after that. */
let approach: { readonly run: StoredRun; readonly from: number; readonly to: number } | undefined

/** Resolves to false if no further timeout expires. The run of a system to break is first made long enough. */
export async function skipToNextTimeout(): Promise<boolean> {
  const { run } = await stateWhere(hasLatestRun)
  if (!run) return false
  const state = appState()
  const cursor = isCursorUnmoved(state) ? (pickedMoment(state) ?? 0) : cursorTime(state)
  const after =
    state.playing && approach?.run === run && cursor >= approach.from ? Math.max(cursor, approach.to) : cursor
  // Only a page that hides the future announces what its variants wait for.
  const announces = hidesFuture(state)
  const shown: readonly (number | undefined)[] = announces
    ? comparedIn(run, state.view.chosen.compared)
    : drawnVariantsIn(run, state)
  const variants = shown
    .filter((variant) => variant !== undefined)
    .map((variant) => {
      const { activities, timers } = clusterIn(run, variant)
      return { variant, timers, activities: announces ? activities : [], milestones: milestonesIn(run, variant) }
    })
  const stop = nextStop(variants, after)
  if (stop && stop.at <= run.until) {
    goTo(run, variants[stop.index].variant, after, stop)
    return true
  }
  const lengths = variants.map(({ milestones, timers }) => lengthForTimeouts(milestones, timers))
  const until = Math.min(Math.max(...lengths, stop ? lengthBeyond(stop.at) : 0), limits.untilMs)
  if (!isLiveRun(run) || until <= run.until || until === state.draft.scenario.until) return false
  lengthenRun(until)
  return skipToNextTimeout()
}

const hasLatestRun = ({ run, edits, notice }: AppState): boolean => !run || run.edits >= edits || endsRun(notice)

function goTo(run: StoredRun, variant: number, earliest: number, { at, row }: Stop): void {
  const range = visibleRange(appState())
  if (at < range.from || at >= range.to)
    setVisibleRange(shiftView(range, at - range.from - SHARE_BEFORE * lengthOf(range), axisEnd(appState())))
  const marked = markedRange(appState())
  if (marked && (at < marked.from || at >= marked.to)) changeView({ brush: undefined })
  const state = appState()
  // The state machine is that of the selected variant.
  const following = { isSelectionAutomatic: true, node: undefined }
  if (!state.playing) {
    const selected = row < 0 ? lastEventRef(run, at, variant) : { variant, row }
    return changeView({ ...following, ...withoutSweep(state), selected, playhead: at, palesFuture: true })
  }
  const speed = fixedSpeedOf(state)
  const start = speed ? at - speed * LEAD_MS : advanceAutomatically(state, rangeToPlay(state, run), at, -LEAD_MS)
  const from = Math.max(Math.floor(start), earliest)
  approach = { run, from, to: at }
  playFrom(from, { ...following, selected: lastEventRef(run, from, variant) })
}
