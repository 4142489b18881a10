// Draws the lane of a result: bars for a wait, a hollow bar for a margin, or marks for a count. Sizes are in pixels.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Label } from '../../../base/core/lanes/label.ts'
import { type Lane, type Track, tones } from '../../../base/core/lanes/lane.ts'
import { joinRanges, type Range, totalLengthOf } from '../../../base/core/range.ts'
import { LABEL_RANK, type LabelPlacer, type WidthOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { centerY, type DrawContext } from '../marks/mark.ts'
import { forEachVisibleMark } from '../marks/visibleMarks.ts'
import {
  barEdgesOf,
  type DrawLane,
  drawExpiry,
  drawHollowBar,
  type Edges,
  fillBar,
  isInView,
  joinEdges,
  reserveExpiry,
  strokeBar,
} from './bars.ts'
import { INSET, placesBeside, requestLoneCaption } from './captions.ts'
import { DOT, drawCount } from './count.ts'
import { type Drawn, requestEarlierFigure, requestError, requestFigure, requestFiguresAbove } from './figures.ts'

const DIVIDER_WIDTH = 2
const DASH = 3
/** The center of a label above the bars is this far from their top. */
const ABOVE_OFFSET = 8
/** A narrower part of a wait would only be a stripe. */
const MIN_PART_WIDTH = 4
/** The label begins after a first part of up to this width. */
const MAX_LEAD_WIDTH = 32

export const drawResult: DrawLane = (paint, lane, laneBox, words, widthOf) => {
  const { tracks, captions = [], result, labels } = lane
  if (!result) return
  const [[track, minor], { axis, theme }] = [tracks, paint]
  if (result.form === 'count') {
    drawCount(paint, lane, laneBox, words, widthOf)
    return drawMinorMarks(paint, minor, labels, laneBox.states, words)
  }
  const hasLabelAbove = isCrowded(paint, lane, widthOf)
  const box = hasLabelAbove ? lowerHalfOf(laneBox.states) : laneBox.states
  const drawn = (result.form === 'wait' ? drawWait : drawMargin)(paint, track, box)
  // Wherever the figure is, one of its sides has room for the earlier one.
  const room = axis.width - (result.was ? 2 * (widthOf(result.was.label, theme.quietFont) + 2 * INSET) : 0)
  const texts = captions.filter((text) => text === captions.at(-1) || widthOf(text, theme.resultFont) <= room)
  const [y, last] = [centerY(box), drawn.bars.at(-1)]
  if (last && result.fails && track.to[track.to.length - 1] <= axis.view.to) {
    drawExpiry(paint, last.right, box, 3)
    reserveExpiry(words, last.right, box)
  }
  drawDividers(paint, result.dividers ?? [], box)
  drawMinorMarks(paint, minor, labels, box, words, result?.minorCaptions)
  const shapes = { ...drawn, y, outline: drawOutlines(paint, result.was?.bars ?? [], box, words).at(-1) }
  for (const { left, right } of drawn.bars) words.addSpan(y, left, right)
  if (hasLabelAbove)
    return requestFiguresAbove(
      paint,
      words,
      { ...shapes, y: box.top - ABOVE_OFFSET * theme.scale },
      texts,
      result.was?.label,
    )
  if (last) requestFigure(paint, words, shapes, texts)
  else requestLoneCaption(paint, words, { y, font: theme.resultFont, texts, ink: theme.ink, at: track.from.at(0) })
  if (last && result.error) requestError(paint, words, shapes, laneBox, result.error)
  if (result.limit) drawLimit(paint, result.limit, box, words, last)
  if (!result.was) return
  // On a phone, the earlier figure could leave no side wide enough for the present one.
  const side = (axis.width - widthOf(result.was.label, theme.quietFont)) / 2 - 2 * INSET
  requestEarlierFigure(
    paint,
    words,
    shapes,
    result.was.label,
    texts.some((text) => widthOf(text, theme.resultFont) <= side),
  )
}

/** Returns whether a wait has several bars in view, and no gap beside them that is wide enough for its figures. */
function isCrowded(paint: DrawContext, { tracks: [track], captions = [], result }: Lane, widthOf: WidthOf): boolean {
  // A failure and a limit have labels of their own, which belong in the row of the bars.
  if (result?.fails || result?.limit) return false
  const bars = joinRanges(listVisibleParts(paint, track)).map((range) => barEdgesOf(paint, range))
  if (bars.length < 2) return false
  const { resultFont, quietFont, ink } = paint.theme
  const earlierWidth = result?.was ? widthOf(result.was.label, quietFont) + 2 * INSET : 0
  const neededWidth = widthOf(captions.at(-1) ?? '', resultFont) + earlierWidth
  return placesBeside(paint, bars, ink).every(({ from, to }) => to - from < neededWidth)
}

const lowerHalfOf = (box: Box): Box => ({ top: Math.ceil(centerY(box)), height: Math.floor(box.height / 2) })

const listVisibleParts = (paint: DrawContext, track: Track): (Range & { readonly tone: number })[] =>
  Array.from(track.from, (from, i) => ({ from, to: track.to[i], tone: track.tone[i] })).filter((part) =>
    isInView(paint, part),
  )

/** A dashed line. If the wait crosses it, its label stands after the bar. */
function drawLimit(
  paint: DrawContext,
  { at, labels }: { readonly at: number; readonly labels: readonly string[] },
  box: Box,
  words: LabelPlacer,
  bar: Edges | undefined,
): void {
  if (!isInView(paint, { from: at, to: at })) return
  const { canvas, axis, theme } = paint
  const [x, y] = [Math.round(axis.x(at)), centerY(box)]
  canvas.fillStyle = theme.ink
  const isCrossed = bar !== undefined && bar.right > x
  for (let top = box.top - DASH; top < box.top + box.height + DASH; top += 2 * DASH) {
    // The bar's own label can lie on the middle of the line.
    canvas.globalAlpha = isCrossed && Math.abs(top + DASH / 2 - y) < box.height / 3 ? 0.2 : 1
    canvas.fillRect(x - 1, top, 2, DASH)
  }
  canvas.globalAlpha = 1
  if (!isCrossed) words.addLine(y, x - 1, x + 1)
  const slot = {
    y,
    rank: LABEL_RANK.beside,
    onGround: true,
    slides: true,
    texts: labels.map((label) => (isCrossed ? `‹ ${label}` : label)),
  }
  const places = placesBeside(paint, [{ left: x, right: Math.max(x, bar?.right ?? 0) }], theme.ink2)
  words.request(
    theme.quietFont,
    places.map((place) => ({ ...place, ...slot })),
  )
}

/** Each bar has the color of most of its time. The other parts lie on it, if they are wide enough. */
function drawWait(paint: DrawContext, track: Track, box: Box): Drawn {
  const { canvas, theme } = paint
  const parts = listVisibleParts(paint, track)
  let next = 0
  let lead = 0
  const bars = joinRanges(parts).map((range) => {
    const first = next
    while (parts[next]?.to <= range.to) next++
    const byTone = [...groupBy(parts.slice(first, next), ({ tone }) => tone)]
    const [[main], ...others] = byTone.sort(([, a], [, b]) => totalLengthOf(b) - totalLengthOf(a))
    const bar = barEdgesOf(paint, range)
    fillBar(paint, bar, box, theme.looks[main])
    for (const [tone, own] of others)
      for (const part of joinRanges(own).map((each) => barEdgesOf(paint, each, 0))) {
        if (part.right - part.left < MIN_PART_WIDTH) continue
        if (part.right - bar.left <= MAX_LEAD_WIDTH) lead = part.right - bar.left
        canvas.save()
        canvas.beginPath()
        canvas.rect(part.left, box.top, part.right - part.left, box.height)
        canvas.clip()
        fillBar(paint, bar, box, theme.looks[tone])
        canvas.restore()
      }
    return bar
  })
  return { bars: joinEdges(bars, 0), ink: theme.barInk, lead }
}

/** A divider is faint in its middle, where the label can cross it. */
function drawDividers(paint: DrawContext, times: readonly number[], { top, height }: Box): void {
  const { canvas, axis, theme } = paint
  canvas.fillStyle = theme.card
  for (const at of times.filter((each) => isInView(paint, { from: each, to: each }))) {
    const left = Math.round(axis.x(at)) - DIVIDER_WIDTH / 2
    canvas.globalAlpha = 0.4
    canvas.fillRect(left, top, DIVIDER_WIDTH, height)
    canvas.globalAlpha = 1
    for (const y of [top, top + 0.75 * height]) canvas.fillRect(left, y, DIVIDER_WIDTH, height / 4)
  }
}

/** Shorter waits and prevented events are low, because they are no part of the figure. */
function drawMinorMarks(
  paint: DrawContext,
  track: Track,
  labels: readonly Label[],
  box: Box,
  words: LabelPlacer,
  captions: readonly (readonly string[])[] = [],
): void {
  const { axis, theme } = paint
  const y = centerY(box)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const bar = barEdgesOf(paint, { from: track.from[i], to: track.to[i] }, DOT)
      fillBar(paint, bar, { top: y - DOT / 2, height: DOT }, theme.looks[track.tone[i]])
      words.addLine(y, bar.left, bar.right)
      const label = labels[track.label[i]].name
      const slot = {
        y,
        rank: LABEL_RANK.beside,
        onGround: true,
        texts: label && captions[i] ? captions[i] : [label],
      }
      words.request(
        theme.quietFont,
        placesBeside(paint, [bar], theme.ink2).map((place) => ({ ...place, ...slot })),
      )
    },
  })
}

function drawMargin(paint: DrawContext, track: Track, box: Box): Drawn {
  const range = { from: track.from[0], to: track.to[0] }
  const bars = isInView(paint, range) ? [barEdgesOf(paint, range)] : []
  for (const bar of bars) drawHollowBar(paint, bar, box, paint.theme.looks[tones.indexOf('setting')])
  return { bars, ink: paint.theme.ink }
}

/** The result before the user's edits is a dashed line. */
function drawOutlines(paint: DrawContext, ranges: readonly Range[], box: Box, words: LabelPlacer): Edges[] {
  const outlines = ranges.filter((range) => isInView(paint, range)).map((range) => barEdgesOf(paint, range))
  paint.canvas.setLineDash([4, 3])
  for (const { left, right, isCut } of outlines) {
    const around = { top: box.top - 1, height: box.height + 2 }
    strokeBar(paint, { left: left - 1, right: right + 1, isCut }, around, paint.theme.ink2, 1)
    for (const x of [left, right]) words.addLine(centerY(box), x, x)
  }
  paint.canvas.setLineDash([])
  return outlines
}
