// Chooses the folds of the elastic axis: idle intervals in which no mark of any variant begins or ends. Folds depend on
// the run and not on the view, so they stay in place while the user zooms and pans.

import type { LaneGroup, Track } from '../../../base/core/lanes/lane.ts'
import type { Fold } from './axis.ts'

/** An idle interval is folded only if it is longer than this fraction of the time that is not folded yet. */
const MIN_FRACTION_OF_REST = 0.1
/** An idle interval up to this fraction of the run is never folded, so it appears to scale when the user zooms in. */
const MIN_FRACTION_OF_RUN = 0.01
/** More folds would leave no space for the events. */
const MAX_FOLDS = 5
/**
 * The margin that stays unfolded on each side of a fold: a fraction of the adjacent busy segment, capped at a fraction
 * of the idle interval.
 */
const MARGIN_OF_BUSY = 0.25
const MARGIN_OF_IDLE = 0.05
/** The margin next to an isolated event, as a fraction of the run. */
const MARGIN_OF_RUN = 0.0005

/**
 * The folds of a run, in time order. Idle intervals are folded longest first, while each is long compared to the rest
 * of the run. A run that counts steps or is drawn to scale has no folds.
 */
export function foldsOf(groups: readonly LaneGroup[], until: number): Fold[] {
  if (groups.some(({ step, toScale }) => toScale || step !== undefined)) return []
  const intervals = idleIntervalsOf(markBoundariesOf(groups, until)).sort((a, b) => b.to - b.from - (a.to - a.from))
  const kept: Fold[] = []
  let left = until
  for (const idle of intervals.slice(0, MAX_FOLDS)) {
    const length = idle.to - idle.from
    if (length <= Math.max(MIN_FRACTION_OF_REST * left, MIN_FRACTION_OF_RUN * until)) break
    kept.push(idle)
    left -= length
  }
  const chosen = kept.sort((a, b) => a.from - b.from)
  return chosen.map((idle, i) => withoutMargins(idle, busyBefore(chosen, i), busyAfter(chosen, i, until), until))
}

const busyBefore = (folds: readonly Fold[], i: number): number => folds[i].from - (folds[i - 1]?.to ?? 0)

const busyAfter = (folds: readonly Fold[], i: number, until: number): number =>
  (folds[i + 1]?.from ?? until) - folds[i].to

/** An idle interval without its margins. There is no margin at the end of the run. */
function withoutMargins(idle: Fold, before: number, after: number, until: number): Fold {
  const most = MARGIN_OF_IDLE * (idle.to - idle.from)
  const margin = (busy: number) => Math.min(Math.max(MARGIN_OF_BUSY * busy, MARGIN_OF_RUN * until), most)
  return { from: idle.from + margin(before), to: idle.to === until ? until : idle.to - margin(after) }
}

function idleIntervalsOf(moments: Float64Array): Fold[] {
  const intervals: Fold[] = []
  for (let i = 1; i < moments.length; i++) {
    const from = moments[i - 1]
    const to = moments[i]
    if (to > from) intervals.push({ from, to })
  }
  return intervals
}

/** The sorted instants in [0, until] at which a mark begins or ends, including both bounds. */
function markBoundariesOf(groups: readonly LaneGroup[], until: number): Float64Array {
  const moments = [0, until]
  for (const group of groups) {
    for (const lane of group.lanes) for (const track of lane.tracks) pushMarkBoundaries(track, until, moments)
  }
  return Float64Array.from(moments).sort()
}

function pushMarkBoundaries(track: Track, until: number, moments: number[]): void {
  for (let i = 0; i < track.from.length; i++) {
    const [from, to] = [track.from[i], track.to[i]]
    if (from >= 0 && !continuesPrevious(track, i)) moments.push(Math.min(from, until))
    if (to >= 0 && !continuesPrevious(track, i + 1)) moments.push(Math.min(to, until))
  }
}

/**
 * Whether a mark directly follows one with the same tone and label. That boundary is ignored, so a loop that sleeps
 * repeatedly counts as idle.
 */
function continuesPrevious(track: Track, i: number): boolean {
  if (i === 0 || i >= track.from.length || track.mark === 'dot') return false
  return (
    track.from[i] - track.to[i - 1] <= 1 && track.tone[i] === track.tone[i - 1] && track.label[i] === track.label[i - 1]
  )
}
