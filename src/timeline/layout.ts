// Where everything stands from top to bottom: groups with their header, lanes, and in each lane a row for every kind of mark.
//
//   wide     broker 1      ████ state ████ ▓▓▓      the row of states
//            black hole    ┄┄┄┄ fuse ┄┄┄┄┤          a thin row for fuses and for the dots where they fire
//                           ╲✕   ╲✕                 messages
//   narrow   the name above, on one line with what it is about
//
//   node     n1         ████ role ████ ▓▓▓          what arrows run between: fuses and dots right under its roles, then what waits
//                       ┄┄┄┄ fuse ┄┄┄┄┤             within one role beside the time left in another, then air for the arrows' words
//                       ▒▒ parked ▒▒  ◣◣◣◣ time left
//                           ╲   ╱
//
//   overlay  broker 1   A  ████ state ████ ▓▓▓      two groups in one: each lane twice under one name, so that hit test and marks
//                       B  ████ state ██ ▓▓▓        need not know of it

import type { Lane, LaneGroup, Mark } from '../core/lanes/lane.ts'

export type Box = { readonly top: number; readonly height: number }

export type LaneBox = Box & {
  /** One a track, in its order. */
  readonly tracks: readonly Box[]
  /** The heights at which words stand: on the row of states, and on that of messages, undefined where there is none. */
  readonly rows: { readonly span: number; readonly words: number | undefined }
  /** The row of states, from which and to which arrows run. */
  readonly states: Box
  /** The heights at which words of the arrows stand that pass on to the next lane, and all at which words stand that arrows cross. */
  readonly air: readonly number[]
  readonly heights: readonly number[]
  /** The other variant's half of this lane follows right below. */
  readonly goesOn?: boolean
}

export type GroupBox = Box & { readonly lanes: readonly LaneBox[] }

export type Layout = {
  readonly narrow: boolean
  /** From the left edge to the plot: the column of names. */
  readonly left: number
  readonly groups: readonly GroupBox[]
  /** Between neighbouring groups, undefined where nothing is said. */
  readonly ribbons: readonly (Box | undefined)[]
  readonly height: number
}

/** Below this width, names stand above their lane. */
export const NARROW_BREAKPOINT = 560
/** Right of the plot. */
export const RIGHT_MARGIN = 14
export const HEADER_HEIGHT = 24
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
/** Above a fuse that runs over several spans: dots of both rows fit. */
const SEPARATE_ROW_GAP = 4
/** A lane that can be opened has room for its name and a button. */
const MIN_EXPANDABLE_HEIGHT = 64
/** The time left on a timer. */
const SAWTOOTH_HEIGHT = 40
/** From its upper and lower edge to the middle of a word in it. */
export const SAWTOOTH_LABEL_INSET = 7
/** From the fuses to it. */
const SAWTOOTH_GAP = 4
/** Under a lane that arrows cross on their way to the next: two rows of words. The last one has one, for its dots. */
const LABEL_AREA_HEIGHT = 34
const LABEL_ROW_OFFSETS = [10, 25]
const LAST_LABEL_AREA_HEIGHT = 18
const LAST_LABEL_ROW_OFFSET = 9
const RIBBON_HEIGHT = 32
/** Above and below a ribbon, which is high enough for a finger. */
const RIBBON_GAP = 4
const GROUP_GAP = 8

/**
 * The layout of some groups. `hasRibbon[i]`: a ribbon stands between group i and the next. `overlay`: two groups that share one place,
 * that of the first.
 */
export function layoutOf(
  groups: readonly LaneGroup[],
  hasRibbon: readonly boolean[],
  narrow: boolean,
  overlay?: readonly [upper: number, lower: number],
): Layout {
  const boxes: GroupBox[] = []
  const ribbons: (Box | undefined)[] = groups.slice(1).map(() => undefined)
  const [upper, lower] = overlay ?? []
  /** Where a group stands, counted in groups. */
  const placeOf = (i: number) => (i === lower ? (upper as number) : i)
  let top = 0
  for (const [i, group] of groups.entries()) {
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

/** Two groups in one place. A lane that both have is there twice under one name: the marks of the first above those of the second. */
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
  return { top, height, rows, states, air, heights, tracks, ...(half === 'upper' && { goesOn: true }) }
}

/** Where the tracks of a lane stand, undefined for the row of states, and where it ends. */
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

/** Arrows leave it, or a timer of it is a saw. */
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

/** A row for the first spans, a smaller one for each further track of spans. `always`: there is one even if nothing is to stand in it. */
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

/** Under the spans: fuses with the dots where they fire, one apart from the others, then messages, whose row holds words as well. */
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
