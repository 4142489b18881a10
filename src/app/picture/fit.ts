// Chooses the spacing of the lanes. No lane is left out: if they do not fit, the results come first and the rest scrolls.
// Only a presentation, whose text is large, first does without the lanes of state.

import type { TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { selectLanes } from '../../base/core/lanes/selectLanes.ts'
import { SPACINGS, type Spacing, USUAL_SPACING } from '../../drawing/timeline/laneRows.ts'
import { layoutOf } from '../../drawing/timeline/layout.ts'
import type { Room } from '../state/state.ts'

export type Fit = { readonly spacing: Spacing; readonly resultsFirst: boolean; readonly hidesState?: boolean }

export const UNLIMITED: Fit = { spacing: USUAL_SPACING, resultsFirst: false }
const SCROLLING: Fit = { spacing: SPACINGS[SPACINGS.length - 1], resultsFirst: true }
const FITS: readonly Fit[] = SPACINGS.map((spacing) => ({ spacing, resultsFirst: false }))
const FITS_WITHOUT_STATE: readonly Fit[] = FITS.map((fit) => ({ ...fit, hidesState: true }))

/** Only results, timers and states can be this close. It saves a low window a second head for each variant. */
const LOWEST: Fit = {
  spacing: { ...SCROLLING.spacing, span: 20, smallSpan: 15, words: 12, padding: 0 },
  resultsFirst: false,
}

/** The height of the axis and of a variant's head, in pixels at the usual font size. */
const AXIS_HEIGHT = 28
const HEAD_HEIGHT = 34

/** The height that is left for the lanes in a box with the axis and this many heads. */
export const roomWithin = (height: number, heads: number): number => height - AXIS_HEIGHT - HEAD_HEIGHT * heads

/** The widest spacing with which all lanes are in view. */
function widestFitOf({ groups, faults }: TimelineLanes, { height, isNarrow: narrow, isPresented }: Room): Fit {
  const canBeLow = !narrow && !isPresented && groups.some(({ lanes }) => lanes.some(({ timer }) => timer))
  const fits = ({ spacing }: Fit): boolean => layoutOf(groups, { faults, header: 0, spacing, narrow }).height <= height
  return FITS.concat(canBeLow ? LOWEST : []).find(fits) ?? SCROLLING
}

export function withoutState(group: LaneGroup): LaneGroup {
  const ids = group.lanes.flatMap(({ id, kind }) => (kind === 'state' ? [] : id))
  return selectLanes(group, ids, ids)
}

/** A presentation tells one variant at a time, so the lanes of each stay together even if they scroll. */
function presentedFitOf(lanes: TimelineLanes, room: Room): Fit {
  const whole = widestFitOf(lanes, room)
  if (whole !== SCROLLING) return whole
  const { spacing } = widestFitOf({ ...lanes, groups: lanes.groups.map(withoutState) }, room)
  return FITS_WITHOUT_STATE[SPACINGS.indexOf(spacing)]
}

/** Lanes that are only measured, and not drawn. */
const without = ({ groups, faults }: TimelineLanes, isLeftOut: (lane: Lane) => boolean): TimelineLanes => ({
  faults,
  groups: groups.map(({ lanes }) => ({ lanes: lanes.filter((lane) => !isLeftOut(lane)) })),
})

/** The same fit is the same object. `extraTimers` are the ids of timers whose lanes are not in the question. */
export function fitOf(all: TimelineLanes, room: Room | undefined, extraTimers?: readonly string[]): Fit {
  if (!room) return UNLIMITED
  // Details scroll, so that the picture above them keeps its spacing and its order.
  const lanes = without(all, ({ isUnfolded }) => isUnfolded === true)
  if (room.isPresented) return presentedFitOf(lanes, room)
  const full = widestFitOf(lanes, room)
  if (!extraTimers?.length) return full
  // A further lane moves the lanes below it anyway. It can tighten the spacing, but never changes their order.
  const usual = widestFitOf(
    without(lanes, ({ timer }) => extraTimers.some((id) => id === timer?.id)),
    room,
  )
  return usual.resultsFirst === full.resultsFirst ? full : usual === LOWEST ? LOWEST : FITS[FITS.length - 1]
}
