// Finds failed or lost records that the headline must also mention. The headline keeps reporting the same measure after
// an edit, such as the length of an outage, even if the edit makes records fail.

import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { isBad, measureOf, type Results } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'

type EditedResults = Results & Pick<Run, 'was'>

/** The ids of the other measures that report failed or lost records. Empty for an unchanged example, whose text is fixed. */
export function lossesBeside(results: EditedResults, compared: Compared): string[] {
  const { scenario, question } = results
  if (!question || isUnchangedPreset(scenario)) return []
  const { measures } = labOf(scenario)
  return Object.keys(measures).filter(
    (id) => measures[id].isLoss && id !== measureOf(results) && variantsWith(results, compared, id).length > 0,
  )
}

/** The variants with losses that the headline does not mention yet. "The record fails after 30 s" mentions 1 record. */
function variantsWith(results: EditedResults, compared: Compared, id: string): number[] {
  const { readings, was } = results
  const mainId = measureOf(results)
  function hasUnmentionedLoss(variant: number): boolean {
    const main = readings[variant][mainId]
    const count = readings[variant][id]?.value ?? 0
    const earlierCount = was?.readings.at(variant)?.[id]?.value ?? 0
    // The example already had this loss, and the headline does not hide that something is wrong.
    if (isBad(main) && count <= earlierCount) return false
    return count > (main?.fails ? 1 : 0)
  }
  return compared.filter((variant) => variant !== undefined).filter(hasUnmentionedLoss)
}

/** The measure that the headline adds, and the variants that have it. For a single record, it is the time until that fails. */
export function addedLossOf(
  results: EditedResults,
  compared: Compared,
): { id: string; variants: number[] } | undefined {
  const id = lossesBeside(results, compared).at(0)
  if (id === undefined) return undefined
  const variants = variantsWith(results, compared, id)
  const all = variants.map((variant) => results.readings[variant])
  const time = Object.keys(all[0]).find((other) => all.every((each) => each[id]?.value === 1 && each[other]?.fails))
  return { id: time ?? id, variants }
}
