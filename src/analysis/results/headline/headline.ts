// The headline of a run. It states the main measure of one or two variants (sentences.ts), and colors its amounts.
//
// A second measure is a sentence for the line below the headline (notes.ts). Only records that an edit makes fail or get
// lost are added to the headline itself.

import { joinWords } from '../../../base/core/wording.ts'
import { isBad, type Results } from '../measures.ts'
import { formatRunLength, growsWithRun } from '../notes/runLength.ts'
import { endsBeforeFaults, isTested } from '../notes/untested.ts'
import { hasAmount } from '../readingWords.ts'
import type { Compared, Headline } from '../result.ts'
import type { Run } from '../run.ts'
import { capitalized, clauseOf, pairOf, type Sentence } from './clauses.ts'
import { nameCompared } from './comparedNames.ts'
import { addedLossOf } from './losses.ts'
import { describeNoResult, describeUntested } from './noResult.ts'
import { toneOf } from './resultTone.ts'
import { mainStatementOf, secondStatementOf } from './sentences.ts'
import { withWorstVariant } from './worstVariant.ts'

/** Returns the headline about the compared variants, without its last period. */
export function headlineOf(run: Run, shown: Compared): Headline {
  const compared = withWorstVariant(run, shown)
  const { variants } = nameCompared(run.scenario, compared)
  const noResult = describeNoResult(run, variants)
  if (noResult) return { sentence: noResult }

  const indexes = variants.map(({ index }) => index)
  const { id } = mainStatementOf(run, compared)
  const period = indexes.some((index) => statesGrowingCount(run, index, id)) ? formatRunLength(run.until) : undefined
  const sentence = withTones(run, mainStatementOf(run, compared, period).sentence)

  const isAllClear = indexes.every((index) => !Object.values(run.readings[index]).some(isBad))
  if (isAllClear && indexes.every((index) => endsBeforeFaults(run, index)))
    return { sentence: [...sentence, ', before any fault starts'] }
  const untested = variants.filter(({ index }) => !isTested(run, index))
  if (isAllClear && untested.length > 0) return { sentence: describeUntested(run, untested, variants.length) }

  const loss = lossAfter(run, compared, id).map((part) =>
    typeof part === 'string' ? part : ({ text: part.text, tone: 'bad' } as const),
  )
  return { sentence: [...sentence, describeScope(run, indexes, id), ...loss].filter((part) => part !== '') }
}

/** Returns the sentence about a second measure, for the line below. `told` has the ids of the measures that have a note. */
export function secondResultOf(run: Run, shown: Compared, told: readonly string[] = []): string | undefined {
  const compared = withWorstVariant(run, shown)
  if (describeNoResult(run, nameCompared(run.scenario, compared).variants)) return undefined
  const second = secondStatementOf(run, compared)
  if (!second || told.includes(second.id) || second.id === addedLossOf(run, compared)?.id) return undefined
  return `${headlineText(second)}.`
}

export const headlineText = ({ sentence }: Headline | { readonly sentence: Sentence }): string => joinWords(sentence)

function withTones(run: Run, sentence: Sentence): Headline['sentence'] {
  return sentence.map((part) => {
    if (typeof part === 'string') return part
    return { text: part.text, tone: toneOf(run, part.id, part.variant) }
  })
}

/** Whether the clause of a variant has a count that means nothing without the length of the run. */
function statesGrowingCount(run: Run, variant: number, id: string): boolean {
  const reading = run.readings[variant][id]
  return reading !== undefined && growsWithRun(run, variant, id) && hasAmount(run.scenario, reading)
}

/** Returns ` in 10 of 300 partitions`, if the variants agree on the part of a large system that has the result. */
function describeScope({ readings }: Results, indexes: readonly number[], id: string): string {
  const scopes = new Set(indexes.map((index) => readings[index][id]?.scope).filter(Boolean))
  if (scopes.size !== 1) return ''
  const [scope] = scopes
  return indexes.length > 1 ? `, in ${scope}` : ` in ${scope}`
}

/** What follows the words about the measure `stated`: `, but the record fails after 30 s`. Empty if no record fails or is lost. */
function lossAfter(results: Results, compared: Compared, stated: string): Sentence {
  const loss = addedLossOf(results, compared)
  if (!loss || loss.id === stated) return []
  const { variants } = nameCompared(results.scenario, compared)
  const hit = variants.filter(({ index }) => loss.variants.includes(index))
  const [clause, other = clause] = hit.map(({ index }) => clauseOf(results, loss.id, index))
  if (joinWords(clause) !== joinWords(other)) return ['. ', ...capitalized(pairOf(results, loss.id, hit[0], hit[1]))]
  const where = hit.length < variants.length ? ` ${hit[0].phrase}` : ''
  const looksFixed = hit.every(({ index }) => !isBad(results.readings[index][stated]))
  return looksFixed ? [', but ', ...clause, where] : ['. ', ...capitalized(clause), where]
}
