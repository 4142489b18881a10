// Draws the lane of a timer. Sizes are in pixels.
//
//   ████████████┃████░░░░░░░░    the time used, an expiry, and the time left
//   ' ' ' × ×  ×                 resets and lost packets, or the request that it waits for (race.ts)

import { type Lane, type TimerMarks, tones } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import { LABEL_RANK, type LabelPlacer, type WidthOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { addCross, centerY, type DrawContext, snapToPixel } from '../marks/mark.ts'
import type { Placement } from '../overlay/overlay.ts'
import type { ToneStyle } from '../theme.ts'
import {
  barEdgesOf,
  type DrawLane,
  drawExpiry,
  drawHollowBar,
  type Edges,
  fillBar,
  fillPaleBar,
  isInView,
  joinEdges,
} from './bars.ts'
import { drawBounds } from './bounds.ts'
import { type CaptionPlace, INSET, placesBeside, requestCaption, requestLoneCaption } from './captions.ts'
import { drawVerdicts } from './checks.ts'
import { drawRace } from './race.ts'

/** A label keeps this far from the end of a timer, where its grip can be. */
const GRIP_GAP = 16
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

/** A period in view. `used` is absent if that part is not. `limit` is where its deadline is, or its end if that is earlier. */
type Bar = Edges & {
  readonly used: Edges | undefined
  readonly limit: number
  readonly labels: readonly string[]
  readonly captions: readonly string[] | undefined
  readonly isPale: boolean
  /** The lane has more after the end of the axis. */
  readonly goesOn: boolean
}

const expiredOf = ({ isInterval, periods }: TimerMarks): TimerMarks['periods'] =>
  isInterval ? [] : periods.filter(({ end }) => end === 'expired')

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
  const pale = lane.hasKey && timer.owner === 'kernel' ? PALE_KERNEL : PALE
  drawBars(paint, bars, box, theme.looks[tones.indexOf(timer.owner)], pale)
  if (lane.hasKey || timer.checks) drawGaps(paint, bars, box)
  drawLateTimes(paint, timer.checks ? bars : bars.filter(({ isPale }) => !isPale), box, words)
  if (timer.checks) return drawVerdicts(paint, timer, box, words, widthOf)
  const expired = expiredOf(timer)
  for (const isPale of [true, undefined]) {
    const instants = expired.flatMap((period) => (period.isPale === isPale ? period.endedAt : []))
    canvas.globalAlpha = isPale ? PALE.line : 1
    for (const x of spacedOut(paint, instants)) drawExpiry(paint, words, x, box, overhangOf(box))
  }
  const isBold = expired.some(({ isPale }) => !isPale)
  const label = { y, isBold, texts: captions, avoidsLines: lane.hasKey }
  const last = bars[bars.length - 1]
  if (requestPeriodCaptions(paint, words, bars, y, widthOf)) return
  // The label of the lane has the count and the error. The label of each bar has its own limit and node.
  const differ = new Set(bars.map(({ labels }) => labels[0])).size > 1
  const isPlain = !lane.hasKey && expired.length === timer.periods.length && !expired.at(-1)?.outcome
  const isOneOfSeveral = isPlain && bars.length === 1 && expired.length > 1 && last.labels.length > 0
  if (isOneOfSeveral) requestLabel(paint, words, bars, { ...label, texts: last.labels })
  else if (!(differ && isPlain && requestEachLabel(paint, words, bars, y, widthOf)))
    requestLabel(paint, words, bars, label)
}

/** Gives each bar its own caption, if the periods have those and one of the earlier bars has room for it. */
function requestPeriodCaptions(
  paint: DrawContext,
  words: LabelPlacer,
  bars: readonly Bar[],
  y: number,
  widthOf: WidthOf,
): boolean {
  const { strongFont, barInk } = paint.theme
  const [earlier, last] = [bars.slice(0, -1), bars[bars.length - 1]]
  const fits = ({ left, limit, captions }: Bar): boolean =>
    captions?.some((text) => widthOf(text, strongFont) + 2 * GRIP_GAP < limit - left) === true
  if (!last.captions || !earlier.some(fits)) return false
  const [longest] = last.captions
  const isInside = last.used !== undefined && widthOf(longest, strongFont) + 2 * GRIP_GAP < last.used.right - last.left
  const end = isInside ? last.right : Infinity
  // A caption without room would cover the expiry of the bar before.
  const forms = last.captions.filter(
    (text) => last.left + widthOf(`${text} ›`, strongFont) + 2 * INSET <= paint.axis.width,
  )
  if (forms.length > 0) requestLabel(paint, words, [last], { y, isBold: true, texts: forms, start: last.left, end })
  for (const { left, limit, captions: texts = [] } of earlier)
    words.request(strongFont, [{ ...within({ left, right: limit }, barInk), y, rank: LABEL_RANK.inside, texts }])
  return true
}

/** Labels each bar, if all have room for that. */
function requestEachLabel(
  { theme }: DrawContext,
  words: LabelPlacer,
  bars: readonly Bar[],
  y: number,
  widthOf: WidthOf,
): boolean {
  const hasRoom = ({ left, limit, labels }: Bar): boolean =>
    widthOf(labels[0], theme.strongFont) + 2 * GRIP_GAP < limit - left
  if (!bars.every(hasRoom)) return false
  for (const { left, limit, labels, isPale } of bars)
    words.request(isPale ? theme.quietFont : theme.strongFont, [
      {
        ...within({ left, right: limit }, isPale ? theme.ink2 : theme.barInk),
        y,
        rank: LABEL_RANK.inside,
        texts: labels,
      },
    ])
  return true
}

/** The label stays between `start` and `end`. */
type Label = {
  y: number
  isBold: boolean
  texts: readonly string[]
  start?: number
  end?: number
  avoidsLines?: boolean | undefined
}

/** One label for several bars. */
function requestLabel(paint: DrawContext, words: LabelPlacer, bars: readonly Bar[], label: Label): void {
  const { y, isBold, texts, start = 0, end = Infinity } = label
  const { theme } = paint
  const last = bars.at(-1)
  if (!last) return
  const [font, ink] = isBold ? [theme.strongFont, theme.ink] : [theme.quietFont, last.isPale ? theme.ink3 : theme.ink2]
  const [after, ...beside] = placesBeside(paint, joinEdges(bars, GRIP_GAP), ink, GRIP_GAP)
  const places = [
    after,
    within({ left: last.used?.right ?? last.left, right: last.right }, ink, last.goesOn ? INSET : GRIP_GAP),
    ...solidsOf(bars, false).map((solid) => within(solid, theme.barInk)),
    ...solidsOf(bars, true).map((solid) => within(solid, theme.ink2)),
    ...beside.reverse(),
  ].map((place) => ({ ...place, from: Math.max(place.from, start), to: Math.min(place.to, end) }))
  const forms = last.goesOn && end === Infinity ? texts.map((text) => `${text} ›`) : texts
  requestCaption(paint, words, { y, font, places, texts: forms, left: bars[0].left, avoidsLines: label.avoidsLines })
}

const within = ({ left, right }: Edges, ink: string, gap = GRIP_GAP): CaptionPlace => ({
  from: left + INSET,
  to: right - gap,
  align: 'end',
  ink,
  slides: true,
})

function barsOf(paint: DrawContext, lane: Lane, { periods, periodLabels, periodCaptions }: TimerMarks): Bar[] {
  const [track] = lane.tracks
  return periods.flatMap(({ armedAt: from, endedAt, deadline, isPale = false }, i) => {
    const whole = { from, to: track.to[i] }
    const used = { from, to: endedAt }
    if (!isInView(paint, whole)) return []
    const { left, right, isCut } = barEdgesOf(paint, whole)
    return {
      left,
      right,
      isCut,
      isPale,
      goesOn: track.to[track.to.length - 1] > paint.axis.view.to,
      used: isInView(paint, used) ? barEdgesOf(paint, used) : undefined,
      limit: deadline < endedAt ? Math.min(Math.max(paint.axis.x(deadline), left), right) : right,
      labels: periodLabels[i] ?? [],
      captions: periodCaptions?.[i],
    }
  })
}

/** Periods that are too small to tell apart overlap, and become one solid bar. */
const solidsOf = (bars: readonly Bar[], arePale: boolean): Edges[] =>
  joinEdges(
    bars.flatMap(({ used, isPale }) => (used && isPale === arePale ? used : [])).sort((a, b) => a.left - b.left),
    -0.5,
  )

function drawBars(paint: DrawContext, bars: readonly Bar[], box: Box, look: ToneStyle, pale: typeof PALE): void {
  const last = bars[bars.length - 1]
  paint.canvas.globalAlpha = last.isPale ? pale.line : 1
  if (last.right > (last.used?.right ?? last.left)) drawHollowBar(paint, last, box, look)
  paint.canvas.globalAlpha = 1
  for (const solid of solidsOf(bars, true)) fillPaleBar(paint, solid, box, look, pale.bar)
  for (const solid of solidsOf(bars, false)) fillBar(paint, solid, box, look)
}

/** A gap tells a period from the one before it, if both are wide enough. */
function drawGaps({ canvas, theme }: DrawContext, bars: readonly Bar[], { top, height }: Box): void {
  canvas.fillStyle = theme.card
  for (const [n, { left, right }] of bars.entries())
    if (n > 0 && Math.min(right - left, left - bars[n - 1].left) >= MIN_DISTANCE)
      canvas.fillRect(left - 1, top, 2, height)
}

/** A process can detect an expiry late. That time is gray, because it is no part of the limit. */
function drawLateTimes(paint: DrawContext, bars: readonly Bar[], box: Box, words: LabelPlacer): void {
  const { looks, quietFont, barInk } = paint.theme
  for (const { limit: left, right, isCut } of bars) {
    if (right - left < MIN_DISTANCE) continue
    fillBar(paint, { left, right, isCut }, box, looks[tones.indexOf('pending')])
    const place = { ...within({ left, right }, barInk, INSET), y: centerY(box), rank: LABEL_RANK.beside }
    if (bars.length > 1 && right - left > 2 * GRIP_GAP)
      words.request(quietFont, [{ ...place, texts: ['noticed late', 'late'] }])
  }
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
