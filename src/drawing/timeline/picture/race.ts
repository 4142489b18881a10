// Draws the request that a timer waits for, in a thin row below it. Sizes are in pixels.
//
//   ▓▓▓░░░░░░░░░░░░▓▓▓●    its way out, its time at the peer, its way back, and the response

import { type Race, tones } from '../../../base/core/lanes/lane.ts'
import { LABEL_RANK, type LabelPlacer } from '../labels.ts'
import type { Box } from '../layout.ts'
import { addCross, centerY, type DrawContext } from '../marks/mark.ts'
import { barEdgesOf, fillPaleBar, isInView } from './bars.ts'
import { INSET, placesBeside } from './captions.ts'

/** The opacity of a step's gray bar: while a message is in transit, and while the peer has the request. */
const OPACITY = { trip: 0.4, atPeer: 0.16 }
/** The radius of the dot of a response, and half the size of the cross of a missing one. */
const END_RADIUS = 4

export function drawRace(paint: DrawContext, race: Race, box: Box, words: LabelPlacer): void {
  if (!isInView(paint, race)) return
  const { theme } = paint
  const slot = { y: centerY(box), rank: LABEL_RANK.inside }
  const whole = barEdgesOf(paint, race, 0)
  const isBad = race.end === 'late' || race.end === 'none'
  const ink = isBad ? theme.fail : theme.ink2
  const texts = race.captions.map((text) => (whole.isCut ? `${text} ›` : text))
  const onSteps = { from: whole.left, to: whole.right - 2 * INSET, align: 'end', ink, isChip: true } as const
  const places = [...placesBeside(paint, [whole], ink, INSET + END_RADIUS), onSteps]
  words.request(
    isBad ? theme.smallFont : theme.quietFont,
    places.map((place) => ({ ...place, ...slot, texts })),
  )
  for (const step of race.steps.filter((each) => isInView(paint, each))) {
    const edges = barEdgesOf(paint, step, 1)
    fillPaleBar(paint, edges, box, theme.looks[tones.indexOf('pending')], step.isTrip ? OPACITY.trip : OPACITY.atPeer)
    const place = { ...slot, align: 'middle', slides: true, ink: theme.ink } as const
    // The way back ends at the dot of the response, so only its shortest label may fill it.
    words.request(theme.quietFont, [
      { ...place, from: edges.left + INSET, to: edges.right - INSET, texts: step.labels },
      {
        ...place,
        from: edges.left + 2,
        to: edges.right - END_RADIUS,
        texts: step.isTrip ? step.labels.slice(-1) : step.labels,
      },
    ])
  }
  if (!whole.isCut) drawEnd(paint, race, whole.right, slot.y)
}

function drawEnd({ canvas, theme }: DrawContext, { end }: Race, x: number, y: number): void {
  if (end === 'open') return
  canvas.beginPath()
  if (end === 'none') {
    canvas.strokeStyle = theme.fail
    canvas.lineWidth = 1.6
    addCross(canvas, x, y, END_RADIUS)
    canvas.stroke()
    return
  }
  canvas.fillStyle = end === 'late' ? theme.fail : theme.good
  canvas.roundRect(x - END_RADIUS, y - END_RADIUS, 2 * END_RADIUS, 2 * END_RADIUS, END_RADIUS)
  canvas.fill()
}
