// Chooses the spacing of the lanes. Height that the roomiest one does not need stays empty, and lanes for which the
// tightest one is too high scroll. Only a presentation, which cannot scroll, does without the lanes of state.

import type { TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { ROOMY_SPACING, SPACINGS, type Spacing, TIGHT_SPACING, USUAL_SPACING } from '../../drawing/timeline/laneRows.ts'
import { layoutOf } from '../../drawing/timeline/layout.ts'
import type { Room } from '../state/state.ts'

export type Fit = { readonly spacing: Spacing; readonly hidesState: boolean }

/** The height of the axis and of a variant's head, in pixels at the usual font size. */
const AXIS_HEIGHT = 28
const HEAD_HEIGHT = 34

/** Returns the height that is left for the lanes in a box with the axis and this many heads. */
export const roomWithin = (height: number, heads: number): number => height - AXIS_HEIGHT - HEAD_HEIGHT * heads

/** Returns the fit of the lanes in a room. Without one, there is no limit. */
export function fitOf({ groups, faults }: TimelineLanes, room: Room | undefined): Fit {
  if (!room || (room.isNarrow && !room.isPresented)) return { spacing: USUAL_SPACING, hidesState: false }
  // Details that the user unfolds scroll, so that the lanes above them stay in place.
  const measured = groups.map((group) => withLanesWhere(group, (lane) => !lane.isUnfolded))
  const fits = (spacing: Spacing): boolean => {
    // The roomiest spacing gives way to the state machines. The usual one does not, because the tightest is harder to read.
    const height = spacing === ROOMY_SPACING ? room.height - (room.below ?? 0) : room.height
    return layoutOf(measured, { faults, header: 0, spacing, narrow: room.isNarrow }).height <= height
  }
  const spacing = SPACINGS.find(fits)
  return { spacing: spacing ?? TIGHT_SPACING, hidesState: !spacing && room.isPresented === true }
}

/** Returns the lanes of a variant that a fit has room for. */
export const lanesWithin = ({ hidesState }: Fit, group: LaneGroup): LaneGroup =>
  hidesState ? withLanesWhere(group, ({ id }) => id !== 'state') : group

function withLanesWhere(group: LaneGroup, isKept: (lane: Lane) => boolean): LaneGroup {
  return { ...group, lanes: group.lanes.filter(isKept) }
}
