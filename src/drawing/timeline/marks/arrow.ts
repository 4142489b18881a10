// Draws messages between lanes as arrows, from the sender's state row at the send time to the receiver's at the arrival
// time. A message lost in transit ends early with a cross. A message lost at the receiver has its cross there.
//
// Thousands of arrows would be unreadable, so the tracks with the fewest are drawn first. Tracks over the limit are
// drawn as a thin line along the sender's edge, in the pixel columns where a message is sent.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import type { Label } from '../../../base/core/lanes/label.ts'
import { type Lane, tones } from '../../../base/core/lanes/lane.ts'
import type { Path } from '../canvasApi.ts'
import { LABEL_RANK, type LabelRank, type LabelSlot, labelFormsOf } from '../labels.ts'
import type { Box, GroupBox } from '../layout.ts'
import type { ShownTrack } from '../shownMessages.ts'
import type { Theme } from '../theme.ts'
import { type ArrowPath, findArrowPath, lostFractionOf, pathFractionAt } from './arrowPath.ts'
import { addCross, CROSS, type DrawContext, type LaneLabels, labelOf } from './mark.ts'
import { anyLost, forEachVisibleMark, topPriorityTone } from './visibleMarks.ts'

/**
 * A group of lanes that is being drawn. `labels` holds the labels of each lane, or undefined for a lane that is out of
 * view.
 */
export type GroupDrawing = {
  readonly lanes: readonly Lane[]
  readonly box: GroupBox
  readonly labels: readonly (LaneLabels | undefined)[]
}

/** The minimum average width per arrow in pixels, across the group and within one track. */
const MIN_GROUP_SPACING = 4
const MIN_TRACK_SPACING = 12
/**
 * Distances to the previous arrow of the track. Below the first, only the line is drawn. Below the second, nothing is
 * drawn.
 */
const CROWDED_DISTANCE = 8
const MIN_DISTANCE = 2
const HEAD = 6
const EDGE = 3
/** The height of the arrow for a message that a node sends to itself. */
const SELF_ARROW_HEIGHT = 7
/** Half the height of a label, and the distance from an arrow to its label. */
const HALF_LABEL_HEIGHT = 6
const INSET = 8

const HEALTHY = tones.indexOf('healthy')
const CHANGING = tones.indexOf('changing')
const LEADS = tones.indexOf('leads')
const FAILED = tones.indexOf('failed')

/** Returns the color of a tone for thin lines and labels. */
function colorOf(theme: Theme, tone: number): string {
  if (tone === HEALTHY) return theme.good
  if (tone === CHANGING) return theme.ink2
  if (tone === LEADS) return theme.leads
  if (tone === FAILED) return theme.fail
  return theme.ink3
}

/** An arrow track with its path and the number of its arrows in view. */
type ArrowTrack = {
  readonly lane: Lane
  readonly track: ShownTrack
  readonly course: ArrowPath
  readonly count: number
  /** Whether the arrows start and end in the same lane. */
  readonly hops: boolean
}

/**
 * Splits the arrow tracks into those drawn as arrows (`apart`, fewest arrows first) and those that have too many
 * (`dense`).
 */
export function arrowTracksOf(
  paint: Pick<DrawContext, 'axis'>,
  lanes: readonly Lane[],
  box: GroupBox,
): { readonly apart: ArrowTrack[]; readonly dense: ArrowTrack[] } {
  const { view, width } = paint.axis
  const flights: ArrowTrack[] = []
  for (const [l, lane] of lanes.entries())
    for (const track of lane.tracks) {
      if (track.mark !== 'arrow' || track.other === undefined) continue
      const course = findArrowPath(box, l, track.other)
      const first = lowerBound(track.from, view.from)
      const count = upperBound(track.from, view.to, first) - first
      if (course) flights.push({ lane, track, course, count, hops: track.other === l })
    }
  flights.sort((a, b) => a.count - b.count)
  let all = 0
  let apart = 0
  for (const { count } of flights) {
    all += count
    if (all * MIN_GROUP_SPACING <= width && count * MIN_TRACK_SPACING <= width) apart++
  }
  return { apart: flights.slice(0, apart), dense: flights.slice(apart) }
}

/**
 * Draws the arrows and returns a function that requests their labels. Call it after the lanes have requested theirs.
 */
export function drawArrows(paint: DrawContext, drawing: GroupDrawing): () => void {
  const { lanes, box } = drawing
  const { apart, dense } = arrowTracksOf(paint, lanes, box)
  for (const [top, flights] of groupBy(dense, edgeTopOf)) drawDenseEdge(paint, flights, top)
  const strokes = new ArrowBatch(box, paint.newPath)
  const labelRequests: (() => void)[] = []
  for (const flight of apart) drawArrowTrack(paint, flight, drawing, strokes, labelRequests)
  strokes.draw(paint)
  return () => {
    for (const request of labelRequests) request()
  }
}

/** Fills the pixel columns in which a message is sent, along one edge of the sender's state row. */
function drawDenseEdge({ canvas, axis, theme, piles }: DrawContext, flights: readonly ArrowTrack[], top: number): void {
  piles.begin(axis.columns.length - 1)
  for (const { track } of flights) {
    const pile = (first: number, end: number, x: number) =>
      piles.add(x, anyLost(track, first, end) ? theme.fail : colorOf(theme, topPriorityTone(track, first, end)))
    forEachVisibleMark(track, axis, {
      one: (i) => {
        const x = Math.floor(axis.x(track.from[i]))
        if (x >= 0) pile(i, i + 1, x)
      },
      pile,
    })
  }
  canvas.globalAlpha = 0.55
  piles.draw(canvas, { top, height: EDGE })
  canvas.globalAlpha = 1
}

/** The top of the line along the edge that the arrows of a track start from. */
const edgeTopOf = ({ course: { startY, endY } }: ArrowTrack): number => (endY > startY ? startY : startY - EDGE)

/** The geometry of one arrow. */
type ArrowGeometry = {
  readonly startX: number
  readonly endX: number
  readonly course: ArrowPath
  /** The fraction of the path that is drawn. */
  readonly part: number
}

function drawArrowTrack(
  { axis, theme }: DrawContext,
  { lane, track, course, hops }: ArrowTrack,
  drawing: GroupDrawing,
  strokes: ArrowBatch,
  labelRequests: (() => void)[],
): void {
  const lostAt = lostFractionOf(drawing.box, course)
  let lastWhole = Number.NEGATIVE_INFINITY
  let lastLine = Number.NEGATIVE_INFINITY
  /** Each label is shown once. For routine messages, only the first of each tone is labeled. */
  const shownLabels = new Set<number>()
  const labeledTones = new Set<number>()
  const draw = (i: number, lost: number) => {
    const startX = axis.x(track.from[i])
    if (startX - lastLine < MIN_DISTANCE) return
    lastLine = startX
    const crowded = startX - lastWhole < CROWDED_DISTANCE
    if (!crowded) lastWhole = startX
    const ends = { startX, endX: axis.x(track.to[i]), course, part: lost === 1 ? lostAt : 1 }
    const tone = track.tone[i]
    if (lost > 0) drawCross(drawing, strokes, ends)
    if (!track.crossOnly?.[i]) {
      strokes.add(colorOf(theme, tone), ends, { lost: lost > 0, crowded, hops, quiet: isDashed(tone) })
      if (!hops) addLabelObstacles(drawing, ends)
    } else if (lost !== 1) return
    if (hops) return
    const label = track.label[i]
    if (crowded || shownLabels.has(label) || (lost === 0 && ROUTINE.has(tone) && labeledTones.has(tone))) return
    if (startX >= 0) {
      shownLabels.add(label)
      labeledTones.add(tone)
    }
    labelRequests.push(() =>
      requestLabel(drawing, ends, labelOf(lane, track, i), {
        rank: track.crossOnly?.[i] ? LABEL_RANK.last : rankOf(tone, lost),
        tone,
        lost: lost > 0,
        theme,
        width: axis.width,
      }),
    )
  }
  forEachVisibleMark(track, axis, {
    one: (i) => draw(i, track.lost[i]),
    // One arrow represents all messages sent in the same pixel column.
    pile: (first, end) => draw(first, anyLost(track, first, end) ? 1 : 0),
  })
}

function drawCross({ labels }: GroupDrawing, strokes: ArrowBatch, { startX, endX, course, part }: ArrowGeometry): void {
  const { startY, endY } = course
  const x = startX + (endX - startX) * part
  // At the receiver, the cross stays clear of the state row.
  const y = part === 1 ? endY - Math.sign(endY - startY) * (CROSS + 1) : startY + (endY - startY) * part
  addCross(strokes.crosses, x, y)
  for (const lane of labels)
    if (lane?.rows.words && Math.abs(lane.rows.words - y) < HALF_LABEL_HEIGHT + CROSS)
      lane.words.keepClear(lane.rows.words, x - CROSS, x + CROSS)
}

const ROUTINE = new Set([HEALTHY, tones.indexOf('plain')])

/** Messages that change nothing by themselves are dashed. */
const isDashed = (tone: number): boolean => ![HEALTHY, CHANGING, LEADS, FAILED].includes(tone)

/** Lost and failed messages are labeled first, and messages that change nothing last. */
function rankOf(tone: number, lost: number): LabelRank {
  if (lost > 0 || tone === FAILED) return LABEL_RANK.moment
  return isDashed(tone) ? LABEL_RANK.last : LABEL_RANK.beside
}

/** Records the arrow as an obstacle for labels in the lanes that it crosses. */
function addLabelObstacles({ box, labels }: GroupDrawing, ends: ArrowGeometry): void {
  const { startY, endY } = ends.course
  const slope = Math.abs((ends.endX - ends.startX) / (endY - startY))
  for (const [i, { rows }] of box.lanes.entries()) {
    if (rows.words === undefined) continue
    const share = pathFractionAt(ends.course, rows.words)
    if (share < 0 || share >= ends.part) continue
    const x = ends.startX + (ends.endX - ends.startX) * share
    labels[i]?.words.addLine(rows.words, x - slope * HALF_LABEL_HEIGHT - 1, x + slope * HALF_LABEL_HEIGHT + 1)
  }
}

type LabelOptions = {
  readonly rank: LabelRank
  readonly tone: number
  readonly lost: boolean
  readonly theme: Theme
  readonly width: number
}

/** Requests a label on either side of the arrow, in the first gap between lanes that it crosses. */
function requestLabel(
  { labels }: GroupDrawing,
  ends: ArrowGeometry,
  label: Label,
  { rank, tone, lost, theme, width }: LabelOptions,
): void {
  const { words, rows } = labels[ends.course.labelLane] ?? {}
  const y = rows?.words
  if (!words || y === undefined) return
  const slope = Math.abs((ends.endX - ends.startX) / (ends.course.endY - ends.course.startY))
  const aside = ends.part < 1 ? CROSS + INSET : slope * HALF_LABEL_HEIGHT + INSET
  // The label of a rejection can be shortened to its error.
  const forms = labelFormsOf(label)
  const texts = tone === FAILED ? [...forms.slice(0, 1), ...label.details] : forms
  const common = { y, rank, ink: lost ? theme.fail : colorOf(theme, tone), texts }
  const x = ends.startX + (ends.endX - ends.startX) * pathFractionAt(ends.course, y)
  if (x < 0 || x > width) return
  const slots: LabelSlot[] = [
    { ...common, from: x + aside, to: width, align: 'start' },
    { ...common, from: 0, to: x - aside, align: 'end' },
  ]
  // An election with many candidates has many vote labels, so these must not overlap lines.
  const over = tone === CHANGING && !lost ? [] : slots.map((slot) => ({ ...slot, over: true }))
  words.request(theme.quietFont, [...slots, ...over])
}

type ArrowStyle = { readonly lost: boolean; readonly crowded: boolean; readonly hops: boolean; readonly quiet: boolean }
type ColorPaths = {
  readonly lines: Path
  readonly crowd: Path
  readonly heads: Path
  readonly ink: string
  readonly quiet: boolean
}

/** Batches the arrows into 3 paths per color, and all crosses into 1 path. A canvas call costs more than a line. */
class ArrowBatch {
  private readonly styles: ColorPaths[] = []
  readonly crosses: Path

  constructor(
    private readonly box: Box,
    private readonly newPath: () => Path,
  ) {
    this.crosses = newPath()
  }

  add(ink: string, { startX, endX, course, part }: ArrowGeometry, { lost, crowded, hops, quiet }: ArrowStyle): void {
    const pens = this.pathsOf(ink, quiet)
    const { startY, endY } = course
    const x = startX + (endX - startX) * part
    const y = startY + (endY - startY) * part
    const line = crowded ? pens.crowd : pens.lines
    line.moveTo(startX, startY)
    if (hops) line.lineTo((startX + endX) / 2, startY + SELF_ARROW_HEIGHT)
    line.lineTo(x, y)
    if (crowded || lost) return
    if (hops) addHead(pens.heads, (startX + endX) / 2, startY + SELF_ARROW_HEIGHT, x, y)
    else addHead(pens.heads, startX, startY, x, y)
  }

  draw({ canvas, axis, theme }: DrawContext): void {
    canvas.save()
    canvas.beginPath()
    canvas.rect(-CROSS - 1, this.box.top, axis.width + 2 * (CROSS + 1), this.box.height)
    canvas.clip()
    for (const { ink, lines, crowd, heads, quiet } of this.styles) {
      canvas.strokeStyle = ink
      canvas.lineWidth = 0.75
      canvas.globalAlpha = 0.7
      canvas.stroke(crowd)
      canvas.globalAlpha = 1
      canvas.lineWidth = 1.25
      canvas.setLineDash(quiet ? [4, 2] : [])
      canvas.stroke(lines)
      canvas.setLineDash([])
      canvas.fillStyle = ink
      canvas.fill(heads)
    }
    canvas.strokeStyle = theme.fail
    canvas.lineWidth = 1.6
    canvas.stroke(this.crosses)
    canvas.restore()
  }

  private pathsOf(ink: string, quiet: boolean): ColorPaths {
    // In forced colors, dashed and solid arrows have the same color.
    const known = this.styles.find((style) => style.ink === ink && style.quiet === quiet)
    if (known) return known
    const pens = { lines: this.newPath(), crowd: this.newPath(), heads: this.newPath(), ink, quiet }
    this.styles.push(pens)
    return pens
  }
}

function addHead(path: Path, startX: number, startY: number, x: number, y: number): void {
  const angle = Math.atan2(y - startY, x - startX)
  path.moveTo(x, y)
  for (const turn of [-0.38, 0.38]) path.lineTo(x - HEAD * Math.cos(angle + turn), y - HEAD * Math.sin(angle + turn))
  path.closePath()
}
