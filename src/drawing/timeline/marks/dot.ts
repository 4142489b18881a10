// Draws a dot at an instant, such as when a timer fired.

import type { Label } from '../../../base/core/lanes/label.ts'
import { type Track, tones } from '../../../base/core/lanes/lane.ts'
import type { CanvasApi } from '../canvasApi.ts'
import { LABEL_RANK, type LabelSlot, labelFormsOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import type { Theme } from '../theme.ts'
import { centerY, type DrawContext, type DrawMark, edgesOf, type LabelRows, labelOf } from './mark.ts'
import { forEachVisibleMark, isDense, topPriorityTone } from './visibleMarks.ts'

const RADIUS = 4
/** A ring in the background color separates a dot from the marks behind it. */
const RING = 1.25
/** A dot closer than this to the previous dot of the same tone is skipped. */
const MIN_DISTANCE = 3
/** The distance from the center of a dot to its label. */
const INSET = RADIUS + 7
/** The radius for routine events. */
const SMALL_RADIUS = 3
const HEALTHY = tones.indexOf('healthy')
const PLAIN = tones.indexOf('plain')
const SETTING = tones.indexOf('setting')
const CHANGING = tones.indexOf('changing')
const COLLATERAL = tones.indexOf('collateral')

export const drawDots: DrawMark = (paint, lane, track, box, labels) => {
  if (isDense(track, paint.axis)) drawDense(paint, track, box)
  else drawIndividually(paint, lane, track, box, labels)
}

/** Fills the pixel columns that contain a dot. Used when there are too many dots to draw. */
function drawDense({ canvas, axis, theme, piles }: DrawContext, track: Track, box: Box): void {
  const add = (x: number, tone: number) => piles.add(x, theme.looks[tone].strong)
  piles.begin(axis.columns.length - 1)
  forEachVisibleMark(track, axis, {
    one: (i) => add(Math.floor(axis.x(track.from[i])), track.tone[i]),
    pile: (first, end, x) => add(x, topPriorityTone(track, first, end)),
  })
  piles.draw(canvas, { top: box.top + box.height - RADIUS, height: RADIUS })
}

const drawIndividually: DrawMark = (paint, lane, track, box, { words, rows, merged }) => {
  const y = centerY(box)
  const dots = new Map<number, number[]>()
  // The dots of the summary lane are results, so their labels stand out.
  const font = lane.role === 'summary' ? paint.theme.strongFont : paint.theme.quietFont
  let said = -1
  const add = (x: number, tone: number) => {
    const like = dots.get(tone) ?? []
    dots.set(tone, like)
    if (x - (like.at(-1) ?? Number.NEGATIVE_INFINITY) < MIN_DISTANCE) return
    like.push(x)
    words.keepClear(y, x - RADIUS, x + RADIUS)
  }
  const addLabeled = (i: number) => {
    const isRepeated = track.label[i + 1] === track.label[i]
    if (isRepeated && merged.some(({ from, to }) => track.from[i] >= from && track.from[i + 1] <= to)) return
    const tone = track.tone[i]
    const [x] = edgesOf(paint, track, i)
    add(x, tone)
    // A routine event that repeats is labeled once.
    const again = tone === PLAIN && track.label[i] === said
    if (tone === PLAIN) said = track.label[i]
    if (again) return
    const staysLeft = isFollowedClosely(paint, track, i) && labelOf(lane, track, i + 1).name !== ''
    const dot = { x, tone, label: labelOf(lane, track, i), staysLeft }
    words.request(paint.theme.quietFont, slotsOf(paint, rows, dot, font))
  }
  forEachVisibleMark(track, paint.axis, {
    one: addLabeled,
    // The last of the most important dots represents its pixel column.
    pile: (first, end) => addLabeled(track.tone.lastIndexOf(topPriorityTone(track, first, end), end - 1)),
  })
  for (const [tone, xs] of dots) fillDots(paint, xs, y, tone)
}

/** Draws all dots of one tone as one path. A canvas call costs more than an arc. */
function fillDots({ canvas, theme }: DrawContext, xs: readonly number[], y: number, tone: number): void {
  const size = tone === PLAIN ? SMALL_RADIUS : RADIUS
  const add = shapeOf(tone)
  for (const [radius, color] of [
    [size + RING, theme.card],
    [size, theme.looks[tone].strong],
  ] as const) {
    canvas.fillStyle = color
    canvas.beginPath()
    for (const x of xs) add(canvas, x, y, radius)
    canvas.fill()
  }
}

type Shape = (canvas: CanvasApi, x: number, y: number, radius: number) => void

/** A timer that fired is a circle. A side effect of it is a diamond. */
const shapeOf = (tone: number): Shape => (tone === COLLATERAL ? addDiamond : addCircle)

const addCircle: Shape = (canvas, x, y, radius) => {
  canvas.moveTo(x + radius, y)
  canvas.arc(x, y, radius, 0, 2 * Math.PI)
}

const addDiamond: Shape = (canvas, x, y, radius) => {
  const reach = radius * 1.35
  canvas.moveTo(x + reach, y)
  canvas.lineTo(x, y + reach)
  canvas.lineTo(x - reach, y)
  canvas.lineTo(x, y - reach)
  canvas.closePath()
}

function colorOf({ good, act, ink2, fail }: Theme, tone: number): string {
  if (tone === PLAIN || tone === CHANGING) return ink2
  if (tone === HEALTHY) return good
  return tone === SETTING ? act : fail
}

/** Whether the next dot is close and has another label. That label needs the right side, to keep both in time order. */
const isFollowedClosely = ({ axis }: DrawContext, { from, label }: Track, i: number): boolean =>
  i + 1 < from.length && label[i + 1] !== label[i] && axis.x(from[i + 1]) - axis.x(from[i]) < INSET

type LabeledDot = { readonly x: number; readonly tone: number; readonly label: Label; readonly staysLeft: boolean }

/** The label positions of a dot: next to it if the state row is empty there, or in the label row on either side. */
function slotsOf(
  { axis, theme }: DrawContext,
  rows: LabelRows,
  { x, tone, label, staysLeft }: LabeledDot,
  font: string,
): LabelSlot[] {
  const common = { rank: LABEL_RANK.moment, ink: colorOf(theme, tone), texts: labelFormsOf(label), over: true }
  const right = { ...common, from: x + INSET, to: axis.width, align: 'start' } as const
  const left = { ...common, from: 0, to: x - INSET, align: 'end' } as const
  const { span, words } = rows
  const sides = staysLeft ? [left] : [right, left]
  const below = words === undefined ? [] : sides.map((side) => ({ ...side, y: words }))
  const beside = { ...right, y: span, onGround: true }
  return [{ ...beside, font }, beside, ...below, { ...left, y: span, onGround: true }]
}
