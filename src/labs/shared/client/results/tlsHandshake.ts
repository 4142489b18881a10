// librdkafka has a state of its own for the TLS handshake (rd_kafka_transport_connected). A trace has the states of the Java
// client, which stays in CONNECTING. A handshake takes time only if it stalls, so the state begins with a STALLED event.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  type EventIndex,
  eventsOfKind,
  hasKind,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { STALLED, STATE } from '../../../../simulation/client/trace/events.ts'

export const SSL_HANDSHAKE = 'SSL_HANDSHAKE'

/** Returns whether a connection enters SSL_HANDSHAKE at an event. */
export const entersHandshake = (trace: Trace, event: EventIndex): boolean =>
  hasKind(trace, event, STALLED) && usesLibrdkafka(trace, 'producer')

/** Returns the state that a connection enters at a STATE event, or at one for which `entersHandshake` holds. */
export const stateAfter = (trace: Trace, event: EventIndex): string =>
  entersHandshake(trace, event) ? SSL_HANDSHAKE : wordAt(trace, event, 'to')

/** Returns the state that a connection leaves at such an event. */
export function stateBefore(trace: Trace, event: EventIndex): string {
  if (entersHandshake(trace, event)) return 'CONNECTING'
  return stallsAround(trace).before.has(event) ? SSL_HANDSHAKE : wordAt(trace, event, 'from')
}

/** Returns the state at a time in ms of a connection whose latest STATE event is `event`. */
export function stateSince(trace: Trace, event: EventIndex, at: number): string {
  const stall = stallsAround(trace).after.get(event)
  return stateAfter(trace, stall !== undefined && timeOf(trace, stall) <= at ? stall : event)
}

/** By a STATE event, the STALLED events of librdkafka that come directly before and after it on its connection. */
const stallsAround = memoize((trace: Trace) => {
  const [before, after] = [new Map<EventIndex, EventIndex>(), new Map<EventIndex, EventIndex>()]
  const latestBySubject = new Map<number, EventIndex>()
  for (const event of eventsOfKind(trace, STATE, STALLED)) {
    const previous = latestBySubject.get(subjectOf(trace, event))
    latestBySubject.set(subjectOf(trace, event), event)
    if (previous === undefined) continue
    if (entersHandshake(trace, previous)) before.set(event, previous)
    if (entersHandshake(trace, event)) after.set(previous, event)
  }
  return { before, after }
})
