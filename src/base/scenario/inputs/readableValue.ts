// The value of an input as a sentence states it.

import { formatDecimal } from '../../core/text/number.ts'
import { INT_MAX } from '../../kafka/settings/numberLimits.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { formatInputValue, type Input } from './input.ts'

/** Returns a duration in ms without loss: `500 ms`, `10.5 s`. Seconds have at most 2 decimals, so 1125 stays in ms. */
export function readableDuration(ms: number): string {
  const isRoundInSeconds = ms >= 1000 && ms % 10 === 0
  return isRoundInSeconds ? `${formatDecimal(ms / 1000)} s` : `${formatDecimal(ms)} ms`
}

export function readableValue(input: Input, value: Value): string {
  if (typeof value === 'number' && input.bounds?.unit === 'ms') return readableDuration(value)
  // Kafka uses the largest int for a count without a limit.
  return value === INT_MAX && !input.bounds?.unit ? 'unlimited' : formatInputValue(input, value)
}
