// Looks up the earlier events that explain an election or a loss.

import { type Rule, rules } from '../../../base/core/trace/rules.ts'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { type PartitionRuleId, partitionRuleNumber } from '../../../simulation/replication/trace/rules.ts'

/** The last matching event before `until`, or -1. */
function lastEvent(trace: Trace, matches: (event: EventIndex) => boolean, until = trace.eventCount): EventIndex {
  for (let event = until - 1; event >= 0; event--) if (matches(event)) return event
  return -1
}

export const lastEventOfKind = (trace: Trace, what: number, until?: number): number =>
  lastEvent(trace, (event) => kindOf(trace, event) === what, until)

export const lastEventOfRule = (trace: Trace, rule: PartitionRuleId): EventIndex =>
  // The ISR change after an election has the same rule.
  lastEvent(trace, (event) => ruleOf(trace, event).id === rule && kindOf(trace, event) !== kind.IN_SYNC)

const brokerAt = (trace: Trace, event: EventIndex): number | undefined => subjectAt(trace, event).host

export const isRemoval = (trace: Trace, event: EventIndex): boolean =>
  event >= 0 && [kind.LOG_CUT, kind.LOG_LOST].includes(kindOf(trace, event))

/** Whether a loss has no election. Its field `leader` then names the broker that had the last copy. */
export const isLastCopyLoss = (trace: Trace, loss: EventIndex): boolean => ruleOf(trace, loss).id === 'last-copy-lost'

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
  return lastEvent(
    trace,
    (event) =>
      isRemoval(trace, event) &&
      brokerAt(trace, event) === leader &&
      restFieldsOf(trace, event).some((id) => ids.includes(id)),
    loss,
  )
}

/**
 * The rule that explains an event. The trace has `elected-last-known` whenever the last known leader is elected, but
 * that is an unclean election if the ELR still has a member.
 */
export function effectiveRule(trace: Trace, event: EventIndex): Rule {
  const rule = ruleOf(trace, event)
  if (rule.id !== 'elected-last-known') return rule
  // Only a restart starts this election, and the restarted broker leaves the ELR first.
  const restarted = brokerAt(trace, lastEventOfKind(trace, kind.RESTARTED, event))
  const elr = restFieldsOf(trace, lastEventOfKind(trace, kind.ELIGIBLE, event))
  return elr.some((broker) => broker !== restarted) ? rules[partitionRuleNumber('elected-uncleanly')] : rule
}

export const isUncleanElection = (trace: Trace, event: EventIndex): boolean =>
  ['elected-uncleanly', 'elected-whoever-lives'].includes(effectiveRule(trace, event).id)

/** Returns whether a follower has received the record before the event `until`. */
export const wasFetchedBefore = (trace: Trace, id: number, until: number): boolean =>
  lastEvent(
    trace,
    (event) => kindOf(trace, event) === kind.REPLICA_FETCH && restFieldsOf(trace, event).includes(id),
    until,
  ) >= 0

/** Returns how many brokers are down just before the event `until`. */
export function brokersDownAt(trace: Trace, until: number): number {
  let down = 0
  for (let event = 0; event < until; event++) {
    if (kindOf(trace, event) === kind.CRASHED) down++
    if (kindOf(trace, event) === kind.RESTARTED) down--
  }
  return down
}

/** Returns the letter of a running broker that has neither fetched nor led since its restart, before the event `until`. */
export function restartedWithoutFetching(trace: Trace, until: number): string | undefined {
  const waiting = new Set<string>()
  for (let event = 0; event < until; event++) {
    const { name } = subjectAt(trace, event)
    if (kindOf(trace, event) === kind.RESTARTED) waiting.add(name)
    if ([kind.REPLICA_FETCH, kind.ELECTED, kind.CRASHED].includes(kindOf(trace, event))) waiting.delete(name)
  }
  return [...waiting].at(0)
}
