// Formats field values and maps them to slider positions.

import type { CSSProperties } from 'react'
import { formatDecimal, formatNumber } from '../../base/core/text/number.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { readableDuration } from '../../base/scenario/inputs/readableValue.ts'

/** Formats a value with thousands separators. */
export const formatFieldValue = (value: Value): string =>
  typeof value === 'number' ? formatDecimal(value) : String(value)

/** The slider's step size near a value: a round number that is a few percent of it, and at least 1. */
function stepSizeAt(value: number): number {
  if (value <= 10) return 1
  const powerOfTen = 10 ** Math.floor(Math.log10(value))
  if (value < 2 * powerOfTen) return Math.max(1, powerOfTen / 20)
  if (value < 5 * powerOfTen) return powerOfTen / 10
  return powerOfTen / 5
}

/** The nearest value that a slider stops at. */
export function roundedValue(value: number): number {
  const grain = stepSizeAt(value)
  return Math.round(value / grain) * grain
}

export const SLIDER_STEPS = 1000

/**
 * The scale is logarithmic, so that both 50 ms and 60 s are easy to select. An offset allows ranges that start at 0.
 */
const logScale = (value: number, from: number): number => Math.log(value - from + logOffset(from))
const logOffset = (from: number): number => (from > 0 ? from : 10)

/** The rounded value at a slider position. */
export function valueAtPosition(travel: number, from: number, to: number): number {
  if (travel <= 0) return from
  if (travel >= SLIDER_STEPS) return to
  const low = logScale(from, from)
  const value = Math.exp(low + ((logScale(to, from) - low) * travel) / SLIDER_STEPS) - logOffset(from) + from
  return Math.min(Math.max(roundedValue(value), from), to)
}

/** The next round value above or below `value`. */
function nextValue(value: number, direction: 1 | -1): number {
  // At a boundary such as 10,000, a step down uses the smaller step size below the boundary.
  const grain = stepSizeAt(direction > 0 ? value : value - 1)
  return direction > 0 ? (Math.floor(value / grain) + 1) * grain : (Math.ceil(value / grain) - 1) * grain
}

/** How far each key moves a slider, in tenths of its length. Every key moves at least one step, so 0 means one step. */
const KEYS: { readonly [key: string]: readonly [direction: 1 | -1, tenths: number] } = {
  ArrowUp: [1, 0],
  ArrowRight: [1, 0],
  ArrowDown: [-1, 0],
  ArrowLeft: [-1, 0],
  PageUp: [1, 1],
  PageDown: [-1, 1],
  Home: [-1, 10],
  End: [1, 10],
}

/** The slider's value after a key press, or undefined if the slider does not handle the key. */
export function valueAfterKey(key: string, value: number, from: number, to: number): number | undefined {
  const way = Object.hasOwn(KEYS, key) ? KEYS[key] : undefined
  if (way === undefined) return undefined
  const [direction, tenths] = way
  let target = nextValue(value, direction)
  if (tenths > 0) {
    const jumpPosition = sliderPosition(value, from, to) + (direction * tenths * SLIDER_STEPS) / 10
    const jumpValue = valueAtPosition(jumpPosition, from, to)
    target = direction > 0 ? Math.max(jumpValue, target) : Math.min(jumpValue, target)
  }
  return Math.min(Math.max(target, from), to)
}

/** The slider position of a value, clamped to the range. */
export function sliderPosition(value: number, from: number, to: number): number {
  const inside = Math.min(Math.max(value, from), to)
  const low = logScale(from, from)
  return Math.round(((logScale(inside, from) - low) / (logScale(to, from) - low)) * SLIDER_STEPS)
}

/** The style that fills a slider's track up to `share`, and dashes it after `solidShare`. Both are from 0 to 1. */
export const trackFillStyle = (share: number, solidShare = 1): CSSProperties => ({
  ['--fill' as string]: `${share * 100}%`,
  ['--dashed' as string]: `${(1 - solidShare) * 100}%`,
})

/** The value after Up or Down in a number field. The step is a tenth of the value's power of ten, and at least 1. */
export function steppedValue(value: number, direction: 1 | -1): number {
  const size = value >= 10 ? 10 ** Math.floor(Math.log10(Math.abs(value))) / 10 : 1
  const step = direction < 0 && value === size * 10 ? Math.max(1, size / 10) : size
  return value + direction * step
}

/** Formats a duration in ms with its unit. It never rounds, because the text must parse to the same value. */
export const formatFieldDuration = (ms: number): string =>
  ms >= 5000 ? readableDuration(ms) : `${formatNumber(ms)} ms`
