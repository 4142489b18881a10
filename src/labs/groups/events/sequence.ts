// The messages between the consumers and their coordinator, for a sequence diagram.

import type { Sequence, SequenceMessage, SequenceNote } from '../../../analysis/results/sequence.ts'
import { FAULT, HEALED, LIMIT } from '../../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT } from '../../../base/core/trace/rules.ts'
import {
  type EventIndex,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import * as rule from '../../../simulation/group/trace/rules.ts'
import { hasPartitions, heartbeatPurpose } from '../../shared/group/events/consumerSentences.ts'

const NOTED_KINDS = new Set([
  FAULT,
  HEALED,
  LIMIT,
  kind.LONG_BATCH,
  kind.POLL_TIMEOUT,
  kind.COMMIT_FAILED,
  kind.REPEATED,
  kind.RECORD_SKIPPED,
  kind.SESSION_LOST,
  kind.FETCHES_AGAIN,
  kind.REMOVED,
  kind.TARGET,
])

export function sequence(trace: Trace): Sequence {
  const messages = periodicHeartbeats(trace)
  const notes: SequenceNote[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const what = kindOf(trace, event)
    if (what === kind.REQUEST) messages.push(request(trace, event))
    else if (what === kind.RESPONSE) messages.push(response(trace, event))
    else if (isNoted(trace, event))
      notes.push({ event, over: what === kind.REMOVED ? kind.COORDINATOR_SUBJECT : subjectOf(trace, event) })
  }
  const remark =
    'Commits, routine heartbeat responses and heartbeats in skipped time are not shown. Responses and periodic heartbeats are shown at the time at which they are handled.'
  return { messages, notes, remark }
}

function isNoted(trace: Trace, event: EventIndex): boolean {
  const what = kindOf(trace, event)
  if (what === kind.STATE) return kind.startsRebalance(trace, event) || ruleOf(trace, event).owner === 'setting'
  if (what !== kind.ASSIGNED && what !== kind.REVOKED) return NOTED_KINDS.has(what)
  // In an eager rebalance, each JoinGroup implies a revocation.
  return (
    hasPartitions(trace, event) && !hasRule(trace, event, rule.AT_START) && !hasRule(trace, event, rule.EAGER_REVOKE)
  )
}

const toCoordinator = (trace: Trace, event: EventIndex): SequenceMessage => ({
  at: timeOf(trace, event),
  event,
  from: subjectOf(trace, event),
  to: kind.COORDINATOR_SUBJECT,
  api: wordAt(trace, event, 'api'),
  kind: 'request',
})

function request(trace: Trace, event: EventIndex): SequenceMessage {
  const message = toCoordinator(trace, event)
  return message.api === 'ConsumerGroupHeartbeat'
    ? { ...message, detail: `to ${heartbeatPurpose(trace, event)}` }
    : message
}

function response(trace: Trace, event: EventIndex): SequenceMessage {
  const [message, error] = [toCoordinator(trace, event), wordAt(trace, event, 'error')]
  const success = message.api === 'ConsumerGroupHeartbeat' && { detail: 'new assignment' }
  return {
    ...message,
    from: message.to,
    to: message.from,
    kind: 'response',
    ...(error === 'NONE' ? success : { error }),
  }
}

/**
 * A periodic heartbeat has no REQUEST event, but it restarts the session timer. It is routine unless it is the last one
 * before a session timeout or a heartbeat response.
 */
function periodicHeartbeats(trace: Trace): SequenceMessage[] {
  const events: EventIndex[] = []
  const important = new Set<number | undefined>()
  /** By consumer: its latest heartbeat, as a REQUEST event until that arrives. */
  const latest = new Map<number, number>()
  for (let event = 0; event < trace.eventCount; event++) {
    const [what, consumer] = [kindOf(trace, event), subjectOf(trace, event)]
    if (what === kind.REQUEST && isHeartbeat(trace, event)) latest.set(consumer, event)
    else if (what === kind.SESSION && isHeartbeatArrival(trace, event)) {
      if (!hasKind(trace, latest.get(consumer) ?? -1, kind.REQUEST)) events.push(event)
      latest.set(consumer, event)
    } else if (followsHeartbeat(trace, event)) important.add(latest.get(consumer))
  }
  return events.map((event) => ({
    ...toCoordinator(trace, event),
    isRoutine: !important.has(event),
  }))
}

const isHeartbeat = (trace: Trace, event: EventIndex): boolean => wordAt(trace, event, 'api').endsWith('Heartbeat')

const followsHeartbeat = (trace: Trace, event: EventIndex): boolean =>
  hasKind(trace, event, kind.RESPONSE)
    ? isHeartbeat(trace, event)
    : hasKind(trace, event, kind.REMOVED) && hasRule(trace, event, rule.SESSION_TIMEOUT)

/** The start of the run and a move of the coordinator set the session timers without a heartbeat. */
function isHeartbeatArrival(trace: Trace, event: EventIndex): boolean {
  if (!isHeartbeat(trace, event) || hasRule(trace, event, rule.AT_START)) return false
  for (let before = event - 1; before >= 0 && timeOf(trace, before) === timeOf(trace, event); before--)
    if (hasKind(trace, before, kind.STATE) && hasRule(trace, before, INJECTED_FAULT)) return false
  return true
}
