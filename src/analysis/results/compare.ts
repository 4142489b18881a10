// Says whether one reading of a measure is better than another. All comparisons use this order.
//
// How a wait ends comes first: one that succeeds is better than one that fails, however long it takes, and one that does
// not end is the worst. For example, a record that is delivered after 50 s is better than one that fails after 30 s.
// With the same end, the amount decides. Only `amountsDiffer` says whether 2 amounts differ. They must be further apart
// than such runs spread anyway, which is the threshold. So 90,006 ms and 90,000 ms are a tie, but 12 ms and 6 ms are not.

import type { Measure, Reading } from '../../base/core/measure.ts'

/** The larger amount must exceed `factor` times the smaller one. A time must also be longer by at least `ms`. */
export type Threshold = { readonly factor: number; readonly ms: number }

export const thresholds = {
  /** For variants side by side. A difference of 5% of the larger figure shows in its 2 digits. */
  shown: { factor: 1 / 0.95, ms: 0 },
  /** For a case with and without a change. A change also shifts the timing a little. */
  sameCase: { factor: 1.15, ms: 250 },
  /** For the worst of the same cases with and without a change, which varies less than a single case. */
  worstCase: { factor: 1 / 0.95, ms: 1000 },
  /** For 2 releases, which draw different random numbers. Kafka's jitter is 20%. */
  otherRelease: { factor: 1.2, ms: 0 },
  /** For an exact and a reduced run of the same scenario. */
  reduced: { factor: 1.25, ms: 0 },
  /** For runs with other seeds or fault times. These can differ by the interval of a heartbeat. */
  otherCase: { factor: 1.5, ms: 3000 },
  /** For a wait that is so much longer in other runs that it must have another cause. */
  otherCause: { factor: 10, ms: 5000 },
} as const satisfies { readonly [purpose: string]: Threshold }

/** 0 if it succeeds, 1 if it fails, and 2 if it does not end. */
export const endingOf = (reading: Amount | undefined): number =>
  reading?.atLeast ? 2 : Number(Boolean(reading?.fails))

/** A wait that only the end of a run cuts off is no failure. */
export const isFailure = (reading: Reading | undefined): boolean =>
  reading?.severity === 'failure' && (!reading.atLeast || reading.isEndless === true)

type Amount = Pick<Reading, 'value' | 'fails' | 'atLeast'>

/** Whether 2 waits in ms, or 2 counts, are more than a tie. */
export const amountsDiffer = ({ factor, ms }: Threshold, a: number, b: number, unit: Measure['unit'] = 'ms'): boolean =>
  Math.max(a, b) > factor * Math.min(a, b) && (unit === 'count' || Math.abs(a - b) >= ms)

/** How `is` compares with `was`. */
export function compareReadings(
  { unit, better }: Pick<Measure, 'unit' | 'better'>,
  was: Amount,
  is: Amount,
  threshold: Threshold,
): 'better' | 'same' | 'worse' {
  if (endingOf(was) !== endingOf(is)) return endingOf(is) < endingOf(was) ? 'better' : 'worse'
  // The amounts of 2 waits that do not end are only the lengths of their runs.
  if (was.atLeast || !amountsDiffer(threshold, was.value, is.value, unit)) return 'same'
  return is.value < was.value === (better === 'less') ? 'better' : 'worse'
}
