// Writes the links that one event adds to a chain of causes. The top event is the one that the whole chain explains.
//
// An event adds up to three links. For example, a request times out at 35 s:
//
//   happened   The client closes the connection.       the event itself
//   looked     Its poll loop had slept until then.     the poll that detected the timeout
//   armed      It had sent the request at 5 s.         the event that started the timer
//
// Each link also cites a rule, which says where Kafka or the kernel decides that.

import type { LabEvents } from '../../../../analysis/results/labModel.ts'
import type { CauseLink } from '../../../../analysis/results/result.ts'
import { type Rule, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import {
  type CauseText,
  describeArmedTimer,
  describeCause,
  describeEvent,
  describeExpiredMetadata,
  describePollDelay,
  isMetadata,
} from './causeSentences.ts'
import { previousPoll } from './previousPoll.ts'
import { ruleTextIn } from './ruleTextIn.ts'

/** The timeouts that close a connection only when the poll loop next checks them. */
const TIMEOUTS_CHECKED_BY_POLL = [
  rule.SETUP_TIMED_OUT,
  rule.SETUP_TIMED_OUT_LAZY,
  rule.REQUEST_TIMED_OUT,
  rule.REBOOTSTRAP_TRIGGERED,
]

/** Returns the links of an event, in the order above. `sentence` describes an event in the words of its lab. */
export function createCauseLinks(
  sentence: LabEvents['sentence'],
  trace: Trace,
  event: EventIndex,
  topEvent: EventIndex,
): CauseLink[] {
  const text = describeInChain(sentence, trace, event, topEvent)
  const links = [createLink(trace, event, 'happened', text, findCitedRule(trace, event))]

  const poll = isDetectedByPoll(trace, event) ? previousPoll(trace, event) : NO_EVENT
  if (poll !== NO_EVENT) {
    links.push(createLink(trace, poll, 'looked', describePollDelay(trace, poll), ruleOf(trace, poll)))
  }

  const armingEvent = findArmingEvent(trace, event, topEvent)
  if (armingEvent !== NO_EVENT) {
    const armingText = describeArmedTimer(sentence, trace, armingEvent)
    links.push(createLink(trace, armingEvent, 'armed', armingText, findArmingRule(trace, armingEvent)))
  }
  return links
}

function createLink(
  trace: Trace,
  event: EventIndex,
  relation: CauseLink['link'],
  text: CauseText,
  citedRule: Rule,
): CauseLink {
  return {
    event,
    at: timeOf(trace, event),
    ...text,
    source: ruleTextIn(trace, citedRule).source || 'the scenario',
    owner: citedRule.owner,
    link: relation,
  }
}

/**
 * Returns the text of the link `happened`. A SYN at the top keeps its usual sentence, and metadata that has expired
 * since is described by its age.
 */
function describeInChain(
  sentence: LabEvents['sentence'],
  trace: Trace,
  event: EventIndex,
  topEvent: EventIndex,
): CauseText {
  if (event === topEvent && kindOf(trace, event) === kind.SYN) return describeEvent(sentence, trace, event)
  if (isMetadataExpiredBy(trace, event, topEvent)) return describeExpiredMetadata(trace, event)
  return describeCause(sentence, trace, event)
}

/** Returns whether `event` is an earlier metadata update that had reached its maximum age by the time of the top event. */
export function isMetadataExpiredBy(trace: Trace, event: EventIndex, topEvent: EventIndex): boolean {
  if (event === topEvent || !isMetadata(trace, event, 'updated')) return false
  // For a successful update, `retryAt` is when the next one is due. The end of a call (UNBLOCKED) is never put down to
  // that.
  const isEndOfCall = kindOf(trace, topEvent) === kind.UNBLOCKED
  return !isEndOfCall && timeOf(trace, topEvent) >= fieldOf(trace, event, 'retryAt')
}

/** Returns the rule to cite for an event. An event without a rule of its own uses that of what led to it. */
function findCitedRule(trace: Trace, event: EventIndex): Rule {
  const eventKind = kindOf(trace, event)
  if (eventKind === kind.RECEIVE) return ruleByNumber(rule.RESPONSE_HANDLED)
  if (eventKind === kind.CHANNEL_READY) return ruleByNumber(rule.TCP_UP)

  const isOrdinaryConnect = eventKind === kind.CONNECT && !hasRule(trace, event, rule.OLD_ADDRESS_CACHED)
  const isCallbackWithoutRule = eventKind === producerKind.CALLBACK && hasRule(trace, event, rule.NO_RULE)
  const cause = causeOf(trace, event)
  if (cause !== NO_EVENT && (isOrdinaryConnect || isCallbackWithoutRule)) return ruleOf(trace, cause)
  return ruleOf(trace, event)
}

/** Returns whether Kafka detects this event only when its poll loop next wakes up. */
function isDetectedByPoll(trace: Trace, event: EventIndex): boolean {
  // librdkafka has threads and timers instead of a poll loop.
  if (usesLibrdkafka(trace, 'producer')) return false
  switch (kindOf(trace, event)) {
    // The client chooses a node to ask for metadata. A poll matters if that choice had to wait for its end.
    case kind.CHOSEN:
      return hasKind(trace, armedByOf(trace, event), kind.POLL)
    case producerKind.BATCH:
      // Before delivery.timeout.ms existed, batch expiry did not shorten the poll timeout. Another wait decided when
      // the expiry was detected.
      return hasRule(trace, event, producerRule.BATCH_EXPIRED_UNSENT)
    case kind.CLOSE:
      return TIMEOUTS_CHECKED_BY_POLL.some((timeoutRule) => hasRule(trace, event, timeoutRule))
    default:
      return false
  }
}

/** Returns the event that armed the timer of `event`, or `NO_EVENT` if it would add no information. */
function findArmingEvent(trace: Trace, event: EventIndex, topEvent: EventIndex): EventIndex {
  const armingEvent = armedByOf(trace, event)
  if (armingEvent === NO_EVENT || isSynToCachedAddress(trace, event)) return NO_EVENT

  const cause = causeOf(trace, event)
  // If the same event has armed the cause too, the links of the cause will list it.
  const isListedWithCause = cause !== NO_EVENT && armedByOf(trace, cause) === armingEvent
  if (isListedWithCause) return NO_EVENT

  if (kindOf(trace, event) !== kind.SYN) return armsTimer(trace, armingEvent) ? armingEvent : NO_EVENT
  // Each SYN is armed by the previous one. Listing all would bloat the chain, so only a SYN at the top names its
  // predecessor. One further down names the start of its attempt.
  return event === topEvent ? armingEvent : findAttemptStart(trace, event)
}

/** Returns whether an event armed a timer, rather than just being an earlier step of the same exchange. */
function armsTimer(trace: Trace, event: EventIndex): boolean {
  switch (kindOf(trace, event)) {
    case kind.METADATA:
      // A failed update starts the retry backoff.
      return wordAt(trace, event, 'what') === 'failed'
    case producerKind.BATCH:
      // Only the creation of a batch starts its timer.
      return wordAt(trace, event, 'from') === 'ABSENT'
    case kind.CONNECT:
    case kind.SEND:
    case kind.BLOCKED:
    case kind.STATE:
      return true
    default:
      return false
  }
}

/** Returns the rule by which an event armed a timer. */
function findArmingRule(trace: Trace, event: EventIndex): Rule {
  if (kindOf(trace, event) !== kind.SYN) return findCitedRule(trace, event)

  // A SYN arms the kernel's next retransmission. If that comes after the same delay as before, a sysctl has decided it
  // (SYN_RETRANSMITTED). The first delay and each doubled one are fixed in the kernel (SYN_DOUBLED).
  const isFirstSyn = fieldOf(trace, event, 'nth') === 0
  if (isFirstSyn) return ruleByNumber(rule.SYN_DOUBLED)
  const sentAt = timeOf(trace, event)
  const previousDelayMs = sentAt - timeOf(trace, armedByOf(trace, event))
  const nextDelayMs = fieldOf(trace, event, 'nextAt') - sentAt
  return ruleByNumber(nextDelayMs === previousDelayMs ? rule.SYN_RETRANSMITTED : rule.SYN_DOUBLED)
}

/** Returns whether an event is a SYN to an old address from the JVM's DNS cache. */
export function isSynToCachedAddress(trace: Trace, event: EventIndex): boolean {
  return kindOf(trace, event) === kind.SYN && hasRule(trace, findAttemptStart(trace, event), rule.OLD_ADDRESS_CACHED)
}

/** Returns the CONNECT event of the connection attempt that a SYN belongs to. */
export function findAttemptStart(trace: Trace, syn: EventIndex): EventIndex {
  let event = syn
  while (hasKind(trace, event, kind.SYN)) event = armedByOf(trace, event)
  return event
}
