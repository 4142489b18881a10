// Draws the lane of state. It is pale, so that the result and the timers stand out. Sizes are in pixels.

import { type Label, labelText, NO_LABEL } from '../../../base/core/lanes/label.ts'
import { type Lane, type Track, tones } from '../../../base/core/lanes/lane.ts'
import { LABEL_RANK, type LabelPlacer, labelFormsOf, type WidthOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { centerY, type DrawContext, labelOf } from '../marks/mark.ts'
import { repeatsIn } from '../marks/repeats.ts'
import { forEachVisibleMark, topPriorityTone } from '../marks/visibleMarks.ts'
import { paleOpacityOf } from '../theme.ts'
import { barEdgesOf, type DrawLane, type Edges, fillPaleBar } from './bars.ts'
import { INSET } from './captions.ts'

/** A narrower state has no gap after it, and no label. */
const NARROW = 8
/** The label of a fault can reach beyond it, if the fault has room for this share. The next label starts after it. */
const MIN_SHARE_ON_FAULT = 0.3

/** Half the width of the mark of an instant. */
const NOTCH = 4
const MIN_NOTCH_DISTANCE = 24

/** `tone` is an index in `tones`. */
type State = Edges & { readonly tone: number; readonly label: Label }

export const drawState: DrawLane = (paint, lane, box, words, widthOf) => {
  for (const [t, track] of lane.tracks.entries()) {
    if (track.mark === 'dot') {
      drawInstants(paint, lane, track, box.tracks[t], words)
      continue
    }
    const states = statesIn(paint, lane, track)
    for (const state of states) drawPale(paint, state, box.tracks[t])
    requestLabels(paint, states, centerY(box.tracks[t]), words, widthOf, track.name)
    if (hasJustBegun(track, paint)) requestNewState(paint, lane, track, centerY(box.tracks[t]), words)
  }
}

/** Marks each instant with a notch in the top of the bar, and names the first. Notches that are too close say nothing. */
function drawInstants(
  { canvas, axis, theme }: DrawContext,
  lane: Lane,
  track: Track,
  box: Box,
  words: LabelPlacer,
): void {
  const marks: { at: number; x: number; label: Label }[] = []
  forEachVisibleMark(track, axis, {
    one: (i) => marks.push({ at: track.from[i], x: axis.x(track.from[i]), label: labelOf(lane, track, i) }),
    pile: () => undefined,
  })
  if (marks.length === 0 || marks.length > axis.width / MIN_NOTCH_DISTANCE) return
  canvas.fillStyle = theme.ink2
  canvas.beginPath()
  for (const { x } of marks) {
    canvas.moveTo(x - NOTCH, box.top - 1)
    canvas.lineTo(x + NOTCH, box.top - 1)
    canvas.lineTo(x, box.top + NOTCH)
  }
  canvas.fill()
  const [first, second] = marks
  // The label stays on the state in which the instant is.
  const stateEnd = axis.x(Math.min(lane.tracks[0].to.find((to) => to > first.at) ?? Infinity, axis.view.to))
  const place = {
    y: centerY(box),
    from: first.x + NOTCH + 2,
    to: Math.min(second?.x ?? Infinity, stateEnd) - NOTCH,
    align: 'start',
  } as const
  words.request(theme.quietFont, [
    { ...place, rank: LABEL_RANK.inside, ink: theme.ink2, texts: labelFormsOf(first.label) },
  ])
}

/** Whether the picture is cut at the moment at which a track enters its last state, as on the slide of an election. */
function hasJustBegun({ from, to }: Track, { axis }: DrawContext): boolean {
  const end = to.at(-1) ?? Infinity
  return from.length > 1 && from.at(-1) === end && end >= axis.view.from && end < axis.view.to
}

/** Such a state has no bar yet, so its label follows it. */
function requestNewState({ axis, theme }: DrawContext, lane: Lane, track: Track, y: number, words: LabelPlacer): void {
  const last = track.from.length - 1
  const place = { y, from: axis.x(track.from[last]) + INSET, to: axis.width, align: 'start', slides: true } as const
  const texts = labelFormsOf(labelOf(lane, track, last))
  words.request(theme.smallFont, [{ ...place, rank: LABEL_RANK.inside, ink: theme.ink, texts }])
}

function statesIn(paint: DrawContext, lane: Lane, track: Track): State[] {
  const repeats = repeatsIn(lane, track, paint.axis)
  const isMerged = (i: number): boolean => repeats.some(({ first, end }) => i >= first && i < end)
  const edgesOf = (first: number, last: number): Edges =>
    barEdgesOf(paint, { from: track.from[first], to: track.to[last] }, 1)
  const states = repeats.map(({ first, end, tone, label }): State => ({ ...edgesOf(first, end - 1), tone, label }))
  forEachVisibleMark(track, paint.axis, {
    one: (i) => {
      const label = labelOf(lane, track, i)
      if (!isMerged(i)) states.push({ ...edgesOf(i, i), tone: track.tone[i], label })
    },
    pile: (first, end, x) => {
      if (!isMerged(first))
        states.push({ left: x, right: x + 1, tone: topPriorityTone(track, first, end), label: NO_LABEL })
    },
  })
  return states.sort((a, b) => a.left - b.left)
}

function drawPale(paint: DrawContext, { left, right, tone }: State, box: Box): void {
  const { strong, edge } = paint.theme.looks[tone]
  const isWide = right - left >= NARROW
  const edges = { left, right: right - Number(isWide) }
  fillPaleBar(paint, edges, box, { strong, edge: isWide ? edge : undefined }, paleOpacityOf(tone))
}

/** A state has no label if the last one of its color has the same. */
function requestLabels(
  { axis, theme }: DrawContext,
  states: readonly State[],
  y: number,
  words: LabelPlacer,
  widthOf: WidthOf,
  name = '',
): void {
  const slot = { y, rank: LABEL_RANK.inside, align: 'start', ink: theme.ink2 } as const
  if (name) words.request(theme.smallFont, [{ ...slot, from: INSET, to: axis.width, ink: theme.ink, texts: [name] }])
  let start = name ? INSET + widthOf(name, theme.smallFont) + INSET / 2 : 0
  const lastTexts = new Map<number, string>()
  for (const { left, right, tone, label } of states) {
    const text = labelText(label)
    const room = right - Math.max(left, start)
    if (room < NARROW || lastTexts.get(tone) === text) continue
    const fitsIn = (width: number) =>
      labelFormsOf(label).find((each) => widthOf(each, theme.quietFont) + INSET <= width)
    const reach = tones[tone] === 'fault' ? Math.min(room / MIN_SHARE_ON_FAULT, axis.width - right + room) : 0
    const form = fitsIn(room) ?? fitsIn(reach)
    lastTexts.set(tone, form ? text : '')
    if (!form) continue
    const width = widthOf(form, theme.quietFont)
    const from = right - room + Math.min(INSET, Math.max(room - width, INSET) / 2)
    start = from + width + INSET / 2
    words.request(theme.quietFont, [{ ...slot, from, to: Math.max(right, start), texts: [form] }])
  }
}
