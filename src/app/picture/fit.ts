// Chooses the spacing of the lanes. If they would leave much of the space empty, they grow, and so does their text.
// If they do not fit, a laptop leaves out the least needed ones. A phone has both results first, and the rest scrolls.
// A presentation, whose text is large, does without the lanes of state.

import { type LaneNeeds, laneKeyOf, NEED } from '../../analysis/results/picture/laneNeeds.ts'
import type { TimelineChoice, TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { SPACINGS, type Spacing, TALL_SPACINGS, USUAL_SPACING } from '../../drawing/timeline/laneRows.ts'
import { layoutOf } from '../../drawing/timeline/layout.ts'
import type { Room } from '../state/state.ts'

export type Fit = {
  readonly spacing: Spacing
  readonly resultsFirst: boolean
  /** The keys of the lanes for which there is no room (`laneKeyOf`). */
  readonly leftOut?: readonly string[]
  /** The user has asked for those lanes anyway. */
  readonly showsLeftOut?: boolean
  readonly hidesState?: boolean

  /** The factor by which the lanes and their text are enlarged. By default, 1. */
  readonly growth?: number
}

/** The factors by which the text of a picture can grow. Beyond these, it would be larger than the variant's name. */
export const GROWTHS: readonly number[] = [1.25, 1.125, 1]

export const UNLIMITED: Fit = { spacing: USUAL_SPACING, resultsFirst: false }
const SCROLLING: Fit = { spacing: SPACINGS[SPACINGS.length - 1], resultsFirst: false }
const FITS: readonly Fit[] = SPACINGS.map((spacing) => ({ spacing, resultsFirst: false }))
const FITS_WITHOUT_STATE: readonly Fit[] = FITS.map((fit) => ({ ...fit, hidesState: true }))

/** Only results, timers and states can be this close. It lets a low window keep the timers that expire. */
const LOWEST: Fit = {
  spacing: { ...SCROLLING.spacing, span: 20, smallSpan: 15, words: 12, padding: 0 },
  resultsFirst: false,
}

/** From the largest. The text grows first, and then the lanes take what is left. */
const GROWN_FITS: readonly Fit[] = GROWTHS.flatMap((growth) =>
  [...TALL_SPACINGS, ...SPACINGS].map((spacing) => ({ spacing, growth, resultsFirst: false })),
)
/** A grown picture leaves some of its height free, for the lane that an edit can add. */
const GROWN_SHARE = 0.95
/** Larger text needs a plot of this width, in pixels at its own size, or the labels would lose words. */
const MIN_GROWN_PLOT_WIDTH = 540

/** The height of the axis and of a variant's head, in pixels at the usual font size. */
const AXIS_HEIGHT = 28
const HEAD_HEIGHT = 34

/** The height that is left for the lanes in a box with the axis and this many heads. */
export const roomWithin = (height: number, heads: number): number => height - AXIS_HEIGHT - HEAD_HEIGHT * heads

/** The widest spacing with which all lanes are in view. */
function widestFitOf({ groups, faults }: TimelineLanes, { height, isNarrow: narrow, isPresented }: Room): Fit {
  const canBeLow = !narrow && !isPresented && groups.some(({ lanes }) => lanes.some(({ timer }) => timer))
  const fits = ({ spacing }: Fit): boolean => layoutOf(groups, { faults, header: 0, spacing, narrow }).height <= height
  return FITS.find(fits) ?? (canBeLow ? LOWEST : SCROLLING)
}

/** Returns the largest fit above the usual ones that has room for the lanes, if there is one. */
function grownFitOf(lanes: TimelineLanes, { height, width, isNarrow }: Room): Fit | undefined {
  if (width === undefined || isNarrow) return undefined
  const { left } = layoutOf(lanes.groups)
  return GROWN_FITS.find((fit) => {
    const { spacing, growth = 1 } = fit
    const isRoomy = spacing.span >= SPACINGS[0].span
    const isWideEnough = growth === 1 || width / growth - left >= MIN_GROWN_PLOT_WIDTH
    return isRoomy && isWideEnough && heightOf(lanes, fit) <= GROWN_SHARE * height
  })
}

const heightOf = ({ groups, faults }: TimelineLanes, { spacing, growth = 1 }: Fit): number =>
  layoutOf(groups, { faults, header: 0, spacing, scale: growth }).height

/** Returns the fit for lanes that an edit has added to a grown picture. The text keeps its size, so that the axis stays. */
function tightenedFitOf(lanes: TimelineLanes, { height }: Room, grown: Fit): Fit {
  const tighter = GROWN_FITS.slice(GROWN_FITS.indexOf(grown)).filter(({ growth }) => growth === grown.growth)
  return tighter.find((fit) => heightOf(lanes, fit) <= height) ?? tighter[tighter.length - 1]
}

/** Returns the lanes of a variant that a fit has room for. */
export function lanesWithin(fit: Fit, group: LaneGroup, variant: number): LaneGroup {
  const { leftOut = [], showsLeftOut, hidesState } = fit
  if (leftOut.length > 0 && !showsLeftOut)
    return withLanesWhere(group, (lane) => !leftOut.includes(laneKeyOf(lane, variant)))
  return hidesState ? withLanesWhere(group, ({ id }) => id !== 'state') : group
}

function withLanesWhere(group: LaneGroup, isKept: (lane: Lane) => boolean): LaneGroup {
  return { ...group, lanes: group.lanes.filter(isKept) }
}

/** A presentation tells one variant at a time, so the lanes of each stay together even if they scroll. */
function presentedFitOf(lanes: TimelineLanes, room: Room): Fit {
  const widestWith = (fit: Fit): Fit =>
    widestFitOf({ ...lanes, groups: lanes.groups.map((group, variant) => lanesWithin(fit, group, variant)) }, room)
  const whole = widestFitOf(lanes, room)
  if (whole !== SCROLLING) return whole
  const { spacing } = widestWith({ ...SCROLLING, hidesState: true })
  return FITS_WITHOUT_STATE[SPACINGS.indexOf(spacing)]
}

/** Lanes that are only measured, and not drawn. */
const without = (
  { groups, faults }: TimelineLanes,
  isLeftOut: (lane: Lane, variant: number) => boolean,
): TimelineLanes => ({
  faults,
  groups: groups.map(({ lanes }, variant) => ({ lanes: lanes.filter((lane) => !isLeftOut(lane, variant)) })),
})

/** Details scroll, so that the picture above them keeps its spacing and its order. */
const measuredLanesOf = (all: TimelineLanes, leftOut: readonly string[]): TimelineLanes =>
  without(all, (lane, variant) => lane.isUnfolded === true || leftOut.includes(laneKeyOf(lane, variant)))

/** A picture that has to leave out lanes anyway gets at least this spacing, which is easier to read. */
const READABLE: Fit = FITS[3]

/**
 * Returns the lanes to leave out, each with its need: the least needed ones, and of those the lowest. `findNeeds` is
 * called only if room is short.
 */
export function chooseLanesToLeaveOut(all: TimelineLanes, room: Room, findNeeds: () => LaneNeeds): LaneNeeds {
  const leftOut = new Map<string, number>()
  const fitsWith = (fit: Fit): boolean => heightOf(measuredLanesOf(all, [...leftOut.keys()]), fit) <= room.height
  if (room.isNarrow || room.isPresented || fitsWith(READABLE)) return leftOut
  // If all lanes can be squeezed in, only those that play no part make room for a better spacing.
  const canSqueeze = fitsWith(LOWEST)
  const candidates = [...findNeeds()].reverse().sort(([, a], [, b]) => a - b)
  for (const [key, need] of candidates) {
    if (canSqueeze && need !== NEED.playsNoPart) break
    if (need === NEED.stays || fitsWith(need === NEED.expires ? LOWEST : READABLE)) break
    leftOut.set(key, need)
  }
  // The state is tall. Without it, there can be room for some of the timers again.
  for (const [key, need] of [...leftOut].reverse()) {
    if (need === NEED.playsNoPart) break
    leftOut.delete(key)
    if (!fitsWith(READABLE)) leftOut.set(key, need)
  }
  return leftOut
}

/** `extraTimers` are the ids of timers whose lanes are not in the question. */
type FitChoice = Pick<TimelineChoice, 'extraTimers'> & Pick<Fit, 'leftOut'>

/** Returns the fit of the lanes in a room. */
export function fitOf(all: TimelineLanes, room: Room | undefined, choice: FitChoice = {}): Fit {
  if (!room) return UNLIMITED
  const { extraTimers = [], leftOut = [] } = choice
  const lanes = measuredLanesOf(all, leftOut)
  if (room.isPresented) return presentedFitOf(lanes, room)
  const ofQuestion = without(lanes, ({ timer }) => timer !== undefined && extraTimers.includes(timer.id))
  const grown = grownFitOf(ofQuestion, room)
  const { spacing, growth } = grown ? tightenedFitOf(lanes, room, grown) : widestFitOf(lanes, room)
  // A further lane moves the lanes below it anyway. It can tighten the spacing, but never changes their order.
  const resultsFirst = room.isNarrow && widestFitOf(ofQuestion, room) === SCROLLING
  return { spacing, resultsFirst, leftOut, ...(growth && { growth }) }
}
