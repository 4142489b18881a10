// Draws the zones behind the curve of a timeout, each with its title and its reason above it.
//
// A zone can be too narrow for its words: with a safe range of 11 s to 12 s on an axis of 60 s, it has 16 pixels. So the words
// stand in a row of heads that are as wide as they need to be, and a thin line leads from each head to its zone. Only the
// zones have a colored ground, so a color always means the values below it.

import type { Span } from '../../../analysis/sweep/findRanges.ts'
import type { Zone } from '../../../analysis/sweep/sides/answer/zones.ts'
import type { Palette } from '../../svg/palette.ts'
import { path, type Rect, type Shape, text } from '../../svg/shapes.ts'
import { type Font, textWidth, wrap } from '../../svg/text.ts'
import type { ChartScale } from '../frame.ts'

/** The sizes of the heads in pixels. `lines` counts those of the title and the reason together. */
type HeadSizes = { readonly title: Font; readonly reason: Font; readonly padding: number; readonly lines: number }

const WIDE: HeadSizes = { title: { size: 14, isBold: true }, reason: { size: 13 }, padding: 10, lines: 4 }
const NARROW: HeadSizes = { title: { size: 12, isBold: true }, reason: { size: 12 }, padding: 4, lines: 2 }
/** In pixels. A narrower plot has no room for reasons. */
const MIN_WIDE_PLOT = 480
const LINE_HEIGHT = 17
const HEAD_TOP = 8
/** The room between the heads and the zones, for the lines that join them. */
const LEADER_HEIGHT = 22
/** A leader line ends at least this far inside its zone, if that is wide enough. */
const LEADER_INSET = 12
/** A head whose edge is further from that of its zone is hard to match with it. */
const MAX_HEAD_SHIFT = 240
/** A safe range of a single value stays visible. */
const MIN_ZONE_WIDTH = 3
/** A head grows to at most this width for its reason, in steps of this size. */
const MAX_REASON_WIDTH = 220
const WIDTH_STEP = 10

const sizesFor = (plotWidth: number): HeadSizes => (plotWidth < MIN_WIDE_PLOT ? NARROW : WIDE)

/** Returns the room in pixels that the heads take at the top of the plot. It does not depend on the results. */
export const headsHeightOf = (plotWidth: number): number =>
  HEAD_TOP + sizesFor(plotWidth).lines * LINE_HEIGHT + LEADER_HEIGHT

export type DrawnZones = {
  readonly shapes: readonly Shape[]
  /** The indexes of the zones whose title or reason had no room. */
  readonly unexplained: readonly number[]
}

export function drawZones(zones: readonly Zone[], x: ChartScale, box: Rect, palette: Palette): DrawnZones {
  const sizes = sizesFor(box.width)
  const columns = columnsOf(zones, x)
  const heads = widen(columns, leastHeadWidths(zones, columns, sizes))
  const shapes: Shape[] = []
  const unexplained: number[] = []
  for (const [index, zone] of zones.entries()) {
    const { ground, ink } = colorsOf(zone, palette)
    const { title, reason } = wordsIn(heads[index], zone, sizes)
    // The words end just above their line, however many there are.
    const firstLine = sizes.lines - title.length - reason.length
    const placeOf = (line: number) => ({
      x: heads[index].from + sizes.padding,
      y: box.y + HEAD_TOP + (firstLine + line + 0.5) * LINE_HEIGHT,
    })
    shapes.push(
      path(`zone ${index}`, bandPath(columns[index], box), { ...ground, stroke: palette.card }),
      path(`leader ${index}`, title.length > 0 ? leaderPath(heads[index], columns[index], box) : '', { stroke: ink }),
      ...title.map((line, n) => text(`zone ${index} title ${n}`, line, placeOf(n), { ...sizes.title, color: ink })),
      ...reason.map((line, n) =>
        text(`zone ${index} reason ${n}`, line, placeOf(title.length + n), { ...sizes.reason, color: palette.ink2 }),
      ),
    )
    // Kafka's reason for a rejection is long, and the pointer and the table have it.
    const lacksReason = reason.length === 0 && zone.reason !== '' && zone.kind !== 'rejected'
    if (title.length === 0 || lacksReason) unexplained.push(index)
  }
  return { shapes, unexplained }
}

/** While values are still tested, the zones are pale and have no words, because they can change. */
export function drawUnfinishedZones(zones: readonly Zone[], x: ChartScale, box: Rect, palette: Palette): DrawnZones {
  const columns = columnsOf(zones, x)
  const { reason, padding } = sizesFor(box.width)
  const grounds = zones.map((zone, index) =>
    path(`unfinished zone ${index}`, bandPath(columns[index], box), {
      ...colorsOf(zone, palette).ground,
      'fill-opacity': 0.3,
    }),
  )
  const place = { x: box.x + padding, y: box.y + HEAD_TOP + LINE_HEIGHT / 2 }
  const note = text('unfinished', 'Still testing…', place, { ...reason, color: palette.ink2 })
  return { shapes: [...grounds, note], unexplained: [] }
}

function colorsOf({ kind }: Zone, palette: Palette): { ground: Shape['attributes']; ink: string } {
  if (kind === 'safe') return { ground: { fill: palette['good-soft'], 'fill-opacity': 1 }, ink: palette.good }
  if (kind === 'unsafe') return { ground: { fill: palette['fail-soft'], 'fill-opacity': 0.6 }, ink: palette.fail }
  return { ground: { fill: palette.line2, 'fill-opacity': 1 }, ink: palette.ink2 }
}

const widthOf = ({ from, to }: Span): number => to - from
const sumOf = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width, 0)

/** Returns the edges of the zones in pixels. */
function columnsOf(zones: readonly Zone[], x: ChartScale): Span[] {
  const exact = zones.map(({ from, to }) => ({ from: x(from), to: x(to) }))
  return widen(
    exact,
    exact.map(() => MIN_ZONE_WIDTH),
  )
}

/** Gives each of the adjoining spans its least width, and moves their edges as little as that takes. The outer edges stay. */
function widen(spans: readonly Span[], leastWidths: readonly number[]): Span[] {
  if (spans.length === 0) return []
  const edges = [spans[0].from, ...spans.map(({ to }) => to)]
  const last = spans.length
  for (let n = 1; n < last; n++) edges[n] = Math.max(edges[n], edges[n - 1] + leastWidths[n - 1])
  for (let n = last - 1; n > 0; n--) edges[n] = Math.max(edges[0], Math.min(edges[n], edges[n + 1] - leastWidths[n]))
  return spans.map((_, n) => ({ from: edges[n], to: edges[n + 1] }))
}

/** Returns the most generous widths that fit: for the reasons too, for whole titles, for wrapped titles, or only for the safe zones. */
function leastHeadWidths(zones: readonly Zone[], columns: readonly Span[], sizes: HeadSizes): number[] {
  const margins = 2 * sizes.padding + 1
  const wholeTitles = zones.map(({ title }) => textWidth(title, sizes.title) + margins)
  const wrappedTitles = zones.map(({ title }) => narrowestWidth(title, sizes.title, 2) + margins)
  const withReasons = zones.map(({ kind, reason }, index) => {
    const needed = kind === 'unsafe' ? narrowestWidth(reason, sizes.reason, sizes.lines - 1) + margins : 0
    return needed > MAX_REASON_WIDTH ? wholeTitles[index] : Math.max(wholeTitles[index], needed)
  })
  const safeTitles = zones.map(({ kind }, index) => (kind === 'safe' ? wrappedTitles[index] : MIN_ZONE_WIDTH))
  const room = sumOf(columns.map(widthOf))
  const staysNear = (widths: readonly number[]): boolean =>
    widen(columns, widths).every(({ to }, index) => Math.abs(to - columns[index].to) <= MAX_HEAD_SHIFT)
  const choices = [...[withReasons, wholeTitles].filter(staysNear), wrappedTitles, safeTitles]
  return choices.find((widths) => sumOf(widths) <= room) ?? zones.map(() => 0)
}

/** Returns about the least width in which a text has at most `lines` lines. */
function narrowestWidth(words: string, font: Font, lines: number): number {
  let width = Math.ceil(textWidth(words, font) / lines)
  while (!wrapWholeWords(words, font, width, lines)) width += WIDTH_STEP
  return width
}

/** Undefined if the text needs more lines, or if a word would have to be broken. */
function wrapWholeWords(words: string, font: Font, width: number, maxLines: number): string[] | undefined {
  const lines = wrap(words, font, width)
  const isWhole = lines.join(' ') === words && lines.every((line) => textWidth(line, font) <= width)
  return isWhole && lines.length <= maxLines ? lines : undefined
}

/** Returns the lines that a head has room for. A text is left out rather than cut. */
function wordsIn(head: Span, zone: Zone, sizes: HeadSizes): { title: string[]; reason: string[] } {
  const width = widthOf(head) - 2 * sizes.padding
  const title = wrapWholeWords(zone.title, sizes.title, width, 2)
  if (!title) return { title: [], reason: [] }
  return { title, reason: wrapWholeWords(zone.reason, sizes.reason, width, sizes.lines - title.length) ?? [] }
}

function bandPath({ from, to }: Span, box: Rect): string {
  return `M${from} ${box.y + headsHeightOf(box.width)}H${to}V${box.y + box.height}H${from}z`
}

/** Returns a line below the words of a head, and one from there to its zone. That one is upright where the two overlap. */
function leaderPath(head: Span, column: Span, box: Rect): string {
  const { padding } = sizesFor(box.width)
  const zoneTop = box.y + headsHeightOf(box.width)
  const underlineY = zoneTop - LEADER_HEIGHT + 3
  const underline = { from: head.from + padding, to: head.to - padding }
  const inset = Math.min(LEADER_INSET, widthOf(column) / 2)
  const endX = nearestIn({ from: column.from + inset, to: column.to - inset }, (underline.from + underline.to) / 2)
  return `M${underline.from} ${underlineY}H${underline.to}M${nearestIn(underline, endX)} ${underlineY}L${endX} ${zoneTop}`
}

const nearestIn = ({ from, to }: Span, x: number): number => Math.min(Math.max(x, from), to)
