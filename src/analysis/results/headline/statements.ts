// States one measure of some results. They need only readings, so a longer run or a trial can be stated too.

import { fillSentence, type VariantResultWords } from '../../../base/core/fillWording.ts'
import type { Reading } from '../../../base/core/measure.ts'
import { joinWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { formatCounted, formatMeasureAmount, type Results } from '../measures.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import { toWordedResult } from './readingWords.ts'
import { variantName } from './variantNames.ts'
import { phraseOf } from './variantPhrase.ts'

export const listCompared = (compared: Compared): number[] => compared.filter((variant) => variant !== undefined)

export const nameVariants = (scenario: Scenario, compared: Compared): ComparedVariant[] =>
  listCompared(compared).map((index) => ({ index, name: variantName(scenario, index) }))

/** Returns what the templates need about a measure in one of the compared variants. Undefined if it does not apply there. */
export function wordResult(
  results: Results,
  id: string,
  variant: number,
  compared: Compared,
): VariantResultWords | undefined {
  const reading = results.readings[variant][id]
  if (!reading) return undefined
  const { noun } = reading
  return {
    ...toWordedResult(reading, formatMeasureAmount(results, id, variant)),
    count: noun === undefined ? undefined : { noun, text: formatCounted(reading) },
    phrase: listCompared(compared).length > 1 ? phraseOf(results.scenario, variant, compared) : '',
  }
}

/** Returns the sentence about a measure, without a capital or a period. It is about `variants`, which are among the compared ones. */
export function stateMeasure(
  results: Results,
  id: string,
  compared: Compared,
  variants = listCompared(compared),
): string {
  const worded = variants.flatMap((variant) => wordResult(results, id, variant, compared) ?? [])
  if (worded.length === 0) return ''
  return joinWords(fillSentence(labOf(results.scenario).wordings, worded, results.readings.length === 2))
}

/** Returns the results with another reading of one measure in one variant, such as that of another run. */
export function withReading(results: Results, id: string, variant: number, reading: Reading | undefined): Results {
  return { ...results, readings: results.readings.with(variant, { ...results.readings[variant], [id]: reading }) }
}
