// How large the diagrams are drawn. Sizes are in pixels at the usual font size.

import type { MessageDiagram } from '../../drawing/messages/diagram.ts'
import type { Size } from '../../drawing/svg/shapes.ts'

/** A diagram that has more room than this is drawn larger. */
const USUAL_ROOM = { width: 555, height: 540 }
const MAX_ZOOM = 1.5

/**
 * Returns the diagrams, each for a room of this size. `layOut` gets the size that they have before they are scaled to it. Diagrams that are
 * too high shrink as far as `leastZoom`, and only then scroll.
 */
export function zoomedDiagrams(
  room: Size,
  leastZoom: number,
  layOut: (size: Size) => MessageDiagram[],
): MessageDiagram[] {
  const at = (zoom: number): MessageDiagram[] => layOut({ width: room.width / zoom, height: room.height / zoom })
  const zoom = Math.max(Math.min(room.width / USUAL_ROOM.width, room.height / USUAL_ROOM.height, MAX_ZOOM), 1)
  const diagrams = at(zoom)
  const tallest = Math.max(...diagrams.map(({ headHeight, height }) => headHeight + height))
  const fittingZoom = Math.max(room.height / tallest, leastZoom)
  const isList = diagrams.some(({ excerpt }) => excerpt.hasAllMessages)
  return fittingZoom < zoom && !isList ? at(fittingZoom) : diagrams
}
