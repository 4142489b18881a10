// Places the dots and the words of a lane of other runs. Sizes are in pixels at the default font size.
//
// A run's dot stands where the result's bar would end in that run. Dots that would cover each other form a block of five
// rows, which is centered on their values:
//
//   ::::. 6 ms in 18 runs        ::: 127 s in 12 runs                                381 s or more
//   ::::                         :::                                                   in 9 runs ›
//
// Each group of runs has its own words if all of them have room. Otherwise, one text for all goes into the widest gap.

import type { RunResult, RunsSummary } from '../../../analysis/causes/otherRuns/summary.ts'
import { estimateWidth } from '../laneNames.ts'

export type PlacedDot = { readonly result: RunResult; readonly x: number; readonly y: number }

/** `x` is the left edge of the text, or with `isAtEnd` its right edge. */
export type PlacedWords = { readonly lines: readonly string[]; readonly x: number; readonly isAtEnd: boolean }

/** Without any words, the lane has no room for them. */
export type PlacedRuns = { readonly dots: readonly PlacedDot[]; readonly words: readonly PlacedWords[] }

/** `xOf` returns the position of a value, which can be outside the plot. */
export type Plot = { readonly width: number; readonly xOf: (value: number) => number }

/** A part of the plot's width. */
type Span = { readonly left: number; readonly right: number }

/** The distance between the centers of two dots. */
const PITCH = 4.75
const ROWS = 5
/** The space between words and dots. */
const GAP = 6
/** `estimateWidth` gives an upper bound for the widest font. Words of 12 px are at most as wide as it says for this size. */
const ESTIMATED_FONT_SIZE = 11.5

export function arrangeRuns(summary: RunsSummary, plot: Plot): PlacedRuns {
  if (!summary.hasDots) return { dots: [], words: placeSummary(summary.texts, [], plot) }
  const results = summary.groups.flat().sort((a, b) => a.value - b.value)
  const earlier = results.filter(({ value }) => plot.xOf(value) < -PITCH)
  const later = results.filter(({ value }) => plot.xOf(value) > plot.width + PITCH)
  const dots = stackDots(results.slice(earlier.length, results.length - later.length), plot)

  const ofGroups = earlier.length === 0 ? placeGroupWords(summary, dots, later, plot) : undefined
  const [before, after] = [earlier.length > 0 ? '‹ ' : '', later.length > 0 ? ' ›' : '']
  const texts = summary.texts.map((text) => before + text + after)
  return { dots, words: ofGroups ?? placeSummary(texts, dots, plot) }
}

/** Returns a dot for each run. The runs are in order of value. */
function stackDots(results: readonly RunResult[], { width, xOf }: Plot): PlacedDot[] {
  const minLeft = Math.max(xOf(0), 0)
  const spanOf = (block: readonly RunResult[]): Span => {
    const blockWidth = Math.ceil(block.length / ROWS) * PITCH
    const center = block.reduce((sum, { value }) => sum + xOf(value), 0) / block.length
    const left = Math.min(Math.max(center - blockWidth / 2, minLeft), width - blockWidth)
    return { left, right: left + blockWidth }
  }
  const blocks: RunResult[][] = []
  for (const result of results) {
    let block = [result]
    // A block that grows can reach the one before it too.
    while (blocks.length > 0 && spanOf(blocks[blocks.length - 1]).right > spanOf(block).left) {
      block = [...(blocks.pop() ?? []), ...block]
    }
    blocks.push(block)
  }
  return blocks.flatMap((block) => {
    const { left } = spanOf(block)
    return block.map((result, n) => ({
      result,
      x: left + (Math.floor(n / ROWS) + 0.5) * PITCH,
      y: (ROWS - 0.5 - (n % ROWS)) * PITCH,
    }))
  })
}

/** Returns the words beside each group, and at the edge those for the `later` runs. Undefined if any of them lack room. */
function placeGroupWords(
  { groups, describeGroup, describeLater }: RunsSummary,
  dots: readonly PlacedDot[],
  later: readonly RunResult[],
  { width }: Plot,
): PlacedWords[] | undefined {
  if (groups.length === 1) return undefined
  const inView = groups.map((group) => dots.filter(({ result }) => group.includes(result)))
  const drawnGroups = inView.filter((group) => group.length > 0)
  const spans = drawnGroups.map(spanOfDots)
  const taken = [...spans]
  const words: PlacedWords[] = []

  /** Adds words that start or end at `x`, and returns whether they had room. */
  function tryWords(lines: readonly string[], x: number, isAtEnd: boolean): boolean {
    const length = Math.max(...lines.map(widthOf))
    const span = isAtEnd ? { left: x - length, right: x } : { left: x, right: x + length }
    const isFree = taken.every(({ left, right }) => right + GAP <= span.left || span.right + GAP <= left)
    if (!isFree || span.left < 0 || span.right > width) return false
    // Words between two groups must be clearly nearer to their own.
    taken.push(isAtEnd ? { ...span, left: span.left - GAP } : { ...span, right: span.right + GAP })
    words.push({ lines, x, isAtEnd })
    return true
  }

  if (later.length > 0) {
    const [result, share] = describeLater(later)
    const isPlaced = [result, 'More'].some((text) => tryWords([text, `${share} ›`], width, true))
    if (!isPlaced) return undefined
  }
  for (const [n, group] of drawnGroups.entries()) {
    const twoLines = describeGroup(group.map(({ result }) => result))
    const { left, right } = spans[n]
    const forms = [[twoLines.join(' ')], twoLines]
    const isPlaced =
      forms.some((lines) => tryWords(lines, right + GAP, false)) ||
      forms.some((lines) => tryWords(lines, left - GAP, true))
    if (!isPlaced) return undefined
  }
  return words
}

/** Returns the longest text that has room after the dots, or else before them, or else between them. */
function placeSummary(texts: readonly string[], dots: readonly PlacedDot[], { width, xOf }: Plot): PlacedWords[] {
  if (dots.length === 0) {
    const text = texts.find((each) => widthOf(each) <= width) ?? texts[texts.length - 1]
    const x = Math.max(Math.min(Math.max(xOf(0), 0) + GAP, width - widthOf(text)), 0)
    return [{ lines: [text], x, isAtEnd: false }]
  }
  const { left, right } = spanOfDots(dots)
  const between = dots.slice(1).map((dot, n) => ({ left: dots[n].x + PITCH, right: dot.x - PITCH }))
  for (const text of texts) {
    const needed = widthOf(text) + GAP
    if (right + needed <= width) return [{ lines: [text], x: right + GAP, isAtEnd: false }]
    if (needed <= left) return [{ lines: [text], x: left - GAP, isAtEnd: true }]
    const gap = between.find((each) => needed + GAP <= each.right - each.left)
    if (gap) return [{ lines: [text], x: (gap.left + gap.right - widthOf(text)) / 2, isAtEnd: false }]
  }
  return []
}

const spanOfDots = (dots: readonly PlacedDot[]): Span => ({
  left: Math.min(...dots.map(({ x }) => x)) - PITCH / 2,
  right: Math.max(...dots.map(({ x }) => x)) + PITCH / 2,
})

const widthOf = (text: string): number => estimateWidth(text, ESTIMATED_FONT_SIZE)
