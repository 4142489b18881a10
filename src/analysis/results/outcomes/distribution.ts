// Sorts the runs of one variant by one measure, for a cell of the table, its histogram and the headline.
//
// For example, a client meets one offline broker among three. In 100 runs, it waits 6 ms in 66, and 8 s to 12 s in 34. The
// typical run is the middle one, with 6 ms, and the worst has 12 s.

import type { Measure, Reading } from '../../../base/core/measure.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { RepeatedRun } from '../analysis.ts'
import type { Threshold } from '../compare.ts'
import { thresholds } from '../compare.ts'
import type { Run } from '../run.ts'
import type { OutcomeAmount } from './amount.ts'
import { amountOf, compareAmounts, findMiddle, isHarm, orderAmounts } from './amount.ts'
import { hasOdds, tableRunsIn } from './tableRuns.ts'

export type MeasuredRun = OutcomeAmount & { readonly run: RepeatedRun; readonly reading: Reading | undefined }

export type Distribution = {
  /** From the best ending and the lowest value upward. There is at least one. */
  readonly runs: readonly MeasuredRun[]
  /** The median, which is always one of the runs. */
  readonly typical: MeasuredRun
  /** The runs in which the measure does harm, in the same order. */
  readonly harmed: readonly MeasuredRun[]
  /** The runs that go clearly worse than the others, and do harm. It is empty if all runs are of one kind. */
  readonly unlucky: readonly MeasuredRun[]
  /** False if an assumption of ours decides how many runs end in which way. A median or a share would then mean nothing. */
  readonly hasOdds: boolean
}

/** Returns how a measure turns out in the table's runs of a variant. Undefined if it applies to none of them. */
export function distributionOf(run: Run, id: string, variant: number): Distribution | undefined {
  return distributeRuns(labOf(run.scenario).measures[id], id, tableRunsIn(run, variant))
}

/** Returns how the measure with this id turns out in some runs of one variant. Undefined if it applies to none of them. */
export function distributeRuns(
  measure: Measure,
  id: string,
  tableRuns: readonly RepeatedRun[],
): Distribution | undefined {
  if (tableRuns.every(({ readings }) => !readings[id])) return undefined

  const runs = tableRuns
    .map((each): MeasuredRun => {
      const reading = each.readings[id]
      return { run: each, reading, ...amountOf(measure, reading) }
    })
    .sort(orderAmounts)
  const typical = findMiddle(runs)
  const harmed = runs.filter(({ reading }) => isHarm(measure, reading))

  const unlucky = findUnluckyRuns(measure, runs)

  const groups = [unlucky, runs.filter(({ ending }) => ending === typical.ending)]
  const areOddsKnown = groups.every((group) =>
    hasOdds(
      group.map((each) => each.run),
      tableRuns,
    ),
  )
  return { runs, typical, harmed, unlucky, hasOdds: areOddsKnown }
}

/** A harm is rare if at most this share of the runs has it. Unless it is marked, the typical run is then the answer. */
const RARE_SHARE = 0.1

const BLINK_MS = 100

/** Returns whether a stop is so short that its run is a lucky one, although its lab calls each stop a problem. */
export function isBlink(measure: Measure, reading: Reading | undefined): boolean {
  return measure.unit === 'ms' && reading?.severity === 'problem' && !reading.atLeast && reading.value < BLINK_MS
}

/**
 * Returns the runs above the gap that divides harmless ones from harmful ones. The limit from which a wait is a problem can
 * cut through a group. For example, writes stop for up to 0.3 s in half of the runs, and for 1 s to 1.1 s in the others.
 * Only a few of those count as a problem, but all of them are unlucky.
 *
 * The gap can also be further up, unless few runs are above it. If reading stops for 2 s in most runs and for 45 s in the
 * others, all are harmed, but only the 45 s are bad luck. A gap that wide even comes before one further down.
 */
function findUnluckyRuns(measure: Measure, runs: readonly MeasuredRun[]): readonly MeasuredRun[] {
  if (measure.better === 'more') return []
  const isWorse = (before: MeasuredRun, after: MeasuredRun, threshold: Threshold): boolean =>
    compareAmounts(measure, before.reading, after.reading, threshold) === 'worse'
  const isLongWait = (each: MeasuredRun): boolean =>
    measure.unit === 'ms' && isWorse(runs[0], each, thresholds.otherCase)
  const isHarmed = ({ reading }: MeasuredRun): boolean => isHarm(measure, reading) && !isBlink(measure, reading)
  const firstHarmed = runs.findIndex((each) => isHarmed(each) || isLongWait(each))
  if (firstHarmed < 0) return []

  const isAboveGap = (index: number, threshold: Threshold): boolean =>
    index > 0 && isWorse(runs[index - 1], runs[index], threshold)
  const lowerIndexes = [...runs.keys()].filter((index) => index <= firstHarmed)
  // Whether a run ends during a wait is chance, unless that wait never ends.
  const isCutOff = ({ ending, reading }: MeasuredRun): boolean => ending === 'open' && !reading?.isEndless
  const higherIndexes = [...runs.keys()].filter(
    (index) => index > firstHarmed && index < (1 - RARE_SHARE) * runs.length && !isCutOff(runs[index]),
  )
  // A count of 3 beside one of 1 is no other kind of run.
  const higherWaits = measure.unit === 'ms' ? higherIndexes : []
  const firstUnlucky =
    higherIndexes.findLast((index) => isAboveGap(index, thresholds.otherCause)) ??
    lowerIndexes.findLast((index) => isAboveGap(index, thresholds.lucky)) ??
    higherWaits.find((index) => isAboveGap(index, thresholds.otherGroup))
  return firstUnlucky === undefined ? [] : runs.slice(firstUnlucky)
}

/** Returns `3 of 50 runs`, or `some runs` if the odds are not known. */
export function formatShare(some: readonly MeasuredRun[], { runs, hasOdds }: Distribution): string {
  return hasOdds ? `${some.length} of ${runs.length} runs` : 'some runs'
}
