// Finds the time from which a label on the timeline is true. Until then, playback draws the label pale.
//
// The place of a label does not say that. "254 s, spent on 2 kernel timeouts" stands at the start of its bar, but is
// true only at the end. "Connecting to broker 1" is true as soon as its bar begins. So each kind of lane has its own rule.
//
// A "mark" is a bar or a dot that a lane draws. `axis.at` converts a position in pixels to a time.

import { upperBound } from '../../../base/core/binarySearch.ts'
import type { CheckedGap, Lane, TimerMarks } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import { marksEndingAfter } from '../marks/visibleMarks.ts'
import type { DrawnLabel } from '../scene.ts'

/** Returns the time in ms from which a label is true. Returns Infinity if only the whole run shows that. */
export function timeOfLabel(label: DrawnLabel, axis: Axis): number {
  const { lane, laneBox } = label
  const leftEdgeAt = axis.at(label.x)
  const centerAt = axis.at(label.x + label.width / 2)
  // The lane shows a result, or the gaps between the events that a timer checks, or states, or else a timer.
  if (lane.result) return findEndOfResult(lane)
  if (lane.gaps) return findEndOfGap(lane.gaps, centerAt)
  if (!lane.timer) return findStartOfMark(lane, centerAt) ?? leftEdgeAt

  // If the timer makes a node check something, the label says what the node did, such as "Sent again".
  if (lane.timer.checks) return findNearestVerdict(lane.timer, leftEdgeAt)
  const isBelowTimerBar = label.y > laneBox.states.top + laneBox.states.height
  if (!isBelowTimerBar) return findEndOfPeriod(lane.timer, centerAt, axis.view.to)
  // A label below the bar is about the request that the timer waits for, its `race`. The label is true when playback
  // reaches it. If it stands after the end of the request, it is already true at that end.
  const { race } = lane.timer
  const request = race?.repeats?.requests.findLast(({ from }) => race.from < from && from <= leftEdgeAt) ?? race
  return Math.min(leftEdgeAt, request?.to ?? Infinity)
}

/** Returns the end of a result's last mark. A result without a mark, such as "no elections", needs the whole run. */
function findEndOfResult({ tracks }: Lane): number {
  return tracks[0].to.at(-1) ?? Infinity
}

/** Returns the end of the gap between two events that has the label. A label outside all gaps is true from the start. */
function findEndOfGap(gaps: readonly CheckedGap[], labelAt: number): number {
  const gap = gaps.find(({ from, to }) => from <= labelAt && labelAt <= to)
  return gap?.to ?? 0
}

/** Returns the start of the latest mark that lasts at the label's place, if there is one. */
function findStartOfMark({ tracks }: Lane, labelAt: number): number | undefined {
  let latestStartAt: number | undefined
  for (const track of tracks) {
    const startedCount = upperBound(track.from, labelAt)
    for (const index of marksEndingAfter(track, startedCount, labelAt)) {
      latestStartAt = Math.max(latestStartAt ?? -Infinity, track.from[index])
    }
  }
  return latestStartAt
}

/** Returns the end of the timer's period that a label stands on or follows. */
function findEndOfPeriod({ periods }: TimerMarks, labelAt: number, viewEndAt: number): number {
  // A timer that never runs, as in a release without it, has its label from the start.
  if (periods.length === 0) return 0
  const periodAtLabel = periods.findLast(({ armedAt }) => armedAt <= labelAt)
  if (periodAtLabel) return periodAtLabel.endedAt
  // A label before all periods is about all that are in view.
  const lastPeriodInView = periods.findLast(({ armedAt }) => armedAt <= viewEndAt) ?? periods[0]
  return lastPeriodInView.endedAt
}

/** Returns the time of the nearest expiry that has a dot. A label usually starts right after its dot. */
function findNearestVerdict({ periods }: TimerMarks, labelAt: number): number {
  let nearestAt = Infinity
  for (const { endedAt, verdict } of periods) {
    if (!verdict || verdict.isRoutine) continue
    if (Math.abs(endedAt - labelAt) < Math.abs(nearestAt - labelAt)) nearestAt = endedAt
  }
  return nearestAt
}
