// Places the label of a timer's lane. It never lies over a red tick: if the periods leave no room in their row, the label
// stands above them. Sizes are in pixels.

import type { Lane, TimerMarks } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { LABEL_RANK, type LabelPlacer, type LabelRequest, LINE_HEIGHT, type WidthOf } from '../labels.ts'
import type { LaneBox } from '../layout.ts'
import { centerY, type DrawContext } from '../marks/mark.ts'
import { type Edges, joinEdges } from './bars.ts'
import {
  type Caption,
  type CaptionPlace,
  hasRoomFor,
  INSET,
  placesBeside,
  requestCaption,
  slotsOf,
} from './captions.ts'
import { expiredOf, type PeriodBar, solidsOf } from './periodBars.ts'

/** A label keeps this far from the end of a timer, where its grip can be. */
const GRIP_GAP = 16
/** The center of a label above the periods is this far below the top of their row, unless it would leave its lane. */
const ABOVE_OFFSET = 2
/** More bars than this share one label, which counts them. */
const MAX_NAMED_BARS = 8

/** Requests the label of a lane, or that of each bar, and returns where it stands. There must be a bar in view. */
export function requestTimerLabels(
  paint: DrawContext,
  { hasKey, captions = [] }: Lane,
  timer: TimerMarks,
  bars: readonly PeriodBar[],
  { top, states: box }: LaneBox,
  words: LabelPlacer,
  widthOf: WidthOf,
): 'in the row' | 'above' {
  const y = centerY(box)
  if (requestPeriodCaptions(paint, words, bars, y, widthOf)) return 'in the row'

  // The label of the lane has the count and the error. The label of each bar has its own limit and node.
  const expired = expiredOf(timer)
  const isPlain = !hasKey && expired.length === timer.periods.length && !expired.at(-1)?.outcome
  const differ = new Set(bars.map(({ labels }) => labels[0])).size > 1
  if (isPlain && differ && requestEachLabel(paint, words, bars, y, widthOf)) return 'in the row'

  // A count would not say whose timers are in view. Above their requests, the nodes matter even if all are in view.
  const namesNodes = timer.racesWith || (timer.isPerNode && bars.length < timer.periods.length)
  if (namesNodes && !hasKey && requestNodeLabels(paint, words, timer, bars, y, widthOf)) return 'in the row'

  const isOneOfSeveral = isPlain && bars.length === 1 && expired.length > 1 && bars[0].labels.length > 0
  const texts = isOneOfSeveral ? bars[0].labels : captions
  const caption = captionOf(paint, bars, { y, isBold: expired.some(({ isPale }) => !isPale), texts })
  if (expired.length === 0 || hasRoomFor(words, caption, widthOf)) {
    requestCaption(paint, words, caption)
    return 'in the row'
  }
  requestAbove(paint, words, { ...caption, y: Math.max(box.top + ABOVE_OFFSET, top + LINE_HEIGHT / 2) })
  return 'above'
}

/** Requests a label that starts with the first bar if it can. The ticks are lower there, so it may pass them. */
function requestAbove({ axis, theme }: DrawContext, words: LabelPlacer, { y, font, texts, left }: Caption): void {
  const slot = { y, rank: LABEL_RANK.inside, to: axis.width, ink: theme.ink, slides: true, over: true }
  const places = [
    { from: left, align: 'start' },
    { from: 0, align: 'end' },
  ] as const
  words.request(
    font,
    // On a phone, a grip in the middle can leave too little room for any figure.
    [...texts, 'Times out'].flatMap((text) => places.map((place) => ({ ...slot, ...place, texts: [text] }))),
  )
}

/** Gives each bar its own caption, if the periods have those and one of the earlier bars has room for it. */
function requestPeriodCaptions(
  paint: DrawContext,
  words: LabelPlacer,
  bars: readonly PeriodBar[],
  y: number,
  widthOf: WidthOf,
): boolean {
  const { timerFont, barInk } = paint.theme
  const [earlier, last] = [bars.slice(0, -1), bars[bars.length - 1]]
  const fits = ({ left, limit, captions }: PeriodBar): boolean =>
    captions?.some((text) => widthOf(text, timerFont) + 2 * GRIP_GAP < limit - left) === true
  if (!last.captions || !earlier.some(fits)) return false
  const [longest] = last.captions
  const isInside = last.used !== undefined && widthOf(longest, timerFont) + 2 * GRIP_GAP < last.used.right - last.left
  const end = isInside ? last.right : Infinity
  // A caption without room would cover the expiry of the bar before.
  const forms = last.captions.filter(
    (text) => last.left + widthOf(`${text} ›`, timerFont) + 2 * INSET <= paint.axis.width,
  )
  if (forms.length > 0)
    requestCaption(paint, words, captionOf(paint, [last], { y, isBold: true, texts: forms, start: last.left, end }))
  for (const { left, limit, captions: texts = [] } of earlier)
    words.request(timerFont, [{ ...within({ left, right: limit }, barInk), y, rank: LABEL_RANK.inside, texts }])
  return true
}

/** Labels each bar, if all have room for that. */
function requestEachLabel(
  { theme }: DrawContext,
  words: LabelPlacer,
  bars: readonly PeriodBar[],
  y: number,
  widthOf: WidthOf,
): boolean {
  const hasRoom = ({ left, limit, labels }: PeriodBar): boolean =>
    widthOf(labels[0], theme.timerFont) + 2 * GRIP_GAP < limit - left
  if (!bars.every(hasRoom)) return false
  for (const { left, limit, labels, isPale } of bars)
    words.request(isPale ? theme.quietFont : theme.timerFont, [
      {
        ...within({ left, right: limit }, isPale ? theme.ink2 : theme.barInk),
        y,
        rank: LABEL_RANK.inside,
        texts: labels,
      },
    ])
  return true
}

/** Says at each expiry whose timer it is, if the lane has several nodes and at least half of the bars have room for that. */
function requestNodeLabels(
  paint: DrawContext,
  words: LabelPlacer,
  timer: TimerMarks,
  bars: readonly PeriodBar[],
  y: number,
  widthOf: WidthOf,
): boolean {
  const expired = expiredOf(timer)
  if (bars.length > MAX_NAMED_BARS || expired.every(({ node }) => node === expired[0].node)) return false
  const { theme } = paint
  const placesAfter = placesBeside(paint, bars, theme.ink, GRIP_GAP).slice(0, -1).reverse()
  const requests: LabelRequest[] = []
  for (const [n, { left, limit, isPale, isCut, period }] of bars.entries()) {
    if (period.end !== 'expired' || period.deadline === period.armedAt || isCut) continue
    const node = capitalize(period.node)
    const texts = [
      `${node} times out after ${formatDuration(period.deadline - period.armedAt)}`,
      `${node} times out`,
      node,
    ]
    const places = [within({ left, right: limit }, isPale ? theme.ink2 : theme.barInk), placesAfter[n]]
    requests.push({ font: isPale ? theme.quietFont : theme.timerFont, slots: slotsOf({ y, texts, places }) })
  }
  const fitting = requests.filter((request) => words.fits(request, LABEL_RANK.inside, widthOf))
  if (fitting.length === 0 || 2 * fitting.length < requests.length) return false
  for (const { font, slots } of fitting) words.request(font, slots)
  return true
}

/** The label stays between `start` and `end`. */
type Label = { y: number; isBold: boolean; texts: readonly string[]; start?: number; end?: number }

/** Returns one caption for several bars. It prefers the place after the last one. */
function captionOf(paint: DrawContext, bars: readonly PeriodBar[], label: Label): Caption {
  const { y, isBold, texts, start = 0, end = Infinity } = label
  const { theme } = paint
  const last = bars[bars.length - 1]
  const [font, ink] = isBold ? [theme.timerFont, theme.ink] : [theme.quietFont, last.isPale ? theme.ink3 : theme.ink2]
  const [after, ...beside] = placesBeside(paint, joinEdges(bars, GRIP_GAP), ink, GRIP_GAP)
  const places = [
    after,
    within({ left: last.used?.right ?? last.left, right: last.right }, ink, last.goesOn ? INSET : GRIP_GAP),
    ...solidsOf(bars, false).map((solid) => within(solid, theme.barInk)),
    ...solidsOf(bars, true).map((solid) => within(solid, theme.ink2)),
    ...beside.reverse(),
  ].map((place) => ({ ...place, from: Math.max(place.from, start), to: Math.min(place.to, end) }))
  const forms = last.goesOn && end === Infinity ? texts.map((text) => `${text} ›`) : texts
  return { y, font, places, texts: forms, left: bars[0].left }
}

const within = ({ left, right }: Edges, ink: string, gap = GRIP_GAP): CaptionPlace => ({
  from: left + INSET,
  to: right - gap,
  align: 'end',
  ink,
  slides: true,
})
