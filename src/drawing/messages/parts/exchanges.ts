// Finds the messages that belong to an event, to a timer's period or to another message. Times are in ms.

import { isReply } from '../../../analysis/results/sequence.ts'
import { countUpTo } from '../../../base/core/binarySearch.ts'
import type { Range } from '../../../base/core/range.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { causeOf, timeOfRow } from '../../../base/core/trace/trace.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { type Hold, type MessageHistory, participantOf } from '../history.ts'

/** Returns the messages that are sent in a range, with both of its ends. */
export function sentWithin({ messages }: MessageHistory, { from, to }: Range): ClusterMessage[] {
  const countBy = (at: number): number => countUpTo(messages, at, ({ sentAt }) => sentAt)
  return messages.slice(countBy(Math.ceil(from) - 1), countBy(to))
}

/** Returns the messages among an event and its causes that arrive at or after `since`, the latest first. */
export function messagesBehind(history: MessageHistory, row: number, since: number): ClusterMessage[] {
  const found: ClusterMessage[] = []
  for (let cause = row; cause > 0; cause = causeOf(history.trace, cause)) {
    const message = history.messagesByRow.get(cause)?.[0]
    if ((message?.endsAt ?? timeOfRow(history.trace, cause)) < since) break
    if (message) found.push(message)
  }
  return found
}

const canAnswer = (response: ClusterMessage, request: ClusterMessage): boolean =>
  isReply(response) &&
  !isReply(request) &&
  response.from === request.to &&
  response.to === request.from &&
  (response.api === request.api || (response.kind === 'tcp response' && request.kind === 'tcp')) &&
  response.sentAt >= request.endsAt &&
  !request.isLost

/** Returns the request that a response answers: its cause, or else the last one that fits. */
export function requestOf(history: MessageHistory, response: ClusterMessage): ClusterMessage | undefined {
  if (!isReply(response)) return undefined
  const isAnswered = (request: ClusterMessage): boolean => canAnswer(response, request)
  return messagesBehind(history, response.row, 0).slice(1, 2).find(isAnswered) ?? history.messages.findLast(isAnswered)
}

/** Returns the first response to a request that is sent by `until`. */
function responseTo(history: MessageHistory, request: ClusterMessage, until: number): ClusterMessage | undefined {
  const response = sentWithin(history, { from: request.endsAt, to: until }).find((each) => canAnswer(each, request))
  return response && requestOf(history, response) === request ? response : undefined
}

/** Returns the time for which the receiver holds a Fetch request, if it does. */
export function holdOf({ holds }: MessageHistory, request: ClusterMessage): Hold | undefined {
  if (request.api !== 'Fetch' || isReply(request) || request.isLost) return undefined
  return holds.find(({ node, from }) => node === request.to && from === request.endsAt)
}

/** Returns the SYN and its response that open the connection for a request, if they are sent at or after `since`. */
export function handshakeBefore(history: MessageHistory, request: ClusterMessage, since: number): ClusterMessage[] {
  const accepted = sentWithin(history, { from: since, to: request.sentAt }).findLast(
    ({ kind, from, to, isLost }) => kind === 'tcp response' && from === request.to && to === request.from && !isLost,
  )
  const syn = accepted && requestOf(history, accepted)
  return syn ? [syn, accepted] : []
}

/**
 * Returns the messages that a period is about: the request that it waits for, with its lost repeats and its response,
 * or the heartbeat that starts it. A response counts if it is sent by `until`, or ends the hold of its request.
 */
export function exchangeOf(history: MessageHistory, period: TimerPeriod, until: number): ClusterMessage[] {
  const { armedAt, endedAt, end } = period
  const [node, peer] = [period.node, period.peer].map((process) => participantOf(history.nodes, process))
  if (peer === undefined) return []
  // A node that processes a message at once has its timer at the arrival. Some labs have it at the send time.
  const isFromPeer = ({ from, to, isLost }: ClusterMessage): boolean => from === peer && to === node && !isLost
  const arrivalAt = (at: number): ClusterMessage | undefined => {
    const arrived = history.messages.filter((each) => each.endsAt === at && isFromPeer(each))
    return arrived.find(isReply) ?? arrived.at(0) ?? sentWithin(history, { from: at, to: at }).find(isFromPeer)
  }
  const requests = sentWithin(history, { from: armedAt, to: endedAt - 1 }).filter(
    (each) => each.from === node && each.to === peer && !isReply(each),
  )
  const reset = end === 'reset' ? arrivalAt(endedAt) : undefined
  // A period can cover several exchanges, such as those that set up a connection. It waits for the one without a response.
  const isAnswered = (request: ClusterMessage): boolean =>
    (responseTo(history, request, endedAt)?.endsAt ?? Infinity) < endedAt
  const awaited = requests.find((request) => !isAnswered(request)) ?? requests.at(0)
  if (!awaited) return [arrivalAt(armedAt), reset].filter((each) => each !== undefined)
  const lostRepeats = requests.filter(({ api, isLost }) => isLost && api === awaited.api)
  const heldUntil = holdOf(history, awaited)?.to ?? 0
  const response = responseTo(history, awaited, Math.max(until, heldUntil))
  return [awaited, ...lostRepeats, response, reset].filter((each) => each !== undefined)
}
