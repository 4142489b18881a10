// Draws the lane of a result: bars for a wait, a hollow bar for a margin, or marks for a count. Sizes are in pixels.

import { lowerBound } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { type Track, tones } from '../../../base/core/lanes/lane.ts'
import { joinRanges, type Range, totalLengthOf } from '../../../base/core/range.ts'
import { LABEL_RANK, type LabelPlacer } from '../labels.ts'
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
  strokeBar,
} from './bars.ts'
import { INSET, type Place, placesBeside, requestCaption, requestLoneCaption } from './captions.ts'

const MARK_WIDTH = 6
/** Marks with less space between them become a band. */
const MARK_GAP = 2
/** A narrower part of a wait would only be a stripe. */
const MIN_PART_WIDTH = 4
/** The label begins after a first part of up to this width. */
const MAX_LEAD_WIDTH = 32
/** Up to this many events at one place each have a piece of the mark. */
const MAX_STACKED = 4

/** The marks in view, and the color of a label on them. The label skips the first `lead` pixels. */
type Drawn = { readonly bars: readonly Edges[]; readonly ink: string; readonly lead?: number }

export const drawResult: DrawLane = (
  paint,
  { tracks: [track, minor], captions = [], result, labels },
  { states: box },
  words,
  widthOf,
) => {
  if (!result) return
  const { axis, theme } = paint
  const {
    bars,
    ink,
    lead = 0,
  } = { wait: drawWait, margin: drawMargin, count: drawCount }[result.form](paint, track, box)
  // Wherever the figure is, one of its sides has room for the earlier one.
  const room = axis.width - (result.was ? 2 * (widthOf(result.was.label, theme.quietFont) + 2 * INSET) : 0)
  const texts = captions.filter((text) => text === captions.at(-1) || widthOf(text, theme.resultFont) <= room)
  const [y, font, last] = [centerY(box), theme.resultFont, bars.at(-1)]
  if (last && result.fails && track.to[track.to.length - 1] <= axis.view.to)
    drawExpiry(paint, words, last.right, box, 3)
  drawDividers(paint, result.dividers ?? [], box)
  drawMinorMarks(paint, minor, labels, box, words)
  const outlines = drawOutlines(paint, result.was?.bars ?? [], box, words)
  const both = joinEdges(
    [...bars, ...outlines].sort((a, b) => a.left - b.left),
    0,
  )
  for (const { left, right } of bars) words.addSpan(y, left, right)
  // The figure of several bars would seem to be that of the bar that it is on.
  const inside: Place[] =
    bars.length === 1
      ? [{ from: bars[0].left + lead + INSET, to: bars[0].right - INSET / 2, align: 'start', ink, slides: true }]
      : []
  const after = (marks: readonly Edges[]): Place[] => placesBeside(paint, marks, theme.ink).slice(0, 1)
  const places = [
    ...inside,
    ...after(bars),
    ...placesBeside(
      paint,
      both.filter(({ left }) => left <= (last?.right ?? 0)),
      theme.ink,
    ),
  ]
  if (last) requestCaption(paint, words, { y, font, texts, places, left: bars[0].left })
  else requestLoneCaption(paint, words, { y, font, texts, ink: theme.ink, at: track.from.at(0) })
  if (!result.was) return

  const { left, right } = outlines.at(-1) ?? last ?? { left: 0, right: 0 }
  const free = { ink: theme.ink2, onGround: true, slides: true }
  const isCovered = outlines.length === 1 && bars.some((bar) => bar.left <= left + INSET && bar.right >= right)
  requestCaption(paint, words, {
    y,
    left,
    font: theme.quietFont,
    texts: [result.was.label],
    places: [
      ...(isCovered ? [{ from: left + INSET, to: right - INSET, align: 'end', ink } as const] : []),
      { ...free, from: right + INSET, to: axis.width, align: 'start' },
      { ...free, from: 0, to: right - INSET, align: 'end' },
    ],
  })
}

/** Each bar has the color of most of its time. The other parts lie on it, if they are wide enough. */
function drawWait(paint: DrawContext, track: Track, box: Box): Drawn {
  const { canvas, theme } = paint
  const parts = Array.from(track.from, (from, i) => ({ from, to: track.to[i], tone: track.tone[i] })).filter((part) =>
    isInView(paint, part),
  )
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
    const left = Math.round(axis.x(at)) - MARK_GAP / 2
    canvas.globalAlpha = 0.4
    canvas.fillRect(left, top, MARK_GAP, height)
    canvas.globalAlpha = 1
    for (const y of [top, top + 0.75 * height]) canvas.fillRect(left, y, MARK_GAP, height / 4)
  }
}

/** Shorter waits and prevented events are low, because they are no part of the figure. */
function drawMinorMarks(
  paint: DrawContext,
  track: Track,
  labels: readonly string[],
  box: Box,
  words: LabelPlacer,
): void {
  const { axis, theme } = paint
  const y = centerY(box)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const bar = barEdgesOf(paint, { from: track.from[i], to: track.to[i] }, MARK_WIDTH)
      fillBar(paint, bar, { top: y - box.height / 4, height: box.height / 2 }, theme.looks[track.tone[i]])
      words.addLine(y, bar.left, bar.right)
      const slot = { y, rank: LABEL_RANK.beside, onGround: true, texts: [labels[track.label[i]]] }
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

function drawCount(paint: DrawContext, track: Track, box: Box): Drawn {
  const marks: Edges[] = []
  const add = (x: number) => marks.push({ left: Math.round(x) - MARK_WIDTH / 2, right: Math.round(x) + MARK_WIDTH / 2 })
  forEachVisibleMark(track, paint.axis, { one: (i) => add(paint.axis.x(track.from[i])), pile: (_, __, x) => add(x) })
  const look = paint.theme.looks[track.tone.at(0) ?? 0]
  const bars = joinEdges(marks, MARK_GAP)
  for (const bar of bars) {
    const [first, end] = [bar.left, bar.right].map((x) => lowerBound(track.from, paint.axis.at(x)))
    const pieces = end - first > MAX_STACKED ? 1 : Math.max(end - first, 1)
    const pitch = (box.height + MARK_GAP) / pieces
    for (let n = 0; n < pieces; n++)
      fillBar(paint, bar, { top: box.top + n * pitch, height: pitch - MARK_GAP }, { ...look, fill: look.strong })
  }
  return { bars, ink: paint.theme.looks[tones.indexOf('failed')].ink }
}

/** The result before the user's edits is a dashed line. */
function drawOutlines(paint: DrawContext, ranges: readonly Range[], box: Box, words: LabelPlacer): Edges[] {
  const outlines = ranges.filter((range) => isInView(paint, range)).map((range) => barEdgesOf(paint, range))
  paint.canvas.setLineDash([4, 3])
  for (const { left, right } of outlines) {
    const around = { top: box.top - 1, height: box.height + 2 }
    strokeBar(paint, { left: left - 1, right: right + 1 }, around, paint.theme.ink2, 1)
    for (const x of [left, right]) words.addLine(centerY(box), x, x)
  }
  paint.canvas.setLineDash([])
  return outlines
}
