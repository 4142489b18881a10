// The text of each message event. The effects of a message are separate events.

import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { rules } from '../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasFieldNamed,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { type Word, words } from '../../../base/core/trace/words.ts'
import { REQUEST } from '../../../simulation/quorum/input/settingKeys.ts'
import { isResponse, isVoteResponse } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import {
  CONNECTION_TIMED_OUT,
  LOST_BY_CUT,
  LOST_BY_RESET,
  LOST_NOT_RUNNING,
  LOST_REQUESTER_RESTARTED,
  QUEUED_FOR_NEW_CONNECTION,
  QUEUED_FOR_SYN,
} from '../../../simulation/quorum/trace/rules.ts'
import { dueVotersOf, recipientsOf } from '../announcements/ticks.ts'
import {
  firstSendOf,
  isRetransmission,
  nodeNames,
  numberedMessage,
  type QuorumEventText,
  raftNodeName,
} from '../trace/queries.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { isGranted, rejectionReason } from './votes.ts'

const requestOf = (message: Word): string => message.replace(/ answer$/, '')

/** The first SENT event of the message that an event is about, or -1 if it was sent before the run. */
export function sentEventOf(trace: Trace, event: EventIndex): EventIndex {
  const cause = causeOf(trace, event)
  if (cause < 0) return -1
  if (kindOf(trace, cause) === kind.SENT) return firstSendOf(trace, cause)
  return kindOf(trace, cause) === kind.ARRIVED ? sentEventOf(trace, cause) : -1
}

/** The error of the response at a SENT event, or undefined on success. */
export function errorOf(trace: Trace, sent: number): Word | undefined {
  const error = sent < 0 ? NONE : fieldOf(trace, sent, 'error')
  const word = error === NONE ? undefined : words[error]
  return word === 'NONE' ? undefined : word
}

/** The node at the other end of an event's message. */
const peerName = (trace: Trace, event: EventIndex): string =>
  raftNodeName(trace, fieldOf(trace, event, hasFieldNamed(trace, event, 'to') ? 'to' : 'from'))

export function describeSent(trace: Trace, event: EventIndex): QuorumEventText {
  const message = wordAt(trace, event, 'message')
  const [from, to] = [subjectAt(trace, event).name, peerName(trace, event)]
  const arrives = fieldOf(trace, event, 'arrivesAt')
  const arrival =
    Number.isFinite(arrives) && arrives > timeOf(trace, event) ? ` (arrives at ${formatMillis(arrives)})` : ''
  if (isRetransmission(trace, event))
    return [`TCP sends ${from}’s ${numberedMessage(trace, event)} to ${to} again${arrival}.`]
  if (!isResponse(message))
    return [`${from} sends ${numberedMessage(trace, event)} to ${to}${arrival}.`, requestDetails(trace, event, message)]
  const request = `${to}’s ${requestOf(message)}`
  const error = errorOf(trace, event)
  if (error !== undefined) return [`${from} rejects ${request} with ${error}${arrival}.`, leaderDetails(trace, event)]
  if (!isVoteResponse(message))
    return [`${from} responds to ${request}${arrival}.`, message === 'Fetch answer' ? fetchDetails(trace, event) : '']
  return isGranted(trace, event)
    ? [`${from} grants ${request}${arrival}.`]
    : [`${from} rejects ${request}${arrival}.`, `${from} ${rejectionReason(trace, event)}.`]
}

function requestDetails(trace: Trace, event: EventIndex, message: Word): string {
  const epoch = fieldOf(trace, event, 'epoch')
  const fields = restFieldsOf(trace, event)
  switch (message) {
    case 'Fetch':
      return `It fetches from offset ${fields[0]} in epoch ${epoch}.`
    case 'Vote':
    case 'PreVote':
      return `The request is for epoch ${epoch}. The sender’s log ends at offset ${fields[0]}, with a record from epoch ${fields[1]}.`
    case 'EndQuorumEpoch':
      return `Epoch ${epoch} ends.${fields.length > 0 ? ` The preferred successor is ${fields.map((node) => raftNodeName(trace, node)).join(', then ')}.` : ''}`
    case 'UpdateRaftVoter':
      return 'The follower sends it in place of a Fetch.'
    default:
      return `The epoch is ${epoch}.`
  }
}

function leaderDetails(trace: Trace, event: EventIndex): string {
  const [leader = NONE] = restFieldsOf(trace, event)
  const epoch = fieldOf(trace, event, 'epoch')
  return epoch === NONE
    ? ''
    : `The leader of epoch ${epoch} is ${leader === NONE ? 'unknown' : raftNodeName(trace, leader)}.`
}

/** A Fetch response has no records if the log is idle or the logs diverge. */
function fetchDetails(trace: Trace, event: EventIndex): string {
  const [, records = 0, , epoch = NONE, end] = restFieldsOf(trace, event)
  return records > 0 || epoch === NONE
    ? `The response has ${formatCount(Math.max(records, 0), 'record')}.`
    : `The follower’s log differs from the leader’s, in which epoch ${epoch} ends at offset ${end}.`
}

/** Describes an ARRIVED or HANDLED event. */
export function describeArrived(trace: Trace, event: EventIndex): QuorumEventText {
  const verb = kindOf(trace, event) === kind.HANDLED ? 'handles the queued' : 'receives'
  return [
    `${subjectAt(trace, event).name} ${verb} ${numberedMessage(trace, event)} from ${peerName(trace, event)}.`,
    effectNote(trace, event),
  ]
}

/** A note on the effect of a message, if it is not obvious. */
function effectNote(trace: Trace, event: EventIndex): string {
  const message = wordAt(trace, event, 'message')
  const sent = sentEventOf(trace, event)
  const isOwnFetch = message === 'Fetch' && peerName(trace, event) === subjectAt(trace, event).name
  if (isOwnFetch) return 'A node that knows no leader asks any of the bootstrap servers, and it is one of them itself.'
  const error = errorOf(trace, sent)
  if (error !== undefined) return `The error is ${error}.`
  if (message === 'BeginQuorumEpoch' && !changesRole(trace, event))
    return 'The receiver stays in its state, and does not restart its fetch timer.'
  if (message === 'BeginQuorumEpoch answer')
    return 'This response does not restart the leader’s check-quorum timer. Only Fetch requests do that.'
  if (!isVoteResponse(message) || sent < 0) return ''
  return isGranted(trace, sent)
    ? 'The vote is granted.'
    : `The vote is rejected because ${peerName(trace, event)} ${rejectionReason(trace, sent)}.`
}

/** Whether a message caused a state transition in its receiver. */
function changesRole(trace: Trace, event: EventIndex): boolean {
  const at = timeOf(trace, event)
  for (let r = event + 1; r < trace.eventCount && timeOf(trace, r) === at; r++)
    if (kindOf(trace, r) === kind.ROLE && causeOf(trace, r) === event) return true
  return false
}

/** Describes a message that was lost in transit or at its destination. */
export function describeLost(trace: Trace, event: EventIndex): QuorumEventText {
  const to = peerName(trace, event)
  const lost = `${subjectAt(trace, event).name}’s ${numberedMessage(trace, event)} to ${to} is lost.`
  switch (ruleOf(trace, event)) {
    case rules[LOST_NOT_RUNNING]:
      return [lost, `${to} is not running.`]
    case rules[LOST_REQUESTER_RESTARTED]:
      return [lost, `${to} has restarted since it sent the request.`]
    case rules[LOST_BY_RESET]:
      return [lost, 'The connection is reset.']
    case rules[LOST_BY_CUT]:
      return [lost, 'TCP keeps sending it again, with longer and longer pauses.']
    default:
      return [lost, 'Neither node gets an error.']
  }
}

export const describeIgnored = (trace: Trace, event: EventIndex): QuorumEventText => [
  `${subjectAt(trace, event).name} ignores ${numberedMessage(trace, event)} from ${peerName(trace, event)}.`,
  'It no longer expects this response.',
]

export function describeDisconnected(trace: Trace, event: EventIndex): QuorumEventText {
  const [name, peer, request] = [subjectAt(trace, event).name, peerName(trace, event), numberedMessage(trace, event)]
  if (!hasRule(trace, event, CONNECTION_TIMED_OUT))
    return [
      `${name}’s ${request} to ${peer} fails with BROKER_NOT_AVAILABLE.`,
      'The sender waits for controller.quorum.retry.backoff.ms before its next request to that node.',
    ]
  const waited = formatMillis(timeOf(trace, event) - timeOf(trace, armedByOf(trace, event)))
  return [
    `${name} closes its connection to ${peer}, because ${request} has had no response for ${waited}.`,
    'The next request needs a new connection.',
    `The limit is ${REQUEST}.`,
  ]
}

export function describeQueued(trace: Trace, event: EventIndex): QuorumEventText {
  const request = `${subjectAt(trace, event).name}’s ${numberedMessage(trace, event)} to ${peerName(trace, event)}`
  if (hasRule(trace, event, QUEUED_FOR_NEW_CONNECTION)) return [`${request} waits for a new connection.`]
  if (hasRule(trace, event, QUEUED_FOR_SYN))
    return [
      `${request} waits for a new connection.`,
      'The cut link drops connection requests (SYNs), and TCP pauses longer and longer between them.',
    ]
  return [`${request} waits, because the old request still blocks the connection.`]
}

export function describeRequestTimeout(trace: Trace, event: EventIndex): QuorumEventText {
  const armedBy = armedByOf(trace, event)
  const waited = armedBy < 0 ? '' : ` after ${formatMillis(timeOf(trace, event) - timeOf(trace, armedBy))}`
  return [
    `${subjectAt(trace, event).name}’s ${numberedMessage(trace, event)} to ${peerName(trace, event)} times out${waited}.`,
    'The Raft thread can try again.',
    `The limit is ${REQUEST}.`,
  ]
}

const waitingFetch = (trace: Trace, event: EventIndex): string =>
  `${raftNodeName(trace, fieldOf(trace, event, 'from'))}’s Fetch ${fieldOf(trace, event, 'nth')}`

export function describeWaitingFetch(trace: Trace, event: EventIndex): QuorumEventText {
  const until = fieldOf(trace, event, 'until')
  return [
    `${waitingFetch(trace, event)} waits at ${subjectAt(trace, event).name} for new records (long poll).`,
    `The wait ends by ${formatMillis(until)}.`,
    `The maximum wait is ${formatMillis(until - timeOf(trace, event))}.`,
  ]
}

export function describeCompletedFetch(trace: Trace, event: EventIndex): QuorumEventText {
  const completes = `${subjectAt(trace, event).name} answers ${waitingFetch(trace, event)}`
  const began = armedByOf(trace, event)
  if (began >= 0 && kindOf(trace, began) === kind.PARKED && fieldOf(trace, began, 'until') <= timeOf(trace, event))
    return [
      `${completes} after the maximum wait of ${formatMillis(fieldOf(trace, began, 'until') - timeOf(trace, began))}.`,
    ]
  return [`${completes}.`, textOf(ruleOf(trace, event)).description]
}

/** Describes a BeginQuorumEpoch tick, including the voters skipped because their slots were busy. */
export function describeTick(trace: Trace, event: EventIndex): QuorumEventText {
  const leader = subjectAt(trace, event).name
  const next = `The timer expires again at ${formatMillis(fieldOf(trace, event, 'deadline'))}.`
  const targets = dueVotersOf(trace, event)
  if (targets.length === 0)
    return [
      `${leader} does not need to send BeginQuorumEpoch.`,
      'Every controller has fetched within half the fetch timeout.',
      next,
    ]
  const recipients = new Set(recipientsOf(trace, event))
  const busy = targets.filter((node) => !recipients.has(node))
  return [
    `It is time for ${leader} to announce itself to ${nodeNames(trace, targets)} with BeginQuorumEpoch.`,
    busy.length > 0 ? `It skips ${nodeNames(trace, busy)} because an earlier request is still unanswered.` : '',
    next,
  ]
}
