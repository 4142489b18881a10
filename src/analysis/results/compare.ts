// Says whether one reading of a measure is better than another. All comparisons use this order.
//
// How a wait ends comes first: one that succeeds is better than one that fails, however long it takes, and one that does
// not end is the worst. For example, a record that is delivered after 50 s is better than one that fails after 30 s.
// With the same end, the amount decides. Only `amountsDiffer` says whether two amounts differ. They must be further apart
// than such runs spread anyway, which is the threshold. For variants side by side, 90,006 ms and 90,000 ms are a tie, but
// 12 ms and 6 ms are not.

import { keepsGrowing, type Measure, type Reading } from '../../base/core/measure.ts'

/** The larger amount must exceed `factor` times the smaller one. A time must also be longer by at least `ms`. */
export type Threshold = { readonly factor: number; readonly ms: number }

export const thresholds = {
  /** For two amounts that are known to read differently. */
  any: { factor: 1, ms: 0 },
  /** For variants side by side. A difference of 5% of the larger figure shows in its 2 digits. */
  shown: { factor: 1 / 0.95, ms: 0 },
  /** For a difference that is large enough to matter. A shorter one is only a few round trips. */
  large: { factor: 1.1, ms: 100 },
  /** For the drawn run and the figure of the table that it stands for. */
  similar: { factor: 1.5, ms: 100 },
  /** For a case (one seed and timing of the faults) with and without a change. A change also shifts the timing a little. */
  sameCase: { factor: 1.15, ms: 250 },
  /** For the worst of the same cases with and without a change, which varies less than a single case. */
  worstCase: { factor: 1 / 0.95, ms: 1000 },
  /** For two releases, which draw different random numbers. Kafka's jitter is 20%. */
  otherRelease: { factor: 1.2, ms: 0 },
  /** For an exact run and a reduced one, in which one simulated record stands for many. */
  reduced: { factor: 1.25, ms: 0 },
  /** For runs with other seeds or fault times. These can differ by the interval of a heartbeat. */
  otherCase: { factor: 1.5, ms: 3000 },
  /** For the median of all runs and the run of an example, which was chosen to show something. */
  lucky: { factor: 2, ms: 100 },
  /** For the gap between two groups of runs, which the interval of a heartbeat cannot explain. */
  otherGroup: { factor: 2, ms: 3000 },
  /** For a wait that is so much longer in other runs that it must have another cause. */
  otherCause: { factor: 10, ms: 5000 },
} as const satisfies { readonly [purpose: string]: Threshold }

/** Nobody notices a wait that stays below this. */
export const NOTICED_MS = 1000

/** `fails` says that a wait ends in an error. `atLeast` says that the run ended first, so `value` is a lower bound. */
type Amount = Pick<Reading, 'value' | 'fails' | 'atLeast' | 'isEndless' | 'countedUntil'>

/** The ways in which a wait can end, from best to worst. */
const SUCCEEDS = 0
const FAILS = 1
const DOES_NOT_END = 2

/** Returns whether `reading` is better or worse than `reference`, or ties with it. */
export function compareReadings(
  { unit, better }: Pick<Measure, 'unit' | 'better'>,
  reference: Amount,
  reading: Amount,
  threshold: Threshold,
): 'better' | 'same' | 'worse' {
  if (rankEnding(reading) < rankEnding(reference)) return 'better'
  if (rankEnding(reading) > rankEnding(reference)) return 'worse'
  // The amounts of two waits that do not end are only the lengths of their runs, and so are those of two such counts.
  if (rankEnding(reference) === DOES_NOT_END) return 'same'
  // A count that still grows may reach the other one. That is only ruled out if both were counted for the same time.
  const smaller = reading.value < reference.value ? reading : reference
  if (smaller.countedUntil !== undefined && reading.countedUntil !== reference.countedUntil) return 'same'
  if (!amountsDiffer(threshold, reference.value, reading.value, unit)) return 'same'

  const isSmaller = reading.value < reference.value
  if (better === 'less') return isSmaller ? 'better' : 'worse'
  return isSmaller ? 'worse' : 'better'
}

/** Returns whether two waits in ms, or two counts, are more than a tie. */
export function amountsDiffer(threshold: Threshold, a: number, b: number, unit: Measure['unit'] = 'ms'): boolean {
  const exceedsFactor = Math.max(a, b) > threshold.factor * Math.min(a, b)
  if (unit === 'count') return exceedsFactor
  return exceedsFactor && Math.abs(a - b) >= threshold.ms
}

/** Returns how a wait ends, as a number that is higher for a worse end. */
export function rankEnding(reading: Amount | undefined): number {
  if (reading?.atLeast || keepsGrowing(reading)) return DOES_NOT_END
  return reading?.fails ? FAILS : SUCCEEDS
}

/** Returns whether a reading is a failure. A wait that only the end of a run cuts off is none. */
export function isFailure(reading: Reading | undefined): boolean {
  if (reading?.severity !== 'failure') return false
  const isOnlyCutOff = reading.atLeast && !reading.isEndless
  return !isOnlyCutOff
}
