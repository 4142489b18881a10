// The value of an input as its slider shows it.

import { formatDecimal } from '../../core/text/number.ts'
import { INT_MAX } from '../../kafka/settings/numberLimits.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { formatInputValue, type Input } from './input.ts'

export type TimeUnit = 's' | 'ms'

/** The unit in which a field shows a duration in ms. Seconds have at most 2 decimals, because `1.125` has 2 meanings. */
export const timeUnitOf = (ms: number): TimeUnit => (ms >= 1000 && ms % 10 === 0 ? 's' : 'ms')

/** A duration in ms as a field shows it: `500 ms`, `10.5 s`. The text parses to the same value. */
export const readableDuration = (ms: number): string =>
  timeUnitOf(ms) === 's' ? `${formatDecimal(ms / 1000)} s` : `${formatDecimal(ms)} ms`

export function readableValue(input: Input, value: Value): string {
  if (typeof value === 'number' && input.bounds?.unit === 'ms') return readableDuration(value)
  // The largest int does not fit into a field, and Kafka uses it for a count without a limit.
  return value === INT_MAX && !input.bounds?.unit ? 'unlimited' : formatInputValue(input, value)
}
