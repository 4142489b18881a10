// Draws the request that a timer waits for, in a thin row below it. Sizes are in pixels.
//
//   ▓▓▓░░░░░░░░░░░░▓▓▓●    its way out, its time at the peer, its way back, and the response

import { type Race, tones } from '../../../base/core/lanes/lane.ts'
import { LABEL_RANK, type LabelPlacer } from '../labels.ts'
import type { Box } from '../layout.ts'
import { addCross, centerY, type DrawContext } from '../marks/mark.ts'
import type { Edges } from './bars.ts'
import { barEdgesOf, fillPaleBar, isInView } from './bars.ts'
import { INSET, placesBeside } from './captions.ts'

/** The opacity of a step's gray bar: while a message is in transit, and while the peer has the request. */
const OPACITY = { trip: 0.4, atPeer: 0.16 }
/** The radius of the dot of a response, and half the size of the cross of a missing one. */
const END_RADIUS = 4

export function drawRace(paint: DrawContext, race: Race, box: Box, words: LabelPlacer): void {
  const requests = [race, ...listDrawnRepeats(paint, race)].filter((request) => isInView(paint, request))
  for (const request of requests) {
    const { left, right } = barEdgesOf(paint, request, 0)
    words.addSpan(centerY(box), left, right + END_RADIUS)
    // Of the requests that end in the same way, only the first has words.
    const isFirst = request === requests.find(({ end }) => end === request.end)
    if (isFirst) drawLabeledSteps(paint, request, box, words, requests.length > 1)
    else for (const step of request.steps) if (isInView(paint, step)) drawStep(paint, step, box)
  }

  // The next request starts where a response arrives, so the dots come last.
  for (const each of requests) {
    const { right, isCut } = barEdgesOf(paint, each, 0)
    if (!isCut) drawEnd(paint, each, right, centerY(box))
  }
}

/** Returns the repeats if they have all requests in view. A row with only some of them would say that the requests stop. */
function listDrawnRepeats({ axis: { view } }: DrawContext, { repeats }: Race): readonly Race[] {
  return repeats && repeats.from <= view.from && view.to <= repeats.to ? repeats.requests : []
}

function drawLabeledSteps(paint: DrawContext, race: Race, box: Box, words: LabelPlacer, hasRepeats: boolean): void {
  const { theme } = paint
  const slot = { y: centerY(box), rank: LABEL_RANK.inside }
  const whole = barEdgesOf(paint, race, 0)
  const isBad = race.end === 'late' || race.end === 'none'
  const ink = isBad ? theme.fail : theme.ink2
  const texts = race.captions.map((text) => (whole.isCut ? `${text} ›` : text))
  const onSteps = { from: whole.left, to: whole.right - 2 * INSET, align: 'end', ink, isChip: true } as const
  const besides = placesBeside(paint, [whole], ink, INSET + END_RADIUS).map((place) => ({ ...place, onGround: true }))
  // Among its repeats, a response in time needs no words that would cover its parts.
  const places = isBad || !hasRepeats ? [...besides, onSteps] : besides
  words.request(
    isBad ? theme.smallFont : theme.quietFont,
    places.map((place) => ({ ...place, ...slot, texts })),
  )
  for (const step of race.steps.filter((each) => isInView(paint, each))) {
    const edges = drawStep(paint, step, box)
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
}

function drawStep(paint: DrawContext, step: Race['steps'][number], box: Box): Edges {
  const edges = barEdgesOf(paint, step, 1)
  const look = paint.theme.looks[tones.indexOf('pending')]
  fillPaleBar(paint, edges, box, look, step.isTrip ? OPACITY.trip : OPACITY.atPeer)
  return edges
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
