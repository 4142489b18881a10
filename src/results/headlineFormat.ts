// Formats headline numbers. The number and unit are separate, so that a panel can use two font sizes.

import { formatNumber } from '../core/text/number.ts'

export type Unit = 'ms' | 's' | 'min'

const msPerUnit: { readonly [unit in Unit]: number } = { ms: 1, s: 1000, min: 60_000 }

/** Fixed decimal places per unit, so that numbers line up: `131.10` above `20.30`. */
const decimals: { readonly [unit in Unit]: number } = { ms: 0, s: 2, min: 2 }

function unitFor(span: number): Unit {
  if (span < 10_000) return 'ms'
  return span < 3_600_000 ? 's' : 'min'
}

const inUnit = (ms: number, unit: Unit): string => formatNumber(ms / msPerUnit[unit], decimals[unit])

/** Formats a headline or difference: a count of `unit` if one is given, else a duration. */
export const quantityParts = (value: number, unit?: string): { readonly figure: string; readonly unit: string } =>
  unit === undefined ? durationParts(value) : { figure: formatNumber(value), unit }

/** Formats a duration in a suitable unit, such as `131.10` and `s`. */
function durationParts(ms: number): { readonly figure: string; readonly unit: Unit } {
  const unit = unitFor(Math.abs(ms))
  return { figure: inUnit(ms, unit), unit }
}

/** The number and unit as one string: `400 ms`, `131.10 s`, `2 records`. */
export function formatQuantity(value: number, counts?: string): string {
  const { figure, unit } = quantityParts(value, counts)
  return `${figure} ${unit}`
}

/** Formats a range of durations in the unit of the longer one: `480 to 1240 ms`, `0.48 to 12.40 s`. */
export function formatDurationRange(least: number, most: number): string {
  const unit = unitFor(Math.abs(most))
  return `${inUnit(least, unit)} to ${inUnit(most, unit)} ${unit}`
}

/** Formats a non-numeric headline with its label: `send() fails never`, `blocked from step 4 on`. */
export const formatWordHeadline = ({
  word = '',
  of = '',
  unit,
}: {
  word?: string
  of?: string
  unit?: string
}): string => (unit === undefined ? `${of} ${word}` : `${word} ${of}`)

/** Returns `equal`, with a qualifier if the runs may differ in other ways: `equal in margin`. */
export const formatEqual = (inWhat: string | undefined): string => (inWhat === undefined ? 'equal' : `equal ${inWhat}`)
