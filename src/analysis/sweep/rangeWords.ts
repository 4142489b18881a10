// Formats a range of times in round values that lie inside it: 13,002 ms to 27,480 ms is `13.5 s to 27 s`.

import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import { ceilToStep, floorToStep } from '../trials/round.ts'
import type { SweepAxis } from './axis.ts'
import type { Span } from './findRanges.ts'

/** Rounds both ends inward, except at an end of the axis. A range that is too narrow, or not in ms, stays as it is. */
export function roundedInward(axis: SweepAxis, span: Span): Span {
  const from = span.from > axis.from ? ceilToStep(span.from) : span.from
  const to = span.to < axis.to ? floorToStep(span.to) : span.to
  return from <= to && axis.input.bounds?.unit === 'ms' ? { from, to } : span
}

/** `13.5 s to 27 s`. A range that reaches one end of the axis is `27 s or less`, or `13.5 s or more`. */
export function formatRoundRange(axis: SweepAxis, span: Span): string {
  const { from, to } = roundedInward(axis, span)
  const [first, last] = [from, to].map((at) => readableValue(axis.input, at))
  if (from === to) return first
  if ((from === axis.from) === (to === axis.to)) return `${first} to ${last}`
  return from === axis.from ? `${last} or less` : `${first} or more`
}
