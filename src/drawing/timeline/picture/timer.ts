// Draws the lane of a timer. Sizes are in pixels.
//
//   ████████████┃████░░░░░░░░    the time used, an expiry, and the time left
//   ' ' ' × ×  ×                 resets and lost packets

import { type Lane, type TimerMarks, tones } from '../../../base/core/lanes/lane.ts'
import { LABEL_RANK, type LabelPlacer } from '../labels.ts'
import type { Box } from '../layout.ts'
import { addCross, centerY, type DrawContext, labelOf, snapToPixel } from '../marks/mark.ts'
import type { ToneStyle } from '../theme.ts'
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

/** A period in view. `used` is absent if that part is not. `limit` is where its deadline is, or its end if that is earlier. */
type Bar = Edges & { readonly used: Edges | undefined; readonly limit: number; readonly text: string }

export const drawTimer: DrawLane = (paint, lane, { states: box }, words, widthOf) => {
  const { timer, captions = [] } = lane
  if (!timer) return
  const { axis, theme } = paint
  const [y, { from, to }] = [centerY(box), lane.tracks[0]]
  drawResets(paint, timer, box.top + box.height + BELOW)
  drawLosses(paint, timer, box.top + box.height + BELOW)
  const bars = barsOf(paint, lane, timer)
  if (bars.length === 0)
    return requestLoneCaption(paint, words, {
      y,
      font: theme.quietFont,
      texts: captions,
      ink: theme.ink3,
      at: from.at(0),
    })

  const { hollow, solids } = drawBars(paint, bars, box, theme.looks[tones.indexOf(timer.owner)])
  drawLateTimes(paint, bars, box, words)
  const expires = timer.periods[0].end === 'expired' && !timer.isInterval
  const expiries = expires ? timer.periods.flatMap(({ end, endedAt }) => (end === 'expired' ? endedAt : [])) : []
  for (const x of spacedOut(paint, expiries)) drawExpiry(paint, words, x, box, BELOW)

  const [font, ink] = expires ? [theme.strongFont, theme.ink] : [theme.quietFont, theme.ink2]
  const hasRoom = ({ left, limit, text }: Bar): boolean =>
    text !== '' && widthOf(text, font) + 2 * GRIP_GAP < limit - left
  if (expiries.length === timer.periods.length && bars.length > 1 && bars.every(hasRoom)) {
    for (const { left, limit, text } of bars)
      words.request(font, [
        { ...within({ left, right: limit }, theme.barInk), y, rank: LABEL_RANK.inside, texts: [text] },
      ])
    return
  }
  const goesOn = to[to.length - 1] > axis.view.to
  const [after, ...beside] = placesBeside(paint, joinEdges(bars, GRIP_GAP), ink, GRIP_GAP)
  const inside = [within(hollow, ink, goesOn ? INSET : GRIP_GAP), ...solids.map((solid) => within(solid, theme.barInk))]
  const texts = goesOn ? captions.map((text) => `${text} ›`) : captions
  requestCaption(paint, words, { y, font, texts, left: bars[0].left, places: [after, ...inside, ...beside.reverse()] })
}

const within = ({ left, right }: Edges, ink: string, gap = GRIP_GAP): Place => ({
  from: left + INSET,
  to: right - gap,
  align: 'end',
  ink,
  slides: true,
})

function barsOf(paint: DrawContext, lane: Lane, { periods }: TimerMarks): Bar[] {
  const [track] = lane.tracks
  return periods.flatMap(({ armedAt: from, endedAt, deadline }, i) => {
    const whole = { from, to: track.to[i] }
    const used = { from, to: endedAt }
    if (!isInView(paint, whole)) return []
    const { left, right, isCut } = barEdgesOf(paint, whole)
    return {
      left,
      right,
      isCut,
      used: isInView(paint, used) ? barEdgesOf(paint, used) : undefined,
      limit: deadline < endedAt ? Math.min(Math.max(paint.axis.x(deadline), left), right) : right,
      text: labelOf(lane, track, i),
    }
  })
}

/** Periods that are too small to tell apart overlap, and become one solid bar. */
function drawBars(
  paint: DrawContext,
  bars: readonly Bar[],
  box: Box,
  look: ToneStyle,
): { hollow: Edges; solids: Edges[] } {
  const last = bars[bars.length - 1]
  const hollow = { left: last.used?.right ?? last.left, right: last.right }
  if (hollow.right > hollow.left) drawHollowBar(paint, last, box, look)
  const solids = joinEdges(
    bars.flatMap(({ used }) => used ?? []),
    -0.5,
  )
  for (const solid of solids) fillBar(paint, solid, box, look)
  return { hollow, solids }
}

/** A process can detect an expiry late. That time is gray, because it is no part of the limit. */
function drawLateTimes(paint: DrawContext, bars: readonly Bar[], box: Box, words: LabelPlacer): void {
  const { looks, quietFont, barInk } = paint.theme
  for (const { limit: left, right, isCut } of bars) {
    if (right - left < MIN_DISTANCE) continue
    fillBar(paint, { left, right, isCut }, box, looks[tones.indexOf('pending')])
    const place = { ...within({ left, right }, barInk, INSET), y: centerY(box), rank: LABEL_RANK.beside }
    if (bars.length > 1 && right - left > 2 * GRIP_GAP)
      words.request(quietFont, [{ ...place, texts: ['detected late', 'late'] }])
  }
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
  canvas.fillStyle = theme.looks[tones.indexOf('setting')].strong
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
