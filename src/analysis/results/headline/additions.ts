// Writes the words that a headline adds if its main measure alone would mislead. They state harm in another measure, or
// the odds, which say how often runs with other seeds end differently. These are the words from "but" on:
//
//   The log has no duplicates, but the record fails after 120 s
//   The quorum holds no elections, but in 48 of 50 runs the quorum holds 1 unnecessary election
//
// "But" can follow only a headline that is still one clause (`followsOneClause`). Otherwise a new sentence starts.

import type { Reading } from '../../../base/core/measure.ts'
import { joinWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { gradeDifference, isBad, NOT_DIFFERENT } from '../measures.ts'
import { findSameOdds, type Odds, stateOdds } from '../notes/oddsNote.ts'
import type { Headline } from '../result.ts'
import type { Run } from '../run.ts'
import { capitalized, clauseOf, pairOf, roundedAmountOf, type Sentence } from './clauses.ts'
import type { NamedVariant } from './comparedNames.ts'
import type { HeadlineHarm } from './harm.ts'
import { wordingIdOf } from './readingWords.ts'
import { withScopes } from './scopes.ts'

/** `joint` stands between the earlier words and these: a period, or "but". */
export type Addition = { readonly joint: string; readonly words: Headline['sentence'] }

/** Returns the words about harm in another measure. `variants` are those that the headline is about. */
export function describeHarm(
  run: Run,
  harm: HeadlineHarm,
  variants: readonly NamedVariant[],
  followsOneClause: boolean,
): Addition {
  const harmedVariants = variants.filter(({ index }) => harm.variants.includes(index))
  const isOtherVariantSpared = harmedVariants.length < variants.length
  const statement = stateHarm(run, harm.id, harmedVariants, isOtherVariantSpared, followsOneClause)
  const sentence = withScopes(run, statement, harm.id, harmedVariants)
  const contradictsHeadline = followsOneClause && harmedVariants.every(({ index }) => isGoodNews(run, index))
  if (contradictsHeadline) return { joint: ', but ', words: colorAmountsAsBad(sentence) }
  return { joint: '. ', words: colorAmountsAsBad(capitalized(sentence)) }
}

/** Returns the words about a problem that only some runs have. */
export function describeOdds(
  run: Run,
  odds: Odds,
  variants: readonly NamedVariant[],
  followsOneClause: boolean,
): Addition {
  const phraseOf = (variant: Odds): string | undefined => variants.find(({ index }) => index === variant.index)?.phrase
  const clause = stateOdds(run, odds)
  const problem = variants.length > 1 ? `${clause} ${phraseOf(odds)}` : clause

  // The run on the screen has the problem, and most others lack it. A share reads like `48 of 50 runs`.
  if (odds.isShown) {
    const share = { text: odds.share, tone: 'plain' } as const
    const isProblemInHeadline = followsOneClause && odds.id === chooseMainMeasure(run) && variants.length === 1
    if (isProblemInHeadline) return { joint: ', but ', words: ['only in ', share] }
    return { joint: '. ', words: ['In only ', share, `, ${problem}`] }
  }

  const share = { text: odds.share, tone: 'bad' } as const
  const sameOdds = findSameOdds(run, odds, variants)
  const ofOtherVariant = sameOdds ? `. The same problem occurs in ${sameOdds.share} ${phraseOf(sameOdds)}` : ''
  if (followsOneClause) return { joint: ', but ', words: ['in ', share, ` ${problem}${ofOtherVariant}`] }
  return { joint: '. ', words: ['With other random timing, in ', share, `, ${problem}${ofOtherVariant}`] }
}

/** Returns the sentence about a measure in the one or two variants that it harms. */
function stateHarm(
  run: Run,
  measureId: string,
  harmedVariants: readonly NamedVariant[],
  isOtherVariantSpared: boolean,
  followsOneClause: boolean,
): Sentence {
  // A single harmed variant is compared with itself, so its clause is always true of both.
  const [first, second = first] = harmedVariants
  const clause = clauseOf(run, measureId, first.index)
  const isTrueOfBoth = joinWords(clause) === joinWords(clauseOf(run, measureId, second.index))
  if (isTrueOfBoth && isOtherVariantSpared) return [...clause, ` ${first.phrase}`]
  // After a sentence that contrasts the variants, a bare clause would seem to be about the last of them.
  const needsSubject = harmedVariants.length > 1 && !followsOneClause
  const start = needsSubject ? ['in both variants, '] : []
  if (isTrueOfBoth) return [...start, ...clause]

  // Two more amounts make the headline long, which is worth it only if they really differ.
  if (areNearlyEqual(run.readings[first.index][measureId], run.readings[second.index][measureId])) {
    const roughClause = clauseOf(run, measureId, first.index, `about ${roundedAmountOf(run, measureId, first.index)}`)
    return needsSubject ? [...start, ...roughClause] : [...roughClause, ' in each variant']
  }
  return pairOf(run, measureId, first, second)
}

/** Returns whether two readings have the same words around almost the same amount, and neither is a bound. */
function areNearlyEqual(a: Reading | undefined, b: Reading | undefined): boolean {
  if (!a || !b) return false
  if (a.atLeast || b.atLeast) return false
  if (gradeDifference(a, b) !== NOT_DIFFERENT) return false
  return wordingIdOf(a) === wordingIdOf(b) && a.name === b.name && a.detail === b.detail && a.noun === b.noun
}

/**
 * Returns whether the main result of a variant sounds good. `2 elections` does not, even if they are needed, nor does
 * `no write succeeds`.
 */
function isGoodNews(run: Run, variant: number): boolean {
  const mainId = chooseMainMeasure(run)
  const reading = run.readings[variant][mainId]
  if (!reading || isBad(reading)) return false
  // A count with `hasNothingToCount` is 0 only because nothing was at risk. A lab marks a neutral result as `plain`.
  if (reading.hasNothingToCount || reading.tone === 'plain') return false
  const { unit, better } = labOf(run.scenario).measures[mainId]
  // A time that is no problem sounds good, and so does a count of successes. Any other count must be 0, or be one that
  // a healthy run has too (`isHealthy`).
  if (unit === 'ms' || better === 'more') return true
  return reading.value === 0 || reading.isHealthy === true
}

function colorAmountsAsBad(sentence: Sentence): Headline['sentence'] {
  return sentence.map((part) => (typeof part === 'string' ? part : { text: part.text, tone: 'bad' }))
}
