import {
  type EventIndex,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  type Trace,
  wordAt,
} from '../../src/base/core/trace/trace.ts'
import { findExpiredStateTimer } from '../../src/labs/quorum/trace/queries.ts'
import { CLOSE, POLL } from '../../src/simulation/client/trace/events.ts'
import { REMOVED_BY_REPLACED, WAIT_EXPIRED } from '../../src/simulation/cluster/trace/consumerEvents.ts'
import { NO_HEARTBEAT_RESPONSE } from '../../src/simulation/cluster/trace/consumerRules.ts'
import { LOCKED, PARTITION, SESSION } from '../../src/simulation/cluster/trace/events.ts'
import { HEARTBEAT_TIMEOUT, REGISTRATION_TIMEOUT, SHUTDOWN_TIMEOUT } from '../../src/simulation/cluster/trace/rules.ts'
import { COMMIT_FAILED, POLL_TIMEOUT, REMOVED, STATE } from '../../src/simulation/group/trace/events.ts'
import { REQUEST_TIMEOUT, ROLE } from '../../src/simulation/quorum/trace/events.ts'
import { BACKOFF_TIMED_OUT } from '../../src/simulation/quorum/trace/rules.ts'

/** Whether an event of a consumer group, or one of `otherKinds`, is the expiry of a timeout. */
const isGroupExpiry = (trace: Trace, event: EventIndex, otherKinds: readonly number[] = []): boolean =>
  [REMOVED, POLL_TIMEOUT, COMMIT_FAILED, STATE, ...otherKinds].includes(kindOf(trace, event)) &&
  /timeout|max\.poll\.interval|lag\.time|^tcp_.*retries/.test(ruleOf(trace, event).setting ?? '')

function isFailoverExpiry(trace: Trace, event: EventIndex): boolean {
  if (hasKind(trace, event, SESSION) && wordAt(trace, event, 'state') === 'refused') return false
  if (
    [NO_HEARTBEAT_RESPONSE, REGISTRATION_TIMEOUT, HEARTBEAT_TIMEOUT, SHUTDOWN_TIMEOUT].some((rule) =>
      hasRule(trace, event, rule),
    )
  )
    return true
  return isGroupExpiry(trace, event, [SESSION, PARTITION, LOCKED, CLOSE, WAIT_EXPIRED, REMOVED_BY_REPLACED])
}

const isQuorumExpiry = (trace, event) =>
  hasKind(trace, event, ROLE)
    ? findExpiredStateTimer(trace, event) !== undefined
    : hasKind(trace, event, REQUEST_TIMEOUT) || hasRule(trace, event, BACKOFF_TIMED_OUT)

/** Polls and requests also have the rules of timeouts, but they start a wait. */
const isClientExpiry = (trace: Trace, event: EventIndex): boolean =>
  kindOf(trace, event) !== POLL && /timed-out|expired|gave-up|never-ready|arp-failed/.test(ruleOf(trace, event).id)

/** For each timed lab, whether an event is the expiry of a timeout. */
export const isExpiryIn = {
  client: isClientExpiry,
  requests: isClientExpiry,
  failover: isFailoverExpiry,
  quorum: isQuorumExpiry,
  groups: isGroupExpiry,
}
