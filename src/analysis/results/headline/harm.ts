// Finds the harm that a headline adds to its measure.
//
// A headline keeps its measure over all edits. If the user asks about duplicates and then kills the only broker, there
// are no duplicates, but only because no record gets through. So the headline reads:
//
//   The log has no duplicates, but the record fails after 120 s

import type { Reading } from '../../../base/core/measure.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { isBad, measureOf, measuresBySeverity, seriousnessOf } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { addedLossOf } from './losses.ts'
import { neverEnds } from './readingWords.ts'

/** The id of a measure, and the indexes of the compared variants in which it is a problem. */
export type HeadlineHarm = { readonly id: string; readonly variants: readonly number[] }

/** Returns the most serious harm that the main measure does not show, or undefined if there is none. */
export function findHarm(run: Run, compared: Compared): HeadlineHarm | undefined {
  const main = measureOf(run)
  const indexes = compared.filter((each) => each !== undefined)
  const id = measuresBySeverity(run, indexes).find((each) =>
    indexes.some((variant) => isBesideMain(run, variant, each) && mustBeStated(run, indexes, variant, each)),
  )
  const isEndless = id !== undefined && indexes.some((variant) => neverEnds(run.readings[variant][id]))
  const loss = addedLossOf(run, compared)
  if (loss && loss.id !== main && !isEndless) return loss
  if (id === undefined) return undefined
  // If the headline named only the variant in which the harm is new, the other one would seem to be fine.
  return { id, variants: indexes.filter((variant) => isBad(run.readings[variant][id])) }
}

/** Whether a variant has a problem in the measure `id` that is more than the main result in other words. */
function isBesideMain(run: Run, variant: number, id: string): boolean {
  const { measures } = labOf(run.scenario)
  const mainId = measureOf(run)
  const { [mainId]: main, [id]: other } = run.readings[variant]
  if (id === mainId || !other || !isBad(other) || measures[id].isHarmless) return false
  if (other.isHealthy) return false
  if (!main || !isBad(main)) return true
  if (measures[id].partOf === mainId || measures[mainId].partOf === id) return false
  // What else waits or fails during a wait without an end is its consequence.
  if (main.atLeast || neverEnds(main)) return false
  // One failed record is both a count and a time that ends in an error.
  if (main.fails && measures[id].isLoss) return other.value > 1
  if (other.fails && measures[mainId].isLoss) return false
  return !isSameWait(main, other)
}

/** Whether two waits are about equally long and end well, as do the wait for metadata and the send() that needs it. */
function isSameWait(main: Reading, other: Reading): boolean {
  const areWaits = main.noun === undefined && other.noun === undefined
  return areWaits && other.severity === 'problem' && !amountsDiffer(thresholds.shown, main.value, other.value)
}

/** Whether a problem comes from the user's edits, or the headline would read as an all-clear without it. */
function mustBeStated(run: Run, compared: readonly number[], variant: number, id: string): boolean {
  const { scenario, readings, question } = run
  const main = measureOf(run)
  const isFailure = readings[variant][id]?.severity === 'failure'
  const isClearIn = (index: number): boolean => !isBad(readings[index][main])
  // An example shows its trade-offs on purpose, and the line below its headline has them.
  if (!question || isUnchangedPreset(scenario)) return isFailure && compared.every(isClearIn)
  if (compared.every(isClearIn)) return true
  return isNew(run, variant, id) || (isFailure && isClearIn(variant))
}

/** Whether a problem is more serious than before the edits. If the variants are others, it is compared with the worst of them. */
function isNew({ readings, was }: Run, variant: number, id: string): boolean {
  if (!was) return false
  const earlier = was.readings.length === readings.length ? [was.readings[variant]] : was.readings
  return earlier.every((each) => seriousnessOf(each[id]) < seriousnessOf(readings[variant][id]))
}
