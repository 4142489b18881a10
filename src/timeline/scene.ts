// Draws everything on the timeline canvas: folds, gridlines, lanes with their marks and labels, and ribbons between
// groups.

import type { Lane, LaneGroup, Mark } from '../core/lanes/lane.ts'
import type { AxisLabels } from './axis/ticks.ts'
import { LABEL_RANK, LabelPlacer, labelFormsOf, type WidthOf } from './labels.ts'
import type { Box, GroupBox, LaneBox, Layout } from './layout.ts'
import type { GroupDrawing } from './marks/arrow.ts'
import { drawArrows } from './marks/arrow.ts'
import { drawBands } from './marks/band.ts'
import { drawDensity } from './marks/density.ts'
import { drawDots } from './marks/dot.ts'
import { centerY, type DrawContext, type DrawMark, type LaneLabels, snapToPixel } from './marks/mark.ts'
import { drawMessages } from './marks/message.ts'
import { drawSawtooth } from './marks/sawtooth.ts'
import { drawSpans } from './marks/span.ts'
import { drawTimerLines } from './marks/timerLine.ts'

/**
 * A bar between two groups that shows the time from one group's result to the other's. `open` means that one of them
 * never had a result.
 */
export type Ribbon = {
  readonly from: number
  readonly to: number
  readonly text: string
  readonly open?: boolean
  /** The time of the first difference between the groups. It has a flag, which labels must not overlap. */
  readonly firstDifference?: number | undefined
}

/** In pixels. */
export const FLAG_WIDTH = 104

/** The left edge of a flag at `x`. The flag is to the right of `x` if it fits there, or else to the left. */
export const flagLeft = (x: number, width: number): number => (x + FLAG_WIDTH <= width ? x : x - FLAG_WIDTH)

export type Scene = {
  readonly groups: readonly LaneGroup[]
  readonly ribbons: readonly (Ribbon | undefined)[]
  readonly layout: Layout
  readonly marking: AxisLabels
  /** The vertical range to draw, and the full height of the timeline. */
  readonly top: number
  readonly bottom: number
  readonly height: number
}

const drawByMark = {
  band: drawBands,
  span: drawSpans,
  fuse: drawTimerLines,
  message: drawMessages,
  dot: drawDots,
  density: drawDensity,
  saw: drawSawtooth,
} satisfies Partial<Record<Mark, DrawMark>>

/** The width of the line at each end of a ribbon, and the distance from there to its label. */
const EDGE = 1.5
const INSET = 8
/** The width of the halo around a label that overlaps a line. */
const HALO = 4

/** The marks drawn under and over the arrows between lanes, from back to front. */
const UNDER_ARROWS = ['band', 'saw'] as const
const OVER_ARROWS = ['density', 'span', 'fuse', 'message', 'dot'] as const

/** Draws the scene on a cleared canvas whose origin is at the left edge of the plot. */
export function drawScene(paint: DrawContext, scene: Scene, widthOf: WidthOf): void {
  drawBackground(paint, scene)
  const shows = (box: Box) => box.top < scene.bottom && box.top + box.height > scene.top
  const drawings = scene.layout.groups.flatMap((box, g) =>
    shows(box) ? [drawingOf(scene.groups[g]?.lanes ?? [], box, shows)] : [],
  )
  drawGroups(paint, drawings, widthOf)
  for (const [i, box] of scene.layout.ribbons.entries()) {
    const ribbon = scene.ribbons[i]
    if (box && ribbon && shows(box)) drawRibbon(paint, ribbon, box, widthOf)
  }
}

function drawBackground(paint: DrawContext, { marking, top, bottom, height, layout }: Scene): void {
  const { canvas, axis, theme } = paint
  const end = Math.min(bottom, height)
  canvas.fillStyle = theme.paper
  for (const { left, right } of marking.cuts) canvas.fillRect(left, top, right - left, end - top)
  canvas.fillStyle = theme.line
  for (const { x } of marking.ticks)
    canvas.fillRect(snapToPixel(paint, x), top, 1 / Math.min(paint.density, 1), end - top)
  canvas.fillStyle = theme.line2
  for (const group of layout.groups) {
    for (const lane of group.lanes) if (!lane.continues) canvas.fillRect(0, lane.top + lane.height - 1, axis.width, 1)
  }
}

/** Prepares a group for drawing. Each visible lane gets a label placer, and the others get undefined. */
const drawingOf = (lanes: readonly Lane[], box: GroupBox, shows: (box: Box) => boolean): GroupDrawing => ({
  lanes,
  box,
  sayings: box.lanes.map((lane) => (shows(lane) ? { words: new LabelPlacer(), rows: lane.rows } : undefined)),
})

/** Draws layer by layer instead of group by group, because two groups may be overlaid. */
function drawGroups(paint: DrawContext, drawings: readonly GroupDrawing[], widthOf: WidthOf): void {
  const drawLanes = (order: readonly LaneMark[]) => {
    for (const { lanes, box, sayings } of drawings)
      for (const [l, saying] of sayings.entries()) {
        const lane = lanes[l]
        if (lane && saying) drawTracks(paint, lane, box.lanes[l] as LaneBox, saying, order)
      }
  }
  drawLanes(UNDER_ARROWS)
  const sayArrows = drawings.map((drawing) => drawArrows(paint, drawing))
  drawLanes(OVER_ARROWS)
  for (const say of sayArrows) say()
  for (const { sayings } of drawings) for (const saying of sayings) if (saying) drawLabels(paint, saying.words, widthOf)
}

type LaneMark = (typeof UNDER_ARROWS | typeof OVER_ARROWS)[number]

function drawTracks(paint: DrawContext, lane: Lane, box: LaneBox, saying: LaneLabels, order: readonly LaneMark[]) {
  for (const mark of order) {
    for (const [i, track] of lane.tracks.entries())
      if (track.mark === mark) drawByMark[mark](paint, lane, track, box.tracks[i] as Box, saying)
  }
}

function drawLabels({ canvas, theme }: DrawContext, words: LabelPlacer, widthOf: WidthOf): void {
  canvas.textBaseline = 'middle'
  for (const { text, x, y, font, ink, isOver } of words.placeAll(widthOf)) {
    canvas.font = font
    if (isOver) {
      canvas.strokeStyle = theme.card
      canvas.lineWidth = HALO
      canvas.lineJoin = 'round'
      canvas.strokeText(text, x, y + 0.5)
    }
    canvas.fillStyle = ink
    canvas.fillText(text, x, y + 0.5)
  }
}

/** Draws a ribbon from one result to the other. Its label goes inside, or next to it if it does not fit. */
function drawRibbon(paint: DrawContext, ribbon: Ribbon, box: Box, widthOf: WidthOf): void {
  const { canvas, axis, theme } = paint
  const { view, width } = axis
  const inside = (at: number) => snapToPixel(paint, Math.min(Math.max(axis.x(at), 0), width))
  const left = inside(ribbon.from)
  const right = Math.max(inside(ribbon.to), left + 2)
  canvas.fillStyle = theme.actSoft
  canvas.fillRect(left, box.top, right - left, box.height)
  canvas.fillStyle = theme.act
  if (ribbon.from >= view.from) canvas.fillRect(left, box.top, EDGE, box.height)
  if (ribbon.to <= view.to && !ribbon.open) canvas.fillRect(right - EDGE, box.top, EDGE, box.height)
  const common = { y: centerY(box), rank: LABEL_RANK.inside, ink: theme.act, texts: labelFormsOf(ribbon.text) }
  const words = new LabelPlacer()
  if (ribbon.firstDifference !== undefined) {
    const flag = flagLeft(axis.x(ribbon.firstDifference), width)
    words.keepClear(common.y, flag, flag + FLAG_WIDTH)
  }
  words.request(theme.strongFont, [
    ...(['middle', 'start', 'end'] as const).map((align) => ({
      ...common,
      align,
      from: left + INSET,
      to: right - INSET,
    })),
    { ...common, align: 'end', from: 0, to: left - INSET },
    { ...common, align: 'start', from: right + INSET, to: width },
  ])
  drawLabels(paint, words, widthOf)
}
