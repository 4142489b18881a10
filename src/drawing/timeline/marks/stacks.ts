// Counts the active marks of a track over time, stacked by tone. Computes the height of each pixel column and finds the
// mark at a point.

import { upperBound } from '../../../base/core/binarySearch.ts'
import { type Track, tones } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Axis } from '../axis/axis.ts'
import type { Box } from '../layout.ts'

/** From bottom to top: tones for progress, then tones for waiting. */
const STACK_ORDER = [
  'leads',
  'changing',
  'healthy',
  'setting',
  'collateral',
  'failed',
  'kernel',
  'fault',
  'backoff',
  'plain',
] as const

/**
 * The marks of one tone. For each instant of the stack, `count` is the number of marks active from then on, and `area`
 * is the integral of `count` up to then.
 */
type Layer = { readonly tone: number; readonly count: Float64Array; readonly area: Float64Array }

type Stack = {
  /** All instants at which a mark begins or ends. */
  readonly at: Float64Array
  /** From bottom to top. Includes only the tones that occur in the track. */
  readonly layers: readonly Layer[]
  /** The maximum number of marks that are active at once. */
  readonly most: number
}

export const stackOf = memoize(buildStack)

function buildStack({ from, to, tone }: Track): Stack {
  const at = instantsOf(from, to)
  const layers = STACK_ORDER.map((name) => tones.indexOf(name))
    .filter((number) => tone.includes(number))
    .map((number) => {
      const own = (_: number, i: number) => tone[i] === number
      return layerOf(number, at, from.filter(own), to.filter(own))
    })
  const all = countsAt(at, from, to)
  return { at, layers, most: all.reduce((a, b) => Math.max(a, b), 0) }
}

function layerOf(tone: number, at: Float64Array, from: Float64Array, to: Float64Array): Layer {
  const count = countsAt(at, from, to)
  const area = new Float64Array(at.length)
  for (let i = 1; i < at.length; i++) {
    area[i] = area[i - 1] + count[i - 1] * (at[i] - at[i - 1])
  }
  return { tone, count, area }
}

/** The number of active marks from each instant on. Marks of zero length do not count. */
function countsAt(at: Float64Array, from: Float64Array, to: Float64Array): Float64Array {
  const ends = to.slice().sort()
  let begun = 0
  let ended = 0
  return at.map((instant) => {
    while (begun < from.length && from[begun] <= instant) begun++
    while (ended < ends.length && ends[ended] <= instant) ended++
    return begun - ended
  })
}

/** The distinct instants in ascending order. */
function instantsOf(from: Float64Array, to: Float64Array): Float64Array {
  const all = new Float64Array(from.length + to.length)
  all.set(from)
  all.set(to, from.length)
  all.sort()
  return all.filter((instant, i) => i === 0 || instant !== all[i - 1])
}

/**
 * For each layer, the average number of active marks in each pixel column. A mark that covers 10% of a column counts as
 * 0.1.
 */
export function meanCountsOf({ at, layers }: Stack, { columns }: Axis): Float64Array[] {
  const means = layers.map(() => new Float64Array(columns.length - 1))
  const before = new Float64Array(layers.length)
  let last = -1
  for (let x = 0; x < columns.length; x++) {
    const now = columns[x]
    last = lastIndexUpTo(at, now, last)
    const length = now - (columns[x - 1] ?? now)
    for (const [l, { count, area }] of layers.entries()) {
      const sum = last < 0 ? 0 : area[last] + count[last] * (now - at[last])
      const mean = means[l]
      if (mean && x > 0 && length > 0) mean[x - 1] = (sum - before[l]) / length
      before[l] = sum
    }
  }
  return means
}

/** The index of the last instant <= `now`. Uses exponential search, starting at `last`. */
function lastIndexUpTo(at: Float64Array, now: number, last: number): number {
  let low = Math.max(last, 0)
  let high = low
  for (let step = 1; high < at.length && at[high] <= now; step *= 2) {
    low = high
    high += step
  }
  return upperBound(at, now, low, Math.min(high, at.length)) - 1
}

/** The height of one mark in pixels. */
export const heightPerMark = ({ most }: Stack, box: Box): number => box.height / Math.max(most, 1)

/**
 * The index of the mark at a point. `y` selects the layer, and then one of its active marks, with the oldest at the
 * bottom.
 */
export function stackedMarkAt(track: Track, box: Box, at: number, y: number): number | undefined {
  const stack = stackOf(track)
  let left = Math.floor((box.top + box.height - y) / heightPerMark(stack, box))
  const place = upperBound(stack.at, at) - 1
  for (const { tone, count } of stack.layers) {
    const here = place < 0 ? 0 : count[place]
    if (left < here) return nthActiveMark(track, tone, at, left)
    left -= here
  }
  return undefined
}

function nthActiveMark({ from, to, tone }: Track, wanted: number, at: number, n: number): number | undefined {
  const end = upperBound(from, at)
  let left = n
  for (let i = 0; i < end; i++) if (tone[i] === wanted && to[i] > at && left-- === 0) return i
  return undefined
}
