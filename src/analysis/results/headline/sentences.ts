// Writes the sentence about the main measure of one or two variants, and the one about a second measure. They need only
// readings, so a longer run or a trial can have them too. The first has one of these forms:
//
//   one      Writes stop for 10 s
//   alike    In both variants, writes stop for 10 s
//   named    With a crash and with a freeze, writes stop for 10 s
//   both     Writes stop for 10 s, both today and with the proposal
//   pair     Writes stop for 10 s with a crash, and for 31 s with a freeze
//
// variantPhrase.ts says how they refer to the variants.

import { joinWords } from '../../../base/core/wording.ts'
import { isProposal } from '../../../base/scenario/edit/proposal.ts'
import { isFailure } from '../compare.ts'
import { findOwnComparison } from '../comparison/ownComparison.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { formatMeasureAmount, gradeDifference, type Results, rankSeverity } from '../measures.ts'
import type { Compared } from '../result.ts'
import { capitalized, clauseOf, pairOf, roundedAmountOf, type Sentence } from './clauses.ts'
import { wordingIdOf } from './readingWords.ts'
import { namesEachScope, withScopes } from './scopes.ts'
import { findDrawback, type Topics, topicsOf } from './topics.ts'
import { type NamedVariant, nameCompared } from './variantPhrase.ts'

/** A sentence, and the id of the measure that it is about. */
type Statement = { readonly id: string; readonly sentence: Sentence }

/** `isOneClause` is false if it contrasts two variants. */
export type MainStatement = Statement & { readonly isOneClause: boolean }

export type StatementOptions = {
  /** The length of the run, for a count that grows with it. */
  readonly period?: string | undefined
  /** Words before the clause, such as `usually, `. */
  readonly opening?: string | undefined
  /** The variants with other phrases than their usual ones. */
  readonly variants?: readonly NamedVariant[]
}

/** Returns the sentence about the main measure. */
export function mainStatementOf(results: Results, compared: Compared, options: StatementOptions = {}): MainStatement {
  const { period, opening = '', variants = nameCompared(results.scenario, compared) } = options
  const begin = (sentence: Sentence): Sentence => capitalized(opening ? [opening, ...sentence] : sentence)
  const owner = findOnlyOwner(results, variants)
  if (owner) {
    const id = chooseMainMeasure(results)
    const clause = withScopes(results, clauseOf(results, id, owner.index), id, [owner])
    const sentence = [...begin(clause), ` ${owner.phrase}`]
    return { id, sentence, isOneClause: false }
  }
  const topics = topicsOf(results, indexesOf(variants))
  if (!topics)
    return { id: chooseMainMeasure(results), sentence: ['The variants have nothing to compare'], isOneClause: true }
  const isOneClause = fitsOneClause(results, topics, variants)
  const sentence = begin(stateMain(results, topics, variants, period))
  return { id: topics.main, sentence, isOneClause }
}

/** Returns the variant that has the measure of the picture, if that does not apply to the other one. */
function findOnlyOwner(results: Results, variants: readonly NamedVariant[]): NamedVariant | undefined {
  if (!results.question) return undefined
  const owners = variants.filter(({ index }) => results.readings[index][chooseMainMeasure(results)])
  return owners.length < variants.length ? owners.at(0) : undefined
}

/** Returns the sentence about a second measure, if the variants differ in that, or if it is a failure. */
export function secondStatementOf(results: Results, compared: Compared): Statement | undefined {
  const variants = nameCompared(results.scenario, compared)
  const [a, b] = variants
  const topics = topicsOf(results, indexesOf(variants))
  if (!topics) return undefined
  const { main, contrasted } = topics
  if (contrasted === undefined) return stateFailure(results, topics, variants)
  if (contrasted !== main) {
    // Two counts that never stop growing differ in their values, but not in their words.
    const [ofA, ofB] = [a, b].map(({ index }) => joinWords(clauseOf(results, contrasted, index)))
    if (ofA === ofB) return undefined
    const pair = withScopes(results, pairOf(results, contrasted, a, b), contrasted, variants)
    return { id: contrasted, sentence: capitalized(pair) }
  }

  const drawback = findDrawback(results, topics, indexesOf(variants))
  if (!drawback) return undefined
  const { id, variant } = drawback
  const harmed = variant === a.index ? a : b
  const clause = withScopes(results, clauseOf(results, id, variant), id, [harmed])
  return { id, sentence: capitalized([`${harmed.phrase}, `, ...clause]) }
}

const hasProposal = ({ scenario }: Results, variants: readonly NamedVariant[]): boolean =>
  variants.some(({ index }) => isProposal(scenario.variants[index]))

const indexesOf = (variants: readonly NamedVariant[]): number[] => variants.map(({ index }) => index)

function stateMain(results: Results, topics: Topics, variants: readonly NamedVariant[], period?: string): Sentence {
  const { main } = topics
  const [a, b] = variants
  const periodBefore = period ? `within ${period}, ` : ''
  const scoped = (sentence: Sentence): Sentence => withScopes(results, sentence, main, variants)
  if (!fitsOneClause(results, topics, variants))
    return scoped([periodBefore, ...pairOf(results, main, a, b)].filter(Boolean))

  const clause = scoped([...sharedClauseOf(results, topics, variants), period ? ` within ${period}` : ''])
  if (!b || namesEachScope(results, main, variants)) return clause
  if (hasProposal(results, variants)) return [...clause, `, both ${a.phrase} and ${b.phrase}`]
  const where = describeAllVariants(results, topics, a.index) ?? `${a.phrase} and ${b.phrase}`
  return [`${where}, `, ...clause]
}

/** Returns one clause that is true of all these variants, whose amounts can differ a little. */
function sharedClauseOf(results: Results, { main, isSame }: Topics, variants: readonly NamedVariant[]): Sentence {
  const stated = chooseStated(results, main, variants)
  if (isSame) return clauseOf(results, main, stated)
  return clauseOf(results, main, stated, `about ${roundedAmountOf(results, main, stated)}`)
}

/** Returns the variant whose clause stands for both. Of `1 election` and `1 unnecessary election`, the shorter is true of both. */
function chooseStated({ readings }: Results, id: string, variants: readonly NamedVariant[]): number {
  const nounLength = (index: number): number => readings[index][id]?.noun?.length ?? 0
  return indexesOf(variants).toSorted((x, y) => nounLength(x) - nounLength(y))[0]
}

function fitsOneClause(results: Results, topics: Topics, variants: readonly NamedVariant[]): boolean {
  const { main, isAlike, isSame } = topics
  if (!isAlike) return false
  // The user's own change can be small, and the picture draws both results. So one clause must be exactly true of both.
  const pair = results.question && findOwnComparison(results.scenario, indexesOf(variants))
  if (pair) return new Set(pair.map((variant) => joinWords(clauseOf(results, main, variant)))).size === 1
  if (isSame || !results.question?.moments) return true
  // A claim’s verdict can be about a small difference, and `about 130 s` is neither 127 s nor 131 s.
  const rounded = roundedAmountOf(results, main, chooseStated(results, main, variants))
  return variants.some(({ index }) => formatMeasureAmount(results, main, index) === rounded)
}

/** Returns words for all variants, if the main measure is as in `variant` in each. Otherwise the headline names its two. */
function describeAllVariants(results: Results, { main, isSame }: Topics, variant: number): string | undefined {
  const { readings, question } = results
  if (readings.length === 2) return 'in both variants'
  // The picture below draws only two of them.
  if (question) return undefined

  function isAlike(other: number): boolean {
    if (wordingIdOf(readings[other][main]) !== wordingIdOf(readings[variant][main])) return false
    if (gradeDifference(readings[other][main], readings[variant][main]) > 0) return false
    return !isSame || formatMeasureAmount(results, main, other) === formatMeasureAmount(results, main, variant)
  }
  return [...readings.keys()].every(isAlike) ? `in all ${readings.length} variants` : undefined
}

/** Returns the sentence about a failure in another measure. That is stated even if the user has chosen the main one. */
function stateFailure(
  results: Results,
  { main, others }: Topics,
  variants: readonly NamedVariant[],
): Statement | undefined {
  const variant = chooseStated(results, main, variants)
  const readings = results.readings[variant]
  const { fails, atLeast, noun } = readings[main] ?? {}
  const isPlainWait = !fails && !atLeast && noun === undefined
  const id = others
    .filter((each) => isFailure(readings[each]))
    .find((each) => isPlainWait || rankSeverity(readings[each]) > rankSeverity(readings[main]))
  if (id === undefined) return undefined
  return { id, sentence: capitalized(withScopes(results, clauseOf(results, id, variant), id, variants)) }
}
