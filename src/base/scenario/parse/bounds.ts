// Checks and parses the numbers of a scenario that are not Kafka settings.

import type { Problem } from '../../core/problem.ts'
import { parseTypedNumber, type Quantity } from '../../core/text/typedNumber.ts'

export type Bounds = Quantity & { readonly min: number; readonly max: number }

export type Parsed<T> = { readonly value: T } | { readonly problem: Problem }

const formatWithUnit = (bounds: Bounds, n: number): string =>
  bounds.unit === '' || bounds.unit === '/s' ? `${n}${bounds.unit}` : `${n} ${bounds.unit}`

/** `from 0 to 60000 ms`. */
const rangeOf = (bounds: Bounds): string => `from ${bounds.min} to ${formatWithUnit(bounds, bounds.max)}`

/** `Use a whole number from 0 to 60000 ms.` */
export const boundsHint = (bounds: Bounds): string =>
  `Use a ${bounds.allowsFraction ? '' : 'whole '}number ${rangeOf(bounds)}${bounds.isInterval ? ', or a rate such as 40/s' : ''}.`

/** The problem with a number in a field, or undefined if it is valid. */
export function outOfBounds(bounds: Bounds, n: number, path: string): Problem | undefined {
  const hint = boundsHint(bounds)
  const { name, min, max } = bounds
  if (!Number.isFinite(n)) return { path, what: `${name} must be a number.`, hint }
  if (!Number.isInteger(n) && !bounds.allowsFraction)
    return { path, what: `${name} must be a whole number${bounds.unit === 'ms' ? ' of milliseconds' : ''}.`, hint }
  if (n < 0 && min >= 0) return { path, what: `${name} cannot be negative.`, hint }
  if (n < min) return { path, what: `${name} must be at least ${formatWithUnit(bounds, min)}.`, hint }
  if (n > max) return { path, what: `${name} must be at most ${formatWithUnit(bounds, max)}.`, hint }
  return undefined
}

/** Parses the text of a numeric field that is not a Kafka setting. */
export function parseField(bounds: Bounds, text: string, path = ''): Parsed<number> {
  const parsed = parseTypedNumber(text, bounds, path)
  const problem = 'value' in parsed && outOfBounds(bounds, parsed.value, path)
  return problem ? { problem } : parsed
}
