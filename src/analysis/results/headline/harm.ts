// Finds the harm that a headline adds to its main measure. Harm is a problem in another measure.
//
// A headline keeps its measure over all edits. If the user asks about duplicates and then kills the only broker, there
// are no duplicates, but only because no record gets through. So the headline reads:
//
//   The log has no duplicates, but the record fails after 120 s

import type { Reading } from '../../../base/core/measure.ts'
import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import type { Results } from '../measures.ts'
import { isBad, measuresBySeverity, rankSeriousness } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import { addedLossOf } from './losses.ts'
import { neverEnds } from './readingWords.ts'

/** The id of a measure, and the indexes of the compared variants in which it is a problem. */
export type HeadlineHarm = { readonly id: string; readonly variants: readonly number[] }

/**
 * Returns the most serious harm that the main measure does not show, or undefined if there is none. Failed or lost
 * records come before any other problem, except for one that never ends.
 */
export function findHarm(run: Run, compared: Compared): HeadlineHarm | undefined {
  const variants = compared.filter((variant) => variant !== undefined)
  const problemId = findProblemToState(run, variants)
  const isEndless = problemId !== undefined && variants.some((variant) => neverEnds(run.readings[variant][problemId]))

  const loss = addedLossOf(run, compared)
  if (loss && loss.id !== chooseMainMeasure(run) && !isEndless) return loss
  if (problemId === undefined) return undefined
  // If the headline named only the variant in which the harm is new, the other one would seem to be fine.
  const harmedVariants = variants.filter((variant) => isBad(run.readings[variant][problemId]))
  return { id: problemId, variants: harmedVariants }
}

/** Returns the id of the most serious other measure that the headline must state for any of these variants. */
function findProblemToState(run: Run, variants: readonly number[]): string | undefined {
  for (const measureId of measuresBySeverity(run, variants)) {
    for (const variant of variants) {
      if (isSeparateProblem(run, variant, measureId) && mustBeStated(run, variants, variant, measureId))
        return measureId
    }
  }
  return undefined
}

/** Returns whether a variant has a problem in another measure that is more than the main result in other words. */
export function isSeparateProblem(run: Results, variant: number, otherId: string): boolean {
  const { measures } = labOf(run.scenario)
  const mainId = chooseMainMeasure(run)
  if (otherId === mainId) return false

  const other = run.readings[variant][otherId]
  if (!other || !isBad(other)) return false
  // This is a count of expiries that do no harm by themselves, or a value that a healthy run has too.
  if (measures[otherId].isHarmless || other.isHealthy) return false

  const main = run.readings[variant][mainId]
  if (!main || !isBad(main)) return true
  // Both results are bad, so the rest asks whether they are the same thing. `partOf` names a wait that includes this
  // one.
  const isOnePartOfOther = measures[otherId].partOf === mainId || measures[mainId].partOf === otherId
  if (isOnePartOfOther || main.alsoStates === otherId) return false
  // What else waits or fails during a wait without an end is its consequence.
  if (main.atLeast || neverEnds(main)) return false
  // One failed record is both a count and a time that ends in an error. So after "the record fails after 30 s", a count
  // is news only if it is above 1. After a count of failed records, the time until one fails is no news.
  if (main.fails && measures[otherId].isLoss) return other.value > 1
  if (other.fails && measures[mainId].isLoss) return false
  return !isSameWait(main, other)
}

/** Returns whether two waits are about equally long and end well, as do the wait for metadata and the send() that needs it. */
function isSameWait(main: Reading, other: Reading): boolean {
  // Only a count has a noun, such as "election".
  const areWaits = main.noun === undefined && other.noun === undefined
  return areWaits && other.severity === 'problem' && !amountsDiffer(thresholds.shown, main.value, other.value)
}

/** Returns whether a problem comes from the user's edits, or the headline would read as an all-clear without it. */
function mustBeStated(run: Run, comparedVariants: readonly number[], variant: number, measureId: string): boolean {
  const { scenario, readings, question } = run
  const mainId = chooseMainMeasure(run)
  const isMainFineIn = (index: number): boolean => !isBad(readings[index][mainId])
  const readsAsAllClear = comparedVariants.every(isMainFineIn)
  const isFailure = readings[variant][measureId]?.severity === 'failure'

  // A run's `question` has the measure that its picture keeps over edits. Without one, no edit can hide a problem. An
  // unchanged preset shows its trade-offs on purpose, and the line below its headline has them. So in both cases, only
  // a failure behind an all-clear is stated.
  if (!question || isUnchangedPreset(scenario)) return isFailure && readsAsAllClear
  if (readsAsAllClear) return true
  if (isWorseThanBaseline(run, variant, measureId)) return true
  // A proposal that ends one problem must not seem to end them all.
  const isProposal = findOwnComparison(scenario, comparedVariants)?.[1] === variant
  return (isFailure || isProposal) && isMainFineIn(variant)
}

/**
 * Returns whether a problem is more serious than before the user's edits. If those have added or removed a variant, it
 * must be more serious than in each variant of the baseline.
 */
function isWorseThanBaseline({ readings, was: baselineRun }: Run, variant: number, measureId: string): boolean {
  if (!baselineRun) return false
  const hasSameVariants = baselineRun.readings.length === readings.length
  const baselineReadings = hasSameVariants ? [baselineRun.readings[variant]] : baselineRun.readings
  const seriousness = rankSeriousness(readings[variant][measureId])
  return baselineReadings.every((earlier) => rankSeriousness(earlier[measureId]) < seriousness)
}
