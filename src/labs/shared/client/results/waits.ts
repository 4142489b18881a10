// Divides a client's wait for metadata or for its leader into parts, so that a result can say where the time went. Each
// part has the rule of Kafka or of the kernel that ends it. For example, if the first broker is silent:
//
//   a connection        from 0 s to 10 s, ended by the setup timeout
//   the timeout check   until the poll loop notices that this timeout has expired
//   a backoff           until the client tries the next broker
//   the network         until that connection is ready
//
// This file writes the parts of the connection attempts, and waitsBetweenAttempts.ts those in between. Times are in ms.

import { endsAtLimit, type Wait, type WaitPart } from '../../../../analysis/results/waits/wait.ts'
import { LATENCY, NO_RULE, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import { type EventIndex, ruleOf, subjectAt, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import type { AttemptEnd } from '../../../../simulation/client/trace/connectionEnds.ts'
import { KERNEL_GAVE_UP, UNBOUNDED_WAIT } from '../../../../simulation/client/trace/rules.ts'
import { previousPoll } from '../events/previousPoll.ts'
import {
  attemptDeadlineOf,
  type ConnectionAttempt,
  connectionAttemptsIn,
  isSetupBeforeVersions,
  isSetupTimeoutFirst,
  setupDeadlineOf,
} from './connectionAttempts.ts'
import { listBackoffParts, listPartsBetweenAttempts, type WaitExtent } from './waitsBetweenAttempts.ts'

/** `ended`: its rule ends an attempt. `late`: a deadline has passed unnoticed. `open`: the run ends first. */
export type ConnectionPart = WaitPart & { readonly state?: 'ended' | 'late' | 'open' }

/** Besides the setup timeout and the request timeout, these ends of an attempt are decided by a timer. */
const OTHER_TIMED_ENDS: readonly AttemptEnd[] = ['kernel', 'rebootstrap', 'idle timeout', 'unreachable']

/**
 * Returns the parts of the wait that consists of the first `eventCount` events, in order.
 *
 * @param setupRule the rule by which a setup timeout would end an attempt, if the client checks one
 * @param lostAttempt if given, only the later attempts to its node count, with their backoffs
 */
export function divideConnectionWait(
  trace: Trace,
  eventCount: number,
  setupRule: number | undefined,
  lostAttempt?: ConnectionAttempt,
): ConnectionPart[] {
  // A wait that has all events of the trace has not ended, so it lasts to the end of the run.
  const endAt = eventCount < trace.eventCount ? timeOf(trace, eventCount - 1) : trace.until
  const extent = { eventCount, endAt }
  const attempts = listAwaitedAttempts(trace, eventCount, lostAttempt)
  const attemptParts = attempts.flatMap((attempt) => divideAttempt(trace, attempt, extent, setupRule))
  const partsInBetween = lostAttempt
    ? listBackoffParts(trace, [lostAttempt, ...attempts], endAt)
    : listPartsBetweenAttempts(trace, attempts, attemptParts, extent)
  return [...attemptParts, ...partsInBetween].filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from)
}

/** Returns the connection attempts that the client has really waited for. */
function listAwaitedAttempts(
  trace: Trace,
  eventCount: number,
  lostAttempt: ConnectionAttempt | undefined,
): ConnectionAttempt[] {
  const attempts = connectionAttemptsIn(trace, eventCount)
  if (lostAttempt) return attempts.filter(({ name, at }) => name === lostAttempt.name && at >= lostAttempt.endAt)
  const lastsWholeRun = eventCount === trace.eventCount
  if (lastsWholeRun) return attempts
  // Another attempt has ended the wait, so nothing waited for one that is still connecting.
  return attempts.filter(({ end, readyAt }) => end !== 'open' || readyAt !== undefined)
}

/** Returns the parts of one attempt. Some of them can be empty. */
function divideAttempt(
  trace: Trace,
  attempt: ConnectionAttempt,
  extent: WaitExtent,
  setupRule: number | undefined,
): ConnectionPart[] {
  const { at: from, readyAt, synAt, synEvent, readyEvent } = attempt
  if (readyAt !== undefined) {
    // The time before the SYN that got through was spent on retransmissions.
    return [
      { label: 'a SYN retry', from, to: synAt, event: synEvent, rule: ruleOf(trace, synEvent) },
      { label: 'the network', from: synAt, to: readyAt, event: readyEvent, rule: ruleByNumber(LATENCY) },
    ]
  }
  if (attempt.end === 'open') return divideUnfinishedAttempt(trace, attempt, extent, setupRule)
  return divideFailedAttempt(trace, attempt)
}

/** Returns the parts of an attempt that is still connecting when the run ends. Its rule is what would end it later. */
function divideUnfinishedAttempt(
  trace: Trace,
  attempt: ConnectionAttempt,
  { eventCount, endAt }: WaitExtent,
  setupRule: number | undefined,
): ConnectionPart[] {
  const endRule = expectedEndRule(attempt, setupRule)
  const part: ConnectionPart = {
    label: 'a connection',
    from: attempt.at,
    to: endAt,
    event: attempt.event,
    rule: ruleByNumber(endRule === NO_RULE ? UNBOUNDED_WAIT : endRule),
    state: 'open',
  }
  // If the setup timeout would end it, its deadline may already have passed without the client noticing.
  if (endRule !== setupRule) return [part]
  return splitAtDeadline(trace, part, setupDeadlineOf(attempt), eventCount)
}

function divideFailedAttempt(trace: Trace, attempt: ConnectionAttempt): ConnectionPart[] {
  const { end, endEvent } = attempt
  const span = { from: attempt.at, to: attempt.endAt, event: endEvent }
  const part: ConnectionPart = { label: 'a connection', ...span, rule: ruleOf(trace, endEvent), state: 'ended' }
  if (end === 'setup timeout' || end === 'request timeout') {
    return splitAtDeadline(trace, part, attemptDeadlineOf(trace, attempt), endEvent)
  }
  if (OTHER_TIMED_ENDS.includes(end)) return [part]
  // No timer has ended it. For example, a refusal takes one round trip.
  return [{ label: 'the network', ...span, rule: ruleByNumber(LATENCY) }]
}

/**
 * Splits a part at its timeout's deadline. The client notices an expiry only when its poll returns, so the time after
 * the deadline gets the rule of the last poll before `endEvent`.
 */
function splitAtDeadline(trace: Trace, part: ConnectionPart, deadline: number, endEvent: EventIndex): ConnectionPart[] {
  const pollRule = ruleOf(trace, previousPoll(trace, endEvent))
  return [
    { ...part, to: Math.min(deadline, part.to) },
    { ...part, label: 'the timeout check', from: deadline, rule: pollRule, state: 'late', isLate: true },
  ]
}

/** Returns the rule that would end an unfinished attempt, or NO_RULE if nothing would. */
export function expectedEndRule(attempt: ConnectionAttempt, setupRule: number | undefined): number {
  const hasSetupTimeout = setupRule !== undefined
  // In librdkafka, the setup timeout also covers the wait for ApiVersions, and can expire before that request does.
  if (hasSetupTimeout && isSetupBeforeVersions(attempt)) return setupRule

  // The attempt is past its connecting phase, so only the timeout of a request can end it.
  const { asking: hasRequestInFlight, checking: isCheckingApiVersions } = attempt
  if (hasRequestInFlight) return Number.isFinite(attempt.expiresAt) ? attempt.expiryRule : NO_RULE
  if (isCheckingApiVersions) return NO_RULE

  // The attempt is still connecting. The shorter of the setup timeout and the kernel's SYN retries ends it.
  if (hasSetupTimeout && isSetupTimeoutFirst(attempt)) return setupRule
  const willKernelGiveUp = !attempt.tcpUp && Number.isFinite(attempt.kernelGivesUpAfter)
  return willKernelGiveUp ? KERNEL_GAVE_UP : NO_RULE
}

/**
 * Adds the node whose response ends a wait, which is the node of its last connection. The wait is returned unchanged if
 * a timer has ended that connection, or if the wait itself fails at a deadline or runs out of retries.
 */
export function withRespondingNode(trace: Trace, wait: Wait): Wait {
  const lastPart = wait.parts.findLast(({ event }) => event >= 0 && subjectAt(trace, event).kind === 'connection')
  // A rule that the world owns, such as the latency of the network, is not a timer.
  if (lastPart?.rule.owner !== 'world') return wait
  if (endsAtLimit(wait) || wait.exhaustsRetries) return wait
  return { ...wait, respondingNode: subjectAt(trace, lastPart.event).host }
}
