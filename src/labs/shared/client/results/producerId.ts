// Finds out from a trace how a new idempotent producer gets its producer ID. It cannot send a record before it has one.
// For example, it waits for a connection to any broker, sends InitProducerId, and has its ID when the response arrives.
// If that broker is silent, the records wait too, even if their own leader is healthy.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  kindOf,
  NO_EVENT,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'

type ProducerIdEvents = {
  /** The waits for a broker, the sleeps, the requests and their completions, in order. Empty if no ID is needed. */
  readonly steps: readonly EventIndex[]
  /** The event with which the producer has its ID, or `NO_EVENT`. */
  readonly received: EventIndex
}

/** Returns the events on the way to the producer ID. */
export const findProducerIdEvents = memoize((trace: Trace): ProducerIdEvents => {
  const steps: EventIndex[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const eventKind = kindOf(trace, event)
    if (eventKind === producerKind.PRODUCER_ID) return { steps, received: event }

    const sentRequest = eventKind === kind.SEND ? wordAt(trace, event, 'api') : undefined
    // A producer that already sends records does not wait for an ID.
    if (sentRequest === 'PRODUCE') break

    const isWait = eventKind === producerKind.AWAITS_PRODUCER_ID || eventKind === producerKind.SLEEP
    // COMPLETED is the outcome of a request. It belongs to the steps only once the producer has begun to ask for its
    // ID.
    const isLaterCompletion = eventKind === kind.COMPLETED && steps.length > 0
    if (isWait || sentRequest === 'INIT_PRODUCER_ID' || isLaterCompletion) steps.push(event)
  }
  return { steps, received: NO_EVENT }
})

/** Returns whether the producer needs an ID in this run. */
export function requestsProducerId(trace: Trace): boolean {
  return findProducerIdEvents(trace).steps.length > 0
}

/** Returns whether the producer still waits for its ID at the end of the run. */
export function lacksProducerId(trace: Trace): boolean {
  return requestsProducerId(trace) && findProducerIdEvents(trace).received === NO_EVENT
}

/** Returns whether a batch expires late, because its deadline passed while the producer had no ID. */
export function isExpiryPostponed(trace: Trace, expiryEvent: EventIndex): boolean {
  const { received } = findProducerIdEvents(trace)
  // The creation of a batch starts its timer, and records the deadline.
  const creationEvent = armedByOf(trace, expiryEvent)
  if (received === NO_EVENT || creationEvent === NO_EVENT) return false
  return timeOf(trace, received) > fieldOf(trace, creationEvent, 'expiresAt')
}

/**
 * Returns the connection that an AWAITS_PRODUCER_ID event waits for, as an index in `trace.subjects`. Returns -1 if no
 * broker is available.
 */
export function awaitedConnection(trace: Trace, waitEvent: EventIndex): number {
  const nodeId = fieldOf(trace, waitEvent, 'node')
  return trace.subjects.findIndex((subject) => subject.node === nodeId)
}
