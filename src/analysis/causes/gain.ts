// How much a change improves a measure.

import type { Measure, Measures, Reading } from '../../base/core/measure.ts'
import type { Measurement } from '../../base/runs/trial.ts'
import { compareReadings, rankEnding } from '../results/compare.ts'
import { isBad } from '../results/measures.ts'

const ANY_DIFFERENCE = { factor: 1, ms: 0 }

/** From -1 to 1. It is 1 if the problem is gone, or if a failure becomes a success however long that takes. */
export function readingGain(measure: Measure, before: Reading | undefined, after: Reading | undefined): number {
  if (!before || !after) return Number(isBad(before)) - Number(isBad(after))
  const sign = { better: 1, same: 0, worse: -1 }[compareReadings(measure, before, after, ANY_DIFFERENCE)]
  if (sign === 0 || rankEnding(before) !== rankEnding(after)) return sign
  return (sign * Math.abs(before.value - after.value)) / Math.max(before.value, after.value)
}

/** Like `readingGain`, but an improvement counts less or not at all if it comes from another failure. */
export function gainOf(measures: Measures, id: string, before: Measurement, after: Measurement): number {
  const gain = readingGain(measures[id], before.readings[id], after.readings[id])
  const appears = (test: (reading: Reading | undefined) => boolean): boolean =>
    Object.keys(measures).some((other) => other !== id && test(after.readings[other]) && !test(before.readings[other]))
  if (gain <= 0) return gain
  // The problem may only have moved beyond the end of the run.
  if (appears((reading) => reading?.atLeast === true && isBad(reading)) && measures[id].unit === 'count') return 0
  if (!appears((reading) => reading?.severity === 'failure')) return gain
  return measures[id].unit === 'count' && (after.isSettled || !before.isSettled) ? gain / 2 : 0
}

export const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[(values.length - 1) >> 1]
