// The one judge of whether a change makes something better or worse. The table, the headline, the causes, the advice, the review and Sweep ask it.
//
// A difference must be beyond chance (beyondChance.ts), and large enough to matter. For example, writes stop for 9.2 s
// instead of 9.4 s in each of 50 runs. That is no chance, but nobody would choose a design for it.
//
// A serious harm needs no such test if only one side ever has it, because one run with lost records proves that they can
// be lost. But a harm in a few runs can also be a race that both sides have, and that one of them has missed by luck. The
// caller knows that from further runs (causes/rareHarms.ts).

import type { Measure, Reading } from '../../../base/core/measure.ts'
import { toSignificant } from '../../../base/core/text/number.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { enabledFaultsOf } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { amountsDiffer, isFailure, rankEnding, type Threshold, thresholds } from '../compare.ts'
import type { ChangeDirection } from './amount.ts'
import { amountOf, compareAmounts, findMiddle, isHarm, orderAmounts } from './amount.ts'
import type { CasePair } from './beyondChance.ts'
import { findLeadBeyondChance, isClearLead } from './beyondChance.ts'
import { listComparableCases } from './comparableCases.ts'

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

/** A wait must move by this share of the longest wait of its situation. Next to 47 s, 1 s and 2 s are a tie. */
const LEAST_SHARE_OF_LONGEST_WAIT = 0.05
/** Two counts above zero must differ by more than this factor, unless they count work that is lost or fails. */
const LEAST_COUNT_FACTOR = 1.5
/** The part of a wait that no fault forces counts if it differs by this factor, however small that is beside the whole. */
const OWN_WAIT_FACTOR = 2
/** Without a fault, it must also differ by this much. */
const LEAST_HEALTHY_WAIT_MS = 20
/** Runs differ widely from this factor on. */
const WIDE: Threshold = { factor: 1.5, ms: 0 }

/** Returns how `after` compares with `before`, if somebody would choose a design for that. */
type ChangeTest = (before: Reading | undefined, after: Reading | undefined) => ChangeDirection | undefined

/** One measure in the cases in which it can be compared. `before` and `after` are sorted by their harm. */
type Evidence = {
  readonly measure: Measure
  readonly cases: readonly CasePair[]
  readonly before: readonly (Reading | undefined)[]
  readonly after: readonly (Reading | undefined)[]
  readonly findChange: ChangeTest
}

/** Judges one measure. `sharedHarmIds` are the measures whose rare harm both sides can have. */
export function judge(
  scenario: Scenario,
  id: string,
  allCases: readonly CasePair[],
  sharedHarmIds: readonly string[] = [],
): OutcomeJudgment {
  const { measure, cases, before, after, findChange } = gatherEvidence(scenario, id, allCases)
  if (cases.length === 0) return 'chance'

  const lead = findLeadBeyondChance(measure, id, cases, allCases.length)
  if (lead && findChange(findMiddle(before), findMiddle(after)) === lead) {
    return { direction: lead, isOfSomeRuns: false }
  }
  const direction = findOnlyHarmed(measure, before, after, sharedHarmIds.includes(id))
  if (direction) return { direction, isOfSomeRuns: true }
  if (!lead) return 'chance'

  const [betterRuns, worseRuns] = lead === 'worse' ? [before, after] : [after, before]
  const worstOfBetter = betterRuns.at(measure.better === 'more' ? 0 : -1)
  const farWorse = worseRuns.filter((reading) => findChange(worstOfBetter, reading) === 'worse')
  const bestOfWorse = worseRuns.at(measure.better === 'more' ? -1 : 0)
  const spared = betterRuns.filter((reading) => !isHarm(measure, reading) && isHarm(measure, bestOfWorse))
  const farBetter = spared.filter((reading) => findChange(bestOfWorse, reading) === 'better')
  if (Math.max(farWorse.length, farBetter.length) >= ENOUGH_RUNS) return { direction: lead, isOfSomeRuns: true }
  if (isClearLeadInWideChanges({ measure, cases, findChange }, id, lead)) return { direction: lead, isOfSomeRuns: true }
  const differsInMiddle = findLargeChange(measure, findMiddle(before), findMiddle(after)) === lead
  return farWorse.length > 0 && !differsInMiddle ? 'chance' : 'too small'
}

/** Returns how a measure changes in a single case, if that is large enough to matter. Nothing tests it for chance. */
export function judgeOneCase(scenario: Scenario, id: string, pair: CasePair): ChangeDirection | undefined {
  const [before, after] = pair.map((readings) => readings[id])
  return before && after && createChangeTest(scenario, id, [pair])(before, after)
}

/**
 * Returns whether the sides differ widely in a measure that has no mark. Their typical runs do, or only one of them has a
 * serious harm. That is not the same as no difference.
 */
export function isUndecided(scenario: Scenario, id: string, allCases: readonly CasePair[]): boolean {
  const evidence = gatherEvidence(scenario, id, allCases)
  const { measure, cases, before, after } = evidence
  if (cases.length === 0) return false
  if (findOnlyHarmed(measure, before, after, false)) return true
  return findWideChange(evidence, findMiddle(before), findMiddle(after)) !== undefined
}

/** Returns in how many cases the second side does far better, and in how many far worse. */
export const countWideChangesIn = (scenario: Scenario, id: string, cases: readonly CasePair[]): ChangeCounts =>
  countWideChanges(gatherEvidence(scenario, id, cases), id)

/** Returns whether the typical runs of the sides differ by enough to matter, whether or not that is chance. */
export function differsInTypicalRun(scenario: Scenario, id: string, allCases: readonly CasePair[]): boolean {
  const { cases, before, after, findChange } = gatherEvidence(scenario, id, allCases)
  return cases.length > 0 && findChange(findMiddle(before), findMiddle(after)) !== undefined
}

type ChangeCounts = { readonly [direction in ChangeDirection]: number }
type WideEvidence = Pick<Evidence, 'measure' | 'cases' | 'findChange'>

function countWideChanges(evidence: WideEvidence, id: string): ChangeCounts {
  const counts = { better: 0, worse: 0 }
  for (const [before, after] of evidence.cases) {
    const direction = findWideChange(evidence, before[id], after[id])
    if (direction) counts[direction]++
  }
  return counts
}

/** For example, writes stop for 30 s in 20 of 50 runs today, and in 4 with the change. Neither the medians nor the ranges show that. */
function isClearLeadInWideChanges(evidence: WideEvidence, id: string, lead: ChangeDirection): boolean {
  const counts = countWideChanges(evidence, id)
  return counts[lead] >= ENOUGH_RUNS && isClearLead(counts.better, counts.worse, evidence.cases.length)
}

function findWideChange(
  { measure, findChange }: WideEvidence,
  before: Reading | undefined,
  after: Reading | undefined,
): ChangeDirection | undefined {
  return compareAmounts(measure, before, after, WIDE) && findChange(before, after)
}

function gatherEvidence(scenario: Scenario, id: string, allCases: readonly CasePair[]): Evidence {
  const measure = labOf(scenario).measures[id]
  const cases = listComparableCases(scenario, id, allCases)
  const [before, after] = [0, 1].map((side) => sortByHarm(measure, cases, id, side))
  return { measure, cases, before, after, findChange: createChangeTest(scenario, id, allCases) }
}

function createChangeTest(scenario: Scenario, id: string, cases: readonly CasePair[]): ChangeTest {
  const measure = labOf(scenario).measures[id]
  const threshold = chooseThreshold(scenario, id, cases)
  const findOwnChange = createOwnWaitTest(scenario, id)
  return (before, after) => {
    const ownChange = findOwnChange(before, after)
    if (ownChange) return ownChange
    const direction = findLargeChange(measure, before, after)
    if (!direction || !threshold || rankEnding(before) !== rankEnding(after)) return direction
    const [first, second] = [before, after].map((reading) => amountOf(measure, reading).value)
    return amountsDiffer(threshold, first, second, measure.unit) ? direction : undefined
  }
}

/**
 * Returns a test of the part of a wait that no fault forces. After an outage of 40 s, a wait of 43 s is a recovery that
 * takes three times as long as in one of 41 s. Without a fault, that part is the whole wait.
 */
function createOwnWaitTest(scenario: Scenario, id: string): ChangeTest {
  const { measures, lines } = labOf(scenario)
  const isWait = lines.measures.some((line) => line.id === id && line.class === 'wait' && !line.isErrorTime)
  const faults = enabledFaultsOf(scenario)
  const forcedMs = measureSpanMs(faults)
  const leastMs = faults.length > 0 ? OWN_WAIT_FACTOR * lines.leastWaitMs : LEAST_HEALTHY_WAIT_MS
  const threshold = { factor: OWN_WAIT_FACTOR, ms: leastMs }
  return (before, after) => {
    const amounts = [before, after].map((reading) => amountOf(measures[id], reading))
    if (!isWait || amounts.some(({ ending, value }) => ending !== 'ends' || value < forcedMs)) return undefined
    const [beforeMs, afterMs] = amounts.map(({ value }) => value - forcedMs)
    if (!amountsDiffer(threshold, beforeMs, afterMs, 'ms')) return undefined
    return afterMs < beforeMs ? 'better' : 'worse'
  }
}

/** Returns the time from the start of the first fault to the end of the last. It is infinite if one has no end. */
function measureSpanMs(faults: readonly Fault[]): number {
  if (faults.length === 0) return 0
  const endsAt = Math.max(...faults.map(({ until = Infinity }) => until))
  return endsAt - Math.min(...faults.map(({ at }) => at))
}

/** Returns what a change must exceed beyond `thresholds.large`, if anything. */
function chooseThreshold(scenario: Scenario, id: string, cases: readonly CasePair[]): Threshold | undefined {
  const { measures, lines } = labOf(scenario)
  const declared = lines.measures.find((line) => line.id === id)
  if (!declared || declared.class === 'lost' || declared.class === 'failed') return undefined
  if (measures[id].unit === 'count') return { factor: LEAST_COUNT_FACTOR, ms: 0 }
  if (enabledFaultsOf(scenario).length === 0) return undefined
  const shareOfLongestMs = LEAST_SHARE_OF_LONGEST_WAIT * findLongestWaitMs(scenario, cases)
  return { factor: 1, ms: Math.max(lines.leastWaitMs, shareOfLongestMs) }
}

/** Returns the longest typical wait of either side. The value of an unfinished one is only the length of its run. */
function findLongestWaitMs(scenario: Scenario, cases: readonly CasePair[]): number {
  const { measures, lines } = labOf(scenario)
  const waits = lines.measures.filter((line) => line.class === 'wait' && !line.isErrorTime)
  const typicalAmounts = waits.flatMap(({ id }) =>
    [0, 1].map((side) => amountOf(measures[id], findMiddle(sortByHarm(measures[id], cases, id, side)))),
  )
  return Math.max(0, ...typicalAmounts.map(({ value, ending }) => (ending === 'open' ? 0 : value)))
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
