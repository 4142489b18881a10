// The label of a sloping arrow. It stands in the triangle above the arrow, in the gap next to the receiver. So the wider
// the label is, the further the arrow must drop. Sizes are in pixels.

import type { Point } from '../../svg/shapes.ts'
import type { Phrase } from '../parts/parts.ts'
import type { XSpan } from './frame.ts'
import { cheapest } from './room.ts'
import { blockOf, type PlacedText, type TextBlock, unbrokenWidthOf } from './textBlock.ts'

/** `drop` is the least height of the arrow. `gap` is the room for the label. */
export type Slope = { readonly block: TextBlock; readonly drop: number; readonly gap: XSpan }

const MIN_DROP = 30
/** The room above and below a label. */
const PADDING = { above: 4, below: 2 }
/** The widths at which a label is wrapped, as shares of its gap. */
const WIDTH_SHARES = [0.8, 0.65, 0.5]
/** A steep arrow is better than a broken word, so this exceeds any drop. */
const BROKEN_WORD_COST = 1000

/** Returns whether a label fits above a sloping arrow in this gap, without a broken word. */
export const fitsAboveSlope = (label: string, { left, right }: XSpan): boolean =>
  unbrokenWidthOf([{ text: label, color: 'ink' }]) <= WIDTH_SHARES[0] * (right - left)

/** Returns the wrapping of a label that needs the least height, for an arrow from `fromX` to `toX`. */
export function slopeOf(phrases: readonly Phrase[], fromX: number, toX: number, gap: XSpan): Slope {
  const options = WIDTH_SHARES.map((share) => {
    const width = share * (gap.right - gap.left)
    const block = blockOf(phrases, width)
    const run = runBefore(block, fromX, gap)
    const drop = Math.max((heightOf(block) * Math.abs(toX - fromX)) / run, MIN_DROP)
    return { block, drop, gap, cost: drop + (width < unbrokenWidthOf(phrases) ? BROKEN_WORD_COST : 0) }
  })
  return cheapest(options)
}

const heightOf = ({ height }: TextBlock): number => height + PADDING.above + PADDING.below

/** Returns the distance from the sender to a label that stands at the far end of its gap. */
const runBefore = ({ width }: TextBlock, fromX: number, { left, right }: XSpan): number =>
  Math.max(right - fromX, fromX - left) - width

/** Returns the label right above the arrow, as near to the middle of its gap as the arrow's height allows. */
export function labelAbove({ block, gap }: Slope, from: Point, to: Point): PlacedText {
  const gradient = (to.y - from.y) / Math.abs(to.x - from.x)
  const centeredRun = runBefore(block, from.x, gap) - (gap.right - gap.left - block.width) / 2
  const run = Math.max(centeredRun, heightOf(block) / gradient)
  const isRightward = to.x > from.x
  return {
    ...block,
    x: isRightward ? from.x + run : from.x - run - block.width,
    y: from.y + run * gradient - PADDING.below - block.height,
    align: isRightward ? 'start' : 'end',
  }
}
