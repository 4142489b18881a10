// Chooses the topics of a headline, which are the measures that it and the line below it state. A run has many measures,
// and the reader needs the main one, and one that tells the two variants apart.
//
// For example, writes stop for 31 s in both variants, but records fail in only one. The outage is then the `main` topic,
// and one clause states it for both. The failed records are the `contrasted` topic.
//
// The rank of a reading is the position of its severity in: none, ordinary, problem, failure.
//
// Two readings differ "in kind" if the result occurs, finishes or is a failure in only one of them. They "read
// differently" if they need different sentences, which another amount can cause too.

import { type Reading, severities } from '../../../base/core/measure.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { compareReadings, thresholds } from '../compare.ts'
import { chooseMainMeasure, isChosenMeasure } from '../mainMeasure.ts'
import {
  DIFFERENT_IN_KIND,
  endAlike,
  formatMeasureAmount,
  gradeDifference,
  measuresBySeverity,
  NOT_DIFFERENT,
  type Results,
  rankSeverity,
} from '../measures.ts'
import type { Compared } from '../result.ts'
import { hasAmount, neverEnds, wordingIdOf } from './readingWords.ts'

const NONE_RANK = severities.indexOf('none')
const ORDINARY_RANK = severities.indexOf('ordinary')
const PROBLEM_RANK = severities.indexOf('problem')

/** If both variants have a problem, it is a drawback of the one in which it is a failure this many times as large. */
const DRAWBACK_FACTOR = 2

/** The ids of the measures that a headline states. */
export type Topics = {
  readonly main: string
  /** The other measures that both variants have, the most serious first. */
  readonly others: readonly string[]
  /** The measure in which the headline contrasts two variants. It can be `main`. */
  readonly contrasted: string | undefined
  /** Whether the variants have the same amount of `main`. */
  readonly isSame: boolean
  /** Whether one clause about `main` is true of both. */
  readonly isAlike: boolean
}

/** The indexes of two variants of a run. A single variant is compared with itself. */
type Pair = { readonly results: Results; readonly a: number; readonly b: number }

/** Returns the topics of one or two variants, or undefined if they have no measure in common. */
export function topicsOf(results: Results, variants: readonly number[]): Topics | undefined {
  const [a, b = a] = variants
  const pair = { results, a, b }
  const commonIds = measuresBySeverity(results, variants).filter(
    (id) => results.readings[a][id] && results.readings[b][id],
  )
  if (commonIds.length === 0) return undefined

  const main = chooseMain(pair, commonIds)
  const others = chooseOthers(pair, commonIds, main)
  const isSame = haveSameAmount(pair, main)
  const isAlike = !readDifferently(pair, main)
  const contrasted = chooseContrasted(pair, main, others, isAlike)
  return { main, others, contrasted, isSame, isAlike }
}

/**
 * Returns the ids of the measures whose amounts the headline has. The first is the one that the picture is about (the
 * run's `question`), or else the one that differs.
 */
export function statedMeasures(results: Results, compared: Compared): string[] {
  const variants = compared.filter((variant) => variant !== undefined)
  const topics = topicsOf(results, variants)
  if (!topics) return [chooseMainMeasure(results)]
  const { main, contrasted } = topics
  if (contrasted === undefined) return [main]
  if (contrasted !== main) return results.question ? [main, contrasted] : [contrasted, main]
  const drawback = findDrawback(results, topics, variants)
  return drawback ? [main, drawback.id] : [main]
}

/**
 * Returns the price that a variant pays for avoiding the main problem. That is its most serious other problem which the
 * other variant lacks, or has much less of.
 */
export function findDrawback(
  { readings }: Results,
  { main, others }: Topics,
  variants: readonly number[],
): { id: string; variant: number } | undefined {
  const [betterVariant, worseVariant] = variants.toSorted(
    (a, b) => rankSeverity(readings[a][main]) - rankSeverity(readings[b][main]),
  )
  const avoidsMainProblem = readings[betterVariant][main]?.severity === 'none'
  if (!avoidsMainProblem) return undefined

  function isDrawback(measureId: string): boolean {
    const reading = readings[betterVariant][measureId]
    if (!reading || rankSeverity(reading) < PROBLEM_RANK) return false
    const otherReading = readings[worseVariant][measureId]
    if (otherReading?.severity === 'none') return true
    return reading.severity === 'failure' && reading.value >= DRAWBACK_FACTOR * (otherReading?.value ?? 0)
  }
  const id = others.find(isDrawback)
  return id === undefined ? undefined : { id, variant: betterVariant }
}

/** Returns the id of the main topic. `commonIds` has the measures that both variants have, the most serious first. */
function chooseMain(pair: Pair, commonIds: readonly string[]): string {
  const { results } = pair
  const { scenario, question } = results
  const idForAllVariants = chooseMainMeasure(results)
  // What occurs only in a third variant says nothing about these two.
  const occursOnlyElsewhere =
    findWorstRank(pair, idForAllVariants) === NONE_RANK &&
    findWorstRank(pair, commonIds[0]) > NONE_RANK &&
    results.readings.length > 2
  const mattersToPair = isChosenMeasure(results, idForAllVariants) || !occursOnlyElsewhere
  const id = commonIds.includes(idForAllVariants) && mattersToPair ? idForAllVariants : commonIds[0]
  const isAskedFor = id === scenario.measure || id === question?.measure
  if (isAskedFor) return id

  // Take a count of successes, such as the records that are kept. If it is 0 in only one variant, that one seems to
  // lose records, which need not be true. So the headline then starts with the measure `lost`, which says whether it
  // does.
  const { unit, better } = labOf(scenario).measures[id]
  const countsSuccesses = unit === 'count' && better === 'more'
  const [readingA, readingB] = getReadings(pair, id)
  const doesOnlyOneSucceed = Boolean(readingA?.value) !== Boolean(readingB?.value)
  return countsSuccesses && doesOnlyOneSucceed && commonIds.includes('lost') ? 'lost' : id
}

/** Returns the ids of the measures that can be stated next to the main one. */
function chooseOthers(pair: Pair, commonIds: readonly string[], mainId: string): string[] {
  const otherIds = commonIds.filter((id) => id !== mainId)
  const isUnfinishedInBoth = getReadings(pair, mainId).every((reading) => reading?.atLeast)
  if (!isUnfinishedInBoth) return otherIds
  // What does not end matters more than any detail. Records that fail or are lost in only one variant are no detail.
  const { measures } = labOf(pair.results.scenario)
  return otherIds.filter((id) => measures[id].isLoss && differInKind(pair, id))
}

/** Returns the id of the measure that best tells the variants apart, or undefined if none does. */
function chooseContrasted(
  pair: Pair,
  mainId: string,
  otherIds: readonly string[],
  isMainAlike: boolean,
): string | undefined {
  const differingIds = otherIds.filter((id) => readDifferently(pair, id) && isWorthStating(pair, id, mainId))
  const idDifferingInKind = differingIds.find((id) => differInKind(pair, id))
  if (isMainAlike) return idDifferingInKind ?? differingIds.at(0)
  // Equally long waits can have different words, such as their number of partitions. A problem that only one variant has says more.
  if (areEquallyLong(pair, mainId)) return idDifferingInKind ?? mainId
  return mainId
}

/** Returns whether a difference in another measure is worth a sentence next to the one about the main measure. */
function isWorthStating(pair: Pair, measureId: string, mainId: string): boolean {
  const rank = findWorstRank(pair, measureId)
  if (rank >= PROBLEM_RANK) return true
  // The measure is no problem in either variant. One with a `place` is important enough to always be in the table of
  // results.
  const isAlwaysInTable = Boolean(labOf(pair.results.scenario).measures[measureId].place)
  const isMainProblem = findWorstRank(pair, mainId) >= PROBLEM_RANK
  // Such a measure is stated if it occurs, and the main one is no problem either. In any other case, a measure is
  // stated only if the amounts of the main one do not tell the variants apart.
  if (isAlwaysInTable && rank >= ORDINARY_RANK && !isMainProblem) return true
  if (!haveSameAmount(pair, mainId)) return false
  return isAlwaysInTable || differInKind(pair, measureId)
}

/** Returns whether the sentences about a measure differ between the variants in a way that matters. */
function readDifferently(pair: Pair, measureId: string): boolean {
  const [readingA, readingB] = getReadings(pair, measureId)
  if (!readingA || !readingB) return false
  if (neverEnds(readingA) !== neverEnds(readingB)) return true
  if (gradeDifference(readingA, readingB) === NOT_DIFFERENT) return false
  // Writes that do not stop can still wait for different times, but no sentence states those.
  const isAbsentInBoth = findWorstRank(pair, measureId) === NONE_RANK && wordingIdOf(readingA) === wordingIdOf(readingB)
  if (isAbsentInBoth && !hasAmount(pair.results.scenario, readingA)) return false
  const haveSameEnd = endAlike(readingA, readingB) && Boolean(readingA.atLeast) === Boolean(readingB.atLeast)
  return !haveSameEnd || !haveSameAmount(pair, measureId)
}

/** Returns whether a sentence would state the same amount for both variants. */
function haveSameAmount(pair: Pair, measureId: string): boolean {
  const [readingA, readingB] = getReadings(pair, measureId)
  // Only a count has a noun, such as "election".
  const isSameCount = readingA?.noun !== undefined && readingA.value === readingB?.value
  if (isSameCount) return true
  if (neverEnds(readingA) || neverEnds(readingB)) return neverEnds(readingA) && neverEnds(readingB)
  return formatMeasureAmount(pair.results, measureId, pair.a) === formatMeasureAmount(pair.results, measureId, pair.b)
}

/** Returns whether the measure is a wait that ends after about the same time in both variants. */
function areEquallyLong(pair: Pair, measureId: string): boolean {
  const [readingA, readingB] = getReadings(pair, measureId)
  if (!readingA || !readingB) return false
  // Only a count has a noun, such as "election".
  const isFinishedWait = !readingA.noun && !readingA.atLeast
  if (!isFinishedWait || differInKind(pair, measureId)) return false
  const measure = labOf(pair.results.scenario).measures[measureId]
  return compareReadings(measure, readingA, readingB, thresholds.shown) === 'same'
}

/** Returns whether the variants differ in more than the amount. For example, only one of them has the problem. */
function differInKind(pair: Pair, measureId: string): boolean {
  const [readingA, readingB] = getReadings(pair, measureId)
  return gradeDifference(readingA, readingB) === DIFFERENT_IN_KIND
}

function findWorstRank(pair: Pair, measureId: string): number {
  const [readingA, readingB] = getReadings(pair, measureId)
  return Math.max(rankSeverity(readingA), rankSeverity(readingB))
}

function getReadings({ results, a, b }: Pair, measureId: string): [Reading | undefined, Reading | undefined] {
  return [results.readings[a][measureId], results.readings[b][measureId]]
}
