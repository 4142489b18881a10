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
import { describeWhere, formatRowCount, statusOfRows, verdictOf } from './words.ts'

/** The word before "requirements". The page speaks to the user, and a document about the system. */
type Possessive = 'its' | 'your'

/**
 * Changes whose rows all have their verdicts. `count` is the number of changed values. `isOwn` says that the user has
 * proposed them.
 */
type TestedChanges = { readonly rows: readonly FailureResult[]; readonly count: number; readonly isOwn: boolean }

/** Returns what follows the name of a variant, such as `meets its requirements in 5 of 8 failures`. */
export function describeVariant(variant: VariantReview, whose: Possessive): RichText {
  const { system, rows, rejection } = variant
  // Kafka rejects the settings.
  if (rejection !== undefined) return ['does not start']
  const unmetPremise = unmetPremiseOf(system)
  if (unmetPremise) return ['was ', strong('not tested'), `, because ${unmetPremise}`]

  const changes = findTestedChanges(variant)
  if (verdictOf(rows[0]) === 'fails') return describeFailingWithoutFault(rows, changes, whose)
  // The review has only the row of normal operation.
  if (rows.length === 1) {
    if (statusOfRows(rows) !== 'holds') return ['was not tested']
    return [`meets ${whose} requirements without a failure. No failure was tested`]
  }
  // "In 0 of 12" would read as if all had failed, so the next two cases have their own words.
  if (isNoFailureTested(rows)) return describeWithoutVerdict(changes, whose)
  const untested = countVerdicts(rows, 'not tested')
  const failing = rows.filter((row) => verdictOf(row) === 'fails')
  if (untested > 0 && untested + failing.length === rows.length)
    return [`misses ${whose} requirements `, strong(describeWhere(failing)), describeUntested(rows)]
  // One of the entries is normal operation, so two entries are one failure.
  if (rows.length === 2) return describeOnlyFailure(rows, changes, whose)
  return describeHoldingFailures(rows, changes, whose)
}

/** The headline mentions the changes only once each of their rows has its verdict. */
function findTestedChanges({ changes }: VariantReview): TestedChanges | undefined {
  if (!changes || changes.proposal.length === 0) return undefined
  if (countVerdicts(changes.rows, 'testing') > 0) return undefined
  return { rows: changes.rows, count: changes.proposal.length, isOwn: changes.isOwn }
}

function describeFailingWithoutFault(
  rows: readonly FailureResult[],
  changes: TestedChanges | undefined,
  whose: Possessive,
): RichText {
  const today = [`misses ${whose} requirements `, strong('even without a failure')]
  const isFixed = changes !== undefined && verdictOf(changes.rows[0]) === 'holds'
  if (!isFixed || rows.length === 1) return today
  return [...today, ...describeShareWithChanges(changes)]
}

function describeWithoutVerdict(changes: TestedChanges | undefined, whose: Possessive): RichText {
  const today = [
    `may or may not meet ${whose} requirements, because `,
    strong('no failure could be tested'),
    ' in full',
  ]
  if (!changes || countHoldingFailures(changes.rows) === 0) return today
  return [...today, ...describeShareWithChanges(changes)]
}

/** Returns a further sentence, such as `. With 2 changes, it meets them in 5 of 8 failures`. */
function describeShareWithChanges({ count, rows }: TestedChanges): RichText {
  const start = `. With ${formatCount(count, 'change')}, it meets them `
  const failures = failuresAmong(rows)
  if (failures.length > 1) return [start, 'in ', formatHoldingShare(rows), ` failures${formatRowsInPart(rows)}`]
  if (verdictOf(failures[0]) !== 'holds') return [start, 'in normal operation']
  return [start, good(describeWhere(failures)), formatInPart(failures[0])]
}

/** Returns the verdict of a review with one failure: `misses its requirements if a zone is killed, but meets them with 1 change`. */
function describeOnlyFailure(
  rows: readonly FailureResult[],
  changes: TestedChanges | undefined,
  whose: Possessive,
): RichText {
  const [, row] = rows
  const holdsToday = verdictOf(row) === 'holds'
  const where = describeWhere([row])
  const today = holdsToday
    ? [`meets ${whose} requirements `, good(where), formatInPart(row), describeUntested(rows)]
    : [`misses ${whose} requirements `, strong(where), describeUntested(rows)]
  if (!changes) return today

  const [, changedRow] = changes.rows
  const withChanges = `with ${formatCount(changes.count, 'change')}`
  const lostVerdicts = describeLostVerdicts(rows, changes.rows)
  const verdict = verdictOf(changedRow)
  // The user's own proposal gets its result even if it makes no difference.
  const isSame = verdict === verdictOf(row) && holdsInPart(changedRow) === holdsInPart(row)
  if (verdict === 'not tested' || (isSame && !changes.isOwn)) return [...today, ...lostVerdicts]
  if (verdict === verdictOf(row))
    return [...today, `, and also ${withChanges}`, formatInPart(changedRow), ...lostVerdicts]
  if (holdsToday) return [...today, ', but misses them ', strong(withChanges), ...lostVerdicts]
  return [...today, ', but meets them ', good(withChanges), formatInPart(changedRow), ...lostVerdicts]
}

const good = (text: string): TextPiece => ({ as: 'strong', isGood: true, text })

const formatInPart = (row: FailureResult): string => (holdsInPart(row) ? ' (only in part)' : '')

/** Returns a remark such as ` (2 failures were not tested)`, or an empty string. */
export function describeUntested(rows: readonly FailureResult[]): string {
  const untested = rows.filter((row) => verdictOf(row) === 'not tested')
  if (untested.length === 0) return ''
  return ` (${formatRowCount(untested)} ${untested.length > 1 ? 'were' : 'was'} not tested)`
}

/** Returns the usual verdict: `meets its requirements in 5 of 8 failures, and in all 8 with 2 changes`. */
function describeHoldingFailures(
  rows: readonly FailureResult[],
  changes: TestedChanges | undefined,
  whose: Possessive,
): RichText {
  const describeToday = (partRemark: string): RichText => [
    `meets ${whose} requirements in `,
    formatHoldingShare(rows),
    ` failures${partRemark}${describeUntested(rows)}`,
  ]
  // A remark such as ` (only in part if two brokers fail in turn)`, or an empty string.
  const partRemark = formatRowsInPart(rows)
  if (!changes) return describeToday(partRemark)

  const lostVerdicts = describeLostVerdicts(rows, changes.rows)
  const hasSamePartRemark = partRemark === formatRowsInPart(changes.rows)
  const hasSameResult = hasSamePartRemark && countHoldingFailures(changes.rows) === countHoldingFailures(rows)
  // The user's own proposal gets its result even if it makes no difference.
  if (hasSameResult && !changes.isOwn) return [...describeToday(partRemark), ...lostVerdicts]
  return [
    // A remark that is true both today and with the changes stands only at the end.
    ...describeToday(hasSamePartRemark ? '' : partRemark),
    ', and in ',
    formatHoldingShare(changes.rows),
    formatWithChanges(changes),
    ...lostVerdicts,
  ]
}

/** Returns a clause if rows that hold today are not tested with the changes. Both lists have the same order. */
export function describeLostVerdicts(before: readonly FailureResult[], after: readonly FailureResult[]): string[] {
  const lost = after.filter((row, index) => verdictOf(before[index]) === 'holds' && verdictOf(row) === 'not tested')
  if (lost.length === 0) return []
  return [`, but ${formatRowCount(lost)} can no longer be tested with the changes`]
}

/** Returns how many of the failures hold, in bold: `5 of 8`, or `all 8`. */
function formatHoldingShare(rows: readonly FailureResult[]): TextPiece {
  const failures = failuresAmong(rows).length
  const holding = countHoldingFailures(rows)
  const allHold = holding === failures
  const text = allHold ? `all ${failures}` : `${holding} of ${failures}`
  return { as: 'strong', isGood: allHold, text }
}

/** Returns ` with 2 changes`, and the remark about their rows that hold only in part. */
function formatWithChanges({ count, rows }: TestedChanges): string {
  return ` with ${formatCount(count, 'change')}${formatRowsInPart(rows)}`
}

/** Returns ` (only in part if two brokers fail in turn)`, or an empty string. */
function formatRowsInPart(rows: readonly FailureResult[]): string {
  const inPart = rows.filter(holdsInPart)
  return inPart.length > 0 ? ` (only in part ${describeWhere(inPart)})` : ''
}

/** Returns the rows without that of normal operation. */
export function failuresAmong(rows: readonly FailureResult[]): FailureResult[] {
  return rows.filter(({ failure }) => failure.faults.length > 0)
}

export function holdsInPart(row: FailureResult): boolean {
  return verdictOf(row) === 'holds' && row.uncounted !== undefined
}

/** Returns a clause about what the simulation takes for granted, but the system lacks. No row has a verdict then. */
export function unmetPremiseOf(system: Scenario): string | undefined {
  return partOf(system.lab, 'model').unmetPremise?.(system, 0)?.clause
}

/** Returns whether no requirement is missed, and none of the failures could be tested. */
export function isNoFailureTested(rows: readonly FailureResult[]): boolean {
  if (rows.length <= 1 || statusOfRows(rows) === 'fails') return false
  return failuresAmong(rows).every((row) => verdictOf(row) === 'not tested')
}

function countVerdicts(rows: readonly FailureResult[], verdict: ReturnType<typeof verdictOf>): number {
  return rows.filter((row) => verdictOf(row) === verdict).length
}

function countHoldingFailures(rows: readonly FailureResult[]): number {
  return countVerdicts(failuresAmong(rows), 'holds')
}
