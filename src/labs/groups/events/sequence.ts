// The messages between the consumers and their coordinator, for a sequence diagram.

import type { Sequence, SequenceMessage, SequenceNote } from '../../../analysis/results/sequence.ts'
import { FAULT, HEALED, LIMIT } from '../../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT } from '../../../base/core/trace/rules.ts'
import {
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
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
  kind.REMOVED,
  kind.TARGET,
])

export function sequence(trace: Trace): Sequence {
  const messages = periodicHeartbeats(trace)
  const notes: SequenceNote[] = []
  for (let row = 0; row < trace.rows; row++) {
    const what = kindOf(trace, row)
    if (what === kind.REQUEST) messages.push(request(trace, row))
    else if (what === kind.RESPONSE) messages.push(response(trace, row))
    else if (isNoted(trace, row))
      notes.push({ row, over: what === kind.REMOVED ? kind.COORDINATOR_SUBJECT : subjectOf(trace, row) })
  }
  const remark =
    'Commits, routine heartbeat responses and heartbeats in skipped time are not shown. Responses and periodic heartbeats are shown at the time at which they are handled.'
  return { messages, notes, remark }
}

function isNoted(trace: Trace, row: number): boolean {
  const what = kindOf(trace, row)
  if (what === kind.STATE) return kind.startsRebalance(trace, row) || ruleOf(trace, row).owner === 'setting'
  if (what !== kind.ASSIGNED && what !== kind.REVOKED) return NOTED_KINDS.has(what)
  // In an eager rebalance, each JoinGroup implies a revocation.
  return hasPartitions(trace, row) && !hasRule(trace, row, rule.AT_START) && !hasRule(trace, row, rule.EAGER_REVOKE)
}

const toCoordinator = (trace: Trace, row: number): SequenceMessage => ({
  at: timeOfRow(trace, row),
  row,
  from: subjectOf(trace, row),
  to: kind.COORDINATOR_SUBJECT,
  api: wordAt(trace, row, 'api'),
  kind: 'request',
})

function request(trace: Trace, row: number): SequenceMessage {
  const message = toCoordinator(trace, row)
  return message.api === 'ConsumerGroupHeartbeat'
    ? { ...message, detail: `to ${heartbeatPurpose(trace, row)}` }
    : message
}

function response(trace: Trace, row: number): SequenceMessage {
  const [message, error] = [toCoordinator(trace, row), wordAt(trace, row, 'error')]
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
 * A periodic heartbeat has no REQUEST row, but it restarts the session timer. It is routine unless it is the last one
 * before a session timeout or a heartbeat response.
 */
function periodicHeartbeats(trace: Trace): SequenceMessage[] {
  const rows: number[] = []
  const important = new Set<number | undefined>()
  /** By consumer: its latest heartbeat, as a REQUEST row until that arrives. */
  const latest = new Map<number, number>()
  for (let row = 0; row < trace.rows; row++) {
    const [what, consumer] = [kindOf(trace, row), subjectOf(trace, row)]
    if (what === kind.REQUEST && isHeartbeat(trace, row)) latest.set(consumer, row)
    else if (what === kind.SESSION && isHeartbeatArrival(trace, row)) {
      if (!hasKind(trace, latest.get(consumer) ?? -1, kind.REQUEST)) rows.push(row)
      latest.set(consumer, row)
    } else if (followsHeartbeat(trace, row)) important.add(latest.get(consumer))
  }
  return rows.map((row) => ({
    ...toCoordinator(trace, row),
    isRoutine: !important.has(row),
  }))
}

const isHeartbeat = (trace: Trace, row: number): boolean => wordAt(trace, row, 'api').endsWith('Heartbeat')

const followsHeartbeat = (trace: Trace, row: number): boolean =>
  hasKind(trace, row, kind.RESPONSE)
    ? isHeartbeat(trace, row)
    : hasKind(trace, row, kind.REMOVED) && hasRule(trace, row, rule.SESSION_TIMEOUT)

/** The start of the run and a move of the coordinator set the session timers without a heartbeat. */
function isHeartbeatArrival(trace: Trace, row: number): boolean {
  if (!isHeartbeat(trace, row) || hasRule(trace, row, rule.AT_START)) return false
  for (let before = row - 1; before >= 0 && timeOfRow(trace, before) === timeOfRow(trace, row); before--)
    if (hasKind(trace, before, kind.STATE) && hasRule(trace, before, INJECTED_FAULT)) return false
  return true
}
