// Draws the lane of a timer. Sizes are in pixels.
//
//   ████████████┃████░░░░░░░░    the time used, an expiry, and the time left
//   ' ' ' × ×  ×                 resets and lost packets

import { type TimerMarks, tones } from '../../../base/core/lanes/lane.ts'
import { LABEL_RANK } from '../labels.ts'
import { addCross, centerY, type DrawContext, labelOf, snapToPixel } from '../marks/mark.ts'
import {
  barEdgesOf,
  type DrawLane,
  drawExpiry,
  drawHollowBar,
  type Edges,
  fillBar,
  isInView,
  joinEdges,
} from './bars.ts'
import { INSET, type Place, placesBeside, requestCaption, requestLoneCaption } from './captions.ts'

/** A label keeps this far from the end of a timer, where its grip can be. */
const GRIP_GAP = 16
/** The center of the resets and losses is this far below the bar. */
const BELOW = 5
/** Ticks and crosses are at least this far apart. */
const MIN_DISTANCE = 6
/** Half the size of a cross. */
const CROSS = 2.25

export const drawTimer: DrawLane = (paint, lane, { states: box }, words, widthOf) => {
  const {
    timer,
    captions = [],
    tracks: [track],
  } = lane
  if (!timer) return
  const { axis, theme } = paint
  const [y, look] = [centerY(box), theme.looks[tones.indexOf(timer.owner)]]
  drawResets(paint, timer, box.top + box.height + BELOW)
  drawLosses(paint, timer, box.top + box.height + BELOW)
  const shown = timer.periods.flatMap((period, i) => {
    const [whole, used] = [track.to[i], period.endedAt].map((to) => ({ from: period.armedAt, to }))
    if (!isInView(paint, whole)) return []
    const solid = isInView(paint, used) ? barEdgesOf(paint, used) : undefined
    return {
      period,
      bar: barEdgesOf(paint, whole),
      solid,
      isCut: whole.to > axis.view.to,
      text: labelOf(lane, track, i),
    }
  })
  const last = shown.at(-1)
  if (!last)
    return requestLoneCaption(paint, words, {
      y,
      font: theme.quietFont,
      texts: captions,
      ink: theme.ink3,
      at: track.from.at(0),
    })

  const hollow = { left: last.solid?.right ?? last.bar.left, right: last.bar.right }
  if (hollow.right > hollow.left) drawHollowBar(paint, last.bar, box, look)
  // Periods that are too small to tell apart overlap, and become one bar.
  const used = joinEdges(
    shown.flatMap(({ solid }) => solid ?? []),
    -0.5,
  )
  for (const solid of used) fillBar(paint, solid, box, look)
  // A process can detect an expiry late. That time is no part of the limit.
  for (const { period, bar } of shown) {
    const late = { left: Math.max(axis.x(period.deadline), 0), right: bar.right }
    if (late.right - late.left >= MIN_DISTANCE) fillBar(paint, late, box, theme.looks[tones.indexOf('pending')])
  }
  const expires = last.period.end === 'expired' && !timer.isInterval
  const expiries = expires ? shown.map(({ period }) => period.endedAt) : []
  for (const x of spacedOut(paint, expiries)) drawExpiry(paint, words, x, box, BELOW)

  const [font, ink] = expires ? [theme.strongFont, theme.ink] : [theme.quietFont, theme.ink2]
  const within = ({ left, right }: Edges, color: string, gap = GRIP_GAP): Place => ({
    from: left + INSET,
    to: right - gap,
    align: 'end',
    ink: color,
  })
  const hasRoom = ({ bar, text }: typeof last): boolean =>
    text !== '' && widthOf(text, font) + 2 * GRIP_GAP < bar.right - bar.left
  if (expires && shown.length > 1 && shown.every(hasRoom)) {
    for (const { bar, text } of shown)
      words.request(font, [{ ...within(bar, theme.barInk), y, rank: LABEL_RANK.inside, texts: [text], slides: true }])
    return
  }
  const gap = last.isCut ? INSET : GRIP_GAP
  const [after, ...beside] = placesBeside(
    paint,
    joinEdges(
      shown.map(({ bar }) => bar),
      GRIP_GAP,
    ),
    ink,
    GRIP_GAP,
  )
  const solids = used.map((solid) => within(solid, theme.barInk, gap))
  requestCaption(paint, words, {
    y,
    font,
    left: shown[0].bar.left,
    texts: last.isCut ? captions.map((text) => `${text} ›`) : captions,
    places: [after, within(hollow, ink, gap), ...solids.reverse(), ...beside],
  })
}

/** The positions of the instants in view, without those that are too close to the one before. */
function spacedOut({ axis }: DrawContext, instants: readonly number[]): number[] {
  const kept: number[] = []
  for (const at of instants)
    if (at >= axis.view.from && at <= axis.view.to && axis.x(at) - (kept.at(-1) ?? -Infinity) >= MIN_DISTANCE)
      kept.push(axis.x(at))
  return kept
}

/** Resets that are too close for ticks become a line. */
function drawResets(paint: DrawContext, { resets }: TimerMarks, y: number): void {
  const { canvas, axis, theme } = paint
  const instants: number[] = []
  canvas.fillStyle = theme.line
  for (const { from, to, every } of resets.filter((stretch) => isInView(paint, stretch))) {
    const step = (to - from) / Math.max(Math.round((to - from) / every), 1)
    const [start, end] = [Math.max(from, axis.view.from), Math.min(to, axis.view.to)]
    const width = axis.x(end) - axis.x(start)
    if (start === end) instants.push(start)
    else if (width * step < MIN_DISTANCE * (end - start)) canvas.fillRect(axis.x(start), y - 2, width, 2)
    else for (let n = Math.floor((to - start) / step); n >= 0 && to - n * step <= end; n--) instants.push(to - n * step)
  }
  canvas.fillStyle = theme.ink3
  for (const x of spacedOut(paint, instants)) canvas.fillRect(snapToPixel(paint, x), y - 3, 1, 5)
}

function drawLosses(paint: DrawContext, { periods }: TimerMarks, y: number): void {
  const { canvas, theme } = paint
  canvas.strokeStyle = theme.fail
  canvas.lineWidth = 1.4
  canvas.beginPath()
  for (const x of spacedOut(
    paint,
    periods.flatMap(({ losses = [] }) => losses),
  ))
    addCross(canvas, x + CROSS + 2, y + 1, CROSS)
  canvas.stroke()
}
