// Chooses the outcome that the headline of the user's own scenario starts with. Only the drawn run decides that, so the
// choice does not change when the other runs arrive.
//
// For example, a proposal loses 61 records and ends an outage of 31 s. Both outcomes differ, and the loss is the more
// serious one. If the variants had the same results, the headline would be about the outage, which is their worst harm.

import type { OutcomeMeasure, Reading } from '../../../base/core/measure.ts'
import { occurs, severities } from '../../../base/core/measure.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { rankEnding, thresholds } from '../compare.ts'
import type { Results } from '../measures.ts'
import {
  DIFFERENT_IN_KIND,
  gradeDifference,
  isBad,
  measuresBySeverity,
  rankSeriousness,
  rankSeverity,
} from '../measures.ts'
import type { ChangeDirection } from './amount.ts'
import { amountOf, compareAmounts } from './amount.ts'

/** Two waits differ only if they are further apart than this share of the longest wait. Next to 47 s, 1 s and 2 s are a tie. */
const LEAST_SHARE_OF_LONGEST_WAIT = 0.05
/** A smaller difference is only a few round trips, and nobody would notice it. */
const LEAST_DISTANCE_MS = 100

/** Returns the id of the measure to lead with, in these variants. Undefined if they have no measure in common. */
export function chooseLeadMeasure(results: Results, variants: readonly number[]): string | undefined {
  const differingId = findDifferingOutcome(results, variants)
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

/** Returns the id of the most serious outcome in which any of these variants differs from the first. */
export function findDifferingOutcome(results: Results, variants: readonly number[]): string | undefined {
  const [first, ...others] = variants
  return listOccurringOutcomes(results, variants).find((id) =>
    others.some((other) => findDrawnDirection(results, id, [first, other]) !== undefined),
  )
}

/** Returns the ids of the outcomes that occur in any of these variants. A failure comes first, and then the lab's order applies. */
export function listOccurringOutcomes({ scenario, readings }: Results, variants: readonly number[]): string[] {
  const rankWorst = (id: string): number =>
    Math.max(...variants.map((variant) => rankSeriousness(readings[variant][id])))
  return labOf(scenario)
    .outcomes.filter((outcome) => variants.some((variant) => hasOutcome(outcome, readings[variant][outcome.id])))
    .map(({ id }) => id)
    .sort((a, b) => rankWorst(b) - rankWorst(a))
}

/** Returns whether an outcome occurs in a run. */
export function hasOutcome({ leastSeverity }: OutcomeMeasure, reading: Reading | undefined): boolean {
  if (leastSeverity) return rankSeverity(reading) >= severities.indexOf(leastSeverity)
  return occurs(reading)
}

/** Returns how a measure moves from the first variant of a pair to the second in the drawn run. Undefined for a tie. */
export function findDrawnDirection(results: Results, id: string, pair: VariantPair): ChangeDirection | undefined {
  const measure = labOf(results.scenario).measures[id]
  const [before, after] = pair.map((variant) => results.readings[variant][id])
  if (!before || !after) return undefined

  const direction = compareAmounts(measure, before, after, thresholds.shown)
  if (!direction || measure.unit === 'count' || rankEnding(before) !== rankEnding(after)) return direction

  const distanceMs = Math.abs(amountOf(measure, before).value - amountOf(measure, after).value)
  if (distanceMs < LEAST_DISTANCE_MS) return undefined
  if (gradeDifference(before, after) === DIFFERENT_IN_KIND) return direction
  return distanceMs >= LEAST_SHARE_OF_LONGEST_WAIT * findLongestWaitMs(results, pair) ? direction : undefined
}

function findLongestWaitMs(results: Results, pair: VariantPair): number {
  const { measures } = labOf(results.scenario)
  const waitIds = listOccurringOutcomes(results, pair).filter((id) => measures[id].unit === 'ms')
  const waits = waitIds.flatMap((id) => pair.map((variant) => results.readings[variant][id]))
  // The value of an unfinished wait is only the length of its run.
  return Math.max(0, ...waits.map((wait) => (wait && !wait.atLeast ? wait.value : 0)))
}
