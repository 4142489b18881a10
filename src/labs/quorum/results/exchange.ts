// Finds the request that a fetch timer or a request timer waits for, and follows it to its response, so that the
// picture can show why the timer took so long.
//
// For example, a follower sends a Fetch at 500 ms over a link of 100 ms. It arrives at 600 ms, the leader holds it until
// 1100 ms, and the response is back at 1200 ms. A fetch timer of 500 ms has expired by then, so the search goes on after
// the end of the period.

import { memoize } from '../../../base/core/memoize.ts'
import type { TimerExchange, TimerPeriod } from '../../../base/core/timers.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  firstEventFrom,
  hasKind,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isResponse } from '../../../simulation/quorum/input/world.ts'
import { MISSED, SENT, UNPARKED } from '../../../simulation/quorum/trace/events.ts'
import {
  firstSendOf,
  isFirstSend,
  isReceivedMessage,
  isRetransmission,
  messageName,
  nodeOf,
  raftNodeName,
} from '../trace/queries.ts'

/**
 * Returns the times of the last request in a period, and of its response. Returns undefined if there is no request, or if
 * the response is back in time and does not end the period, as with an error or a paused follower.
 */
export function quorumExchangeOf(trace: Trace, period: TimerPeriod): TimerExchange | undefined {
  if (period.timer !== 'fetch' && period.timer !== 'request') return undefined
  const requestEvent = findLastRequest(trace, period)
  if (requestEvent === undefined) return undefined

  const request = messageName(trace, requestEvent)
  const sentAt = timeOf(trace, requestEvent)
  const arrivedAt = findArrivalTime(trace, requestEvent)
  const responseEvent = arrivedAt === undefined ? undefined : findResponse(trace, requestEvent)
  if (responseEvent === undefined) return { request, sentAt, arrivedAt, respondedAt: undefined, receivedAt: undefined }

  const receivedAt = findArrivalTime(trace, responseEvent)
  // If the timer ran on after the response was back, this exchange does not explain how long it ran.
  const timerKeepsRunning = receivedAt !== undefined && receivedAt < Math.min(period.endedAt, period.deadline)
  if (timerKeepsRunning) return undefined
  return { request, sentAt, arrivedAt, respondedAt: timeOf(trace, responseEvent), receivedAt }
}

/** Returns the SENT event of the period's last request. It is found by time, because routine periods store no events. */
function findLastRequest(trace: Trace, period: TimerPeriod): EventIndex | undefined {
  // `firstEventFrom` returns the first event at or after an instant.
  const firstEvent = firstEventFrom(trace, period.armedAt)
  const lastEvent = firstEventFrom(trace, period.endedAt) - 1
  for (let event = lastEvent; event >= firstEvent; event--) {
    const isSentByNode = isFirstSend(trace, event) && subjectAt(trace, event).name === period.node
    if (!isSentByNode) continue
    const message = wordAt(trace, event, 'message')
    const isAwaited = period.timer === 'fetch' ? message === 'Fetch' : !isResponse(message)
    if (isAwaited && raftNodeName(trace, fieldOf(trace, event, 'to')) === period.peer) return event
  }
  return undefined
}

/** Returns the retransmissions that get through, by the first SENT event of their message. */
const retransmissionsOf = memoize((trace: Trace): ReadonlyMap<EventIndex, EventIndex> => {
  const retransmissions = eventsOfKind(trace, SENT).filter((event) => isRetransmission(trace, event))
  return new Map(retransmissions.map((event) => [firstSendOf(trace, event), event]))
})

/** Returns when a message arrives. Returns undefined if it is lost, or if its receiver is not running. */
function findArrivalTime(trace: Trace, firstSend: EventIndex): number | undefined {
  const sentEvent = retransmissionsOf(trace).get(firstSend) ?? firstSend
  const arrivesAt = fieldOf(trace, sentEvent, 'arrivesAt')
  if (!Number.isFinite(arrivesAt)) return undefined
  // A message can also be lost at the instant of its arrival, which writes a MISSED event.
  for (let event = firstEventFrom(trace, arrivesAt); event < trace.eventCount; event++) {
    if (timeOf(trace, event) !== arrivesAt) break
    if (hasKind(trace, event, MISSED) && causeOf(trace, event) === sentEvent) return undefined
  }
  return arrivesAt
}

/**
 * Returns the SENT event of the response to a request. A response has no correlation id, so this takes the peer's first
 * response after it has started to handle that request. The request is known by `nth`, its sequence number on its link.
 */
function findResponse(trace: Trace, requestEvent: EventIndex): EventIndex | undefined {
  const sender = nodeOf(trace, requestEvent)
  const peer = fieldOf(trace, requestEvent, 'to')
  const requestType = wordAt(trace, requestEvent, 'message')
  const sequenceNumber = fieldOf(trace, requestEvent, 'nth')
  const responseType = `${requestType} answer`

  // True while the latest request of this type that the peer has taken up from the sender is the one that we follow.
  let isHandlingRequest = false
  for (let event = requestEvent + 1; event < trace.eventCount; event++) {
    if (nodeOf(trace, event) !== peer) continue
    if (startsHandling(trace, event, requestType) && fieldOf(trace, event, 'from') === sender)
      isHandlingRequest = fieldOf(trace, event, 'nth') === sequenceNumber
    if (!isHandlingRequest || !isFirstSend(trace, event)) continue
    if (fieldOf(trace, event, 'to') === sender && wordAt(trace, event, 'message') === responseType) return event
  }
  return undefined
}

/** Returns whether a node receives a request of this type, or resumes a Fetch that it has held (UNPARKED). */
function startsHandling(trace: Trace, event: EventIndex, requestType: string): boolean {
  if (hasKind(trace, event, UNPARKED)) return requestType === 'Fetch'
  return isReceivedMessage(trace, event) && wordAt(trace, event, 'message') === requestType
}
