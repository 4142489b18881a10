// A headline keeps its question, even if an edit makes records fail. These notes say so below it, and offer to change the question.

import { isUnchangedPreset } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { headlineText, sentenceOf } from '../headline/headline.ts'
import { measureOf, type Results } from '../measures.ts'
import type { Compared } from '../result.ts'
import type { Note } from './note.ts'

/** The ids of the measures of failed or lost records that the question leaves out. An unchanged example has its own words. */
export function lossesBeside(results: Results, compared: Compared): string[] {
  const { scenario, readings, question } = results
  if (!question || isUnchangedPreset(scenario)) return []
  const { measures } = labOf(scenario)
  const main = measureOf(results)
  // "The record fails after 30 s" already tells of 1 record.
  const occurs = (id: string): boolean =>
    readings.some((each, variant) => compared.includes(variant) && (each[id]?.value ?? 0) > (each[main]?.fails ? 1 : 0))
  return Object.keys(measures).filter((id) => measures[id].isLoss && id !== main && occurs(id))
}

/** Each note has the sentence that the headline would have for its measure. */
export const lossNotesOf = (results: Results, compared: Compared): Note[] =>
  lossesBeside(results, compared).map((measure) => {
    const asked = { ...results, scenario: { ...results.scenario, measure } }
    return {
      id: 'loss',
      level: 'warning',
      variants: compared.filter((variant) => variant !== undefined),
      text: [`${headlineText({ sentence: sentenceOf(asked, compared) })}.`],
      action: { kind: 'measure', measure },
    }
  })
