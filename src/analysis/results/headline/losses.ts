// Finds the failed or lost records that a headline must also mention. Here, both are called losses.
//
// A headline keeps its main measure after an edit. If that is the length of an outage, and the user lowers
// delivery.timeout.ms until 800 records fail, "Writes stop for 31 s" would hide the most important effect of the edit.

import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad, type Results } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'

/** `was` is the baseline run, from before the user's edits. */
type EditedResults = Results & Pick<Run, 'was'>

/**
 * Returns the id of the measure that the headline adds, and the variants that have the loss. For a single record, that
 * measure is the time until it fails, so that the headline can say "the record fails after 30 s".
 */
export function addedLossOf(
  results: EditedResults,
  compared: Compared,
): { id: string; variants: number[] } | undefined {
  const lossId = lossesBeside(results, compared).at(0)
  if (lossId === undefined) return undefined
  const variants = compared.filter((variant) => variant !== undefined)
  const variantsWithLoss = variants.filter((variant) => hasUnmentionedLoss(results, variant, lossId))
  const readingsByVariant = variantsWithLoss.map((variant) => results.readings[variant])

  const isSingleRecord = readingsByVariant.every((readings) => readings[lossId]?.value === 1)
  if (!isSingleRecord) return { id: lossId, variants: variantsWithLoss }
  // Only the reading of a time has `fails`, which says that its wait ends in an error.
  const failsInAllVariants = (measureId: string): boolean =>
    readingsByVariant.every((readings) => readings[measureId]?.fails)
  const timeUntilFailureId = Object.keys(readingsByVariant[0]).find(failsInAllVariants)
  return { id: timeUntilFailureId ?? lossId, variants: variantsWithLoss }
}

/**
 * Returns the ids of the measures that count losses which the main measure does not mention. It is empty for a run that
 * keeps no measure over edits (it has no `question`), and for an unchanged preset, whose text is fixed.
 */
export function lossesBeside(results: EditedResults, compared: Compared): string[] {
  const { scenario, question } = results
  if (!question || isUnchangedPreset(scenario)) return []
  const { measures } = labOf(scenario)
  const variants = compared.filter((variant) => variant !== undefined)
  const lossIds = Object.keys(measures).filter((id) => measures[id].isLoss && id !== chooseMainMeasure(results))
  return lossIds.filter((lossId) => variants.some((variant) => hasUnmentionedLoss(results, variant, lossId)))
}

/** Returns whether a variant has more losses than the main measure mentions. */
function hasUnmentionedLoss(results: EditedResults, variant: number, lossId: string): boolean {
  const { readings, was: baselineRun } = results
  const mainReading = readings[variant][chooseMainMeasure(results)]
  const count = readings[variant][lossId]?.value ?? 0
  const baselineCount = baselineRun?.readings.at(variant)?.[lossId]?.value ?? 0
  // The baseline already had this loss, and the headline does not hide that something is wrong.
  if (isBad(mainReading) && count <= baselineCount) return false
  // "The record fails after 30 s" mentions 1 record.
  const mentionedCount = mainReading?.fails ? 1 : 0
  return count > mentionedCount
}
