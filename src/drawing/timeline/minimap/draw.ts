// Draws the minimap of the whole run. Each variant has a band with a flag at the time of its headline result. Each track
// of its state is one line in the band.

import type { LaneGroup, Track } from '../../../base/core/lanes/lane.ts'
import { type Axis, axisLayoutOf, axisOf } from '../axis/axis.ts'
import { wholeRunView } from '../axis/view.ts'
import type { Box } from '../layout.ts'
import type { DrawContext } from '../marks/mark.ts'
import { forEachVisibleMark, topPriorityTone } from '../marks/visibleMarks.ts'

export type MinimapScene = {
  readonly groups: readonly LaneGroup[]
  /** The time of each variant's headline result, or undefined if it never occurred. */
  readonly headlines: readonly (number | undefined)[]
  readonly until: number
  readonly width: number
  readonly height: number
}

/** The gap between variants, above the first and below the last. */
const GAP = 2
/** Lines at least this tall are separated by 1 pixel. */
const MIN_HEIGHT_FOR_GAP = 3
/** Keeps 1 ms visible even in a run of a whole day. */
const MIN_WIDTH = 1
/** States are pale, but a thin line needs more of its color than a lane. */
const STATE_OPACITY = 0.45
const FLAG = 5
const POLE = 1.5

/** One band per group, from top to bottom. */
export function bandsOf(groups: number, height: number): Box[] {
  const each = (height - GAP * (groups + 1)) / groups
  return Array.from({ length: groups }, (_, i) => ({ top: GAP + i * (each + GAP), height: each }))
}

/** Draws the minimap on a cleared canvas. */
export function drawMinimap(paint: MinimapDrawContext, small: MinimapScene): void {
  const axis = axisOf(axisLayoutOf([], wholeRunView(small.until).to), wholeRunView(small.until), small.width)
  for (const [i, band] of bandsOf(small.groups.length, small.height).entries()) {
    const { state, lanes } = small.groups[i]
    // A lab that counts steps has no lane of state, but one lane of its own.
    const tracks = state?.tracks ?? lanes.flatMap((lane) => lane.tracks)
    const each = band.height / tracks.length
    for (const [t, track] of tracks.entries()) {
      const height = each >= MIN_HEIGHT_FOR_GAP ? each - 1 : each
      drawLine(paint, axis, track, { top: band.top + t * each, height })
    }
    drawFlag(paint, axis, band, small.headlines[i])
  }
}

type MinimapDrawContext = Omit<DrawContext, 'axis'>

function drawLine({ canvas, theme }: MinimapDrawContext, axis: Axis, track: Track, { top, height }: Box): void {
  const fill = (tone: number, left: number, right: number): void => {
    canvas.fillStyle = theme.looks[tone].pile
    canvas.fillRect(left, top, Math.max(right - left, MIN_WIDTH), height)
  }
  canvas.globalAlpha = STATE_OPACITY
  forEachVisibleMark(track, axis, {
    one: (i) => fill(track.tone[i], axis.x(track.from[i]), axis.x(track.to[i])),
    pile: (first, end, x) => fill(topPriorityTone(track, first, end), x, x + 1),
  })
  canvas.globalAlpha = 1
}

/** Draws a flag on a pole, so that its shape differs from a span. Near the end of the run the flag points left. */
function drawFlag(
  { canvas, theme }: MinimapDrawContext,
  axis: Axis,
  { top, height }: Box,
  at: number | undefined,
): void {
  if (at === undefined) return
  const x = Math.min(axis.x(at), axis.width - POLE)
  const side = x + FLAG > axis.width ? -1 : 1
  canvas.fillStyle = theme.ink
  canvas.fillRect(x, top - 1, POLE, height + 2)
  canvas.beginPath()
  canvas.moveTo(x, top - 1)
  canvas.lineTo(x + side * FLAG, top - 1 + FLAG / 2)
  canvas.lineTo(x, top - 1 + FLAG)
  canvas.fill()
}
