// Finds the room that a text can have in a row, between the bars and the arrows that pass through it. Sizes are in pixels.

import type { Phrase } from '../parts/parts.ts'
import type { DiagramFrame, LifelineSide, XSpan } from './frame.ts'
import { blockOf, type TextBlock, unbrokenWidthOf } from './textBlock.ts'

/** The distance from a text to a lifeline or a bar beside it. */
export const TEXT_DISTANCE = 9
/** Longer lines are hard to read. */
const MAX_TEXT_WIDTH = 340
const MAX_OVERHANGING_WIDTH = 150
const GRAZING_WIDTH = 24
/** A narrower room does not hold a word. */
const MIN_TEXT_WIDTH = 16

/** A way to write a text. `cost` says how bad it looks, as the pixels of height that would be as bad. */
export type TextOption = TextBlock & XSpan & { readonly cost: number }

const COSTS = { crossedLifeline: 14, brokenWord: 60, overhang: 11, grazing: 6 }

export const overlaps = (a: XSpan, b: XSpan): boolean => a.left < b.right && b.left < a.right

/** Returns the widest span around `x` that none of the obstacles is in. It is empty if one is at `x`. */
function freeSpanAround(x: number, obstacles: readonly XSpan[], { plot }: DiagramFrame): XSpan {
  if (obstacles.some(({ left, right }) => left < x && x < right)) return { left: x, right: x }
  const rightEdges = obstacles.filter(({ right }) => right <= x).map(({ right }) => right + TEXT_DISTANCE / 2)
  const leftEdges = obstacles.filter(({ left }) => left >= x).map(({ left }) => left - TEXT_DISTANCE / 2)
  return { left: Math.max(plot.left, ...rightEdges), right: Math.min(plot.right, ...leftEdges) }
}

/** Returns the ways to write a text from `x` to one side: up to each lifeline on the way, and as far as there is room. */
export function optionsFrom(
  x: number,
  side: LifelineSide,
  phrases: readonly Phrase[],
  obstacles: readonly XSpan[],
  frame: DiagramFrame,
): TextOption[] {
  const free = freeSpanAround(x, obstacles, frame)
  const most = Math.min(side > 0 ? free.right - x : x - free.left, MAX_TEXT_WIDTH)
  const toLifelines = frame.lifelines.map((lifeline) => side * (lifeline - x) - TEXT_DISTANCE / 2)
  return [...toLifelines.filter((width) => width < most), most]
    .filter((width) => width >= MIN_TEXT_WIDTH)
    .map((width) => optionOf(phrases, width, frame, (block) => (side > 0 ? x : x - block.width)))
}

/** Returns the ways to write a text above a level arrow: in each gap that the arrow crosses, and across several. */
export function optionsAbove(
  gaps: readonly number[],
  phrases: readonly Phrase[],
  obstacles: readonly XSpan[],
  frame: DiagramFrame,
): TextOption[] {
  const spans = gaps.map((gap) => frame.clearGaps[gap])
  const whole = {
    left: Math.min(...spans.map(({ left }) => left)),
    right: Math.max(...spans.map(({ right }) => right)),
  }
  return spans.flatMap((span) => {
    const center = (span.left + span.right) / 2
    const free = freeSpanAround(center, obstacles, frame)
    const overArrow = { left: Math.max(free.left, whole.left), right: Math.min(free.right, whole.right) }
    const centered = (room: XSpan): TextOption =>
      optionOf(phrases, room.right - room.left, frame, (block) =>
        Math.min(Math.max(center - block.width / 2, room.left), room.right - block.width),
      )
    // A label may be longer than its arrow. It then starts where the arrow does, if there is room for that.
    const overhangs = [unbrokenWidthOf(phrases) + 1, MAX_OVERHANGING_WIDTH].map((wanted) => {
      const option = optionOf(phrases, Math.min(wanted, free.right - free.left), frame, (block) =>
        Math.min(overArrow.left, free.right - block.width),
      )
      return { ...option, cost: option.cost + COSTS.overhang }
    })
    return [centered(span), centered(overArrow), ...overhangs]
  })
}

function optionOf(
  phrases: readonly Phrase[],
  width: number,
  { lifelines }: DiagramFrame,
  leftOf: (block: TextBlock) => number,
): TextOption {
  const block = blockOf(phrases, width)
  const left = leftOf(block)
  const right = left + block.width
  const crossed = lifelines.filter((x) => left < x && x < right)
  // A text that only just crosses a lifeline looks like a mistake.
  const isGrazing = crossed.some((x) => Math.min(x - left, right - x) < GRAZING_WIDTH)
  const crossingCost = crossed.length * COSTS.crossedLifeline + (isGrazing ? COSTS.grazing : 0)
  const brokenCost = width < unbrokenWidthOf(phrases) ? COSTS.brokenWord : 0
  return { ...block, left, right, cost: block.height + crossingCost + brokenCost }
}

/** Returns the first of the options with the least cost. */
export const cheapest = <Option extends { readonly cost: number }>(options: readonly Option[]): Option =>
  options.reduce((best, option) => (option.cost < best.cost ? option : best))
