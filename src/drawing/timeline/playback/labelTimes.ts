// Finds when the thing happens that a label tells. Until then, playback draws the label pale.
//
// The place of a label does not say that. "254 s, spent on 2 kernel timeouts" stands at the start of its bar, but is
// true only at the end. "Connecting to broker 1" is true as soon as its bar begins.

import { upperBound } from '../../../base/core/binarySearch.ts'
import type { Lane, TimerMarks } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import { marksEndingAfter } from '../marks/visibleMarks.ts'
import type { DrawnLabel } from '../scene.ts'

/** Returns the time in ms from which a label is true. Infinity if only the whole run shows that. */
export function timeOfLabel(label: DrawnLabel, axis: Axis): number {
  const { lane, laneBox, x, y, width } = label
  const middle = axis.at(x + width / 2)
  if (lane.result) return endOfResult(lane)
  if (lane.gaps) return lane.gaps.find(({ from, to }) => from <= middle && middle <= to)?.to ?? 0
  if (!lane.timer) return startOfMarkAt(lane, middle) ?? axis.at(x)
  const isBelowBar = y > laneBox.states.top + laneBox.states.height
  if (!isBelowBar) return endOfPeriodAt(lane.timer, middle, axis)
  if (lane.timer.checks) return nearestExpiry(lane.timer, middle)
  // The parts of a request have their labels on them, and its response has one after it.
  return Math.min(axis.at(x), lane.timer.race?.to ?? Infinity)
}

/** Returns the time of the expiry that a verdict is centered below. */
function nearestExpiry({ periods }: TimerMarks, instant: number): number {
  const ends = periods.map(({ endedAt }) => endedAt)
  return ends.reduce((best, at) => (Math.abs(at - instant) < Math.abs(best - instant) ? at : best), Infinity)
}

/** A result without a mark, such as "no elections", is known only at the end of the run. */
const endOfResult = ({ tracks: [{ to }] }: Lane): number => to.at(-1) ?? Infinity

/**
 * Returns the end of the period that a label stands on or follows. A label before all periods is about all that are in
 * view. A timer that never runs, as in a release without it, has its label from the start.
 */
function endOfPeriodAt({ periods }: TimerMarks, instant: number, { view }: Axis): number {
  const lastArmedBy = (at: number) => periods.findLast(({ armedAt }) => armedAt <= at)
  const period = lastArmedBy(instant) ?? lastArmedBy(view.to) ?? periods.at(0)
  return period?.endedAt ?? 0
}

/** Returns the start of the latest mark that lasts at an instant, if there is one. */
function startOfMarkAt({ tracks }: Lane, instant: number): number | undefined {
  const starts = tracks.flatMap((track) =>
    marksEndingAfter(track, upperBound(track.from, instant), instant).map((index) => track.from[index]),
  )
  return starts.length > 0 ? Math.max(...starts) : undefined
}
