// Describes the call of a consumer or an admin client: when it returns or throws, how many attempts it makes, and what
// ends it. For example: "listTopics() throws a TimeoutException after 60 s. The client makes 2 attempts. Each ends with
// a disconnect."
//
// A consumer can make several calls. The main call is the one with the worst outcome, and the longest of those.

import type { VariantResult } from '../../../../analysis/results/result.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { code, linkedNumber, type TextPiece } from '../../../../base/core/text/richText.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { ATTEMPT, ATTEMPTED } from '../../../../simulation/client/trace/callEvents.ts'
import { API_RETURNS, NOT_ASSIGNED } from '../../../../simulation/client/trace/callRules.ts'
import { attemptsBefore, describeCallOutcome } from '../../../shared/client/events/requests/callSentences.ts'
import { formatSettingAsCode } from '../../../shared/client/events/settingValue.ts'
import { findMainCallEnd, findMainCallStart } from '../../../shared/client/results/headlineEvent.ts'
import { joinSentences } from './phrases.ts'
import type { NamedLimit } from './recordEnds.ts'

/** Returns the result of the call. Its `headline` is the time at which the call ends, with the `event` that ends it. */
export function apiCallResult(trace: Trace): VariantResult {
  const endEvent = findMainCallEnd(trace)
  const endAt = endEvent === NO_EVENT ? undefined : timeOf(trace, endEvent)
  if (findMainCallStart(trace) === NO_EVENT)
    return { headline: endAt, event: endEvent, facts: [['The consumer does not make a blocking call']] }
  const facts = [describeCallEnd(trace, endEvent), describeAttempts(trace, endEvent)]
  return { headline: endAt, event: endEvent, facts }
}

/** Returns `listTopics() throws a TimeoutException after 60 s`, or nothing if the call still blocks. */
function describeCallEnd(trace: Trace, endEvent: EventIndex): TextPiece[] {
  if (endEvent === NO_EVENT) return []
  const method = code(wordAt(trace, endEvent, 'what'))
  const duration = linkedNumber(formatDuration(fieldOf(trace, endEvent, 'waited')), endEvent)
  return [method, ` ${describeCallOutcome(trace, endEvent)} after `, duration]
}

/** Returns `The client makes 3 attempts. 2 attempts end with a disconnect. 1 attempt is never sent`. */
function describeAttempts(trace: Trace, endEvent: EventIndex): TextPiece[] {
  // A call that still blocks is followed to the end of the run.
  const beforeEvent = endEvent === NO_EVENT ? trace.eventCount : endEvent
  const attemptCount = attemptsBefore(trace, beforeEvent)
  const { disconnectedCount, unsentCount, metadataCount, errors } = tallyAttempts(trace, beforeEvent)
  if (attemptCount === 0 && metadataCount > 0)
    return joinSentences([
      [`the client makes ${formatCount(metadataCount, 'attempt')} to fetch metadata`],
      ['the request of the call is never sent'],
    ])

  const clauses = [`the client makes ${formatCount(attemptCount, 'attempt')}`]
  if (disconnectedCount > 0) clauses.push(describeDisconnected(disconnectedCount, attemptCount))
  if (unsentCount > 0) clauses.push(describeUnsent(unsentCount, attemptCount))
  if (errors.size > 0) clauses.push(`brokers respond with ${[...errors].join(' and ')}`)
  if (metadataCount > 0)
    clauses.push(`the client also makes ${formatCount(metadataCount, 'attempt')} to fetch metadata`)
  return joinSentences(clauses.map((clause) => [clause]))
}

function describeDisconnected(count: number, attemptCount: number): string {
  if (count !== attemptCount) return `${formatCount(count, 'attempt ends', 'attempts end')} with a disconnect`
  return count === 1 ? 'that attempt ends with a disconnect' : 'each attempt ends with a disconnect'
}

function describeUnsent(count: number, attemptCount: number): string {
  if (count !== attemptCount) return `${formatCount(count, 'attempt is', 'attempts are')} never sent`
  return count === 1 ? 'the request is never sent' : 'none of the requests is sent'
}

type AttemptTally = {
  disconnectedCount: number
  unsentCount: number
  /** The client's own attempts to fetch metadata. They do not count as attempts of the call. */
  metadataCount: number
  /** The errors with which brokers respond. */
  readonly errors: Set<string>
}

/** Matches an error of Kafka's protocol, such as `NOT_COORDINATOR`. All other outcomes are in lowercase. */
const KAFKA_ERROR = /^[A-Z_]+$/

/** Counts how the attempts of the call have ended. ATTEMPT is the start of an attempt, and ATTEMPTED is its end. */
function tallyAttempts(trace: Trace, beforeEvent: EventIndex): AttemptTally {
  const tally: AttemptTally = { disconnectedCount: 0, unsentCount: 0, metadataCount: 0, errors: new Set() }
  for (let event = findMainCallStart(trace); event < beforeEvent; event++) {
    const kind = kindOf(trace, event)
    if (kind !== ATTEMPT && kind !== ATTEMPTED) continue
    const isForMetadata = wordAt(trace, event, 'what') === 'metadata'
    // An attempt to fetch metadata is counted at its start. An attempt of the call is counted at its end, by its
    // outcome.
    if (kind === ATTEMPT && isForMetadata) tally.metadataCount++
    if (kind === ATTEMPT || isForMetadata) continue

    const outcome = wordAt(trace, event, 'outcome')
    if (outcome === 'unsent') tally.unsentCount++
    else if (KAFKA_ERROR.test(outcome)) tally.errors.add(outcome)
    else if (outcome !== 'response' && outcome !== 'metadata') tally.disconnectedCount++
  }
  return tally
}

/** Returns a sentence about what ends the call, or would end it in a longer run. Its `suspects` are the inputs that it names. */
export function describeCallLimit(scenario: Scenario, trace: Trace, variant: number): NamedLimit {
  const startEvent = findMainCallStart(trace)
  const endEvent = findMainCallEnd(trace)
  if (hasRule(trace, endEvent, NOT_ASSIGNED))
    return { suspects: [], text: ['The consumer has no partition until poll() has joined the group.'] }
  if (hasRule(trace, endEvent, API_RETURNS)) return { suspects: [], text: ['The broker responds immediately.'] }
  const stillBlocks = endEvent === NO_EVENT
  if (stillBlocks && hasNoTimeout(trace, startEvent)) return { suspects: [], text: ['This call has no timeout.'] }

  // The rule of the event names the setting that limits the call. It names none if the call has its own timeout
  // argument.
  const { setting } = ruleOf(trace, stillBlocks ? startEvent : endEvent)
  const limit = setting === undefined ? 'its timeout argument' : formatSettingAsCode(scenario, variant, setting)
  const suspects = [setting ?? 'call.timeout']
  if (stillBlocks)
    return { suspects, text: ['The call still blocks when the simulation ends, and would give up after ', limit, '.'] }
  if (setting === 'retries')
    return { suspects, text: ['The call fails when the client has no retry left (', limit, ').'] }
  return { suspects, text: ['The call gives up when ', limit, ' expires.'] }
}

/** Returns whether no timeout would end a call that still blocks at the end of the run. */
function hasNoTimeout(trace: Trace, startEvent: EventIndex): boolean {
  const deadline = fieldOf(trace, startEvent, 'deadline')
  if (!Number.isFinite(deadline)) return true
  // Before KIP-266, poll() can outlast its timeout. If it still blocks after its deadline, then that timeout does not
  // end it.
  return wordAt(trace, startEvent, 'what') === 'poll()' && deadline < trace.until
}
