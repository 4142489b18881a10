// How much a change improves a measure.

import type { Measure, Measures, Reading } from '../../base/core/measure.ts'
import type { Measurement } from '../../base/runs/trial.ts'
import { isBad } from '../results/measures.ts'

/** The relative change of a value, from -1 to 1. It is positive if the value gets better. */
function relativeGain({ better }: Measure, before: number, after: number): number {
  const larger = Math.max(before, after)
  return larger === 0 ? 0 : ((better === 'less' ? 1 : -1) * (before - after)) / larger
}

const isFailure = (reading: Reading | undefined): boolean => reading?.severity === 'failure'

/** From -1 to 1. It is 1 if the problem is gone, or if a failure becomes a success however long that takes. */
export function readingGain(measure: Measure, before: Reading | undefined, after: Reading | undefined): number {
  if (!before || !after) return Number(isBad(before)) - Number(isBad(after))
  const isSame = before.value === after.value && before.fails === after.fails
  if (isSame || (isFailure(before) && before.atLeast && after.atLeast)) return 0
  // A wait also counts as a failure if something else times out meanwhile. Then only its length matters.
  const isOtherEnd = before.fails !== after.fails || Boolean(before.atLeast) !== Boolean(after.atLeast)
  if (isFailure(before) !== isFailure(after) && isOtherEnd) return isFailure(before) ? 1 : -1
  return relativeGain(measure, before.value, after.value)
}

/** Like `readingGain`, but an improvement counts less or not at all if it comes from another failure. */
export function gainOf(measures: Measures, id: string, before: Measurement, after: Measurement): number {
  const gain = readingGain(measures[id], before.readings[id], after.readings[id])
  const appears = (test: (reading: Reading | undefined) => boolean): boolean =>
    Object.keys(measures).some((other) => other !== id && test(after.readings[other]) && !test(before.readings[other]))
  if (gain <= 0) return gain
  // The problem may only have moved beyond the end of the run.
  if (appears((reading) => reading?.atLeast === true && isBad(reading)) && measures[id].unit === 'count') return 0
  if (!appears(isFailure)) return gain
  return measures[id].unit === 'count' && (after.isSettled || !before.isSettled) ? gain / 2 : 0
}

export const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[(values.length - 1) >> 1]
