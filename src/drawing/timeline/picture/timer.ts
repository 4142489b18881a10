// Draws the lane of a timer. Sizes are in pixels.
//
//   ████████████┃████░░░░░░░░    the time used, an expiry, and the time left
//   ' ' ' × ×  ×                 resets and lost packets, or the request that it waits for (race.ts)

import { type Lane, type TimerMarks, tones } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import type { Axis } from '../axis/axis.ts'
import { LINE_HEIGHT } from '../labels.ts'
import type { Box } from '../layout.ts'
import { addCross, centerY, type DrawContext, snapToPixel } from '../marks/mark.ts'
import type { Placement } from '../overlay/overlay.ts'
import type { ToneStyle } from '../theme.ts'
import {
  type DrawLane,
  drawExpiry,
  drawHollowBar,
  fillBar,
  fillPaleBar,
  isInView,
  joinPlaces,
  reserveExpiry,
} from './bars.ts'
import { drawBounds } from './bounds.ts'
import { requestLoneCaption } from './captions.ts'
import { drawVerdicts } from './checks.ts'
import { barsOf, expiredOf, type PeriodBar, solidsOf } from './periodBars.ts'
import { drawRace } from './race.ts'
import { requestTimerLabels } from './timerLabels.ts'

/** Below a label, a bar has this height, and its red ticks stand out by this much. */
const THIN_HEIGHT = 6
const THIN_OVERHANG = 2
/** The periods of a timer that checks something are a line of this height. */
const CHECK_LINE_HEIGHT = 2
/** The center of the resets and losses is this far below the bar. */
const BELOW = 5
/** The red tick of an expiry is at least this high, so that it stands out of a grip on both sides. */
const MIN_TICK_HEIGHT = 30
/** The playhead's line keeps this far from such a tick. */
const TICK_CLEARANCE = 5
/** Ticks and crosses are at least this far apart. */
const MIN_DISTANCE = 6
/** Half the size of a cross. */
const CROSS = 2.25
/** How much of its color a pale period has. */
const PALE = { bar: 0.22, line: 0.4 }
/** In a nested picture, the kernel's lanes are often pale as a whole, and its color is weak in the dark theme. */
const PALE_KERNEL = { bar: 0.55, line: 1 }

const overhangOf = ({ height }: Box): number => Math.max(BELOW + 1, Math.ceil((MIN_TICK_HEIGHT - height) / 2))

/** The boxes around the red ticks of a lane, in which the playhead's line is interrupted. `x` is in plot pixels. */
export function clearancesOf({ timer }: Lane, box: Box, axis: Axis): Required<Placement>[] {
  if (!timer) return []
  const above = overhangOf(box) + TICK_CLEARANCE
  const instants = expiredOf(timer).map(({ endedAt }) => endedAt)
  return spacedOut({ axis }, instants).map((x) => ({
    x: x - TICK_CLEARANCE,
    y: box.top - above,
    width: 2 * TICK_CLEARANCE,
    height: box.height + 2 * above,
  }))
}

export const drawTimer: DrawLane = (paint, lane, laneBox, words, widthOf) => {
  const { states: box, race: raceBox } = laneBox
  const { timer, captions = [] } = lane
  if (!timer) return
  drawBounds(paint, lane, laneBox)
  const { canvas, theme } = paint
  const y = centerY(box)
  // A low lane has the request and its words in the place of the later marks.
  const until = timer.race && !raceBox?.hasName ? timer.race.from : Infinity
  drawResets(
    paint,
    timer.resets.filter(({ to }) => to <= until),
    box.top + box.height + BELOW,
  )
  if (until === Infinity) drawLosses(paint, timer, box.top + box.height + BELOW)
  if (timer.race && raceBox) drawRace(paint, timer.race, raceBox, words)
  const bars = barsOf(paint, lane, timer)
  if (bars.length === 0) {
    const at = lane.tracks[0].from.at(0)
    return requestLoneCaption(paint, words, { y, at, font: theme.quietFont, texts: captions, ink: theme.ink3 })
  }
  if (timer.checks) {
    // Its expiries are routine, so only the dots of its verdicts stand out.
    const paleBars = bars.map((bar): PeriodBar => ({ ...bar, isPale: true }))
    drawPeriods(paint, lane, timer, paleBars, { top: Math.round(y - CHECK_LINE_HEIGHT / 2), height: CHECK_LINE_HEIGHT })
    return drawVerdicts(paint, timer, box, words, widthOf)
  }

  const expired = expiredOf(timer)
  const ticks = [true, undefined].map((isPale) => {
    const instants = expired.filter((period) => period.isPale === isPale).map(({ endedAt }) => endedAt)
    return { isPale, bands: joinTicks(paint, instants) }
  })
  const isRaceCrossed = raceBox !== undefined && !raceBox.hasName
  for (const { from, to } of ticks.flatMap(({ bands }) => bands)) {
    reserveExpiry(words, from, box, to)
    if (isRaceCrossed) reserveExpiry(words, from, raceBox, to)
  }
  const hasLabelAbove = requestTimerLabels(paint, lane, timer, bars, laneBox, words, widthOf) === 'above'
  const thinHeight = Math.round(THIN_HEIGHT * theme.scale)
  const barBox = hasLabelAbove ? { top: box.top + box.height + THIN_OVERHANG - thinHeight, height: thinHeight } : box
  drawPeriods(paint, lane, timer, bars, barBox)
  const overhang = hasLabelAbove ? THIN_OVERHANG : overhangOf(box)
  // A tick keeps away from that label, and from the words at the edge of the lane above. A bar that has moved up
  // for its request is at the edge of its own lane.
  let highest = -Infinity
  if (hasLabelAbove) highest = laneBox.top + LINE_HEIGHT - 1
  else if (isRaceCrossed) highest = Math.min(laneBox.top - 1, box.top)
  else if (laneBox.isBelowWords) highest = laneBox.top - 1
  for (const { isPale, bands } of ticks) {
    canvas.globalAlpha = isPale ? PALE.line : 1
    for (const { from, to } of bands) {
      drawExpiry(paint, from, barBox, overhang, highest)
      if (to === from) continue
      fillBar(paint, { left: from, right: to }, barBox, { fill: theme.fail })
      drawExpiry(paint, to, barBox, overhang, highest)
    }
  }
}

/** Returns the ticks in view, in pixels. Those that are too close to tell apart become a red band between two ticks. */
function joinTicks({ axis }: DrawContext, instants: readonly number[]): Range[] {
  const places = instants.filter((at) => at >= axis.view.from && at <= axis.view.to).map((at) => axis.x(at))
  return joinPlaces(places, MIN_DISTANCE)
}

function drawPeriods(paint: DrawContext, lane: Lane, timer: TimerMarks, bars: readonly PeriodBar[], box: Box): void {
  const pale = lane.hasKey && timer.owner === 'kernel' ? PALE_KERNEL : PALE
  drawBars(paint, bars, box, paint.theme.looks[tones.indexOf(timer.owner)], pale)
  if (lane.hasKey || timer.checks) drawGaps(paint, bars, box)
  drawLateTimes(paint, timer.checks ? bars : bars.filter(({ isPale }) => !isPale), box)
}

function drawBars(paint: DrawContext, bars: readonly PeriodBar[], box: Box, look: ToneStyle, pale: typeof PALE): void {
  const last = bars[bars.length - 1]
  paint.canvas.globalAlpha = last.isPale ? pale.line : 1
  if (last.right > (last.used?.right ?? last.left)) drawHollowBar(paint, last, box, look)
  paint.canvas.globalAlpha = 1
  for (const solid of solidsOf(bars, true)) fillPaleBar(paint, solid, box, look, pale.bar)
  for (const solid of solidsOf(bars, false)) fillBar(paint, solid, box, look)
}

/** A gap tells a period from the one before it, if both are wide enough. */
function drawGaps({ canvas, theme }: DrawContext, bars: readonly PeriodBar[], { top, height }: Box): void {
  canvas.fillStyle = theme.card
  for (const [n, { left, right }] of bars.entries())
    if (n > 0 && Math.min(right - left, left - bars[n - 1].left) >= MIN_DISTANCE)
      canvas.fillRect(left - 1, top, 2, height)
}

/** A process can detect an expiry late. That time is gray, because it is no part of the limit. */
function drawLateTimes(paint: DrawContext, bars: readonly PeriodBar[], box: Box): void {
  const look = paint.theme.looks[tones.indexOf('pending')]
  for (const { limit: left, right, isCut } of bars)
    if (right - left >= MIN_DISTANCE) fillBar(paint, { left, right, isCut }, box, look)
}

/** The positions of the instants in view, without those that are too close to the one before. */
function spacedOut({ axis }: Pick<DrawContext, 'axis'>, instants: readonly number[]): number[] {
  const kept: number[] = []
  for (const at of instants)
    if (at >= axis.view.from && at <= axis.view.to && axis.x(at) - (kept.at(-1) ?? -Infinity) >= MIN_DISTANCE)
      kept.push(axis.x(at))
  return kept
}

/** Resets that are too close for ticks become a line. */
function drawResets(paint: DrawContext, resets: TimerMarks['resets'], y: number): void {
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
  canvas.strokeStyle = theme.ink3
  canvas.lineWidth = 1
  canvas.beginPath()
  for (const x of spacedOut(
    paint,
    periods.flatMap(({ losses = [] }) => losses),
  ))
    addCross(canvas, x + CROSS + 2, y + 1, CROSS)
  canvas.stroke()
}
