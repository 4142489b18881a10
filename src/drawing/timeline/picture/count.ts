// Draws a result that is a count: a dot for each event, so that none looks like the tick of an expiry. Sizes are in pixels.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import type { Track } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { Box } from '../laneRows.ts'
import { centerY, type DrawContext } from '../marks/mark.ts'
import { forEachVisibleMark } from '../marks/visibleMarks.ts'
import { type DrawLane, fillBar } from './bars.ts'
import { type CaptionPlace, INSET, requestCaption, requestLoneCaption } from './captions.ts'

export const DOT = 9
const PITCH = DOT + 1
/** Up to this many events at one place stand on top of each other, so that each stays at its time. More become a band. */
const MAX_DOTS = 3
/** Without room beside the dots, the label moves up and the dots move down by this much. */
const SHIFT = 7

type Pile = { left: number; right: number; count: number }

export const drawCount: DrawLane = (
  paint,
  { tracks: [track], captions = [], result },
  { states: box },
  words,
  widthOf,
) => {
  const { axis, theme } = paint
  const [font, ink, was] = [theme.resultFont, theme.ink, result?.was?.label]
  const piles = pilesOf(paint, track)
  const last = piles.at(-1)
  const endings = last ? describeVisible(track, axis.view, result?.hasMarkForEach) : ['']
  const fullWidthOf = (text: string): number =>
    widthOf(text, font) + (was ? widthOf(was, theme.quietFont) + 2 * INSET : 0)
  const all = endings.flatMap((ending) => captions.map((text) => text + ending))
  const text = all.find((each) => fullWidthOf(each) + 3 * INSET <= axis.width) ?? all[all.length - 1]
  const { left, isAbove } = placeOfLabel(piles, fullWidthOf(text), axis.width)
  const shift = isAbove ? SHIFT * theme.scale : 0
  const y = centerY(box) - shift

  const look = theme.looks[track.tone.at(0) ?? 0]
  for (const pile of piles) {
    const center = centerY(box) + shift
    for (const row of rowsOf(pile, center, shift ? PITCH + 2 : box.height))
      fillBar(paint, pile, row, { ...look, fill: look.strong })
    words.addSpan(center, pile.left, pile.right)
  }
  const place: CaptionPlace = { from: left, to: axis.width, align: 'start', ink, slides: true }
  if (last) requestCaption(paint, words, { y, font, left, texts: [text], places: [place] })
  else requestLoneCaption(paint, words, { y, font, ink, texts: [text], at: track.from.at(0) })
  if (was)
    requestCaption(paint, words, {
      y,
      font: theme.quietFont,
      left,
      texts: [was],
      places: [{ ...place, ink: theme.ink2 }],
    })
}

/** Returns where a label of this width starts: after the dots, or else before them, or else above them. */
function placeOfLabel(piles: readonly Pile[], width: number, plotWidth: number): { left: number; isAbove: boolean } {
  const after = (piles.at(-1)?.right ?? 0) + INSET
  const latest = Math.max(Math.floor(plotWidth - width), 0)
  if (piles.length === 0 || after <= latest) return { left: after, isAbove: false }
  const before = Math.floor(piles[0].left - INSET - width)
  if (before >= INSET) return { left: before, isAbove: false }
  return { left: Math.min(Math.max(piles[0].left, 0) + DOT + INSET / 2, latest), isAbove: true }
}

function pilesOf({ axis }: DrawContext, track: Track): Pile[] {
  const piles: Pile[] = []
  const add = (x: number, count: number): void => {
    const left = Math.round(x - DOT / 2)
    if (left > (piles.at(-1)?.right ?? -Infinity)) piles.push({ left, right: left, count: 0 })
    const pile = piles[piles.length - 1]
    pile.count += count
    pile.right = left + DOT
  }
  forEachVisibleMark(track, axis, {
    one: (i) => add(axis.x(track.from[i]), 1),
    pile: (first, end, x) => add(x, end - first),
  })
  return piles
}

/** The rows of a pile's dots within the height `room`, or the single row of its band. */
function rowsOf({ count }: Pile, center: number, room: number): Box[] {
  const pitch = Math.min(PITCH, Math.floor(room / Math.min(count, MAX_DOTS)))
  const height = pitch * Math.min(count, MAX_DOTS) - 1
  const top = Math.round(center - height / 2)
  return count > MAX_DOTS
    ? [{ top, height }]
    : Array.from({ length: count }, (_, n) => ({ top: top + n * pitch, height: pitch - 1 }))
}

/** Returns the endings of a label that say which events are in view, from long to short: `. This is the first.`, ` ›`. */
function describeVisible({ from }: Track, view: Range, hasMarkForEach = false): string[] {
  const [start, end] = [lowerBound(from, view.from), upperBound(from, view.to)]
  const [hasEarlier, hasLater] = [start > 0, end < from.length]
  if (!hasEarlier && !hasLater) return ['']
  if (hasEarlier && hasLater) return ['. Some are earlier, and some later.', ' ‹ ›']

  const arrow = hasLater ? ' ›' : ' ‹'
  if (!hasMarkForEach) return [hasLater ? '. Some are later.' : '. Some are earlier.', arrow]
  if (end - start === 1) return [hasLater ? '. This is the first.' : '. This is the last.', arrow]
  const count = formatNumber(end - start)
  return [hasLater ? `. These are the first ${count}.` : `. These are the last ${count}.`, arrow]
}
