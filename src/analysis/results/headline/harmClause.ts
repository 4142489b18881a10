// States the harm that an example has beside its main measure. It follows "but" in a headline that would otherwise sound
// like good news, and is a note below any other headline:
//
//   The log has no duplicates, but the record fails after 120 s

import type { Reading } from '../../../base/core/measure.ts'
import { joinWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { gradeDifference, isBad, NOT_DIFFERENT } from '../measures.ts'
import type { Run } from '../run.ts'
import type { Sentence } from './clauses.ts'
import { clauseOf, pairOf, roundedAmountOf } from './clauses.ts'
import type { HeadlineHarm } from './harm.ts'
import { wordingIdOf } from './readingWords.ts'
import { withScopes } from './scopes.ts'
import type { NamedVariant } from './variantPhrase.ts'

/** Returns the clause about a harm. `variants` are those that the headline is about. With `standsAlone`, it is a note. */
export function stateHarm(
  run: Run,
  harm: HeadlineHarm,
  variants: readonly NamedVariant[],
  standsAlone = false,
): Sentence {
  const harmedVariants = variants.filter(({ index }) => harm.variants.includes(index))
  const isOtherVariantSpared = harmedVariants.length < variants.length
  const statement = stateInVariants(run, harm.id, harmedVariants, isOtherVariantSpared, !standsAlone)
  return withScopes(run, statement, harm.id, harmedVariants)
}

/** Returns the sentence about a measure in the one or two variants that it harms. */
function stateInVariants(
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
export function isGoodNews(run: Run, variant: number): boolean {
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
