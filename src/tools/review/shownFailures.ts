// Decides how the failures of a review are listed, so that the page and the documents agree: their order, their harms, the
// bars of their waits, and where a value gets an arrow.
//
// For example, "A follower stalls" has the harm `25,000 records fail`, and `32 s → 12 s` if the proposed changes
// shorten its wait.

import { median } from '../../analysis/causes/gain.ts'
import type { WaitBar } from '../../analysis/export/document/blocks.ts'
import { NOTICED_MS } from '../../analysis/results/compare.ts'
import { formatCounted } from '../../analysis/results/measures.ts'
import type { ChangeDirection } from '../../analysis/results/outcomes/amount.ts'
import { judgeOneCase } from '../../analysis/results/outcomes/judge.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { keepsGrowing, type Reading, type Readings } from '../../base/core/measure.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { labReviewOf } from './failures.ts'
import type { FailureResult, Review, VariantReview } from './types.ts'
import { buildReviewCell, chooseExample, shownVerdictOf, verdictOf } from './words.ts'

/** A requirement that a failure misses. `id` is that of its measure. */
export type Harm = { readonly id: string; readonly text: string }

/** A wait of this length is drawn in full even if most failures have none. A failover or a stall fits into it. */
const UNCUT_WAIT_MS = 90_000
/** A longer wait is drawn in full up to this multiple of the median wait. */
const UNCUT_MEDIANS = 4
/** A full bar stands for at least this time, so that a wait of a few milliseconds looks short. */
const MIN_SCALE_MS = 10_000

/** Returns the failures with the changes, or undefined if there is no change. */
export function changedResultsOf({ changes }: VariantReview): readonly FailureResult[] | undefined {
  return changes && changes.advice.length > 0 ? changes.failures : undefined
}

/**
 * Returns the failures in the order of the list: those that miss a requirement, the doubtful ones, the others, and normal
 * operation. In each group, a failure comes last if it is the same event as a more ordinary one. For example, the broker
 * that crashes can also be the coordinator.
 */
export function listedFailuresOf({ failures }: VariantReview): FailureResult[] {
  function isRepeat(result: FailureResult): boolean {
    const sameEvents = failures.filter(({ failure }) => isEqual(failure.faults, result.failure.faults))
    return chooseExample(sameEvents) !== result
  }
  const repeats = failures.filter(isRepeat)
  const rankOf = (result: FailureResult): number => 2 * rankVerdict(result) + Number(repeats.includes(result))
  return failures.toSorted((a, b) => rankOf(a) - rankOf(b))
}

function rankVerdict(result: FailureResult): number {
  if (verdictOf(result) === 'fails') return 0
  if (['depends', 'not tested'].includes(shownVerdictOf(result))) return 1
  return result.failure.faults.length > 0 ? 2 : 3
}

/**
 * Returns the id of the measure that a failure is first shown with: the most serious harm that fails, or the longest wait that
 * fails, or any measure that fails. If none fails, it is the longest wait.
 */
export function mainMeasureOf({ system }: Pick<Review, 'system'>, { outcomes }: FailureResult): string {
  const { measures } = labOf(system)
  const worstValueOf = (id: string): number => outcomes[id]?.reading.value ?? 0
  const allIds = Object.keys(measures)
  const harmIds = allIds.filter((id) => measures[id].harm && measures[id].place)
  const waitIds = labReviewOf(system).waits.toSorted((a, b) => worstValueOf(b) - worstValueOf(a))
  const failingIds = [...harmIds, ...waitIds, ...allIds].filter((id) => outcomes[id]?.status === 'fails')
  if (failingIds.length === 0) return waitIds[0]
  // If only a rule about the settings fails a measure, no run shows that failure.
  return failingIds.find((id) => !outcomes[id]?.failsByRule) ?? failingIds[0]
}

/** Returns what a failure misses, in a few words each: `25,000 records fail`, `Reads stop for 60 s`. */
export function harmsOf(review: Review, failure: FailureResult): Harm[] {
  const harms: Harm[] = []
  for (const id of Object.keys(labOf(review.system).measures)) {
    const outcome = failure.outcomes[id]
    if (outcome?.status === 'fails') harms.push({ id, text: describeHarm(review, failure, id, outcome.reading) })
  }
  return harms
}

/** Returns a few words about a measure that fails in a failure. */
function describeHarm(review: Review, failure: FailureResult, measureId: string, reading: Reading): string {
  const { harm, harmOfOne, isLoss, isClause, column, ending } = labOf(review.system).measures[measureId]
  if (ending && reading.atLeast && !isClause) return capitalize(ending.missed)
  // No run has lost a record, so only a rule about the settings fails the measure. That is a risk, and has no count.
  if (isLoss && harm && reading.value === 0) return `Risk that ${harm}`
  // Records go on failing, so their count would only tell the length of the run.
  if (harm && keepsGrowing(reading)) return capitalize(`${harm} without end`)
  const wordsAfterCount = reading.value === 1 ? harmOfOne : harm
  // Until the test has ended, a later run can be worse.
  const isLowerBound = !failure.isFinal || reading.countedUntil !== undefined
  const bound = isLowerBound && !reading.atLeast ? 'at least ' : ''
  if (isLoss && wordsAfterCount) return capitalize(`${bound}${formatCounted(reading)} ${wordsAfterCount}`)

  const value = bound + buildReviewCell(review, failure, measureId).text
  if (!isClause) return `${capitalize(column)}: ${value}`
  return reading.isEndless ? `${column} forever` : `${column} for ${value}`
}

/** Returns the wait in ms that fills a bar. One that is far longer than the others is cut, or it would hide them. */
export function findWaitScaleMs({ system, variants }: Review): number {
  const endedWaitsMs: number[] = []
  for (const { outcomes } of variants.flatMap(({ failures }) => failures)) {
    for (const id of labReviewOf(system).waits) {
      const reading = outcomes[id]?.reading
      if (reading && !reading.atLeast) endedWaitsMs.push(reading.value)
    }
  }
  if (endedWaitsMs.length === 0) return MIN_SCALE_MS
  const longestUncutMs = Math.max(UNCUT_WAIT_MS, UNCUT_MEDIANS * median(endedWaitsMs))
  return Math.max(MIN_SCALE_MS, ...endedWaitsMs.filter((waitMs) => waitMs <= longestUncutMs))
}

/** Returns the bar of a wait. It is full and cut off if the wait is longer than the scale, or if it outlasts its run. */
export function waitBarOf({ value, atLeast }: Pick<Reading, 'value' | 'atLeast'>, scaleMs: number): WaitBar {
  if (atLeast || value > scaleMs) return { share: 1, isCut: true }
  return { share: value / scaleMs, isCut: false }
}

/** Returns whether the list has an arrow from today's value of a measure to the proposed one. */
export function hasArrow(
  review: Review,
  measureId: string,
  today: FailureResult,
  proposed: FailureResult | undefined,
): boolean {
  // The values can be compared only once both sides have run the same timings, which `sharedRuns` lists.
  if (!today.sharedRuns || !proposed?.sharedRuns) return false
  const failsToday = buildReviewCell(review, today, measureId).tone === 'failed'
  const failsWithProposal = buildReviewCell(review, proposed, measureId).tone === 'failed'
  if (failsToday !== failsWithProposal) return true
  return differsIn(measureId, today, proposed) && !isWorseByTiming(measureId, today, proposed)
}

/** Returns whether the changes have a worse value only because of a timing in which today's settings have it too. */
function isWorseByTiming(measureId: string, today: FailureResult, proposed: FailureResult): boolean {
  const isWorseThan = (was: Readings): boolean =>
    !was[measureId] || judgeWorst(measureId, today, was, worstReadingsOf(proposed)) === 'worse'
  if (!isWorseThan(worstReadingsOf(today))) return false
  return !(today.sharedRuns ?? []).every(({ readings }) => isWorseThan(readings))
}

/**
 * Returns whether a measure clearly differs between two results of one failure. Any change shifts the random timing a
 * little, so a small difference does not count.
 */
export function differsIn(
  measureId: string,
  before: FailureResult | undefined,
  after: FailureResult | undefined,
): boolean {
  if (!before || !after) return false
  return judgeWorst(measureId, before, worstReadingsOf(before), worstReadingsOf(after)) !== undefined
}

/** Asks the judge of the table about the worst values of a failure, as if they were one run on each side. */
const judgeWorst = (
  measureId: string,
  { declared }: FailureResult,
  was: Readings,
  is: Readings,
): ChangeDirection | undefined => judgeOneCase(declared, measureId, [was, is])

const worstReadingsOf = ({ outcomes }: FailureResult): Readings =>
  Object.fromEntries(Object.entries(outcomes).map(([id, outcome]) => [id, outcome?.reading]))

/**
 * Returns a text for each variant's result of one failure, such as `Writes stop: 32 s (worse)`. It has the values that
 * fail, that are long waits, or in which the variants clearly differ. "Worse" compares with the first variant.
 */
export function comparedValuesOf(review: Review, resultByVariant: readonly (FailureResult | undefined)[]): string[] {
  const { measures } = labOf(review.system)
  const failures = resultByVariant.filter((failure) => failure !== undefined)

  function isWorseThan(id: string, failure: FailureResult, otherResult: FailureResult | undefined): boolean {
    if (!otherResult) return false
    return judgeWorst(id, otherResult, worstReadingsOf(otherResult), worstReadingsOf(failure)) === 'worse'
  }

  function isWorthShowing(id: string, failure: FailureResult): boolean {
    // A cell that is not plain fails, or only just passes.
    if (buildReviewCell(review, failure, id).tone !== 'plain') return true
    const worstValue = failure.outcomes[id]?.reading.value ?? 0
    if (measures[id].unit === 'ms' && worstValue >= NOTICED_MS) return true
    return failures.some((otherResult) => isWorseThan(id, failure, otherResult))
  }

  function formatValue(id: string, failure: FailureResult): string {
    const { text, note } = buildReviewCell(review, failure, id)
    const remarks: string[] = []
    if (isWorseThan(id, failure, resultByVariant[0])) remarks.push('worse')
    if (note) remarks.push(note)
    const value = `${measures[id].column}: ${text}`
    return remarks.length > 0 ? `${value} (${remarks.join(', ')})` : value
  }

  const shownIds = review.columns.filter((id) => failures.some((failure) => isWorthShowing(id, failure)))
  return resultByVariant.map((failure) => {
    if (!failure) return ''
    const measuredIds = shownIds.filter((id) => failure.outcomes[id])
    return measuredIds.map((id) => formatValue(id, failure)).join(', ')
  })
}
