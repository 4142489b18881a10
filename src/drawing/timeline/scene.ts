// Draws everything on the timeline canvas: gridlines, and lanes with their marks and labels.

import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import type { AxisLabels } from './axis/ticks.ts'
import { LABEL_RANK, LabelPlacer, LINE_HEIGHT, type Obstacle, type PlacedLabel, type WidthOf } from './labels.ts'
import type { Box, GroupBox, LaneBox, Layout } from './layout.ts'
import { type DrawContext, type LaneLabels, snapToPixel } from './marks/mark.ts'
import { drawSpans } from './marks/span.ts'
import { drawCheckedEvents } from './picture/checks.ts'
import { drawResult } from './picture/result.ts'
import { drawState } from './picture/state.ts'
import { drawTimer } from './picture/timer.ts'

export type TimelineScene = {
  readonly groups: readonly LaneGroup[]
  readonly layout: Layout
  readonly marking: AxisLabels
  /** What lies over the canvas, and would cover a label. */
  readonly obstacles?: readonly Obstacle[]
  /** Controls over the canvas take the place of the faults' bars. */
  readonly omitsFaults?: boolean
  /** The labels are placed but not drawn, because another canvas takes them. */
  readonly omitsLabels?: boolean
  /** The end of the run in ms. After an edit, the axis can be longer. */
  readonly runEnd?: number | undefined
  /** The vertical range to draw. */
  readonly top: number
  readonly bottom: number
}

const drawByKind = { result: drawResult, timer: drawTimer, events: drawCheckedEvents, state: drawState }

/** The space around the text of a chip, and before a placeholder. */
const PADDING = 4
/** The width of the halo around a label that overlaps a line. */
const HALO = 4

/** A group with the labels of each lane. A lane that is out of view has none. */
type GroupDrawing = {
  readonly lanes: readonly Lane[]
  readonly box: GroupBox
  readonly labels: readonly (LaneLabels | undefined)[]
}

/** `y` is the center of the label. */
export type DrawnLabel = PlacedLabel & {
  readonly width: number
  readonly lane: Lane
  readonly laneBox: LaneBox
}

/** Draws the scene on a cleared canvas whose origin is at the left edge of the plot. */
export function drawScene(paint: DrawContext, scene: TimelineScene, widthOf: WidthOf): DrawnLabel[] {
  const { groups, faults, scale } = scene.layout
  drawGridlines(paint, scene)
  const shows = (box: Box) => box.top < scene.bottom && box.top + box.height > scene.top
  const drawnOf = (lanes: readonly Lane[] = []): Lane[] =>
    lanes.map((lane) => (lane.bars && scene.omitsFaults ? { ...lane, tracks: [] } : lane))
  const drawings = [
    ...groups.flatMap((box, g) => (shows(box) ? drawingOf(drawnOf(scene.groups[g]?.lanes), box, scale, shows) : [])),
    ...(faults ? [drawingOf(drawnOf([faults.lane]), { ...faults.box, lanes: [faults.box] }, scale, shows)] : []),
  ]
  for (const drawing of drawings) drawPlainLanes(paint, drawing)
  const drawn: DrawnLabel[] = []
  for (const { lanes, box, labels: byLane } of drawings)
    for (const [l, lane] of lanes.entries()) {
      const labels = byLane[l]
      if (!labels) continue
      for (const { y, from, to } of scene.obstacles ?? []) labels.words.keepClear(y, from, to)
      if (startsSection(lane, lanes[l - 1])) drawDivider(paint, box.lanes[l].top)
      // A layer draws the other runs, so that the canvas stays as it is when they arrive.
      if (lane.kind) drawByKind[lane.kind](paint, lane, box.lanes[l], labels.words, widthOf)
      if (
        lane === lanes.findLast(({ timer, placeholder }) => !timer && !placeholder) &&
        !lane.bars &&
        scene.runEnd !== undefined &&
        endsBy(lane, scene.runEnd)
      )
        requestText(paint, labels, ['end of the run'], labels.rows.span, paint.axis.x(scene.runEnd))
      if (lane.placeholder) requestText(paint, labels, lane.captions ?? [lane.placeholder], labels.rows.span)
      if (lane.note) requestText(paint, labels, [lane.note], labels.rows.words as number)
      for (const placed of labels.words.placeAll(widthOf)) {
        const label = { ...placed, width: widthOf(placed.text, placed.font), lane, laneBox: box.lanes[l] }
        if (!scene.omitsLabels) drawLabel(paint, label, scale)
        drawn.push(label)
      }
    }
  return drawn
}

/** Whether a lane stops at the end of the run, in ms. That of the state can go on, and a result or a timer has its own end. */
const endsBy = ({ kind, tracks }: Lane, runEnd: number): boolean =>
  !kind || (kind === 'state' && tracks.every(({ to }) => (to.at(-1) ?? 0) <= runEnd))

/** The details begin below the picture, and the timers of a node belong to its state. */
const startsSection = ({ isUnfolded, timer }: Lane, above: Lane | undefined): boolean =>
  isUnfolded === true && (!above?.isUnfolded || !timer)

function drawDivider(paint: DrawContext, y: number): void {
  paint.canvas.fillStyle = paint.theme.line2
  paint.canvas.fillRect(0, snapToPixel(paint, y), paint.axis.width, 1)
}

function drawGridlines(paint: DrawContext, { marking, top, bottom }: TimelineScene): void {
  const { canvas, theme } = paint
  canvas.fillStyle = theme.line2
  for (const { x } of marking.ticks)
    canvas.fillRect(snapToPixel(paint, x), top, 1 / Math.min(paint.density, 1), bottom - top)
}

/** Prepares a group for drawing. Each visible lane gets a label placer, and the others get undefined. */
const drawingOf = (
  lanes: readonly Lane[],
  box: GroupBox,
  scale: number,
  shows: (box: Box) => boolean,
): GroupDrawing => ({
  lanes,
  box,
  labels: box.lanes.map((lane) =>
    shows(lane) ? { words: new LabelPlacer(LINE_HEIGHT * scale), rows: lane.rows } : undefined,
  ),
})

/** Draws the lanes without a kind, which have only spans. */
function drawPlainLanes(paint: DrawContext, { lanes, box, labels }: GroupDrawing): void {
  for (const [l, lane] of lanes.entries()) {
    const words = labels[l]?.words
    if (lane.kind || !words) continue
    for (const [t, track] of lane.tracks.entries()) drawSpans(paint, lane, track, box.lanes[l].tracks[t], words)
  }
}

function requestText(
  { axis, theme }: DrawContext,
  { words }: LaneLabels,
  texts: readonly string[],
  y: number,
  x = 0,
): void {
  const range = { y, from: Math.max(x, 0) + PADDING, to: axis.width, align: 'start', slides: true } as const
  words.request(theme.quietFont, [{ ...range, rank: LABEL_RANK.inside, ink: theme.ink3, texts }])
}

/** Draws a label. Its chip or halo stays opaque, whatever the opacity of its text. */
export function drawLabel(
  { canvas, theme }: Pick<DrawContext, 'canvas' | 'theme'>,
  label: DrawnLabel,
  scale: number,
  opacity = 1,
): void {
  const { text, x, y, width } = label
  const height = LINE_HEIGHT * scale
  canvas.textBaseline = 'middle'
  canvas.font = label.font
  if (label.isChip) {
    canvas.fillStyle = theme.card
    canvas.beginPath()
    canvas.roundRect(x - PADDING, y - (height + PADDING + 1) / 2, width + 2 * PADDING, height + PADDING + 1, PADDING)
    canvas.fill()
  } else if (label.isOver) {
    canvas.strokeStyle = theme.card
    canvas.lineWidth = HALO
    canvas.lineJoin = 'round'
    canvas.strokeText(text, x, y + 0.5)
  }
  canvas.fillStyle = label.ink
  canvas.globalAlpha = opacity
  canvas.fillText(text, x, y + 0.5)
  canvas.globalAlpha = 1
}
