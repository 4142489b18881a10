// Finds the ends of the timers that a setting decides, and chooses the one that gets the setting's grip.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { PlotPoint } from '../gestures.ts'
import type { Box } from '../laneRows.ts'
import type { Layout } from '../layout.ts'
import { centerY } from '../marks/mark.ts'

/** The size of a grip's target, in pixels. */
const GRIP_TARGET = 24

/** Times are in ms. */
export type TimerEnd = {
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
  /** In pixels, from the top of the first group. */
  readonly y: number
  /** The top of its lane's row of states, measured like `y`. */
  readonly statesTop: number
}

/** Identifies the grip of a timer's lane. */
export const gripKeyOf = ({ group, setting, timerName = '' }: Candidate): string => `${group} ${setting} ${timerName}`

type Place = Pick<TimerEnd, 'group' | 'lane' | 'statesTop'>

/** The ends that are in view, from the top lane to the bottom one. */
export function timerEndsOf(groups: readonly LaneGroup[], layout: Layout, axis: Axis): TimerEnd[] {
  return groups.flatMap(({ lanes }, group) =>
    lanes.flatMap((lane, l) => {
      const { states } = layout.groups[group].lanes[l]
      return lane.timer ? limitsIn(lane, states, axis, { group, lane: lane.id, statesTop: states.top }) : []
    }),
  )
}

/** The limits that the lane of a timer draws, however little of their time is used. */
function limitsIn({ timer, hasKey, tracks: [{ to }] }: Lane, box: Box, { view }: Axis, place: Place): TimerEnd[] {
  if (timer?.input === undefined) return []
  const common = { ...place, timerName: timer.name, setting: timer.input, y: centerY(box) }
  // A nested picture cuts a period at the end of the wait. What it has left then is no near miss.
  const endsUntil = (until: number): TimerEnd[] =>
    timer.periods.flatMap(({ armedAt: start, deadline, endedAt, end, input }, i) =>
      deadline > start && start <= view.to && deadline >= view.from && deadline <= Math.min(to[i], until)
        ? {
            ...common,
            setting: input ?? common.setting,
            start,
            deadline,
            stoppedAt: hasKey && end === 'running' ? deadline : endedAt,
          }
        : [],
    )
  const inView = endsUntil(view.to)
  // In a nested picture, a limit beyond the axis has its grip at the end of the axis.
  return inView.length === 0 && hasKey ? endsUntil(Number.MAX_VALUE) : inView
}

/** An end from an earlier run, moved to where its lane is now. It stays if the lane is gone. */
export function movedWithLane(end: TimerEnd, groups: readonly LaneGroup[], layout: Layout): TimerEnd {
  const lane = groups[end.group]?.lanes.findIndex(({ id }) => id === end.lane) ?? -1
  const statesTop = layout.groups[end.group]?.lanes[lane]?.states.top ?? end.statesTop
  return { ...end, statesTop, y: end.y + statesTop - end.statesTop }
}

type Candidate = Pick<TimerEnd, 'group' | 'setting' | 'deadline' | 'stoppedAt' | 'y'> & { readonly timerName?: string }

const timeLeftOn = ({ deadline, stoppedAt }: Candidate): number => Math.max(deadline - stoppedAt, 0)

/**
 * One end for each grip: the first that expires, or else the one that comes closest to it. An end is
 * passed over if its grip would overlap another.
 */
export function gripEndsOf<End extends Candidate>(ends: readonly End[], { x }: Pick<Axis, 'x'>): End[] {
  const chosen: End[] = []
  for (const end of ends.toSorted((a, b) => timeLeftOn(a) - timeLeftOn(b) || a.deadline - b.deadline)) {
    const excludes = (other: End): boolean =>
      gripKeyOf(other) === gripKeyOf(end) ||
      Math.hypot(x(other.deadline) - x(end.deadline), other.y - end.y) < GRIP_TARGET
    if (!chosen.some(excludes)) chosen.push(end)
  }
  return chosen.sort((a, b) => a.y - b.y || a.deadline - b.deadline)
}

/** The end that is nearest to a point, if one is within `reach` pixels. */
export function endNear(ends: readonly TimerEnd[], { x }: Axis, point: PlotPoint, reach: number): TimerEnd | undefined {
  const distanceTo = (end: TimerEnd): number => Math.hypot(x(end.deadline) - point.x, end.y - point.y)
  return ends.filter((end) => distanceTo(end) <= reach).sort((a, b) => distanceTo(a) - distanceTo(b))[0]
}
