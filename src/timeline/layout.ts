// The vertical layout: groups with a header, their lanes, and in each lane one row per kind of mark.
//
//   wide     broker 1      ████ state ████ ▓▓▓      the state row
//            black hole    ┄┄┄┄ timer ┄┄┄┤          timer lines, with dots where they fire
//                           ╲✕   ╲✕                 messages
//   narrow   the name and the subtitle are on one line above the lane
//
//   node     n1         ████ role ████ ▓▓▓          a lane with arrows: roles
//                       ┄┄┄┄ timer ┄┄┄┤             timer lines and dots
//                       ▒▒ waiting ▒▒ ◣◣◣◣          waits within a role, or the time left
//                           ╲   ╱                   space for arrow labels
//
//   overlay  broker 1   A  ████ state ████ ▓▓▓      each lane appears twice under one name, so hit
//                       B  ████ state ██ ▓▓▓        testing and drawing need no special case

import type { Lane, LaneGroup, Mark } from '../core/lanes/lane.ts'

export type Box = { readonly top: number; readonly height: number }

export type LaneBox = Box & {
  /** One box per track, in track order. */
  readonly tracks: readonly Box[]
  /**
   * The y positions of labels in the state row (`span`) and in the message row (`words`, undefined if there is no such
   * row).
   */
  readonly rows: { readonly span: number; readonly words: number | undefined }
  /** The state row, where arrows start and end. */
  readonly states: Box
  /**
   * `air` holds the y positions for the labels of arrows between this lane and the next. `heights` holds all label
   * positions that arrows can cross.
   */
  readonly air: readonly number[]
  readonly heights: readonly number[]
  /** In an overlay, the other variant's half of this lane is directly below. */
  readonly continues?: boolean
}

export type GroupBox = Box & { readonly lanes: readonly LaneBox[] }

export type Layout = {
  readonly narrow: boolean
  /** The width of the name column, to the left of the plot. */
  readonly left: number
  readonly groups: readonly GroupBox[]
  /** The box between each group and the next, or undefined if there is no ribbon. */
  readonly ribbons: readonly (Box | undefined)[]
  readonly height: number
}

/** Below this width, names go above their lanes. */
export const NARROW_BREAKPOINT = 560
/** The margin to the right of the plot. */
export const RIGHT_MARGIN = 14
export const HEADER_HEIGHT = 44
const NAME_COLUMN_WIDTH = 140
const NARROW_LEFT_MARGIN = 12
const NAME_ROW_HEIGHT = 20
const MIN_LANE_HEIGHT = 36
const PAD = 4
const SPAN_HEIGHT = 20
const DENSITY_HEIGHT = 36
const SMALL_SPAN_HEIGHT = 14
const TIMER_LINE_HEIGHT = 5
const MESSAGE_HEIGHT = 12
const ROW_GAP = 2
/** The gap above a timer line that has its own row. It leaves space for the dots of both rows. */
const SEPARATE_ROW_GAP = 4
/** An expandable lane needs space for its name and a button. */
const MIN_EXPANDABLE_HEIGHT = 64
/** The height of the sawtooth that shows the time left on a timer. */
const SAWTOOTH_HEIGHT = 40
/** The distance from the top or bottom of a sawtooth to the center of its label. */
export const SAWTOOTH_LABEL_INSET = 7
/** The gap between the timer lines and the sawtooth. */
const SAWTOOTH_GAP = 4
/**
 * The space below a lane with arrows, enough for 2 rows of labels. The last lane has 1 row, for the labels of its dots.
 */
const LABEL_AREA_HEIGHT = 34
const LABEL_ROW_OFFSETS = [10, 25]
const LAST_LABEL_AREA_HEIGHT = 18
const LAST_LABEL_ROW_OFFSET = 9
const RIBBON_HEIGHT = 32
/** The gap above and below a ribbon. The ribbon stays tall enough to be a touch target. */
const RIBBON_GAP = 4
const GROUP_GAP = 8

/**
 * Lays out the groups. `hasRibbon[i]` reserves a ribbon between group i and the next. `overlay` names two groups that
 * are both drawn at the position of the first.
 */
export function layoutOf(
  groups: readonly LaneGroup[],
  hasRibbon: readonly boolean[],
  narrow: boolean,
  overlay?: readonly [upper: number, lower: number],
  order: readonly number[] = [...groups.keys()],
): Layout {
  const boxes: GroupBox[] = []
  const ribbons: (Box | undefined)[] = groups.slice(1).map(() => undefined)
  const [upper, lower] = overlay ?? []
  /** The position of a group, as a group index. */
  const placeOf = (i: number) => (i === lower ? (upper as number) : i)
  let top = 0
  for (const i of order) {
    const group = groups[i] as LaneGroup
    if (i === lower) continue
    const other = i === upper ? groups[lower as number] : undefined
    const [box, below] = other ? overlayOf(group, other, top, narrow) : [groupBox(group, top, narrow)]
    boxes[i] = box
    if (below) boxes[lower as number] = below
    top += box.height
    for (const pair of ribbons.keys()) {
      if (Math.min(placeOf(pair), placeOf(pair + 1)) !== i) continue
      if (hasRibbon[pair]) ribbons[pair] = { top: top + RIBBON_GAP, height: RIBBON_HEIGHT - 2 * RIBBON_GAP }
      top += hasRibbon[pair] ? RIBBON_HEIGHT : GROUP_GAP
    }
  }
  return { narrow, left: narrow ? NARROW_LEFT_MARGIN : NAME_COLUMN_WIDTH, groups: boxes, ribbons, height: top }
}

/**
 * Lays out two overlaid groups. A lane that both have appears twice under one name, with the first group above the
 * second.
 */
export function overlayOf(first: LaneGroup, second: LaneGroup, top: number, narrow: boolean): [GroupBox, GroupBox] {
  const upper: LaneBox[] = []
  const lower: LaneBox[] = []
  let bottom = top + HEADER_HEIGHT
  const put = (boxes: LaneBox[], index: number, lane: Lane, isLast: boolean, half?: Half) => {
    const box = laneBox(lane, bottom, { narrow, half, isLast })
    boxes[index] = box
    bottom += box.height
  }
  for (const [i, lane] of first.lanes.entries()) {
    const index = second.lanes.findIndex(({ id }) => id === lane.id)
    const other = second.lanes[index]
    put(upper, i, lane, i === first.lanes.length - 1, other && 'upper')
    if (other) put(lower, index, other, index === second.lanes.length - 1, 'lower')
  }
  for (const [i, lane] of second.lanes.entries()) if (!lower[i]) put(lower, i, lane, i === second.lanes.length - 1)
  const box = { top, height: bottom - top }
  return [
    { ...box, lanes: upper },
    { ...box, lanes: lower },
  ]
}

function groupBox(group: LaneGroup, top: number, narrow: boolean): GroupBox {
  const lanes: LaneBox[] = []
  let bottom = top + HEADER_HEIGHT
  for (const [i, lane] of group.lanes.entries()) {
    const box = laneBox(lane, bottom, { narrow, isLast: i === group.lanes.length - 1 })
    lanes.push(box)
    bottom += box.height
  }
  return { top, height: bottom - top, lanes }
}

type Half = 'upper' | 'lower'

type LaneOptions = { readonly narrow: boolean; readonly half?: Half | undefined; readonly isLast?: boolean }

function laneBox(lane: Lane, top: number, { narrow, half, isLast = false }: LaneOptions): LaneBox {
  const rowTop = top + (narrow && half !== 'lower' ? NAME_ROW_HEIGHT : PAD)
  const states = { top: rowTop, height: SPAN_HEIGHT }
  const { boxes, end, words, air, heights } = hasArrowsOrSawtooth(lane)
    ? arrowLaneRows(lane, rowTop, isLast)
    : plainRows(lane, rowTop)
  const height = Math.max(
    end + PAD - top,
    narrow || half ? 0 : MIN_LANE_HEIGHT,
    lane.inside ? MIN_EXPANDABLE_HEIGHT : 0,
  )
  const tracks = lane.tracks.map(({ mark }, i) =>
    mark === 'band' ? { top, height: height - 1 } : (boxes[i] ?? states),
  )
  const rows = { span: rowTop + SPAN_HEIGHT / 2, words }
  return { top, height, rows, states, air, heights, tracks, ...(half === 'upper' && { continues: true }) }
}

/** The box of each track in a lane, and the bottom of the lane. An undefined box means the state row. */
type Rows = {
  readonly boxes: readonly (Box | undefined)[]
  readonly end: number
  readonly words: number | undefined
  readonly air: readonly number[]
  readonly heights: readonly number[]
}

function plainRows(lane: Lane, rowTop: number): Rows {
  const stack = lane.tracks.some(({ mark }) => mark === 'density') ? { top: rowTop, height: DENSITY_HEIGHT } : undefined
  const spans = spanRows(lane, stack ? rowTop + DENSITY_HEIGHT + ROW_GAP : rowTop, stack === undefined)
  const { under, apart, end } = rowsBelowSpans(lane, rowTop, spans.end)
  const boxes = lane.tracks.map((track, i) => {
    if (stack && track.mark === 'density') return stack
    if (apart && track.apart) return apart
    return spans.boxes[i] ?? under[track.mark]
  })
  return { boxes, end, words: under.message && under.message.top + MESSAGE_HEIGHT / 2, air: [], heights: [] }
}

const hasArrowsOrSawtooth = ({ tracks }: Lane): boolean => tracks.some(({ mark }) => mark === 'arrow' || mark === 'saw')

function arrowLaneRows({ tracks }: Lane, rowTop: number, isLast: boolean): Rows {
  const fuse = { top: rowTop + SPAN_HEIGHT + ROW_GAP, height: TIMER_LINE_HEIGHT }
  const top = fuse.top + TIMER_LINE_HEIGHT + SAWTOOTH_GAP
  const saw = { top, height: SAWTOOTH_HEIGHT }
  const ground = { top: saw.top + SAWTOOTH_HEIGHT - TIMER_LINE_HEIGHT / 2, height: TIMER_LINE_HEIGHT }
  const within = tracks.filter((track) => track.within)
  const boxes = tracks.map((track): Box | undefined => {
    if (track.within)
      return { top: top + within.indexOf(track) * (SMALL_SPAN_HEIGHT + ROW_GAP), height: SMALL_SPAN_HEIGHT }
    if (track.mark === 'saw') return saw
    if (track.mark === 'dot') return track.apart ? ground : fuse
    return track.mark === 'fuse' ? fuse : undefined
  })
  const bottom = Math.max(top, ...boxes.map((box) => (box ? box.top + box.height : 0)))
  const air = isLast ? [bottom + LAST_LABEL_ROW_OFFSET] : LABEL_ROW_OFFSETS.map((y) => bottom + y)
  const heights = [...air, saw.top + SAWTOOTH_LABEL_INSET, saw.top + SAWTOOTH_HEIGHT - SAWTOOTH_LABEL_INSET]
  return {
    boxes,
    end: bottom + (isLast ? LAST_LABEL_AREA_HEIGHT : LABEL_AREA_HEIGHT),
    words: air[0],
    air: isLast ? [] : air,
    heights,
  }
}

/**
 * A full row for the first span track and a smaller row for each further one. With `always`, the first row is reserved
 * even if there are no spans.
 */
function spanRows(lane: Lane, rowTop: number, always: boolean): { boxes: (Box | undefined)[]; end: number } {
  const tracks = lane.tracks.filter(({ mark }) => mark === 'span')
  const boxOf = (nth: number): Box =>
    nth === 0
      ? { top: rowTop, height: SPAN_HEIGHT }
      : { top: rowTop + SPAN_HEIGHT + ROW_GAP + (nth - 1) * (SMALL_SPAN_HEIGHT + ROW_GAP), height: SMALL_SPAN_HEIGHT }
  const last = boxOf(Math.max(tracks.length - 1, 0))
  const boxes = lane.tracks.map((track) => (track.mark === 'span' ? boxOf(tracks.indexOf(track)) : undefined))
  return { boxes, end: always || tracks.length > 0 ? last.top + last.height : rowTop - ROW_GAP }
}

type RowsBelowSpans = {
  readonly under: Partial<Record<Mark, Box>>
  readonly apart: Box | undefined
  readonly end: number
}

/**
 * The rows below the spans: timer lines and their dots, the separate timer row (`apart`), then messages. The message
 * row also holds labels.
 */
function rowsBelowSpans(lane: Lane, rowTop: number, top: number): RowsBelowSpans {
  const has = (mark: Mark) => lane.tracks.some((track) => track.mark === mark)
  const fuse = lane.tracks.some(({ mark, apart }) => mark === 'fuse' && !apart)
    ? { top: top + ROW_GAP, height: TIMER_LINE_HEIGHT }
    : undefined
  const upper = fuse ? fuse.top + fuse.height : top
  const apart = lane.tracks.some((track) => track.apart)
    ? { top: upper + SEPARATE_ROW_GAP, height: TIMER_LINE_HEIGHT }
    : undefined
  const below = apart ? apart.top + apart.height : upper
  const message =
    has('message') || (has('dot') && !fuse && !apart) ? { top: below + ROW_GAP, height: MESSAGE_HEIGHT } : undefined
  const dot = fuse ?? message ?? { top: rowTop, height: SPAN_HEIGHT }
  return {
    under: { dot, ...(fuse && { fuse }), ...(message && { message }) },
    apart,
    end: message ? message.top + message.height : below,
  }
}
