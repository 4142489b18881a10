// The one judge of whether a change makes something better or worse. The table, the headline, the causes and Sweep ask it.
//
// A difference must be beyond chance (beyondChance.ts), and large enough to matter. For example, writes stop for 9.2 s
// instead of 9.4 s in each of 50 runs. That is no chance, but nobody would choose a design for it.
//
// A serious harm needs no such test if only one side ever has it, because one run with lost records proves that they can
// be lost. But a harm in a few runs can also be a race that both sides have, and that one of them has missed by luck. The
// caller knows that from further runs (causes/rareHarms.ts).

import type { Measure, Reading } from '../../../base/core/measure.ts'
import { toSignificant } from '../../../base/core/text/number.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { amountsDiffer, isFailure, thresholds } from '../compare.ts'
import { measuresBySeverity } from '../measures.ts'
import type { ChangeDirection } from './amount.ts'
import { amountOf, compareAmounts, findMiddle, isHarm, orderAmounts } from './amount.ts'
import type { CasePair } from './beyondChance.ts'
import { findLeadBeyondChance } from './beyondChance.ts'

/** With `isOfSomeRuns`, the typical runs do not show the difference, and only the worst or the best ones do. */
export type OutcomeMark = { readonly direction: ChangeDirection; readonly isOfSomeRuns: boolean }

/** A mark, or the reason why there is none. */
export type OutcomeJudgment = OutcomeMark | 'chance' | 'too small'

/** From this many runs on, a harm that the other side never has is no luck. A fair coin gives that in 1 of 128 series. */
export const ENOUGH_RUNS = 7

export const isMark = (judgment: OutcomeJudgment | undefined): judgment is OutcomeMark => typeof judgment === 'object'

/** Returns whether work fails or is lost, or a wait never ends. */
export const isSeriousHarm = (measure: Measure, reading: Reading | undefined): boolean =>
  isFailure(reading) || Boolean(measure.isLoss && reading?.value)

/** Judges one measure. `sharedHarmIds` are the measures whose rare harm both sides can have. */
export function judge(
  scenario: Scenario,
  id: string,
  cases: readonly CasePair[],
  sharedHarmIds: readonly string[] = [],
): OutcomeJudgment {
  const { measures, outcomes } = labOf(scenario)
  const measure = measures[id]
  // To lack an election is no gain in a case in which the quorum never has a leader again.
  const waitId = outcomes.find((outcome) => outcome.id === id)?.ends ?? ''
  const comparable = cases.filter(([before, after]) => {
    const endAlike = Boolean(before[waitId]?.atLeast) === Boolean(after[waitId]?.atLeast)
    return endAlike && before[id] && after[id]
  })
  if (comparable.length === 0) return 'chance'
  const [before, after] = [0, 1].map((side) => sortByHarm(measure, comparable, id, side))

  const lead = findLeadBeyondChance(measure, id, comparable, cases.length)
  if (lead && findLargeChange(measure, findMiddle(before), findMiddle(after)) === lead) {
    return { direction: lead, isOfSomeRuns: false }
  }
  const direction = findOnlyHarmed(measure, before, after, sharedHarmIds.includes(id))
  if (direction) return { direction, isOfSomeRuns: true }
  if (!lead) return 'chance'

  const [betterRuns, worseRuns] = lead === 'worse' ? [before, after] : [after, before]
  const worstOfBetter = betterRuns.at(measure.better === 'more' ? 0 : -1)
  const farWorse = worseRuns.filter((reading) => findLargeChange(measure, worstOfBetter, reading) === 'worse')
  const bestOfWorse = worseRuns.at(measure.better === 'more' ? -1 : 0)
  const spared = betterRuns.filter((reading) => !isHarm(measure, reading) && isHarm(measure, bestOfWorse))
  const farBetter = spared.filter((reading) => findLargeChange(measure, bestOfWorse, reading) === 'better')
  if (Math.max(farWorse.length, farBetter.length) >= ENOUGH_RUNS) return { direction: lead, isOfSomeRuns: true }
  return farWorse.length > 0 ? 'chance' : 'too small'
}

/** Returns whether any measure gets a mark in these cases. */
export function hasAnyMark(scenario: Scenario, cases: readonly CasePair[], sharedHarmIds?: readonly string[]): boolean {
  const ids = measuresBySeverity({ scenario, readings: cases.flat() })
  return ids.some((id) => isMark(judge(scenario, id, cases, sharedHarmIds)))
}

/**
 * Returns how `after` compares with `before`, if that is large enough to matter. Something against nothing always is,
 * and so is another ending. A wait that only the end of its run cuts off counts by its lower bound.
 */
export function findLargeChange(
  measure: Measure,
  before: Reading | undefined,
  after: Reading | undefined,
): ChangeDirection | undefined {
  const [lesser, greater] = [before, after]
    .map((reading) => ({ reading, ...amountOf(measure, reading) }))
    .sort(orderAmounts)
  const direction = compareAmounts(measure, before, after, thresholds.any)
  if (!direction) return undefined

  const isLarge = amountsDiffer(thresholds.large, lesser.value, greater.value, measure.unit)
  const isOnlyCutOff = greater.ending === 'open' && !isFailure(greater.reading) && !greater.reading?.isEndless
  if (isOnlyCutOff) return isLarge && greater.value > lesser.value ? direction : undefined
  if (lesser.ending !== greater.ending) return direction
  const isRough = lesser.reading?.isRough || greater.reading?.isRough
  if (isRough && toSignificant(lesser.value, 1) === toSignificant(greater.value, 1)) return undefined
  return isLarge ? direction : undefined
}

/** Returns the readings of one side, from the best ending and the lowest value upward. */
function sortByHarm(measure: Measure, cases: readonly CasePair[], id: string, side: number): (Reading | undefined)[] {
  return cases.map((pair) => pair[side][id]).sort((a, b) => orderAmounts(amountOf(measure, a), amountOf(measure, b)))
}

/** Returns `worse` if only the second side has a serious harm, and `better` if only the first has. */
function findOnlyHarmed(
  measure: Measure,
  before: readonly (Reading | undefined)[],
  after: readonly (Reading | undefined)[],
  isRareHarmShared: boolean,
): ChangeDirection | undefined {
  const [harmedBefore, harmedAfter] = [before, after].map(
    (readings) => readings.filter((reading) => isSeriousHarm(measure, reading)).length,
  )
  if (harmedBefore > 0 === harmedAfter > 0) return undefined
  // A wait that is still going on may yet end in the same way.
  const spared = harmedAfter > 0 ? before : after
  if (spared.some((reading) => reading?.atLeast)) return undefined
  if (isRareHarmShared && harmedBefore + harmedAfter < ENOUGH_RUNS) return undefined
  return harmedAfter > 0 ? 'worse' : 'better'
}
