// A run can have thousands of messages, and a sequence diagram draws only a few. This file finds those that belong to
// an event, to a timer's period or to another message. For example, for a request timeout that expires, it finds the
// Produce request that the timer waited for, its lost retransmissions, and the response that came too late. Times are
// in ms.
//
// A "hold" is the time for which a leader keeps a Fetch request waiting before it responds.

import { isReply } from '../../../analysis/results/sequence.ts'
import { countUpTo } from '../../../base/core/binarySearch.ts'
import type { Range } from '../../../base/core/range.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { causeOf, type EventIndex, timeOf } from '../../../base/core/trace/trace.ts'
import type { ClusterMessage } from '../../cluster/cluster.ts'
import { type Hold, type MessageHistory, participantOf } from '../history.ts'

/**
 * Returns the messages that a period is about: the request that it waits for, with its lost repeats and its response,
 * or the heartbeat that starts it. A response counts if it is sent by `until`, or ends the hold of its request.
 */
export function findMessagesOfPeriod(history: MessageHistory, period: TimerPeriod, until: number): ClusterMessage[] {
  const { armedAt, endedAt } = period
  // A line of the diagram can stand for several processes. Messages use the name of that line, the "participant".
  const node = participantOf(history.nodes, period.node)
  const peer = participantOf(history.nodes, period.peer)
  if (peer === undefined) return []

  // A period ends with a `reset` if its timer starts again, as a session does when a heartbeat arrives.
  const resettingMessage = period.end === 'reset' ? findArrival(history, peer, node, endedAt) : undefined
  const sentDuringPeriod = sentWithin(history, { from: armedAt, to: endedAt - 1 })
  const requests = sentDuringPeriod.filter(
    (message) => message.from === node && message.to === peer && !isReply(message),
  )
  // The node has sent no request, so it only listens, as a controller does for heartbeats.
  if (requests.length === 0) {
    const startingMessage = findArrival(history, peer, node, armedAt)
    return [startingMessage, resettingMessage].filter((message) => message !== undefined)
  }

  // A period can cover several exchanges, such as those that set up a connection. It waits for the one without a response.
  const awaitedRequest = requests.find((request) => !isAnsweredBefore(history, request, endedAt)) ?? requests[0]
  const lostRepeats = requests.filter((request) => request.isLost && request.api === awaitedRequest.api)
  const heldUntil = findFetchHold(history, awaitedRequest)?.to ?? 0
  const response = findResponse(history, awaitedRequest, Math.max(until, heldUntil))
  return [awaitedRequest, ...lostRepeats, response, resettingMessage].filter((message) => message !== undefined)
}

/** Returns the message from `sender` on which `receiver` starts or restarts a timer at an instant. It prefers a response. */
function findArrival(
  history: MessageHistory,
  sender: string,
  receiver: string | undefined,
  at: number,
): ClusterMessage | undefined {
  const isDelivered = ({ from, to, isLost }: ClusterMessage): boolean => from === sender && to === receiver && !isLost
  // Usually the timer starts when the message arrives. Some labs record it at the time at which the message is sent, so that
  // is tried next.
  const arrivals = history.messages.filter((message) => message.endsAt === at && isDelivered(message))
  if (arrivals.length > 0) return arrivals.find(isReply) ?? arrivals[0]
  return sentWithin(history, { from: at, to: at }).find(isDelivered)
}

function isAnsweredBefore(history: MessageHistory, request: ClusterMessage, at: number): boolean {
  const response = findResponse(history, request, at)
  return response !== undefined && response.endsAt < at
}

/** Returns the response to a request, if it is sent by `until`. */
function findResponse(history: MessageHistory, request: ClusterMessage, until: number): ClusterMessage | undefined {
  const laterMessages = sentWithin(history, { from: request.endsAt, to: until })
  const firstFitting = laterMessages.find((message) => canAnswer(message, request))
  if (!firstFitting) return undefined
  // It can still be the response to another request of the same API.
  return findAnsweredRequest(history, firstFitting) === request ? firstFitting : undefined
}

/** Returns the request that a response answers: its cause, or else the last one that fits. */
export function findAnsweredRequest(history: MessageHistory, response: ClusterMessage): ClusterMessage | undefined {
  if (!isReply(response)) return undefined
  // The chain of causes starts with the response itself, so the message that caused it is second. 0 sets no limit in time.
  const cause = messagesBehind(history, response.event, 0).at(1)
  if (cause && canAnswer(response, cause)) return cause
  return history.messages.findLast((request) => canAnswer(response, request))
}

/** Returns whether a message has the kind, the direction, the API and the time to be the response to a request. */
function canAnswer(response: ClusterMessage, request: ClusterMessage): boolean {
  if (!isReply(response) || isReply(request) || request.isLost) return false
  const goesBack = response.from === request.to && response.to === request.from
  if (!goesBack) return false
  const isTcpHandshake = response.kind === 'tcp response' && request.kind === 'tcp'
  if (response.api !== request.api && !isTcpHandshake) return false
  return response.sentAt >= request.endsAt
}

/** Follows the causes of an event backward, and returns the messages on the way that arrive at or after `since`, the latest first. */
export function messagesBehind(history: MessageHistory, event: EventIndex, since: number): ClusterMessage[] {
  const messages: ClusterMessage[] = []
  // Event 0 is only the start of the run.
  for (let cause = event; cause > 0; cause = causeOf(history.trace, cause)) {
    const message = history.messagesByEvent.get(cause)?.[0]
    const takesEffectAt = message ? message.endsAt : timeOf(history.trace, cause)
    if (takesEffectAt < since) break
    if (message) messages.push(message)
  }
  return messages
}

/** Returns the messages that are sent in a range, with both of its ends. */
export function sentWithin({ messages }: MessageHistory, { from, to }: Range): ClusterMessage[] {
  const countSentBy = (at: number): number => countUpTo(messages, at, (message) => message.sentAt)
  const lastMsBeforeRange = Math.ceil(from) - 1
  return messages.slice(countSentBy(lastMsBeforeRange), countSentBy(to))
}

/** Returns the time for which the receiver holds a Fetch request before it responds, if it does. */
export function findFetchHold({ holds }: MessageHistory, request: ClusterMessage): Hold | undefined {
  if (request.api !== 'Fetch' || isReply(request) || request.isLost) return undefined
  return holds.find((hold) => hold.node === request.to && hold.from === request.endsAt)
}

/** Returns the SYN and its response that open the connection for a request, if the response is sent at or after `since`. */
export function findHandshakeBefore(history: MessageHistory, request: ClusterMessage, since: number): ClusterMessage[] {
  const earlierMessages = sentWithin(history, { from: since, to: request.sentAt })
  const synResponse = earlierMessages.findLast(
    ({ kind, from, to, isLost }) => kind === 'tcp response' && from === request.to && to === request.from && !isLost,
  )
  if (!synResponse) return []
  const syn = findAnsweredRequest(history, synResponse)
  return syn ? [syn, synResponse] : []
}
