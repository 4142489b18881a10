// Draws what a timer checks, and its verdicts (base/core/timerChecks.ts). Sizes are in pixels.

import { lowerBound } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { type CheckVerdict, type TimerMarks, type Tone, tones } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import { formatTimes } from '../../../base/core/text/grammar.ts'
import { LABEL_RANK, type LabelPlacer, type LabelSlot, LINE_HEIGHT, type WidthOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { centerY, type DrawContext, snapToPixel } from '../marks/mark.ts'
import { forEachVisibleMark } from '../marks/visibleMarks.ts'
import type { Theme } from '../theme.ts'
import { barEdgesOf, type DrawLane, isInView, joinPlaces } from './bars.ts'
import { requestLoneCaption } from './captions.ts'

const DOT_RADIUS = 4.5
/** A ring in the color of the background separates a dot from the bar or the line below it. */
const RING = 1.5
/** The centers of dots are at least this far apart. Closer ones become a band. */
const MIN_DOT_DISTANCE = 3 * DOT_RADIUS
/** Nobody counts a row of more dots than this. If each has less room than that, they become a band too. */
const MAX_DOTS = 12
const ROOM_PER_DOT = 48
/** The space between the center of a dot and its verdict. */
const VERDICT_OFFSET = 14
/** The least space between two verdicts, which includes the dot between them. */
const VERDICT_GAP = 2 * VERDICT_OFFSET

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
  for (const band of joinPlaces(places, MIN_DOT_DISTANCE)) drawBand(paint, band, y, theme.good)
}

/** Expiries in a row that have the same verdict. `places` has the position of each. */
type Streak = { readonly verdict: CheckVerdict; readonly places: number[] }

/** Draws a dot at each expiry that is not routine, and requests its verdict beside it. Those of an action come first. */
export function drawVerdicts(
  paint: DrawContext,
  { periods }: TimerMarks,
  box: Box,
  words: LabelPlacer,
  widthOf: WidthOf,
): void {
  const { axis, theme } = paint
  const y = centerY(box)
  const streaks = streaksOf(paint, periods)
  const allPlaces = streaks.flatMap(({ places }) => places)
  const isLongRow = allPlaces.length > Math.max(MAX_DOTS, axis.width / ROOM_PER_DOT)
  const bands = joinPlaces(allPlaces, isLongRow ? 2 * ROOM_PER_DOT : MIN_DOT_DISTANCE)
  const isDense = bands.length < allPlaces.length
  // Where verdicts share a band, their streaks cannot be seen. So each verdict has one label, with its count in view.
  const labeledStreaks = isDense ? joinByVerdict(streaks) : streaks
  const actions = labeledStreaks.filter(({ verdict }) => verdict.tone)
  const others = labeledStreaks.filter(({ verdict }) => !verdict.tone)
  for (const band of bands) {
    const action = actions.find(({ places }) => places[lowerBound(places, band.from)] <= band.to)
    drawBand(paint, band, y, inkOf(theme, action?.verdict.tone))
    words.addLine(y, band.from - DOT_RADIUS, band.to + DOT_RADIUS)
  }

  const labeled = new Set<string>()
  for (const streak of [...actions, ...others]) {
    const { verdict } = streak
    const ink = inkOf(theme, verdict.tone)
    const font = verdict.tone ? theme.smallFont : theme.quietFont
    // A verdict that repeats is labeled once, and its color tells the rest.
    if (labeled.has(verdict.texts[0])) continue
    labeled.add(verdict.texts[0])
    const slot = { y, ink, rank: LABEL_RANK.inside, isChip: true }
    const { from, to, texts } = labelOf(streak, isDense, (text) => widthOf(text, font))
    const slots = texts.flatMap((text): LabelSlot[] => {
      const reach = VERDICT_OFFSET + widthOf(text, font) + DOT_RADIUS
      const ofText = { ...slot, texts: [text], slides: true }
      return [
        { ...ofText, from: to + VERDICT_OFFSET, to: Math.min(to + reach, axis.width), align: 'start' },
        { ...ofText, from: Math.max(from - reach, 0), to: from - VERDICT_OFFSET, align: 'end' },
        // A long streak can fill the lane, so its label may cover its dots.
        { ...ofText, from, to, align: 'middle', over: true },
        { ...ofText, from, to, align: 'start', over: true },
      ]
    })
    words.request(font, slots)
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
    if (!verdict || verdict.isRoutine || endedAt < axis.view.from || endedAt > axis.view.to) continue
    if (!streak) {
      streak = { verdict, places: [] }
      streaks.push(streak)
    }
    streak.places.push(axis.x(endedAt))
  }
  return streaks
}

/** Returns one streak for each verdict. Those that differ only in a detail, such as their recipient, count as one. */
function joinByVerdict(streaks: readonly Streak[]): Streak[] {
  return [...groupBy(streaks, ({ verdict }) => verdict.texts.at(-1)).values()].map((same) => ({
    verdict: { ...same[0].verdict, texts: same[0].verdict.texts.slice(-1) },
    places: same.flatMap(({ places }) => places),
  }))
}

/** The forms of a label, from long to short. Its range is that of its dots. */
type VerdictLabel = Range & { readonly texts: readonly string[] }

/** Returns a label for the first expiry of a streak, or one with their number if they are too close for that. */
function labelOf({ verdict, places }: Streak, isDense: boolean, widthOf: (text: string) => number): VerdictLabel {
  const [first, last] = [places[0], places[places.length - 1]]
  const distance = places.length > 1 ? (last - first) / (places.length - 1) : Infinity
  const fitting = verdict.texts.filter((text) => widthOf(text) + VERDICT_GAP <= distance)
  const hasRoomForEach = fitting.length === verdict.texts.length && !isDense
  if (hasRoomForEach || places.length === 1) return { from: first, to: first, texts: fitting }
  const counted = verdict.texts.map((text) => `${text} ${formatTimes(places.length)}`)
  return { from: first, to: last, texts: [...counted, ...verdict.texts.slice(-1)] }
}

function drawBand({ canvas, theme }: DrawContext, { from, to }: Range, y: number, color: string): void {
  for (const [radius, fill] of [
    [DOT_RADIUS + RING, theme.card],
    [DOT_RADIUS, color],
  ] as const) {
    canvas.fillStyle = fill
    canvas.beginPath()
    canvas.roundRect(from - radius, y - radius, to - from + 2 * radius, 2 * radius, radius)
    canvas.fill()
  }
}
