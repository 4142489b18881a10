// The horizontal geometry of a diagram: where its lifelines and bars stand. Sizes are in pixels.
//
// A gap is the room between two lifelines. Gap 0 is left of the first lifeline, and gap n is right of lifeline n - 1.

import { sum } from '../../../base/core/sum.ts'
import type { Excerpt } from '../excerpt.ts'
import type { LifelineBar } from '../parts/parts.ts'
import { unbrokenWidthOf } from './textBlock.ts'

/** -1 is left, and 1 is right. */
export type LifelineSide = -1 | 1
export type XSpan = { readonly left: number; readonly right: number }

/** A bar with the side of the lifeline that has its name, and the room that it takes. */
export type BarColumn = XSpan & { readonly side: LifelineSide }

export type DiagramFrame = {
  readonly width: number
  /** The room to the right of the times. */
  readonly plot: XSpan
  /** The x of each lifeline, in their order. */
  readonly lifelines: readonly number[]
  /** In the order of their starts. A bar that has no room is absent. */
  readonly columns: ReadonlyMap<LifelineBar, BarColumn>
  /** The part of each gap that no bar ever takes. */
  readonly clearGaps: readonly XSpan[]
  /** Returns the index of a node's lifeline. A node without one gets the first. */
  indexOf(node: string): number
}

export const BAR_WIDTH = 10
/** From a lifeline to the first bar beside it, and from one bar to the next. */
const BAR_DISTANCE = 7
const COLUMN_STEP = BAR_WIDTH + 4
const MAX_COLUMNS = 3
const RIGHT_PADDING = 6
/** The room beside an outer lifeline: for half of its head, or for the names of its timers. */
const MARGIN = { plain: 40, mostNamed: 128 }
const MAX_MARGIN_SHARE = 0.28
const NAME_PADDING = 8
const MIN_DIAGRAM_WIDTH = 330
const WIDTH_PER_LIFELINE = 84
const MAX_LIFELINES = 8

export type DiagramGrid = { readonly columns: number; readonly width: number; readonly maxLifelines: number }

/** Returns how `count` diagrams share a width. */
export function arrange(count: number, roomWidth: number): DiagramGrid {
  const fitting = Math.max(Math.floor(roomWidth / MIN_DIAGRAM_WIDTH), 1)
  const columns = Math.ceil(count / Math.ceil(count / fitting))
  const width = Math.floor(roomWidth / columns)
  const lifelines = Math.floor((width - MARGIN.plain) / WIDTH_PER_LIFELINE)
  return { columns, width, maxLifelines: Math.min(Math.max(lifelines, 3), MAX_LIFELINES) }
}

/** Returns the frame of a diagram. `axisWidth` is the part of its width that has the times. */
export function frameOf(excerpt: Excerpt, width: number, axisWidth: number): DiagramFrame {
  const { nodes } = excerpt
  const plot = { left: axisWidth, right: width - RIGHT_PADDING }
  const indexOf = (node: string): number =>
    Math.max(
      nodes.findIndex(({ name }) => name === node),
      0,
    )
  const slots = slotsOf(excerpt, indexOf)
  const insetOf = (index: number, side: LifelineSide): number => {
    const own = [...slots].filter(([bar, slot]) => indexOf(bar.node) === index && slot.side === side)
    return BAR_DISTANCE + COLUMN_STEP * Math.max(0, ...own.map(([, { column }]) => column))
  }
  const last = nodes.length - 1
  const share = (plot.right - plot.left) / (nodes.length + 1)
  const marginOf = (index: number, side: LifelineSide): number => {
    const named = [...slots].filter(([bar, slot]) => indexOf(bar.node) === index && slot.side === side)
    if (named.length === 0) return MARGIN.plain
    // A name stands next to its own bar. It may wrap, but not within a word.
    const needed = named.map(
      ([{ name }, { column }]) => BAR_DISTANCE + column * COLUMN_STEP + unbrokenWidthOf(name) + NAME_PADDING,
    )
    return Math.min(Math.max(share, ...needed), MARGIN.mostNamed, MAX_MARGIN_SHARE * width)
  }
  const [before, after] = [marginOf(0, -1), marginOf(last, 1)]
  const insets = nodes.slice(1).map((_, n) => insetOf(n, 1) + insetOf(n + 1, -1))
  const clearWidth = (plot.right - plot.left - before - after - sum(insets)) / Math.max(last, 1)
  const lifelines = nodes.map((_, n) => Math.round(plot.left + before + n * clearWidth + sum(insets.slice(0, n))))
  const edges = lifelines.map((x, n) => ({ left: x - insetOf(n, -1), right: x + insetOf(n, 1) }))
  const clearGaps = [...edges, undefined].map((next, n) => ({
    left: n > 0 ? edges[n - 1].right : plot.left,
    right: next?.left ?? plot.right,
  }))
  const columns = new Map([...slots].map(([bar, slot]) => [bar, columnAt(lifelines[indexOf(bar.node)], slot)]))
  return { width, plot, lifelines, columns, clearGaps, indexOf }
}

/** Column 0 is on the lifeline itself, and the others are beside it. */
type Slot = { readonly side: LifelineSide; readonly column: number }

function columnAt(lifelineX: number, { side, column }: Slot): BarColumn {
  const distance = column === 0 ? 0 : BAR_DISTANCE + BAR_WIDTH / 2 + (column - 1) * COLUMN_STEP
  const center = lifelineX + side * distance
  return { side, left: center - BAR_WIDTH / 2, right: center + BAR_WIDTH / 2 }
}

/** A bar without an event for its start comes last in its instant. */
const startRankOf = ({ startEvent }: LifelineBar): number => (startEvent < 0 ? Number.MAX_SAFE_INTEGER : startEvent)

const inStartOrder = (a: LifelineBar, b: LifelineBar): number => a.from - b.from || startRankOf(a) - startRankOf(b)

/** A held request stands on its lifeline. A timer stands outside those that already run, so that its name is next to it. */
function slotsOf(excerpt: Excerpt, indexOf: DiagramFrame['indexOf']): Map<LifelineBar, Slot> {
  const slots = new Map<LifelineBar, Slot>()
  for (const bar of excerpt.bars.toSorted(inStartOrder)) {
    const taken = [...slots]
      .filter(([other]) => other.node === bar.node && other.to > bar.from)
      .map(([, slot]) => slot.column)
    const outermost = Math.max(0, ...taken)
    const wanted = bar.timer === undefined ? [0] : [outermost + 1, 1, 2]
    const column = wanted.find((each) => each <= MAX_COLUMNS && !taken.includes(each))
    if (column !== undefined && bar.from < bar.to) slots.set(bar, { side: sideOf(excerpt, bar, indexOf), column })
  }
  return slots
}

/** Returns the side for a bar's name. That of a timer is the side with fewer arrows, and for a held request it is the other. */
function sideOf(
  { arrows, bars, nodes }: Excerpt,
  { node, timer }: LifelineBar,
  indexOf: DiagramFrame['indexOf'],
): LifelineSide {
  const index = indexOf(node)
  if (timer === undefined) return index === nodes.length - 1 ? -1 : 1
  if (index === 0) return -1
  const own = bars.filter((bar) => bar.node === node && bar.timer !== undefined)
  let balance = 0
  for (const { message } of arrows) {
    const isDuringBar = own.some(({ from, to }) => from <= message.sentAt && message.sentAt < to)
    if (isDuringBar && [message.from, message.to].includes(node))
      balance += Math.sign(indexOf(message.from) + indexOf(message.to) - 2 * index)
  }
  return balance > 0 ? -1 : 1
}
