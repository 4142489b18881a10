// Divides the time in which nobody reads some partitions.

import { partsWithin, sharesOf, type Wait, type WaitPart } from '../../../analysis/results/waits/wait.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { NO_RULE, ruleByNumber } from '../../../base/core/trace/rules.ts'
import {
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  rowsOfKind,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { keyInForce } from '../../../simulation/group/input/settingKeys.ts'
import { POLL_TIMEOUT, REMOVED } from '../../../simulation/group/trace/events.ts'
import { PROCESSING, SESSION_LIMITS, SESSION_TIMEOUT } from '../../../simulation/group/trace/rules.ts'
import { batchBefore } from '../../shared/group/explain/causes.ts'
import { stopsOf } from './analysis.ts'
import type { GroupRun } from './groupRun.ts'
import type { Gap, Stop } from './metrics.ts'

/** What the partitions wait for, by the rule that ends the wait. */
const labels: { readonly [rule: string]: string | undefined } = {
  'session-timeout': 'the session timeout',
  'rebalance-timeout': 'the rebalance timeout',
  'max-poll-interval': 'the max poll interval',
  'skipped-poll-event': 'the max poll interval',
  'initial-rebalance-delay': 'more consumers',
  'assignment-interval': 'an assignment',
  'heartbeat-interval': 'a heartbeat',
  processing: 'a batch',
  'max-poll-records': 'a batch',
  'join-backoff': 'a backoff',
  'slow-commit': 'a commit',
  'commit-timeout': 'a commit',
  'no-coordinator': 'the coordinator',
  latency: 'the network',
  fault: 'the end of the fault',
}

const nextRead = { label: 'the next read', rule: ruleByNumber(NO_RULE) }

const labelOf = (trace: Trace, row: number): string =>
  hasKind(trace, row, HEALED) && ['close', 'rolling restart'].includes(wordAt(trace, row, 'what'))
    ? 'the restart'
    : (labels[ruleOf(trace, row).id] ?? 'the rebalance')

/** Follows the chain of causes that ends a gap. A gap that does not end is 1 part. */
function gapPartsOf(trace: Trace, gap: Gap | Stop): WaitPart[] {
  if (gap.endRow < 0) return [{ ...gap, ...nextRead, row: gap.startRow }]
  const parts: WaitPart[] = []
  for (let row = gap.endRow; row >= 0 && timeOfRow(trace, row) > gap.from; row = causeOf(trace, row)) {
    const [cause, to, rule] = [causeOf(trace, row), timeOfRow(trace, row), ruleOf(trace, row)]
    const from = Math.max(gap.from, cause < 0 ? 0 : timeOfRow(trace, cause))
    const batch = batchBefore(trace, row)
    const work = hasRule(trace, row, PROCESSING) && {
      workFrom: batch < 0 ? from : Math.max(gap.from, timeOfRow(trace, batch)),
    }
    // The start of a second fault changes what the partitions wait for, but ends no wait.
    const reason = hasKind(trace, row, FAULT) ? nextRead : { label: labelOf(trace, row), rule }
    if (to > from) parts.unshift({ ...reason, from, to, row, ...work })
  }
  const expired = expiryAfterRestart(trace, parts, gap) ?? expiryOfEarlierFault(trace, parts, gap)
  if (expired === undefined) return withRunningTimeout(trace, parts)
  const rest = partsWithin(parts, { from: timeOfRow(trace, expired), to: Infinity })
  return [...gapPartsOf(trace, { ...gap, endRow: expired }), ...rest]
}

/**
 * A consumer can be back just before a session expires: its old one, or that of the partitions' owner. The chain of
 * causes has its join, but the group has waited for that session.
 */
function expiryAfterRestart(
  trace: Trace,
  parts: readonly WaitPart[],
  { startRow, endRow }: Gap | Stop,
): number | undefined {
  const restart = parts.findLast(({ row }) => hasKind(trace, row, HEALED))
  return (
    restart &&
    rowsOfKind(trace, REMOVED).find(
      (row) =>
        restart.row < row &&
        row < endRow &&
        hasRule(trace, row, SESSION_TIMEOUT) &&
        [restart.row, startRow].some((each) => subjectOf(trace, row) === subjectOf(trace, each)),
    )
  )
}

/**
 * Returns the timeout that the partitions were waiting for when a second fault began. The chain of causes starts at that
 * second fault, so it does not explain the time before.
 */
function expiryOfEarlierFault(
  trace: Trace,
  parts: readonly WaitPart[],
  { startRow, endRow }: Gap | Stop,
): number | undefined {
  const unexplained = parts.find(({ row }) => hasKind(trace, row, FAULT))
  if (!unexplained) return undefined
  const wasRunning = (row: number): boolean => isTimeout(trace, row) && timerStartOf(trace, row) < unexplained.to
  const laterRow = parts.find(({ row }) => isTimeout(trace, row))?.row ?? endRow
  return rowsOfKind(trace, REMOVED, POLL_TIMEOUT).findLast((row) => startRow < row && row < laterRow && wasRunning(row))
}

/** Returns the parts without a split at a second fault, if the timeout after that fault has run from the start. */
function withRunningTimeout(trace: Trace, parts: WaitPart[]): WaitPart[] {
  if (parts.length < 2) return parts
  const [first, second, ...rest] = parts
  if (!hasKind(trace, first.row, FAULT) || !isTimeout(trace, second.row)) return parts
  return timerStartOf(trace, second.row) <= first.from ? [{ ...second, from: first.from }, ...rest] : parts
}

const isTimeout = (trace: Trace, row: number): boolean =>
  hasKind(trace, row, POLL_TIMEOUT) || (hasKind(trace, row, REMOVED) && hasRule(trace, row, SESSION_TIMEOUT))

/** Returns the time in ms at which the timer that expires at `row` last restarted. */
const timerStartOf = (trace: Trace, row: number): number => timeOfRow(trace, row) - fieldOf(trace, row, 'since')

/** The row whose rule decided most of a gap. For a gap that does not end, the row that starts it. */
export const decidingRowOf = (trace: Trace, gap: Gap): number =>
  sharesOf(gapPartsOf(trace, gap))[0]?.row ?? gap.startRow

export function waitsOf({ trace, world, longestGap, longestStop }: GroupRun): Wait[] {
  const inForce = (part: WaitPart): WaitPart =>
    part.rule.setting ? { ...part, rule: { ...part.rule, setting: keyInForce(part.rule.setting, world) } } : part
  // A consumer whose session timeout the broker rejects never joins, so that setting keeps a gap open.
  const withRejection = (part: WaitPart): WaitPart =>
    world.rejectsSession && part.rule === ruleByNumber(NO_RULE) ? { ...part, rule: ruleByNumber(SESSION_LIMITS) } : part
  // A member can stop in several rebalances, and the measure is their sum.
  const periods = { unread: longestGap ? [longestGap] : [], stopped: longestStop ? stopsOf(trace, world) : [] }
  return Object.entries<readonly Stop[]>(periods).flatMap(([measure, all]) =>
    all.length > 0
      ? {
          measure,
          parts: all
            .flatMap((each) => gapPartsOf(trace, each))
            .map(withRejection)
            .map(inForce),
        }
      : [],
  )
}
