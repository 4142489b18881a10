// Finds why a timer was not reset in time: a lost, failed or late message, or a paused or stopped node.

import { formatMillis } from '../../../core/text/duration.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import {
  armedByOf,
  fieldOf,
  kindOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../core/trace/trace.ts'
import { quorumHistory, type StateInterval, stateBefore } from '../results/history.ts'
import * as kind from '../trace/events.ts'
import { isLostOnCutLink, messageName, nodeOf, raftNodeName, startsOutage } from '../trace/rows.ts'
import { errorOf, sentRowOf } from './messageSentences.ts'

export function stateEndedBy(trace: Trace, row: number): StateInterval | undefined {
  const interval = stateBefore(quorumHistory(trace), nodeOf(trace, row), row)
  return interval?.endRow === row ? interval : undefined
}

/**
 * The last event that prevented the reset of a fetch timer, such as a lost, failed or late message between follower and
 * leader. Returns -1 if there is none. `fired` is the row at which the timer expired.
 */
export function resetBlockerOf(trace: Trace, fired: number): number {
  const node = nodeOf(trace, fired)
  const leader = stateEndedBy(trace, fired)?.leader ?? NONE
  // Compare times, not rows. Events of the step that set the timer, such as the next Fetch, precede the timer's row.
  const from = timeOfRow(trace, armedByOf(trace, fired))
  for (let row = fired - 1; row >= 0 && timeOfRow(trace, row) >= from; row--)
    if (blocksReset(trace, row, node, leader, fired)) return row
  return -1
}

/**
 * If `obstacle` is not a loss, finds an earlier loss during the same fetch timer whose request timed out before it.
 * Returns -1 if there is none.
 */
export function lostEarlier(trace: Trace, fired: number, obstacle: number): number {
  if (obstacle < 0 || kindOf(trace, obstacle) === kind.MISSED) return -1
  const node = nodeOf(trace, fired)
  const leader = stateEndedBy(trace, fired)?.leader ?? NONE
  const from = timeOfRow(trace, armedByOf(trace, fired))
  let hasTimedOut = false
  for (let row = obstacle; row >= 0 && timeOfRow(trace, row) >= from; row--) {
    const what = kindOf(trace, row)
    if (what === kind.REQUEST_TIMEOUT && nodeOf(trace, row) === node && isFetch(trace, row, leader)) hasTimedOut = true
    if (what === kind.MISSED && hasTimedOut && blocksReset(trace, row, node, leader, fired)) return row
  }
  return -1
}

function blocksReset(trace: Trace, row: number, node: number, leader: number, fired: number): boolean {
  const what = kindOf(trace, row)
  const isOwn = subjectAt(trace, row).node === node
  const isLeaders = subjectAt(trace, row).node === leader
  switch (what) {
    case kind.MISSED:
      return (isOwn && isFetch(trace, row, leader)) || (isLeaders && isFetchResponse(trace, row, node))
    case kind.DISCONNECTED:
      return isOwn && isFetch(trace, row, leader)
    case kind.SENT:
      return (
        isLate(trace, row, fired) &&
        ((isOwn && isFetch(trace, row, leader)) || (isLeaders && isFetchResponse(trace, row, node)))
      )
    case kind.ARRIVED:
    case kind.HANDLED:
      return (
        isOwn && wordAt(trace, row, 'message') === 'Fetch answer' && errorOf(trace, sentRowOf(trace, row)) !== undefined
      )
    case kind.PARKED:
      return (
        isLeaders && fieldOf(trace, row, 'from') === node && fieldOf(trace, row, 'until') >= timeOfRow(trace, fired)
      )
    case kind.HAPPENED:
      return isLeaders && startsOutage(trace, row)
    default:
      return false
  }
}

const isFetch = (trace: Trace, row: number, to: number): boolean =>
  wordAt(trace, row, 'message') === 'Fetch' && fieldOf(trace, row, 'to') === to
const isFetchResponse = (trace: Trace, row: number, to: number): boolean =>
  wordAt(trace, row, 'message') === 'Fetch answer' && fieldOf(trace, row, 'to') === to

/**
 * Whether a message is still in transit when the timer expires. A lost message has its own event and does not count.
 */
const isLate = (trace: Trace, sent: number, fired: number): boolean => {
  const arrives = fieldOf(trace, sent, 'arrivesAt')
  return Number.isFinite(arrives) && arrives >= timeOfRow(trace, fired)
}

/**
 * The last row, while a node's timer ran, at which a message to or from it was lost, or any node stopped or paused.
 * Returns -1 if there is none.
 */
export function lastLoss(trace: Trace, fired: number, armedBy: number): number {
  const own = subjectOf(trace, fired)
  const number = nodeOf(trace, fired)
  const from = timeOfRow(trace, armedBy)
  for (let row = fired - 1; row >= 0 && timeOfRow(trace, row) >= from; row--) {
    const what = kindOf(trace, row)
    if (what === kind.MISSED && (subjectOf(trace, row) === own || fieldOf(trace, row, 'to') === number)) return row
    if (startsOutage(trace, row)) return row
  }
  return -1
}

/** Explains why a fetch timer expired, in a sentence without its period. Empty if `row` is -1. */
export function describeResetBlocker(trace: Trace, row: number): string {
  if (row < 0) return ''
  const what = kindOf(trace, row)
  const { name } = subjectAt(trace, row)
  switch (what) {
    case kind.MISSED:
      return `The ${messageName(trace, row)} was lost${isLostOnCutLink(trace, row) ? ' on a cut link' : ''}`
    case kind.DISCONNECTED:
      return 'The Fetch failed with BROKER_NOT_AVAILABLE'
    case kind.SENT:
      return `The ${messageName(trace, row)} was in transit until ${formatMillis(fieldOf(trace, row, 'arrivesAt'))}`
    case kind.PARKED:
      return `The Fetch was waiting at ${name} until ${formatMillis(fieldOf(trace, row, 'until'))}`
    case kind.HAPPENED:
      return `${name} ${wordAt(trace, row, 'what') === 'pause' ? 'was paused' : 'was not running'}`
    default:
      return `${raftNodeName(trace, fieldOf(trace, row, 'from'))} responded with ${errorOf(trace, sentRowOf(trace, row))}`
  }
}
