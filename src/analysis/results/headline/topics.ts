// Chooses the measures that a headline and the line below it state, and finds out whether two variants differ in them.

import { severities } from '../../../base/core/measure.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { compareReadings, thresholds } from '../compare.ts'
import {
  amountOf,
  differenceOf,
  endAlike,
  isChosenMeasure,
  measureOf,
  measuresBySeverity,
  type Results,
  rankOf,
} from '../measures.ts'
import type { Compared } from '../result.ts'
import { hasAmount, neverEnds, wordingIdOf } from './readingWords.ts'

const [NONE, ORDINARY, PROBLEM] = severities.keys()

/** What `differenceOf` returns if, for example, only one of two variants has a problem. */
const IN_KIND = 2

/** The ids of the measures that a headline states. */
export type Topics = {
  readonly main: string
  /** The others, the most serious first. */
  readonly others: readonly string[]
  /** The one in which it contrasts two variants. */
  readonly contrasted: string | undefined
  /** Whether the variants have the same amount of `main`. */
  readonly isSame: boolean
  /** Whether one clause about `main` is true of both. */
  readonly isAlike: boolean
}

/** Two variants of a run. A single variant is compared with itself. */
type Pair = { readonly results: Results; readonly a: number; readonly b: number }

/** Returns the topics of one or two variants, or undefined if they have no measure in common. */
export function topicsOf(results: Results, indexes: readonly number[]): Topics | undefined {
  const [a, b = a] = indexes
  const pair = { results, a, b }
  const [ofA, ofB] = [results.readings[a], results.readings[b]]
  const common = measuresBySeverity(results, indexes).filter((id) => ofA[id] && ofB[id])
  if (common.length === 0) return undefined

  const main = chooseMain(pair, common)
  // What does not end matters more than any detail. Records that fail or are lost in only one variant are no detail.
  const isOpenInBoth = ofA[main]?.atLeast && ofB[main]?.atLeast
  const { measures } = labOf(results.scenario)
  const isLossOfOne = (id: string): boolean =>
    Boolean(measures[id].isLoss) && differenceOf(ofA[id], ofB[id]) === IN_KIND
  const others = common.filter((id) => id !== main && (!isOpenInBoth || isLossOfOne(id)))
  const isSame = haveSameAmount(pair, main)
  const different = others.filter((id) => differ(pair, id) && isWorthStating(pair, id, main))
  const differentInKind = different.find((id) => differenceOf(ofA[id], ofB[id]) === IN_KIND)
  if (!differ(pair, main))
    return { main, others, contrasted: differentInKind ?? different.at(0), isSame, isAlike: true }

  // Equally long waits can have different words, such as their number of partitions. A problem that only one variant has says more.
  const contrasted = areEquallyLong(pair, main) ? (differentInKind ?? main) : main
  return { main, others, contrasted, isSame, isAlike: false }
}

/** Returns the ids of the measures whose figures the headline has. The first is that of the question, or else the one that differs. */
export function statedMeasures(results: Results, compared: Compared): string[] {
  const indexes = compared.filter((each) => each !== undefined)
  const topics = topicsOf(results, indexes)
  if (!topics) return [measureOf(results)]
  const { main, contrasted } = topics
  if (contrasted === undefined) return [main]
  if (contrasted !== main) return results.question ? [main, contrasted] : [contrasted, main]
  const drawback = findDrawback(results, topics, indexes)
  return drawback ? [main, drawback.id] : [main]
}

/** Returns the most serious other problem of the variant that avoids the main one, if only it has that, or has much more of it. */
export function findDrawback(
  { readings }: Results,
  { main, others }: Topics,
  indexes: readonly number[],
): { id: string; variant: number } | undefined {
  const [spared, hit] = indexes.toSorted((x, y) => rankOf(readings[x][main]) - rankOf(readings[y][main]))
  const [ofSpared, ofHit] = [readings[spared], readings[hit]]
  if (ofSpared[main]?.severity !== 'none') return undefined

  function isDrawback(id: string): boolean {
    if (rankOf(ofSpared[id]) < PROBLEM) return false
    if (ofHit[id]?.severity === 'none') return true
    return rankOf(ofSpared[id]) > PROBLEM && (ofSpared[id]?.value ?? 0) >= 2 * (ofHit[id]?.value ?? 0)
  }
  const id = others.find(isDrawback)
  return id === undefined ? undefined : { id, variant: spared }
}

/** `common` has the ids of the measures that both variants have, the most serious first. */
function chooseMain(pair: Pair, common: readonly string[]): string {
  const { results, a, b } = pair
  const { scenario, readings, question } = results
  const chosen = measureOf(results)
  // What occurs only in a third variant says nothing about these two.
  const matters = isChosenMeasure(results, chosen) || worstRankOf(pair, chosen) > NONE
  const id = common.includes(chosen) && matters ? chosen : common[0]
  if (id === (scenario.measure ?? question?.measure)) return id

  // If only one variant keeps a record, the other seems to lose it. So the headline first says whether there is a loss.
  const { unit, better } = labOf(scenario).measures[id]
  const countsSuccesses = unit === 'count' && better === 'more'
  const onlyOneHasAny = !readings[a][id]?.value !== !readings[b][id]?.value
  return countsSuccesses && onlyOneHasAny && common.includes('lost') ? 'lost' : id
}

const worstRankOf = ({ results: { readings }, a, b }: Pair, id: string): number =>
  Math.max(rankOf(readings[a][id]), rankOf(readings[b][id]))

/** Whether a difference in the measure `id` is worth a sentence next to the one about `main`. */
function isWorthStating(pair: Pair, id: string, main: string): boolean {
  const { results, a, b } = pair
  const rank = worstRankOf(pair, id)
  if (rank >= PROBLEM) return true
  const hasColumn = Boolean(labOf(results.scenario).measures[id].place)
  // A problem needs no ordinary figure next to it, unless nothing else tells the variants apart.
  if (hasColumn && rank >= ORDINARY && worstRankOf(pair, main) < PROBLEM) return true
  if (!haveSameAmount(pair, main)) return false
  return hasColumn || differenceOf(results.readings[a][id], results.readings[b][id]) === IN_KIND
}

/** Whether a sentence would state the same amount for both variants. */
function haveSameAmount({ results, a, b }: Pair, id: string): boolean {
  const [ofA, ofB] = [results.readings[a][id], results.readings[b][id]]
  if (ofA?.noun !== undefined && ofA.value === ofB?.value) return true
  if (neverEnds(ofA) || neverEnds(ofB)) return neverEnds(ofA) && neverEnds(ofB)
  return amountOf(results, id, a) === amountOf(results, id, b)
}

function differ(pair: Pair, id: string): boolean {
  const { results, a, b } = pair
  const [ofA, ofB] = [results.readings[a][id], results.readings[b][id]]
  if (!ofA || !ofB) return false
  if (neverEnds(ofA) !== neverEnds(ofB)) return true
  if (differenceOf(ofA, ofB) === 0) return false
  // Writes that do not stop can still wait for different times, but no sentence states those.
  const isAbsentInBoth = worstRankOf(pair, id) === NONE && wordingIdOf(ofA) === wordingIdOf(ofB)
  if (isAbsentInBoth && !hasAmount(results.scenario, ofA)) return false
  const haveSameEnd = endAlike(ofA, ofB) && !ofA.atLeast === !ofB.atLeast
  return !haveSameEnd || !haveSameAmount(pair, id)
}

/** Whether the measure is a wait that ends after about the same time in both variants. */
function areEquallyLong({ results, a, b }: Pair, id: string): boolean {
  const [ofA, ofB] = [results.readings[a][id], results.readings[b][id]]
  if (!ofA || !ofB || ofA.noun || ofA.atLeast) return false
  if (differenceOf(ofA, ofB) === IN_KIND) return false
  return compareReadings(labOf(results.scenario).measures[id], ofA, ofB, thresholds.shown) === 'same'
}
