// Orders the outcomes of some results by how serious they are, and chooses the one to lead with.
//
// For example, a proposal loses 61 records and ends an outage of 31 s. Both outcomes differ, and the loss is the more
// serious one. If the variants had the same results, the headline would be about the outage, which is their worst harm.

import type { OutcomeMeasure, Reading } from '../../../base/core/measure.ts'
import { occurs, severities } from '../../../base/core/measure.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFailure, rankEnding } from '../compare.ts'
import type { Results } from '../measures.ts'
import { FAILURE_RANK, isBad, measuresBySeverity, ORDINARY_RANK, rankSeriousness, rankSeverity } from '../measures.ts'
import type { ChangeDirection } from './amount.ts'
import { amountOf } from './amount.ts'
import { findLargeChange } from './judge.ts'

/** Two waits differ only if they are further apart than this share of the longest wait. Next to 47 s, 1 s and 2 s are a tie. */
const LEAST_SHARE_OF_LONGEST_WAIT = 0.05

/** Returns the id of the measure to lead with, in these variants. Undefined if they have no measure in common. */
export function chooseLeadMeasure(
  results: Results,
  variants: readonly number[],
  differs = (id: string): boolean => differsFromFirst(results, id, variants),
): string | undefined {
  const differingId = listOccurringOutcomes(results, variants).find(differs)
  if (differingId) return differingId

  const { measures, outcomes } = labOf(results.scenario)
  const readingsOf = (id: string): (Reading | undefined)[] => variants.map((variant) => results.readings[variant][id])
  const isCommon = (id: string): boolean => readingsOf(id).every(Boolean)
  const isHarmful = (id: string): boolean => readingsOf(id).some(isBad)
  const occurs = (id: string): boolean => readingsOf(id).some((reading) => reading?.severity !== 'none')
  const outcomeIds = listOccurringOutcomes(results, variants).filter(isCommon)
  const measureIds = measuresBySeverity(results, variants).filter(isCommon)

  const harmfulId = outcomeIds.find(isHarmful) ?? measureIds.find(isHarmful)
  if (harmfulId) return harmfulId
  // A healthy system can still have something to report, such as the margin of a quorum's fetch timeout.
  const notableId = outcomeIds.at(0) ?? measureIds.find((id) => measures[id].place && occurs(id))
  return notableId ?? outcomes.find(({ id, isDefault }) => isDefault && isCommon(id))?.id ?? measureIds.at(0)
}

/** Returns whether any of these variants differs from the first one. */
function differsFromFirst(results: Results, id: string, [first, ...others]: readonly number[]): boolean {
  return others.some((other) => findDrawnDirection(results, id, [first, other]) !== undefined)
}

/** Returns the ids of the outcomes that occur in any of these variants, the most serious first. */
export function listOccurringOutcomes(results: Results, variants: readonly number[]): string[] {
  const { scenario, readings } = results
  const ids = labOf(scenario)
    .outcomes.filter((outcome) => variants.some((variant) => hasOutcome(outcome, readings[variant][outcome.id])))
    .map(({ id }) => id)
  return sortOutcomes(results, variants, ids)
}

/** Sorts the ids of measures. A failure comes before a problem, and then the lab's order applies. What is only a means comes last. */
function sortOutcomes({ scenario, readings }: Results, variants: readonly number[], ids: readonly string[]): string[] {
  const { outcomes } = labOf(scenario)
  function findPlace(id: string): number {
    const place = outcomes.findIndex((outcome) => outcome.id === id)
    return place < 0 ? outcomes.length : place
  }
  function rank(id: string): number {
    const worstRank = Math.max(...variants.map((variant) => rankSeriousness(readings[variant][id])))
    const isLast = outcomes[findPlace(id)]?.isMeans && worstRank < FAILURE_RANK
    return isLast ? Math.min(worstRank, ORDINARY_RANK) : worstRank
  }
  return ids.toSorted((a, b) => rank(b) - rank(a) || findPlace(a) - findPlace(b))
}

/** Returns whether an outcome occurs in a run. */
export function hasOutcome({ leastSeverity }: OutcomeMeasure, reading: Reading | undefined): boolean {
  if (leastSeverity) return rankSeverity(reading) >= severities.indexOf(leastSeverity)
  return occurs(reading)
}

/** Returns how a measure moves from the first variant of a pair to the second in one run. Undefined if that does not matter. */
export function findDrawnDirection(results: Results, id: string, pair: VariantPair): ChangeDirection | undefined {
  const [before, after] = pair.map((variant) => results.readings[variant][id])
  if (!before || !after || isMinorChange(results, id, pair)) return undefined
  return findLargeChange(labOf(results.scenario).measures[id], before, after)
}

/** Returns whether a measure is a wait whose change is small beside the longest wait. */
function isMinorChange(results: Results, id: string, pair: VariantPair): boolean {
  const measure = labOf(results.scenario).measures[id]
  const [before, after] = pair.map((variant) => results.readings[variant][id])
  if (measure.unit === 'count' || rankEnding(before) !== rankEnding(after)) return false
  const distanceMs = Math.abs(amountOf(measure, before).value - amountOf(measure, after).value)
  return distanceMs < LEAST_SHARE_OF_LONGEST_WAIT * findLongestWaitMs(results, pair)
}

function findLongestWaitMs(results: Results, pair: VariantPair): number {
  const { measures } = labOf(results.scenario)
  const waitIds = listOccurringOutcomes(results, pair).filter((id) => measures[id].unit === 'ms')
  const waits = waitIds.flatMap((id) => pair.map((variant) => results.readings[variant][id]))
  // The value of an unfinished wait is only the length of its run.
  return Math.max(0, ...waits.map((wait) => (wait && !wait.atLeast ? wait.value : 0)))
}

/** Returns whether a measure counts work that is lost, which is worse than work that fails. */
export const isLostWork = (scenario: Scenario, id: string): boolean =>
  labOf(scenario).lines.measures.some((line) => line.id === id && line.class === 'lost')

/**
 * Returns the id of a harm that takes the place of a kept measure, because it is of a more serious class. That is lost
 * work, or else a failure. An example that is written around a failure keeps its measure beside that.
 */
export function findMoreSeriousHarm(results: Results, variants: readonly number[], keptId: string): string | undefined {
  const { scenario, readings } = results
  const fails = (id: string): boolean => variants.some((variant) => isFailure(readings[variant][id]))
  const failingIds = listOccurringOutcomes(results, variants).filter(fails)
  const lostIds = failingIds.filter((id) => isLostWork(scenario, id))
  if (lostIds.length > 0) return lostIds.includes(keptId) ? undefined : lostIds[0]
  // A wait that outlasts the call which needs it is the cause of that failure, and says as much.
  const isKeptAsSerious = variants.some((variant) => rankSeriousness(readings[variant][keptId]) >= FAILURE_RANK)
  if (isKeptAsSerious || sourcePresetOf(scenario)?.expectsFailure) return undefined
  return failingIds.at(0)
}
