// Finds failed or lost records that the headline must also mention. The headline keeps reporting the same measure after
// an edit, such as the length of an outage, even if the edit makes records fail.

import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { measureOf, type Results } from '../measures.ts'
import type { Compared } from '../result.ts'

/** The ids of the other measures that report failed or lost records. Empty for an unchanged example, whose text is fixed. */
export function lossesBeside(results: Results, compared: Compared): string[] {
  const { scenario, question } = results
  if (!question || isUnchangedPreset(scenario)) return []
  const { measures } = labOf(scenario)
  return Object.keys(measures).filter(
    (id) => measures[id].isLoss && id !== measureOf(results) && variantsWith(results, compared, id).length > 0,
  )
}

/** The variants with losses that the headline does not mention yet. "The record fails after 30 s" mentions 1 record. */
const variantsWith = (results: Results, compared: Compared, id: string): number[] =>
  results.readings.flatMap((each, variant) =>
    compared.includes(variant) && (each[id]?.value ?? 0) > (each[measureOf(results)]?.fails ? 1 : 0) ? variant : [],
  )

/** The measure that the headline adds, and the variants that have it. For a single record, it is the time until that fails. */
export function addedLossOf(results: Results, compared: Compared): { id: string; variants: number[] } | undefined {
  const id = lossesBeside(results, compared).at(0)
  if (id === undefined) return undefined
  const variants = variantsWith(results, compared, id)
  const all = variants.map((variant) => results.readings[variant])
  const time = Object.keys(all[0]).find((other) => all.every((each) => each[id]?.value === 1 && each[other]?.fails))
  return { id: time ?? id, variants }
}
