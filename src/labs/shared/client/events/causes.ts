// Explains why an event of a client happened, as a chain of causes. The chain starts with that event, the top event,
// and leads back to its root cause: an injected fault or the start of the run. For example:
//
//   The client closes a connection, because its request has timed out.    the top event
//   Its poll loop had slept until then.                                   the poll that detected the timeout
//   It had sent the request 30 s before.                                  the event that armed the timer
//   The broker was frozen.                                                the root cause
//
// Each event records its cause. This file follows those causes, replaces some with one that explains more, and skips
// the events that only pass a cause on. causeLinks.ts writes the lines of each event that remains.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import type { CauseLink } from '../../../../analysis/results/result.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  NO_EVENT,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { ATTEMPTED } from '../../../../simulation/client/trace/callEvents.ts'
import { POLL_EMPTY } from '../../../../simulation/client/trace/callRules.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { RECORD_TIMED_OUT } from '../../../../simulation/client/trace/sparseRules.ts'
import { isSynLost } from '../results/connectionAttempts.ts'
import { createCauseLinks, findAttemptStart, isMetadataExpiredBy, isSynToCachedAddress } from './causeLinks.ts'
import { isMetadata } from './causeSentences.ts'
import { faultBefore } from './faultSentences.ts'

/** Once a chain reaches this length, only its root cause is added. */
const MAX_CHAIN_LENGTH = 40

/** The calls of a consumer that cannot succeed while its partition has no leader. */
const CALLS_THAT_NEED_LEADER: readonly string[] = ['poll()', 'position()', 'endOffsets()']

/** Returns a cause that explains `event` better than the recorded one, or undefined if there is none. */
type CauseFinder = (trace: Trace, event: EventIndex, topEvent: EventIndex) => EventIndex | undefined

/** Returns the chain of causes of an event, starting with the event itself. `sentence` describes an event. */
export function causeChainOf(
  trace: Trace,
  topEvent: EventIndex,
  sentence: LabEvents['sentence'],
  findBetterCause?: CauseFinder,
): CauseLink[] {
  const chain = createCauseLinks(sentence, trace, topEvent, topEvent)
  let rootCause = topEvent
  let cause = findNextCause(trace, topEvent, topEvent, findBetterCause)
  while (cause >= 0) {
    if (!onlyPassesCauseOn(trace, cause)) {
      rootCause = cause
      if (chain.length < MAX_CHAIN_LENGTH) chain.push(...createCauseLinks(sentence, trace, cause, topEvent))
    }
    cause = findNextCause(trace, cause, topEvent, findBetterCause)
  }
  if (chain.length >= MAX_CHAIN_LENGTH) chain.push(...createCauseLinks(sentence, trace, rootCause, topEvent))
  return sortNewestFirst(removeRepeats(chain), rootCause)
}

/** Keeps the first link of each event. The event that armed a timer can also be a cause, and would appear twice. */
function removeRepeats(chain: readonly CauseLink[]): CauseLink[] {
  return chain.filter((link, index) => chain.findIndex((other) => other.event === link.event) === index)
}

/** Sorts the links after the first by descending event index, since a cause precedes its effect in the trace. */
function sortNewestFirst(chain: readonly CauseLink[], rootCause: EventIndex): CauseLink[] {
  const sortKey = (link: CauseLink): number => {
    // The root cause is always last, even if the fault began after the timer was armed.
    if (link.event === rootCause) return -1
    const isDetectingPoll = link.link === 'looked'
    if (!isDetectingPoll) return link.event
    // A poll stays directly after the event that it detected, which is the link before it. Half an index below that
    // event sorts it there.
    const detectedEvent = chain[chain.indexOf(link) - 1]?.event ?? 0
    return detectedEvent - 0.5
  }
  const [topLink, ...causes] = chain
  return [topLink, ...causes.sort((a, b) => sortKey(b) - sortKey(a))]
}

/**
 * Returns the event that follows `event` in the chain, or `NO_EVENT` at the root cause. The special cases come first,
 * then the finder of the lab, and last the cause that the trace has recorded.
 */
function findNextCause(
  trace: Trace,
  event: EventIndex,
  topEvent: EventIndex,
  findBetterCause: CauseFinder | undefined,
): EventIndex {
  // A missing topic and an outdated address in the DNS cache lead straight to the latest fault of that kind.
  if (hasRule(trace, event, rule.TOPIC_UNKNOWN)) return faultBefore(trace, event, ['no topic']) ?? NO_EVENT
  if (hasRule(trace, event, rule.OLD_ADDRESS_CACHED)) return faultBefore(trace, event, ['new address']) ?? NO_EVENT
  if (isSynToCachedAddress(trace, event)) return findAttemptStart(trace, event)
  // Only the age of the earlier metadata matters here, and not how it was fetched.
  if (isMetadataExpiredBy(trace, event, topEvent)) return findRunStart(trace)
  if (isCallerTimeout(trace, event)) return findLastFailureBefore(trace, event) ?? causeOf(trace, event)
  return findBetterCause?.(trace, event, topEvent) ?? causeOf(trace, event)
}

function findRunStart(trace: Trace): EventIndex {
  return kindOf(trace, 0) === kind.RUN ? 0 : NO_EVENT
}

/** Returns whether an event only connects a cause to its effect, and explains nothing by itself. */
function onlyPassesCauseOn(trace: Trace, event: EventIndex): boolean {
  const hasCause = causeOf(trace, event) !== NO_EVENT
  switch (kindOf(trace, event)) {
    // These are the mechanics between two events: a poll, a random number, a connection's new state, a received
    // response.
    case kind.POLL:
    case kind.DRAW:
    case kind.STATE:
    case kind.RECEIVE:
      return hasCause
    case kind.CONNECT:
      return hasCause && !hasRule(trace, event, rule.OLD_ADDRESS_CACHED)
    case kind.METADATA:
      return hasCause && wordAt(trace, event, 'what') === 'requested'
    // A request that reaches a broker which answers it, and a first SYN that gets through, are as expected.
    case kind.REACHED:
      return wordAt(trace, event, 'fate') === 'answers'
    case kind.SYN:
      return fieldOf(trace, event, 'nth') === 0 && !isSynLost(trace, event)
    default:
      return false
  }
}

// A call that times out is explained by the last thing that went wrong while it waited.

/** Returns whether a call of the application, or its record, timed out while it waited. */
function isCallerTimeout(trace: Trace, event: EventIndex): boolean {
  const eventKind = kindOf(trace, event)
  // UNBLOCKED is the end of a blocking call.
  if (eventKind === kind.UNBLOCKED && wordAt(trace, event, 'outcome') === 'TimeoutException') return true
  // A poll() returns nothing, a record of librdkafka times out, or send() gives up on its topic.
  if (hasAnyRule(trace, event, [POLL_EMPTY, RECORD_TIMED_OUT, rule.SEND_TIMED_OUT_TOPIC])) return true
  const isResultOfProducerCall = eventKind === producerKind.CALLBACK || eventKind === producerKind.PARTITIONS
  return isResultOfProducerCall && hasAnyRule(trace, event, [rule.SEND_TIMED_OUT, rule.SEND_TIMED_OUT_FETCH])
}

/** Returns the last failure before a call timed out, or undefined if there is none. */
function findLastFailureBefore(trace: Trace, timeoutEvent: EventIndex): EventIndex | undefined {
  const needsLeader =
    kindOf(trace, timeoutEvent) === kind.UNBLOCKED &&
    CALLS_THAT_NEED_LEADER.includes(wordAt(trace, timeoutEvent, 'what'))
  for (let event = timeoutEvent - 1; event >= 0; event--) {
    if (isFailure(trace, event)) return event
    // A consumer keeps requesting metadata while its partition has no leader. Those updates succeed, but do not help.
    if (needsLeader && isMetadata(trace, event, 'updated')) {
      const fault = faultBefore(trace, event, ['no leader'])
      if (fault && fieldOf(trace, fault, 'until') > timeOf(trace, event)) return fault
    }
  }
  return undefined
}

const FAILURE_RULES = [rule.ADVERTISED_REFUSED, rule.TLS_MISMATCH, rule.TOPIC_UNKNOWN]

/** Returns whether an event is a lost packet, a queued or stalled request, an error, or a failed metadata update. */
function isFailure(trace: Trace, event: EventIndex): boolean {
  if (hasAnyRule(trace, event, FAILURE_RULES)) return true
  switch (kindOf(trace, event)) {
    // An attempt of a consumer's or an admin client's call has ended, and a fault has caused that outcome.
    case ATTEMPTED:
      return kindOf(trace, causeOf(trace, event)) === kind.FAULT
    case kind.LOST:
      return true
    case kind.METADATA:
      return wordAt(trace, event, 'what') === 'failed'
    // A Metadata request is stuck at the broker behind earlier requests of its connection.
    case kind.QUEUED:
      return wordAt(trace, event, 'api') === 'METADATA'
    case kind.SYN:
      return isSynLost(trace, event)
    case kind.RETRANSMIT:
      return wordAt(trace, event, 'fate') === 'lost'
    // A request reaches a broker that is paused, or that never responds.
    case kind.REACHED:
      return wordAt(trace, event, 'fate') !== 'answers'
    default:
      return false
  }
}

function hasAnyRule(trace: Trace, event: EventIndex, ruleNumbers: readonly number[]): boolean {
  for (const ruleNumber of ruleNumbers) {
    if (hasRule(trace, event, ruleNumber)) return true
  }
  return false
}
