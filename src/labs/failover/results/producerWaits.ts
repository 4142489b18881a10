// The times in which the producer waits for a broker that does not respond.

import {
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { API_VERSION_TIMEOUT_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { CONNECT, CONNECTED, RECEIVE, SEND, STATE } from '../../../simulation/client/trace/events.ts'
import { API_VERSIONS_LIMITED } from '../../../simulation/client/trace/sparseRules.ts'
import { isRequestTimeout } from '../../../simulation/client/trace/timeoutRules.ts'

/** A time in which the producer waits for one broker, for a connection or for a response. */
export type ProducerWait = {
  readonly broker: number
  readonly from: number
  readonly to: number
  /** The SEND event of the oldest request, or the CONNECT event. */
  readonly startEvent: EventIndex
  /** The response, or what closed the connection. -1 if the run ends first. */
  readonly endEvent: EventIndex
  /** The batches of all requests in flight. */
  readonly batches: readonly number[]
}

export type ProducerWaits = {
  readonly waits: readonly ProducerWait[]
  /** By batch, the event of its last PRODUCE. */
  readonly lastSends: readonly (number | undefined)[]
}

/** The waits that are longer than `usual` ms, by their end. With acks=0, a PRODUCE has no response to wait for. */
export function producerWaitsOf(trace: Trace, usual: number, isAcknowledged: boolean): ProducerWaits {
  const waits: ProducerWait[] = []
  const lastSends: number[] = []
  /** By connection: its open SEND or CONNECT events, and since when it waits for the first. */
  const connections = trace.subjects.map(() => ({ open: [] as number[], since: 0 }))
  const end = (subject: number, endEvent: EventIndex, to: number): void => {
    const { open, since } = connections[subject]
    connections[subject].since = to
    if (open.length === 0 || to - since <= usual) return
    const batches = open.flatMap((event) => (kindOf(trace, event) === SEND ? restFieldsOf(trace, event) : []))
    waits.push({ broker: trace.subjects[subject].host ?? 0, from: since, to, startEvent: open[0], endEvent, batches })
  }
  for (let event = 0; event < trace.eventCount; event++) {
    const [kind, subject] = [kindOf(trace, event), subjectOf(trace, event)]
    const connection = connections[subject]
    if (kind === SEND || kind === CONNECT) {
      const batches = kind === SEND ? restFieldsOf(trace, event) : []
      for (const batch of batches) lastSends[batch] = event
      if (connection.open.length === 0) connection.since = timeOf(trace, event)
      if (isAcknowledged || batches.length === 0) connection.open.push(event)
    } else if (kind === RECEIVE || kind === CONNECTED) {
      end(subject, event, timeOf(trace, event))
      connection.open.shift()
    } else if (kind === STATE && wordAt(trace, event, 'to') === 'DISCONNECTED') {
      end(subject, causeOf(trace, event), timeOf(trace, event))
      connection.open = []
    }
  }
  for (const subject of connections.keys()) end(subject, -1, trace.until)
  return { waits, lastSends }
}

/** Whether the wait ends because the broker responds or accepts the connection. */
export const hasResponse = (trace: Trace, { endEvent }: ProducerWait): boolean =>
  hasKind(trace, endEvent, RECEIVE) || hasKind(trace, endEvent, CONNECTED)

/** The timer that limits a wait. */
export function timerOf(
  trace: Trace,
  { startEvent, endEvent }: ProducerWait,
): { key: string; armedAt: number; deadline: number } {
  const armedAt = timeOf(trace, startEvent)
  // librdkafka has other limits for ApiVersions, and for a request whose oldest record expires.
  const limit = ruleOf(trace, endEvent >= 0 && isRequestTimeout(ruleOf(trace, endEvent)) ? endEvent : startEvent)
  return kindOf(trace, startEvent) === SEND
    ? {
        key:
          limit.setting ??
          (hasRule(trace, startEvent, API_VERSIONS_LIMITED) ? API_VERSION_TIMEOUT_KEY : 'request.timeout.ms'),
        armedAt,
        deadline: fieldOf(trace, startEvent, 'expiresAt'),
      }
    : {
        key: 'socket.connection.setup.timeout.ms',
        armedAt,
        deadline: armedAt + fieldOf(trace, startEvent, 'setupTimeout'),
      }
}
