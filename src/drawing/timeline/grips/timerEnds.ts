// Decides where the grips of the timeline go. A grip is a handle on a timer's deadline, and dragging it changes the setting
// behind that timer.
//
// A timer can run many times, but gets only one grip in each variant. For example, the timer of max.poll.interval.ms starts
// again with each poll. This file lists the ends of all those periods, and gives the grip to the first one that expires. If
// none expires, the grip goes to the one that had the least time left.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { Axis, AxisView } from '../axis/axis.ts'
import type { PlotPoint } from '../gestures.ts'
import type { Box } from '../laneRows.ts'
import type { Layout } from '../layout.ts'
import { centerY } from '../marks/mark.ts'

/** The size of the area in which a grip can be pressed, in pixels. Two grips are at least this far apart. */
const GRIP_TARGET_SIZE = 24

/** The end of one period of a timer, where a grip can go. Times are in ms. */
export type TimerEnd = {
  /** The index of its group, which has the lanes of one variant. */
  readonly group: number
  /** The id of its lane. */
  readonly lane: string
  /** The name of its timer. One setting can decide several timers. */
  readonly timerName: string
  /** The id of the input that decides its length. */
  readonly setting: string
  readonly start: number
  readonly deadline: number
  /** When it was stopped or reset, or when it expired. */
  readonly stoppedAt: number
  /** Whether a red tick marks its expiry. */
  readonly hasTick: boolean
  /** In pixels, from the top of the first group. */
  readonly y: number
  /** The top of the row that has the timer's bars, measured like `y`. */
  readonly statesTop: number
}

/** Returns the ends of all timers that are in view, from the top lane to the bottom one. */
export function listTimerEnds(groups: readonly LaneGroup[], layout: Layout, { view }: Axis): TimerEnd[] {
  return groups.flatMap(({ lanes }, group) =>
    lanes.flatMap((lane, laneIndex) => listEndsInLane(lane, group, layout.groups[group].lanes[laneIndex].states, view)),
  )
}

/** Returns an end for each deadline that a lane draws. A lane has none unless it shows a timer that an input can change. */
function listEndsInLane(lane: Lane, group: number, barRow: Box, view: AxisView): TimerEnd[] {
  const { timer } = lane
  if (timer?.input === undefined) return []
  // A nested picture draws each timer below the one that bounds it. Only its lanes show the key of a setting.
  const isNested = lane.hasKey === true
  // The first track has one bar for each period, and `to` has the times at which those bars end.
  const barEnds = lane.tracks[0].to

  const ends: TimerEnd[] = []
  for (const [index, { armedAt, deadline, endedAt, end, input }] of timer.periods.entries()) {
    const hasLength = deadline > armedAt
    const overlapsView = armedAt <= view.to && deadline >= view.from
    const isDrawnToDeadline = deadline <= barEnds[index]
    if (!hasLength || !overlapsView || !isDrawnToDeadline) continue

    // A nested picture cuts a period off at the end of the wait, and it then ends as `running`. Nothing has stopped that
    // timer, so it counts as running until its deadline, with no time left.
    const isCutOff = isNested && end === 'running'
    ends.push({
      group,
      lane: lane.id,
      statesTop: barRow.top,
      timerName: timer.name,
      // A period can have an input of its own, as when a growing timeout has reached its maximum.
      setting: input ?? timer.input,
      y: centerY(barRow),
      start: armedAt,
      deadline,
      stoppedAt: isCutOff ? deadline : endedAt,
      hasTick: end === 'expired' && !timer.isInterval,
    })
  }

  const endsInView = ends.filter(({ deadline }) => deadline <= view.to)
  if (endsInView.length > 0 || !isNested) return endsInView
  // In a nested picture, a deadline beyond the axis still gets a grip, at the end of the axis.
  return ends.filter(({ deadline }) => Number.isFinite(deadline))
}

/** Returns the ends that get a grip, from top to bottom. An end is skipped if its grip would overlap another one. */
export function chooseGripEnds(ends: readonly TimerEnd[], axis: Axis): TimerEnd[] {
  const closestToExpiryFirst = ends.toSorted((a, b) => timeLeftMs(a) - timeLeftMs(b) || a.deadline - b.deadline)
  const chosenEnds: TimerEnd[] = []
  for (const end of closestToExpiryFirst) {
    const isRuledOut = chosenEnds.some(
      (chosen) => gripKeyOf(chosen) === gripKeyOf(end) || gripsOverlap(chosen, end, axis),
    )
    if (!isRuledOut) chosenEnds.push(end)
  }
  return chosenEnds.sort((a, b) => a.y - b.y || a.deadline - b.deadline)
}

/** Returns a key that is the same for all ends that compete for one grip. */
export const gripKeyOf = ({ group, setting, timerName }: TimerEnd): string => `${group} ${setting} ${timerName}`

const timeLeftMs = ({ deadline, stoppedAt }: TimerEnd): number => Math.max(deadline - stoppedAt, 0)

function gripsOverlap(a: TimerEnd, b: TimerEnd, axis: Axis): boolean {
  return Math.hypot(axis.x(a.deadline) - axis.x(b.deadline), a.y - b.y) < GRIP_TARGET_SIZE
}

/** Returns an end from an earlier run, moved up or down to where its lane is now. It stays if the lane is gone. */
export function movedWithLane(end: TimerEnd, groups: readonly LaneGroup[], layout: Layout): TimerEnd {
  const laneIndex = groups[end.group]?.lanes.findIndex(({ id }) => id === end.lane) ?? -1
  const laneBox = layout.groups[end.group]?.lanes[laneIndex]
  const statesTop = laneBox?.states.top ?? end.statesTop
  return { ...end, statesTop, y: end.y + statesTop - end.statesTop }
}

/** Returns the end that is nearest to a point, if one is within `maxDistance` pixels. */
export function findNearestTimerEnd(
  ends: readonly TimerEnd[],
  axis: Axis,
  point: PlotPoint,
  maxDistance: number,
): TimerEnd | undefined {
  const distanceTo = (end: TimerEnd): number => Math.hypot(axis.x(end.deadline) - point.x, end.y - point.y)
  const nearEnds = ends.filter((end) => distanceTo(end) <= maxDistance)
  return nearEnds.sort((a, b) => distanceTo(a) - distanceTo(b))[0]
}
