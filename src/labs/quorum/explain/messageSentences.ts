// One sentence for each message event. The effects of a message are separate events.

import { formatMillis } from '../../../core/text/duration.ts'
import { formatCount, formatList } from '../../../core/text/grammar.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../core/trace/trace.ts'
import { type Word, words } from '../../../core/trace/words.ts'
import { subjectAt, wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { raftNodeName } from './events.ts'
import { rejectionReason } from './votes.ts'

const isResponse = (message: Word): boolean => message.endsWith(' answer')
const requestOf = (message: Word): string => message.replace(/ answer$/, '')

/** The SENT row of an event's message, or -1 if it was sent before the run. */
export function sentRowOf(trace: Trace, row: number): number {
  const cause = causeOf(trace, row)
  if (cause < 0) return -1
  if (kindOf(trace, cause) === kind.SENT) return cause
  return kindOf(trace, cause) === kind.ARRIVED ? sentRowOf(trace, cause) : -1
}

/** The error of the response at a SENT row, or undefined on success. */
export function errorOf(trace: Trace, sent: number): Word | undefined {
  const error = sent < 0 ? NONE : fieldOf(trace, sent, 4)
  const word = error === NONE ? undefined : words[error]
  return word === 'NONE' ? undefined : word
}

/** Examples: `n1's Fetch answer 3`, `n2's Fetch 4`. */
const formatMessage = (sender: string, message: Word, nth: number): string => `${sender}'s ${message} ${nth}`

export function describeSent(trace: Trace, row: number): string {
  const message = wordAt(trace, row, 0)
  const from = subjectAt(trace, row).name
  const to = raftNodeName(trace, fieldOf(trace, row, 1))
  const arrives = fieldOf(trace, row, 5)
  const when =
    Number.isFinite(arrives) && arrives > timeOfRow(trace, row) ? `; it arrives at ${formatMillis(arrives)}` : ''
  if (isResponse(message))
    return `${from} answers ${to}'s ${requestOf(message)}${responseDetails(trace, row, message)}${when}.`
  return `${from} sends ${to} ${message} ${fieldOf(trace, row, 2)}${requestDetails(trace, row, message)}${when}.`
}

function requestDetails(trace: Trace, row: number, message: Word): string {
  const epoch = `epoch ${fieldOf(trace, row, 3)}`
  const [first, second] = restFieldsOf(trace, row)
  switch (message) {
    case 'Fetch':
      return `, ${epoch}, from offset ${first}`
    case 'Vote':
    case 'PreVote':
      return ` for ${epoch}; its log ends at offset ${first}, epoch ${second}`
    case 'EndQuorumEpoch': {
      const successors = restFieldsOf(trace, row).map((node) => raftNodeName(trace, node))
      return `, ${epoch}${successors.length > 0 ? `; ${formatList(successors)} should follow, in this order` : ''}`
    }
    case 'UpdateRaftVoter':
      return ' in place of a Fetch'
    default:
      return `, ${epoch}`
  }
}

function responseDetails(trace: Trace, row: number, message: Word): string {
  const error = errorOf(trace, row)
  const [first = NONE, second = NONE] = restFieldsOf(trace, row)
  const epoch = fieldOf(trace, row, 3)
  if (error !== undefined) return ` with ${error}${leaderDetails(trace, first, epoch)}`
  switch (message) {
    case 'Fetch answer':
      return second > 0 ? ` with ${formatCount(second, 'record')}` : emptyFetchDetails(trace, row)
    case 'Vote answer':
    case 'PreVote answer':
      return second === 1 ? ': granted' : `: rejected, as ${rejectionReason(trace, row)}`
    default:
      return ''
  }
}

const leaderDetails = (trace: Trace, leader: number, epoch: number): string =>
  leader === NONE
    ? epoch === NONE
      ? ''
      : `; epoch ${epoch}, leader unknown`
    : `; ${raftNodeName(trace, leader)} leads epoch ${epoch}`

/** A Fetch response has no records if the log is idle or the logs diverge. */
function emptyFetchDetails(trace: Trace, row: number): string {
  const [, , , epoch, end] = restFieldsOf(trace, row)
  return epoch === undefined || epoch === NONE
    ? ' without a record'
    : `: its log parts from here on, epoch ${epoch} ends at offset ${end}`
}

/** Describes an ARRIVED or HANDLED event. */
export function describeArrived(trace: Trace, row: number): string {
  const to = subjectAt(trace, row).name
  const what = formatMessage(raftNodeName(trace, fieldOf(trace, row, 1)), wordAt(trace, row, 0), fieldOf(trace, row, 2))
  const gets = kindOf(trace, row) === kind.HANDLED ? `${to} takes ${what} out of its inbox` : `${to} gets ${what}`
  return `${gets}${effectNote(trace, row)}.`
}

/** A note on the effect of a message, if it is not obvious. */
function effectNote(trace: Trace, row: number): string {
  const message = wordAt(trace, row, 0)
  const sentRow = sentRowOf(trace, row)
  const error = errorOf(trace, sentRow)
  if (error !== undefined) return `: ${error}`
  if (message === 'BeginQuorumEpoch' && !changesRole(trace, row))
    return ': it changes nothing here, and resets no fetch timer'
  if (message === 'BeginQuorumEpoch answer') return ': an acknowledgement, which does not count for check-quorum'
  if ((message === 'Vote answer' || message === 'PreVote answer') && sentRow >= 0)
    return restFieldsOf(trace, sentRow)[1] === 1 ? ': granted' : `: rejected, as ${rejectionReason(trace, sentRow)}`
  return ''
}

/** Whether a message caused a state transition in its receiver. */
function changesRole(trace: Trace, row: number): boolean {
  const at = timeOfRow(trace, row)
  for (let r = row + 1; r < trace.rows && timeOfRow(trace, r) === at; r++)
    if (kindOf(trace, r) === kind.ROLE && causeOf(trace, r) === row) return true
  return false
}

/** Describes a message that was lost in transit or at its destination. */
export function describeLost(trace: Trace, row: number): string {
  const what = formatMessage(subjectAt(trace, row).name, wordAt(trace, row, 0), fieldOf(trace, row, 2))
  const to = raftNodeName(trace, fieldOf(trace, row, 1))
  const sentRow = sentRowOf(trace, row)
  if (sentRow >= 0 && timeOfRow(trace, row) > timeOfRow(trace, sentRow))
    return `${what} reaches ${to} in vain: no process runs there, or its asker has begun anew.`
  return `${what} to ${to} is lost on its way: nobody is told.`
}

export const describeIgnored = (trace: Trace, row: number): string => {
  const what = formatMessage(raftNodeName(trace, fieldOf(trace, row, 1)), wordAt(trace, row, 0), fieldOf(trace, row, 2))
  return `${subjectAt(trace, row).name} drops ${what}: nothing waits for it any more.`
}

export const describeDisconnected = (trace: Trace, row: number): string =>
  `${subjectAt(trace, row).name} is told BROKER_NOT_AVAILABLE for its ${wordAt(trace, row, 0)} ${fieldOf(trace, row, 2)} to ${raftNodeName(trace, fieldOf(trace, row, 1))}: its slot backs off for controller.quorum.retry.backoff.ms.`

export function describeRequestTimeout(trace: Trace, row: number): string {
  const armedBy = armedByOf(trace, row)
  const waited = armedBy < 0 ? '' : ` for ${formatMillis(timeOfRow(trace, row) - timeOfRow(trace, armedBy))}`
  const what = `${wordAt(trace, row, 0)} ${fieldOf(trace, row, 2)} to ${raftNodeName(trace, fieldOf(trace, row, 1))}`
  return `${subjectAt(trace, row).name}'s ${what} has gone unanswered${waited} (controller.quorum.request.timeout.ms): the slot is free for another request.`
}

export function describeWaitingFetch(trace: Trace, row: number): string {
  const until = fieldOf(trace, row, 2)
  const whose = `${raftNodeName(trace, fieldOf(trace, row, 0))}'s Fetch ${fieldOf(trace, row, 1)}`
  return `${subjectAt(trace, row).name} has nothing new for ${whose} and parks it, until ${formatMillis(until)} at the latest (the Fetch's own maximum wait of ${formatMillis(until - timeOfRow(trace, row))}).`
}

export function describeCompletedFetch(trace: Trace, row: number): string {
  const whose = `${raftNodeName(trace, fieldOf(trace, row, 0))}'s parked Fetch ${fieldOf(trace, row, 1)}`
  return `${subjectAt(trace, row).name} answers ${whose}${completionReason(trace, row)}.`
}

function completionReason(trace: Trace, row: number): string {
  const armedBy = armedByOf(trace, row)
  if (armedBy >= 0 && kindOf(trace, armedBy) === kind.PARKED && fieldOf(trace, armedBy, 2) <= timeOfRow(trace, row)) {
    return `: its wait of ${formatMillis(fieldOf(trace, armedBy, 2) - timeOfRow(trace, armedBy))} is over`
  }
  const says = textOf(ruleOf(trace, row)).says.replace(/\.$/, '')
  return says === '' ? '' : `: ${says.charAt(0).toLowerCase()}${says.slice(1)}`
}

/** Describes a BeginQuorumEpoch tick, including the voters skipped because their slots were busy. */
export function describeTick(trace: Trace, row: number): string {
  const leader = subjectAt(trace, row).name
  const next = `the next one is due at ${formatMillis(fieldOf(trace, row, 0))}`
  const targets = restFieldsOf(trace, row)
  if (targets.length === 0)
    return `${leader}'s BeginQuorumEpoch tick is for nobody: every voter has fetched within half of controller.quorum.fetch.timeout.ms; ${next}.`
  const told = new Set(tickRecipients(trace, row))
  const busy = targets.filter((node) => !told.has(node)).map((node) => raftNodeName(trace, node))
  const skipped =
    busy.length > 0
      ? `; ${formatList(busy)} ${busy.length > 1 ? 'are' : 'is'} skipped, for a request there is still unanswered`
      : ''
  return `${leader}'s BeginQuorumEpoch tick, for ${formatList(targets.map((node) => raftNodeName(trace, node)))}${skipped}; ${next}.`
}

/** The voters that were sent BeginQuorumEpoch in a tick. The SENT rows precede the TICK row. */
function tickRecipients(trace: Trace, row: number): number[] {
  const found: number[] = []
  for (let r = row - 1; r >= 0 && timeOfRow(trace, r) === timeOfRow(trace, row); r--) {
    const isSent = kindOf(trace, r) === kind.SENT && subjectOf(trace, r) === subjectOf(trace, row)
    if (isSent && wordAt(trace, r, 0) === 'BeginQuorumEpoch') found.push(fieldOf(trace, r, 1))
  }
  return found
}
