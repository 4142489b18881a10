// Places the labels inside the plot of a timeout. Each takes the first of its places that is free, so no two overlap.

import { type Point, type Rect, type Shape, text } from '../../svg/shapes.ts'
import { type TextStyle, textWidth, wrap } from '../../svg/text.ts'

export type PlotLabel = {
  readonly key: string
  readonly text: string
  readonly style: TextStyle
  /** The points that it can stand next to, the best one first. */
  readonly anchors: readonly Point[]
  /** Whether it prefers the room below an anchor. */
  readonly isBelow?: boolean
  /** It is left out rather than drawn across a line. */
  readonly isOptional?: boolean
}

/** In pixels. */
const LINE_HEIGHT = 16
const GAP_BESIDE = 8
const GAP_ABOVE = 4
/** A label can move this many lines away from its anchor. */
const MAX_SHIFT_LINES = 4
/** A label takes at most this share of the plot's width. A longer one has several lines. */
const MAX_WIDTH_SHARE = 0.6

/** The most important label comes first. `crossesLine` tells whether a box would lie on the curve or on another line. */
export function placePlotLabels(
  labels: readonly PlotLabel[],
  room: Rect,
  crossesLine: (box: Rect) => boolean,
): Shape[] {
  const taken: Rect[] = []
  const shapes: Shape[] = []
  for (const label of labels) {
    const lines = wrap(label.text, label.style, MAX_WIDTH_SHARE * room.width)
    const width = Math.max(...lines.map((line) => textWidth(line, label.style)))
    const free = placesOf(label, width, lines.length * LINE_HEIGHT, room).filter(
      ({ box }) => isWithinHeight(box, room) && !taken.some((other) => boxesOverlap(box, other)),
    )
    const clear = free.find(({ box }) => !crossesLine(box))
    const place = clear ?? (label.isOptional ? undefined : free.at(0))
    if (!place) continue
    taken.push(place.box)
    shapes.push(...drawLines(label, lines, place))
  }
  return shapes
}

/** `isLeft` means that the label ends at its anchor. */
type Place = { readonly box: Rect; readonly isLeft: boolean }

/** Returns the four corners around each anchor, and then the same corners further away. Most curves rise, so the upper left comes first. */
function placesOf({ anchors, isBelow }: PlotLabel, width: number, height: number, room: Rect): Place[] {
  const places: Place[] = []
  const inRoom = (x: number): number => Math.min(Math.max(x, room.x + 2), room.x + room.width - width - 2)
  for (let shift = 0; shift <= MAX_SHIFT_LINES; shift++) {
    const distance = GAP_ABOVE + shift * LINE_HEIGHT
    for (const { x, y } of anchors) {
      const [above, below] = [y - distance - height, y + distance]
      for (const top of isBelow ? [below, above] : [above, below])
        places.push(
          { box: { x: inRoom(x - GAP_BESIDE - width), y: top, width, height }, isLeft: true },
          { box: { x: inRoom(x + GAP_BESIDE), y: top, width, height }, isLeft: false },
        )
    }
  }
  return places
}

function drawLines({ key, style }: PlotLabel, lines: readonly string[], { box, isLeft }: Place): Shape[] {
  const x = isLeft ? box.x + box.width : box.x
  const aligned: TextStyle = isLeft ? { ...style, anchor: 'end' } : style
  return lines.map((line, n) => text(`${key} ${n}`, line, { x, y: box.y + (n + 0.5) * LINE_HEIGHT }, aligned))
}

const isWithinHeight = (box: Rect, room: Rect): boolean => box.y >= room.y && box.y + box.height <= room.y + room.height

const boxesOverlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
