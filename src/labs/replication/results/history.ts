// Looks up the earlier events that explain an election or a loss.

import { type Rule, rules } from '../../../base/core/trace/rules.ts'
import { fieldOf, kindOf, restFieldsOf, ruleOf, subjectAt, type Trace } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { type PartitionRuleId, partitionRuleNumber } from '../../../simulation/replication/trace/rules.ts'

/** The last matching row before `until`, or -1. */
function lastRow(trace: Trace, matches: (row: number) => boolean, until = trace.rows): number {
  for (let row = until - 1; row >= 0; row--) if (matches(row)) return row
  return -1
}

export const lastRowOfKind = (trace: Trace, what: number, until?: number): number =>
  lastRow(trace, (row) => kindOf(trace, row) === what, until)

export const lastRowOfRule = (trace: Trace, rule: PartitionRuleId): number =>
  // The ISR change after an election has the same rule.
  lastRow(trace, (row) => ruleOf(trace, row).id === rule && kindOf(trace, row) !== kind.IN_SYNC)

const brokerAt = (trace: Trace, row: number): number | undefined => subjectAt(trace, row).host

export const isRemoval = (trace: Trace, row: number): boolean =>
  row >= 0 && [kind.LOG_CUT, kind.LOG_LOST].includes(kindOf(trace, row))

/**
 * The truncation or crash that removed a lost record from the new leader's log, or -1 if the leader never had one.
 * The trace links an election to the leader's latest truncation, which may have removed other records.
 */
export function findRecordRemoval(
  trace: Trace,
  loss: number,
  ids: readonly number[] = restFieldsOf(trace, loss),
): number {
  const leader = fieldOf(trace, loss, 'leader')
  return lastRow(
    trace,
    (row) =>
      isRemoval(trace, row) &&
      brokerAt(trace, row) === leader &&
      restFieldsOf(trace, row).some((id) => ids.includes(id)),
    loss,
  )
}

/**
 * The rule that explains an event. The trace has `elected-last-known` whenever the last known leader is elected, but
 * that is an unclean election if the ELR still has a member.
 */
export function effectiveRule(trace: Trace, row: number): Rule {
  const rule = ruleOf(trace, row)
  if (rule.id !== 'elected-last-known') return rule
  // Only a restart starts this election, and the restarted broker leaves the ELR first.
  const restarted = brokerAt(trace, lastRowOfKind(trace, kind.RESTARTED, row))
  const elr = restFieldsOf(trace, lastRowOfKind(trace, kind.ELIGIBLE, row))
  return elr.some((broker) => broker !== restarted) ? rules[partitionRuleNumber('elected-uncleanly')] : rule
}

export const isUncleanElection = (trace: Trace, row: number): boolean =>
  ['elected-uncleanly', 'elected-whoever-lives'].includes(effectiveRule(trace, row).id)

/** Returns whether a follower has received the record before the row `until`. */
export const wasFetchedBefore = (trace: Trace, id: number, until: number): boolean =>
  lastRow(trace, (row) => kindOf(trace, row) === kind.REPLICA_FETCH && restFieldsOf(trace, row).includes(id), until) >=
  0

/** Returns how many brokers are down just before the row `until`. */
export function brokersDownAt(trace: Trace, until: number): number {
  let down = 0
  for (let row = 0; row < until; row++) {
    if (kindOf(trace, row) === kind.CRASHED) down++
    if (kindOf(trace, row) === kind.RESTARTED) down--
  }
  return down
}

/** Returns the letter of a running broker that has neither fetched nor led since its restart, before the row `until`. */
export function restartedWithoutFetching(trace: Trace, until: number): string | undefined {
  const waiting = new Set<string>()
  for (let row = 0; row < until; row++) {
    const { name } = subjectAt(trace, row)
    if (kindOf(trace, row) === kind.RESTARTED) waiting.add(name)
    if ([kind.REPLICA_FETCH, kind.ELECTED, kind.CRASHED].includes(kindOf(trace, row))) waiting.delete(name)
  }
  return [...waiting].at(0)
}
