// Writes what the headline says about the user's own scenario, or about an edited example. The table chooses its outcomes
// (outcomes/tableOutcomes.ts), and its figures are those of the drawn run. It has one of these forms:
//
//   plain    Writes stop for 31 s today, and for 11 s with request.timeout.ms=10000
//   tie      Writes stop for 9.4 s today, and for 9.2 s with 2 replicas, which is about the same
//   chance   In 34 of 100 starts, the client waits 10 s for metadata
//   trade    With the proposal, the cluster loses 98 acknowledged records, but writes do not stop
//   two      Writes stop for 11 s, both today and with the proposal, but send() blocks for 8 s today, and not with the proposal
//   usual    Usually, writes stop for 30 s today, and for 61 s with librdkafka
//
// The last one has the figures of the table, because no run shows both of them.

import { joinWords } from '../../../base/core/wording.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { findOwnComparison, isOwnScenario } from '../comparison/ownComparison.ts'
import { describeOnlyChange } from '../comparison/proposal.ts'
import type { Results } from '../measures.ts'
import { formatCounted, formatMeasureAmount, isBad } from '../measures.ts'
import { describeCountedPeriod } from '../notes/runLength.ts'
import { amountOf } from '../outcomes/amount.ts'
import { followsTable } from '../outcomes/drawnCase.ts'
import { findLargeChange, isSeriousHarm } from '../outcomes/judge.ts'
import { judgmentOf } from '../outcomes/marks.ts'
import { orderForTable } from '../outcomes/rowNames.ts'
import { chooseSecondOutcome, findDirection } from '../outcomes/tableOutcomes.ts'
import { ownRunOf } from '../outcomes/tableRuns.ts'
import { withTargets } from '../outcomes/targets.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { Sentence } from './clauses.ts'
import { capitalized, clauseOf, pairOf } from './clauses.ts'
import { findUnprovenWinner } from './openComparison.ts'
import { hasAmount } from './readingWords.ts'
import { withScopes } from './scopes.ts'
import type { MainStatement } from './sentences.ts'
import { mainStatementOf } from './sentences.ts'
import type { StatedResults } from './statedResults.ts'
import {
  chooseStatedResults,
  describeCommonShare,
  formatExactShare,
  hasShare,
  showsClickedRun,
  withShares,
} from './statedResults.ts'
import type { NamedVariant } from './variantPhrase.ts'
import { nameCompared } from './variantPhrase.ts'

export type OwnStatement = MainStatement & {
  /** The readings that the sentence states. They are those of the drawn run, unless no run fits. */
  readonly stated: Results
  /** The id of the outcome that the sentence goes on with. */
  readonly secondId?: string
}

/** Returns whether the headline is written here. An edited example has its own form until its table is complete. */
export function hasOwnStatement(run: Run, compared: Compared): boolean {
  return isOwnScenario(ownRunOf(run).scenario, compared) || (run.analysis !== undefined && followsTable(run, compared))
}

/** Returns the statement about the main measure, and about a second outcome that must not be hidden. */
export function ownStatementOf(run: Run, compared: Compared): OwnStatement {
  const { id } = mainStatementOf(run, compared)
  const first = stateOutcome(run, compared, id)
  const pair = orderForTable(run, compared)
  const secondId = chooseSecondOutcome(run, pair, id)
  if (secondId === undefined) return first

  const [direction, secondDirection] = [id, secondId].map((each) => findDirection(run, each, pair))
  const isTrade = direction !== undefined && secondDirection !== undefined && direction !== secondDirection
  const trade = isTrade ? stateTrade(run, compared, [id, secondId]) : undefined
  if (trade) return trade

  const second = chooseStatedResults(run, compared, secondId)
  const measure = labOf(run.scenario).measures[secondId]
  // A trade that does not fit its short form is worth a long one only for a serious harm.
  if (isTrade && !second.targets.some(({ reading }) => isSeriousHarm(measure, reading))) return first

  const stated = withTargets(withTargets(first.stated, secondId, pair, second.targets), id, pair, [])
  const isFirstHarmful = pair.some((variant) => isBad(stated.readings[variant][id]))
  const pointsTheSameWay = direction === secondDirection || (direction === 'worse' && secondDirection === undefined)
  const addsToHarm = isFirstHarmful && pointsTheSameWay
  const secondWords = stateSecond(run, compared, secondId, second, stated)
  const hasContrast = [...first.sentence, ...secondWords].some(
    (piece) => typeof piece === 'string' && /\bbut\b/.test(piece),
  )
  const conjunction = addsToHarm || hasContrast ? ', and ' : ', but '
  const sentence = [...first.sentence, conjunction, ...secondWords]
  return { id, secondId, sentence, isOneClause: false, stated }
}

/** Returns the statement about one measure. */
export function stateOutcome(run: Run, compared: Compared, id: string): OwnStatement {
  const variants = nameVariants(run, compared)
  const results = chooseStatedResults(run, compared, id, showsClickedRun(run, compared))
  const isMain = results.isDrawn && id === mainStatementOf(run, compared).id
  const stated = isMain ? run : withTargets(run, id, results.variants, results.targets)
  const period = describeCountedPeriod(run, results.variants, id)

  const commonShare = describeCommonShare(run, results)
  if (hasShare(results) && !commonShare) {
    // Each variant has its own share, so even equal figures need a pair.
    const [a, b] = withShares(run, results, variants)
    const sentence = capitalized(pairOf(stated, id, a, b))
    return { id, sentence, isOneClause: false, stated }
  }
  const opening = commonShare ? `${commonShare}, ` : chooseOpening(run, compared, id, results.isDrawn)
  const statement = mainStatementOf(stated, compared, { period, opening, variants })
  const tie = statement.isOneClause ? '' : describeTie(run, stated, id, results.variants)
  return { ...statement, sentence: [...statement.sentence, tie], stated }
}

/** Returns the words that keep two different figures from reading as an effect. They are empty if the table marks one. */
export function describeTie(run: Run, stated: Results, id: string, [first, second]: readonly number[]): string {
  if (second === undefined) return ''
  const judgment = judgmentOf(run, id, [first, second])
  if (judgment !== 'chance' && judgment !== 'too small') return ''
  const [before, after] = [first, second].map((variant) => stated.readings[variant][id])
  if (!before || !after || before.atLeast || after.atLeast) return ''
  // The sentence is then also about which partitions wait.
  if (before.scope?.longest !== after.scope?.longest) return ''
  if (formatMeasureAmount(stated, id, first) === formatMeasureAmount(stated, id, second)) return ''
  const isLarge = findLargeChange(labOf(run.scenario).measures[id], before, after) !== undefined
  return isLarge ? ', which is only chance' : ', which is about the same'
}

/** Returns the words that say which runs a statement is about. It needs none if the drawn run stands for all of them. */
export function chooseOpening(run: Run, compared: Compared, id: string, isDrawn = true): string | undefined {
  if (showsClickedRun(run, compared)) return 'in this run, '
  if (!isDrawn) return 'usually, '
  return findUnprovenWinner(run, id, orderForTable(run, compared)) === undefined ? undefined : 'so far, '
}

/** Returns the variants with their phrases. A proposal that is one short difference is named by that. */
function nameVariants({ scenario }: Run, compared: Compared): NamedVariant[] {
  const variants = nameCompared(scenario, compared)
  const pair = findOwnComparison(scenario, compared)
  const change = pair && describeOnlyChange(scenario, pair)
  return variants.map((variant) =>
    change && variant.index === pair[1] ? { ...variant, phrase: `with ${change}` } : variant,
  )
}

/** Returns the words about the second outcome, which follow those about the first. */
function stateSecond(run: Run, compared: Compared, id: string, results: StatedResults, stated: Results): Sentence {
  const variants = nameVariants(run, compared)
  const [a, b = a] = withShares(run, results, variants).filter(({ index }) => stated.readings[index][id])
  const period = describeCountedPeriod(run, results.variants, id)
  const frequency = results.isDrawn || hasShare(results) ? '' : 'usually, '
  const opening = period ? `${frequency}within ${period}, ` : frequency
  const commonShare = describeCommonShare(run, results)
  const clause = clauseOf(stated, id, a.index)
  // A producer without idempotence, for example, has no wait for its ID.
  const appliesToOne = variants.length > 1 && a === b
  if (appliesToOne) return [opening, ...clause, ` ${a.phrase}`]
  const isTrueOfBoth = joinWords(clause) === joinWords(clauseOf(stated, id, b.index))
  if (!isTrueOfBoth || (a !== b && hasShare(results) && !commonShare))
    return [opening, ...pairOf(stated, id, a, b), describeTie(run, stated, id, results.variants)]

  const scoped = withScopes(stated, clause, id, [a])
  return [opening, ...scoped, commonShare ? ` ${commonShare}` : '', variants.length > 1 ? ' in both variants' : '']
}

/**
 * Returns the statement about two outcomes of the second variant that move in opposite ways. Undefined if chance decides
 * one of them in the first variant, or if a clause would not show the change.
 */
function stateTrade(run: Run, compared: Compared, ids: readonly [string, string]): OwnStatement | undefined {
  const [id, secondId] = ids
  const isAsDrawn = showsClickedRun(run, compared)
  const [first, second] = ids.map((each) => chooseStatedResults(run, compared, each, isAsDrawn))
  const pair = first.variants
  // Its clauses are about the second variant, so they have no place for a share of the first.
  if ([first, second].some(({ targets }) => targets[0].share || targets.some(({ reading }) => !reading)))
    return undefined

  const stated = withTargets(withTargets(run, secondId, pair, second.targets), id, pair, first.targets)
  if (ids.some((each) => hidesChange(run, stated, each, pair))) return undefined

  const opening = chooseOpening(run, compared, id, first.isDrawn || hasShare(first)) ?? ''
  const phrase = nameVariants(run, compared).find(({ index }) => index === pair[1])?.phrase
  const [firstClause, secondClause] = [first, second].map(({ targets: [, { share }] }, position) => [
    ...stateChange(run, stated, ids[position], pair),
    share ? ` ${formatExactShare(run, share)}` : '',
  ])
  const conjunction = !opening && !second.isDrawn && !hasShare(second) ? ', but usually, ' : ', but '
  const sentence = capitalized([`${opening}${phrase}, `, ...firstClause, conjunction, ...secondClause])
  return { id, secondId, sentence, isOneClause: false, stated }
}

/**
 * Returns whether the clause about the second variant does not sound like the change that it is. "The record fails after
 * 30 s" is a gain if it otherwise waits forever, and "no write succeeds" is how a count of lost records can reach 0. A run
 * that the user has chosen may lack the change.
 */
function hidesChange(run: Run, stated: Results, id: string, pair: readonly number[]): boolean {
  const measure = labOf(run.scenario).measures[id]
  const [before, after] = pair.map((variant) => stated.readings[variant][id])
  if (after?.hasNothingToCount || !findLargeChange(measure, before, after)) return true
  return amountOf(measure, before).ending === 'open' && amountOf(measure, after).ending === 'fails'
}

/** Returns the clause about the second variant. If both have an amount, it reads `writes stop for 11 s instead of 31 s`. */
function stateChange(run: Run, stated: Results, id: string, [today, proposal]: readonly number[]): Sentence {
  const measure = labOf(run.scenario).measures[id]
  const [before, after] = [today, proposal].map((variant) => stated.readings[variant][id])
  const period = describeCountedPeriod(run, [proposal], id)
  const clause = [...clauseOf(stated, id, proposal), period ? ` within ${period}` : '']
  if (!before || !after || !hasAmount(run.scenario, before) || !hasAmount(run.scenario, after)) return clause
  const [ending, laterEnding] = [before, after].map((reading) => amountOf(measure, reading).ending)
  if (ending !== laterEnding) return clause

  const earlierAmount = before.noun ? formatCounted(before) : formatMeasureAmount(stated, id, today)
  const amountIndex = clause.findIndex((piece) => typeof piece !== 'string')
  // "46 records twice" is one phrase.
  const position = clause[amountIndex + 1] === ' twice' ? amountIndex + 2 : amountIndex + 1
  return clause.toSpliced(position, 0, ` instead of ${earlierAmount}`)
}
