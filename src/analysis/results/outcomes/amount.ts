// The amount of a measure in one run, as the table of results counts it. That is not always the value of its reading.
// For example, 8 ms pass between two acknowledgments in a healthy cluster, but its writes do not stop. So their amount is 0.

import type { Measure, Reading } from '../../../base/core/measure.ts'
import type { Threshold } from '../compare.ts'
import { compareReadings } from '../compare.ts'
import { isProblem } from '../measures.ts'

/** How a run ends for one measure, from best to worst. `none`: it does not occur. `open`: the run ends before the wait does. */
export const ENDINGS = ['none', 'ends', 'fails', 'open'] as const
export type Ending = (typeof ENDINGS)[number]

/** `value` is a count, or a time in ms. */
export type OutcomeAmount = { readonly value: number; readonly ending: Ending }

export type ChangeDirection = 'better' | 'worse'

export function amountOf({ unit, better }: Measure, reading: Reading | undefined): OutcomeAmount {
  if (!reading) return { value: 0, ending: 'none' }
  const { value, severity, atLeast, fails } = reading
  // A margin of 0 is the worst result, and no absence of one.
  if (better === 'more') return { value, ending: 'ends' }
  if (unit === 'count') return { value, ending: value > 0 ? 'ends' : 'none' }
  if (atLeast) return { value, ending: 'open' }
  if (fails) return { value, ending: 'fails' }
  return severity === 'none' || value === 0 ? { value: 0, ending: 'none' } : { value, ending: 'ends' }
}

/** Sorts amounts from the best ending and the lowest value upward. */
export const orderAmounts = (a: OutcomeAmount, b: OutcomeAmount): number =>
  ENDINGS.indexOf(a.ending) - ENDINGS.indexOf(b.ending) || a.value - b.value

/** Returns the middle one of sorted runs. Of two in the middle, it is the worse one. */
export const findMiddle = <Item>(runs: readonly Item[]): Item => runs[Math.floor(runs.length / 2)]

/** Returns how `after` compares with `before`, or undefined for a tie. */
export function compareAmounts(
  measure: Measure,
  before: Reading | undefined,
  after: Reading | undefined,
  threshold: Threshold,
): ChangeDirection | undefined {
  const [reference, amount] = [before, after].map((reading) => {
    const { value, ending } = amountOf(measure, reading)
    const amount = { value, fails: ending === 'fails', atLeast: ending === 'open' }
    return reading?.countedUntil === undefined ? amount : reading
  })
  const result = compareReadings(measure, reference, amount, threshold)
  return result === 'same' ? undefined : result
}

/** Returns whether a reading does harm. The rebalance that forms a new group does not. */
export const isHarm = (measure: Measure, reading: Reading | undefined): boolean =>
  isProblem(measure, reading) && !reading?.isHealthy
