// Draws what a timer checks, and its verdict at each expiry (base/core/timerChecks.ts). Sizes are in pixels.

import { type CheckVerdict, type TimerMarks, type Tone, tones } from '../../../base/core/lanes/lane.ts'
import { joinRanges } from '../../../base/core/range.ts'
import { formatTimes } from '../../../base/core/text/grammar.ts'
import { LABEL_RANK, type LabelPlacer, LINE_HEIGHT, type WidthOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { centerY, type DrawContext, snapToPixel } from '../marks/mark.ts'
import { forEachVisibleMark } from '../marks/visibleMarks.ts'
import type { Theme } from '../theme.ts'
import { barEdgesOf, type DrawLane, isInView } from './bars.ts'
import { requestLoneCaption } from './captions.ts'

const DOT_RADIUS = 4.5
/** A ring in the color of the background separates a dot from the bar or the line below it. */
const RING = 1.5
/** The center of a verdict is this far below the bar. */
const VERDICT_OFFSET = 9
/** The least space between two verdicts. */
const VERDICT_GAP = 10

/** Draws the lane of the events that a timer checks: a dot for each, and a labeled line for each notable gap. */
export const drawCheckedEvents: DrawLane = (paint, lane, { states: box, top, height }, words, widthOf) => {
  const { canvas, axis, theme } = paint
  const { tracks, captions = [], gaps = [] } = lane
  const [track] = tracks
  const y = centerY(box)
  const font = theme.quietFont
  if (track.from.length === 0 && gaps.length === 0) {
    const middle = Math.max(top + height / 2, y - 2 * DOT_RADIUS)
    return requestLoneCaption(paint, words, { y: middle, font, texts: captions, ink: theme.ink3, at: undefined })
  }

  canvas.fillStyle = theme.line2
  canvas.fillRect(0, snapToPixel(paint, y), axis.width, 1)
  for (const gap of gaps.filter((each) => isInView(paint, each))) {
    const { left, right } = barEdgesOf(paint, gap)
    const texts = gap.texts.filter((text) => widthOf(text, font) <= right - left)
    if (texts.length === 0) continue
    canvas.fillStyle = theme.ink2
    canvas.fillRect(left, snapToPixel(paint, y), right - left, 1)
    const above = y - DOT_RADIUS - (LINE_HEIGHT * theme.scale) / 2
    const slot = { y: above, from: left, to: right, align: 'middle', rank: LABEL_RANK.inside, ink: theme.ink2 } as const
    words.request(font, [{ ...slot, texts }])
  }
  const places: number[] = []
  forEachVisibleMark(track, axis, {
    one: (i) => places.push(axis.x(track.from[i])),
    pile: (_first, _end, x) => places.push(x),
  })
  drawDots(paint, places, y, theme.good)
}

/** Expiries in a row that have the same verdict. `places` has the position of each. */
type Streak = { readonly verdict: CheckVerdict; readonly places: number[] }

/** Draws a dot where the node acts, and requests the verdicts below the bar. Those of an action get their room first. */
export function drawVerdicts(
  paint: DrawContext,
  { periods }: TimerMarks,
  box: Box,
  words: LabelPlacer,
  widthOf: WidthOf,
): void {
  const { axis, theme } = paint
  const streaks = streaksOf(paint, periods)
  const y = box.top + box.height + VERDICT_OFFSET * theme.scale
  for (const isAction of [true, false]) {
    let takenUntil = -Infinity
    for (const streak of streaks.filter(({ verdict }) => Boolean(verdict.tone) === isAction)) {
      const { tone } = streak.verdict
      const ink = inkOf(theme, tone)
      const font = tone ? theme.smallFont : theme.quietFont
      if (tone) drawDots(paint, streak.places, centerY(box), ink)
      for (const { x, texts } of labelsOf(streak, (text) => widthOf(text, font))) {
        const slots = texts.map((text) => {
          const width = widthOf(text, font)
          const from = Math.floor(Math.max(Math.min(x - width / 2, axis.width - width), 0))
          const to = Math.min(from + width + 1, axis.width)
          return { y, from, to, align: 'start', rank: LABEL_RANK.inside, ink, texts: [text] } as const
        })
        const shortest = slots[slots.length - 1]
        if (shortest.from < takenUntil) continue
        takenUntil = shortest.to
        words.request(font, slots)
      }
    }
  }
}

/** Returns the color of a verdict. The violet of a leader's bar is too dark for a text in the dark theme. */
function inkOf(theme: Theme, tone: Tone | undefined): string {
  if (!tone) return theme.ink3
  return tone === 'leads' ? theme.leads : theme.looks[tones.indexOf(tone)].strong
}

function streaksOf({ axis }: DrawContext, periods: TimerMarks['periods']): Streak[] {
  const streaks: Streak[] = []
  let streak: Streak | undefined
  for (const { verdict, endedAt } of periods) {
    if (verdict?.texts[0] !== streak?.verdict.texts[0]) streak = undefined
    if (!verdict || endedAt < axis.view.from || endedAt > axis.view.to) continue
    if (!streak) {
      streak = { verdict, places: [] }
      streaks.push(streak)
    }
    streak.places.push(axis.x(endedAt))
  }
  return streaks
}

/** Returns a label for each expiry of a streak, or one with their number if they are too close for that. */
function labelsOf({ verdict, places }: Streak, widthOf: (text: string) => number): { x: number; texts: string[] }[] {
  const [first, last] = [places[0], places[places.length - 1]]
  const distance = places.length > 1 ? (last - first) / (places.length - 1) : Infinity
  const fitting = verdict.texts.filter((text) => widthOf(text) + VERDICT_GAP <= distance)
  if (fitting.length === verdict.texts.length) return places.map((x) => ({ x, texts: fitting }))
  const counted = verdict.texts.map((text) => `${text} ${formatTimes(places.length)}`)
  return [{ x: (first + last) / 2, texts: [...counted, ...verdict.texts.slice(-1)] }]
}

/** Draws a dot at each place. Dots that are too close to tell apart become a band. */
function drawDots({ canvas, theme }: DrawContext, places: readonly number[], y: number, color: string): void {
  const dots = joinRanges(
    places.map((x) => ({ from: x, to: x })),
    DOT_RADIUS,
  )
  for (const [radius, fill] of [
    [DOT_RADIUS + RING, theme.card],
    [DOT_RADIUS, color],
  ] as const) {
    canvas.fillStyle = fill
    canvas.beginPath()
    for (const { from, to } of dots)
      canvas.roundRect(from - radius, y - radius, to - from + 2 * radius, 2 * radius, radius)
    canvas.fill()
  }
}
