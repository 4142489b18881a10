// Puts the verdict on one variant of a review into the words of a headline. They follow the name of the system:
//
//   meets its requirements in 5 of 8 failures, and in all 8 with 2 changes
//
// The first entry of the list of failures is normal operation, which is not counted.

import { formatCount } from '../../base/core/text/grammar.ts'
import { type RichText, strong, type TextPiece } from '../../base/core/text/richText.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { FailureResult, VariantReview } from './types.ts'
import { describeWhere, formatFailureCount, statusOfFailures, verdictOf } from './words.ts'

/** The word before "requirements". The page speaks to the user, and a document about the system. */
type Possessive = 'its' | 'your'

/**
 * Changes whose failures all have their verdicts. `count` is the number of changed values. `isOwn` says that the user has
 * proposed them.
 */
type TestedChanges = { readonly failures: readonly FailureResult[]; readonly count: number; readonly isOwn: boolean }

/** Returns what follows the name of a variant, such as `meets its requirements in 5 of 8 failures`. */
export function describeVariant(variant: VariantReview, whose: Possessive): RichText {
  const { system, failures, rejection } = variant
  // Kafka rejects the settings.
  if (rejection !== undefined) return ['does not start']
  const unmetPremise = unmetPremiseOf(system)
  if (unmetPremise) return ['was ', strong('not tested'), `, because ${unmetPremise}`]

  const changes = findTestedChanges(variant)
  if (verdictOf(failures[0]) === 'fails') return describeFailingWithoutFault(failures, changes, whose)
  // The review has only the failure of normal operation.
  if (failures.length === 1) {
    if (statusOfFailures(failures) !== 'holds') return ['was not tested']
    return [`meets ${whose} requirements without a failure. No failure was tested`]
  }
  // "In 0 of 12" would read as if all had failed, so the next two cases have their own words.
  if (isNoFailureTested(failures)) return describeWithoutVerdict(changes, whose)
  const untested = countVerdicts(failures, 'not tested')
  const failing = failures.filter((failure) => verdictOf(failure) === 'fails')
  if (untested > 0 && untested + failing.length === failures.length)
    return [`misses ${whose} requirements `, strong(describeWhere(failing)), describeUntested(failures)]
  // One of the entries is normal operation, so two entries are one failure.
  if (failures.length === 2) return describeOnlyFailure(failures, changes, whose)
  return describeHoldingFailures(failures, changes, whose)
}

/** The headline mentions the changes only once each of their failures has its verdict. */
function findTestedChanges({ changes }: VariantReview): TestedChanges | undefined {
  if (!changes || changes.proposal.length === 0) return undefined
  if (countVerdicts(changes.failures, 'testing') > 0) return undefined
  return { failures: changes.failures, count: changes.proposal.length, isOwn: changes.isOwn }
}

function describeFailingWithoutFault(
  failures: readonly FailureResult[],
  changes: TestedChanges | undefined,
  whose: Possessive,
): RichText {
  const today = [`misses ${whose} requirements `, strong('even without a failure')]
  const isFixed = changes !== undefined && verdictOf(changes.failures[0]) === 'holds'
  if (!isFixed || failures.length === 1) return today
  return [...today, ...describeShareWithChanges(changes)]
}

function describeWithoutVerdict(changes: TestedChanges | undefined, whose: Possessive): RichText {
  const today = [
    `may or may not meet ${whose} requirements, because `,
    strong('no failure could be tested'),
    ' in full',
  ]
  if (!changes || countHoldingFailures(changes.failures) === 0) return today
  return [...today, ...describeShareWithChanges(changes)]
}

/** Returns a further sentence, such as `. With 2 changes, it meets them in 5 of 8 failures`. */
function describeShareWithChanges({ count, failures: results }: TestedChanges): RichText {
  const start = `. With ${formatCount(count, 'change')}, it meets them `
  const failures = failuresAmong(results)
  if (failures.length > 1)
    return [start, 'in ', formatHoldingShare(results), ` failures${formatFailuresInPart(results)}`]
  if (verdictOf(failures[0]) !== 'holds') return [start, 'in normal operation']
  return [start, good(describeWhere(failures)), formatInPart(failures[0])]
}

/** Returns the verdict of a review with one failure: `misses its requirements if a zone is killed, but meets them with 1 change`. */
function describeOnlyFailure(
  failures: readonly FailureResult[],
  changes: TestedChanges | undefined,
  whose: Possessive,
): RichText {
  const [, failure] = failures
  const holdsToday = verdictOf(failure) === 'holds'
  const where = describeWhere([failure])
  const today = holdsToday
    ? [`meets ${whose} requirements `, good(where), formatInPart(failure), describeUntested(failures)]
    : [`misses ${whose} requirements `, strong(where), describeUntested(failures)]
  if (!changes) return today

  const [, changedResult] = changes.failures
  const withChanges = `with ${formatCount(changes.count, 'change')}`
  const lostVerdicts = describeLostVerdicts(failures, changes.failures)
  const verdict = verdictOf(changedResult)
  // The user's own proposal gets its result even if it makes no difference.
  const isSame = verdict === verdictOf(failure) && holdsInPart(changedResult) === holdsInPart(failure)
  if (verdict === 'not tested' || (isSame && !changes.isOwn)) return [...today, ...lostVerdicts]
  if (verdict === verdictOf(failure))
    return [...today, `, and also ${withChanges}`, formatInPart(changedResult), ...lostVerdicts]
  if (holdsToday) return [...today, ', but misses them ', strong(withChanges), ...lostVerdicts]
  return [...today, ', but meets them ', good(withChanges), formatInPart(changedResult), ...lostVerdicts]
}

const good = (text: string): TextPiece => ({ as: 'strong', isGood: true, text })

const formatInPart = (failure: FailureResult): string => (holdsInPart(failure) ? ' (only in part)' : '')

/** Returns a remark such as ` (2 failures were not tested)`, or an empty string. */
export function describeUntested(failures: readonly FailureResult[]): string {
  const untested = failures.filter((failure) => verdictOf(failure) === 'not tested')
  if (untested.length === 0) return ''
  return ` (${formatFailureCount(untested)} ${untested.length > 1 ? 'were' : 'was'} not tested)`
}

/** Returns the usual verdict: `meets its requirements in 5 of 8 failures, and in all 8 with 2 changes`. */
function describeHoldingFailures(
  failures: readonly FailureResult[],
  changes: TestedChanges | undefined,
  whose: Possessive,
): RichText {
  const describeToday = (partRemark: string): RichText => [
    `meets ${whose} requirements in `,
    formatHoldingShare(failures),
    ` failures${partRemark}${describeUntested(failures)}`,
  ]
  // A remark such as ` (only in part if two brokers fail in turn)`, or an empty string.
  const partRemark = formatFailuresInPart(failures)
  if (!changes) return describeToday(partRemark)

  const lostVerdicts = describeLostVerdicts(failures, changes.failures)
  const hasSamePartRemark = partRemark === formatFailuresInPart(changes.failures)
  const hasSameResult = hasSamePartRemark && countHoldingFailures(changes.failures) === countHoldingFailures(failures)
  // The user's own proposal gets its result even if it makes no difference.
  if (hasSameResult && !changes.isOwn) return [...describeToday(partRemark), ...lostVerdicts]
  return [
    // A remark that is true both today and with the changes stands only at the end.
    ...describeToday(hasSamePartRemark ? '' : partRemark),
    ', and in ',
    formatHoldingShare(changes.failures),
    formatWithChanges(changes),
    ...lostVerdicts,
  ]
}

/** Returns a clause if failures that hold today are not tested with the changes. Both lists have the same order. */
export function describeLostVerdicts(before: readonly FailureResult[], after: readonly FailureResult[]): string[] {
  const lost = after.filter(
    (failure, index) => verdictOf(before[index]) === 'holds' && verdictOf(failure) === 'not tested',
  )
  if (lost.length === 0) return []
  return [`, but ${formatFailureCount(lost)} can no longer be tested with the changes`]
}

/** Returns how many of the failures hold, in bold: `5 of 8`, or `all 8`. */
function formatHoldingShare(results: readonly FailureResult[]): TextPiece {
  const failures = failuresAmong(results).length
  const holding = countHoldingFailures(results)
  const allHold = holding === failures
  const text = allHold ? `all ${failures}` : `${holding} of ${failures}`
  return { as: 'strong', isGood: allHold, text }
}

/** Returns ` with 2 changes`, and the remark about their failures that hold only in part. */
function formatWithChanges({ count, failures }: TestedChanges): string {
  return ` with ${formatCount(count, 'change')}${formatFailuresInPart(failures)}`
}

/** Returns ` (only in part if two brokers fail in turn)`, or an empty string. */
function formatFailuresInPart(failures: readonly FailureResult[]): string {
  const inPart = failures.filter(holdsInPart)
  return inPart.length > 0 ? ` (only in part ${describeWhere(inPart)})` : ''
}

/** Returns the failures without that of normal operation. */
export function failuresAmong(failures: readonly FailureResult[]): FailureResult[] {
  return failures.filter(({ failure }) => failure.faults.length > 0)
}

export function holdsInPart(failure: FailureResult): boolean {
  return verdictOf(failure) === 'holds' && failure.uncounted !== undefined
}

/** Returns a clause about what the simulation takes for granted, but the system lacks. No failure has a verdict then. */
export function unmetPremiseOf(system: Scenario): string | undefined {
  return partOf(system.lab, 'model').unmetPremise?.(system, 0)?.clause
}

/** Returns whether no requirement is missed, and none of the failures could be tested. */
export function isNoFailureTested(failures: readonly FailureResult[]): boolean {
  if (failures.length <= 1 || statusOfFailures(failures) === 'fails') return false
  return failuresAmong(failures).every((failure) => verdictOf(failure) === 'not tested')
}

function countVerdicts(failures: readonly FailureResult[], verdict: ReturnType<typeof verdictOf>): number {
  return failures.filter((failure) => verdictOf(failure) === verdict).length
}

function countHoldingFailures(failures: readonly FailureResult[]): number {
  return countVerdicts(failuresAmong(failures), 'holds')
}
