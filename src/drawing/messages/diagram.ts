// Lays out the sequence diagrams of some variants, for the page and for an image. Sizes are in pixels.
//
// Each moment of a story has a row, so time is not to scale, and each diagram has its own times.

import { countUpTo } from '../../base/core/binarySearch.ts'
import type { Excerpt } from './excerpt.ts'
import { headsOf, type LifelineHead } from './heads.ts'
import { listDiagramEntries } from './layout/entries.ts'
import { type DiagramFrame, frameOf } from './layout/frame.ts'
import { type DiagramRow, layOut } from './layout/layout.ts'
import { type LifelineStretch, stretchesOf } from './layout/lifelines.ts'
import { blockOf, measure, type PlacedText } from './layout/textBlock.ts'

export type MessageDiagram = {
  readonly excerpt: Excerpt
  readonly frame: DiagramFrame
  readonly heads: readonly LifelineHead[]
  readonly headHeight: number
  /** In the order of their events. Their y starts below the heads. */
  readonly rows: readonly DiagramRow[]
  readonly stretches: readonly LifelineStretch[]
  /** The y at which the lifelines end. */
  readonly bottom: number
  readonly remark: PlacedText
  /** The height below the heads. */
  readonly height: number
}

export const TIME_FONT = { size: 12 } as const
/** The room to the left and the right of the times. */
export const TIME_PADDING = 8
const REMARK_PADDING = 8
/** The rooms that can be added between two rows, the most generous first. */
const SPACINGS = [64, 52, 40, 32, 25, 19, 14, 10, 7, 4, 2, 0]
/** A diagram that has the room keeps this spacing, even if the one beside it needs less. */
const COMFORTABLE_SPACING = 10
/** A list of all messages scrolls at any spacing. */
const LIST_SPACING = 4

/** Returns a diagram for each excerpt. They are higher than `height` only if they must be. */
export function layOutDiagrams(excerpts: readonly Excerpt[], width: number, height: number): MessageDiagram[] {
  const layouts = excerpts.map((excerpt) => prepare(excerpt, width))
  if (excerpts.some(({ hasAllMessages }) => hasAllMessages)) return layouts.map((layout) => layout(LIST_SPACING))
  const fitting = layouts.map((layout) => fittingSpacingOf(layout, height))
  // With one spacing, what the variants have in common is at the same height.
  const shared = Math.max(Math.min(...fitting), COMFORTABLE_SPACING)
  return layouts.map((layout, n) => layout(Math.min(fitting[n], shared)))
}

/** Returns the largest spacing with which a diagram fits a height, or else the smallest. */
function fittingSpacingOf(layout: (spacing: number) => MessageDiagram, height: number): number {
  const roomLeftAt = (spacing: number): number => {
    const diagram = layout(spacing)
    return height - diagram.headHeight - diagram.height
  }
  // The room that is left grows along the list, so a binary search finds the first spacing that leaves any.
  const tooLarge = countUpTo(SPACINGS, -1, roomLeftAt)
  return SPACINGS[Math.min(tooLarge, SPACINGS.length - 1)]
}

/** Does the work that does not depend on the spacing. Returns a function that does the rest. */
function prepare(excerpt: Excerpt, width: number): (spacing: number) => MessageDiagram {
  const instants = instantsOf(excerpt)
  const times = new Map(excerpt.formatTimes(instants).map((time, n) => [instants[n], time]))
  const timeOf = (at: number): string => times.get(at) ?? ''
  const timeWidth = Math.max(0, ...[...times.values()].map((time) => measure(time, TIME_FONT)))
  const frame = frameOf(excerpt, width, Math.ceil(timeWidth) + 2 * TIME_PADDING)
  const entries = listDiagramEntries(excerpt, frame)
  const heads = headsOf(excerpt, frame, entries.at(0)?.at ?? 0)
  const headHeight = Math.max(...heads.map(({ y, height }) => y + height))
  const phrases = excerpt.remarks.map((text) => ({ text, color: 'ink2' }) as const)
  const block = blockOf(phrases, frame.plot.right - frame.plot.left)
  const remarkX = (frame.plot.left + frame.plot.right - block.width) / 2
  const stretchesFor = stretchesOf(excerpt, entries)
  return (spacing) => {
    const { rows, height: bottom } = layOut(entries, frame, { timeOf, spacing, tellsArrivals: !excerpt.hasAllMessages })
    const remark = { ...block, x: remarkX, y: bottom + REMARK_PADDING, align: 'middle' } as const
    const height = block.height > 0 ? remark.y + remark.height + REMARK_PADDING / 2 : bottom
    return { excerpt, frame, heads, headHeight, rows, stretches: stretchesFor(rows, bottom), bottom, remark, height }
  }
}

const instantsOf = ({ arrows, bars, notes }: Excerpt): number[] => [
  ...new Set([
    ...arrows.flatMap(({ message }) => [message.sentAt, message.endsAt]),
    ...bars.flatMap(({ from, to }) => [from, to]),
    ...notes.map(({ at }) => at),
  ]),
]

/** Returns what a reader must know about the rows of the diagrams. */
export const describeRows = (hasAllMessages: boolean): string =>
  hasAllMessages
    ? 'Time is not drawn to scale. The diagram has the messages from the visible part of the timeline, in the order in which they are sent.'
    : 'Time is not drawn to scale. Only the messages that explain the result are drawn.'
