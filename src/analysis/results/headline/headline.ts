// The headline of a run. It starts with the main measure of one or two variants (sentences.ts), and colors its amounts.
//
// It adds what would make that alone misleading (additions.ts): harm in another measure, and other seeds that disagree.
// Any other second measure is a sentence for the line below the headline (notes.ts).

import { joinWords } from '../../../base/core/wording.ts'
import { isBad, type Results } from '../measures.ts'
import { headlineOddsOf, showOtherRun } from '../notes/oddsNote.ts'
import { formatRunLength, growsWithRun } from '../notes/runLength.ts'
import { endsBeforeFaults, isTested } from '../notes/untested.ts'
import type { Compared, Headline, HeadlineLink } from '../result.ts'
import type { Run } from '../run.ts'
import { type Addition, describeHarm, describeOdds } from './additions.ts'
import type { Sentence } from './clauses.ts'
import { type NamedVariant, nameCompared } from './comparedNames.ts'
import { findHarm } from './harm.ts'
import { describeNoResult, describeUntested } from './noResult.ts'
import { hasAmount, neverEnds } from './readingWords.ts'
import { toneOf } from './resultTone.ts'
import { mainStatementOf, secondStatementOf } from './sentences.ts'
import { withWorstVariant } from './worstVariant.ts'

/** A headline that is being written. "But" can follow it only as long as it is one clause about a result. */
type Draft = { readonly headline: Headline; readonly isOneClause: boolean }

/** Returns the headline about the compared variants, without its last period. */
export function headlineOf(run: Run, shown: Compared): Headline {
  const compared = withWorstVariant(run, shown)
  const { variants } = nameCompared(run.scenario, compared)
  const { headline, isOneClause } = describeShownRun(run, compared, variants)
  const odds = headlineOddsOf(run, variants)
  if (!odds) return headline
  return withAddition(headline, describeOdds(run, odds, variants, isOneClause), showOtherRun(odds))
}

function describeShownRun(run: Run, compared: Compared, variants: readonly NamedVariant[]): Draft {
  const noResult = describeNoResult(run, variants)
  if (noResult) return { headline: { sentence: noResult }, isOneClause: false }

  const indexes = variants.map(({ index }) => index)
  const { id, isOneClause } = mainStatementOf(run, compared)
  const words = mainStatementOf(run, compared, describePeriod(run, indexes, id)).sentence
  const harm = findHarm(run, compared)
  const unlucky = indexes.filter((index) => run.analysis?.answers[index]?.sometimes)
  const troubled = [...(harm?.variants ?? []), ...unlucky]
  // One clause stands for both variants, so trouble in either one takes its green.
  const sentence = withTones(run, words, isOneClause && troubled.length > 0 ? indexes : troubled)

  const isAllClear = indexes.every((index) => !Object.values(run.readings[index]).some(isBad))
  if (isAllClear && indexes.every((index) => endsBeforeFaults(run, index)))
    return { headline: { sentence: [...sentence, ', before any fault starts'] }, isOneClause: false }
  const untested = variants.filter(({ index }) => !isTested(run, index))
  if (isAllClear && untested.length > 0) {
    const verdict = describeUntested(run, untested, variants.length)
    // Above a picture, the headline always starts with the measure that is drawn.
    const start = run.question ? [...withTones(run, words, indexes), '. '] : []
    return { headline: { sentence: [...start, ...verdict] }, isOneClause: true }
  }

  const headline = { sentence: [...sentence, describeScope(run, indexes, id)].filter((part) => part !== '') }
  if (!harm || harm.id === id) return { headline, isOneClause }
  const addition = describeHarm(run, harm, variants, isOneClause)
  return { headline: withAddition(headline, addition, { kind: 'measure', measure: harm.id }), isOneClause: false }
}

function withAddition(
  { sentence, linkedWords = [] }: Headline,
  { joint, words }: Addition,
  action: HeadlineLink['action'],
): Headline {
  const from = sentence.length + 1
  return {
    sentence: [...sentence, joint, ...words],
    linkedWords: [...linkedWords, { from, to: from + words.length, action }],
  }
}

/** Returns the sentence about a second measure, for the line below. `told` has the ids of the measures that have a note. */
export function secondResultOf(run: Run, shown: Compared, told: readonly string[] = []): string | undefined {
  const compared = withWorstVariant(run, shown)
  if (describeNoResult(run, nameCompared(run.scenario, compared).variants)) return undefined
  const second = secondStatementOf(run, compared)
  if (!second || told.includes(second.id) || second.id === findHarm(run, compared)?.id) return undefined
  return `${headlineText(second)}.`
}

export const headlineText = ({ sentence }: Headline | { readonly sentence: Sentence }): string => joinWords(sentence)

/** Colors the highlights. Those of the `troubled` variants are never green. */
function withTones(run: Run, sentence: Sentence, troubled: readonly number[]): Headline['sentence'] {
  return sentence.map((part) => {
    if (typeof part === 'string') return part
    const tone = toneOf(run, part.id, part.variant)
    const isFalseComfort = tone === 'good' && troubled.includes(part.variant)
    return { text: part.text, tone: isFalseComfort ? 'plain' : tone }
  })
}

/** Returns the length of the run, if the headline has a count that means nothing without it. */
function describePeriod(run: Run, indexes: readonly number[], id: string): string | undefined {
  function statesGrowingCount(variant: number): boolean {
    const reading = run.readings[variant][id]
    return reading !== undefined && growsWithRun(run, variant, id) && hasAmount(run.scenario, reading)
  }
  // "Within 30 min, the group never stops rebalancing" would contradict itself.
  if (indexes.some((variant) => neverEnds(run.readings[variant][id]))) return undefined
  return indexes.some(statesGrowingCount) ? formatRunLength(run.until) : undefined
}

/** Returns ` in 10 of 300 partitions`, if the variants agree on the part of a large system that has the result. */
function describeScope({ readings }: Results, indexes: readonly number[], id: string): string {
  const scopes = new Set(indexes.map((index) => readings[index][id]?.scope).filter(Boolean))
  if (scopes.size !== 1) return ''
  const [scope] = scopes
  return indexes.length > 1 ? `, in ${scope}` : ` in ${scope}`
}
