// The times in which the producer waits for a broker that does not respond.

import {
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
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
  /** The SEND row of the oldest request, or the CONNECT row. */
  readonly startRow: number
  /** The response, or what closed the connection. -1 if the run ends first. */
  readonly endRow: number
  /** The batches of all requests in flight. */
  readonly batches: readonly number[]
}

export type ProducerWaits = {
  readonly waits: readonly ProducerWait[]
  /** By batch, the row of its last PRODUCE. */
  readonly lastSends: readonly (number | undefined)[]
}

/** The waits that are longer than `usual` ms, by their end. With acks=0, a PRODUCE has no response to wait for. */
export function producerWaitsOf(trace: Trace, usual: number, isAcknowledged: boolean): ProducerWaits {
  const waits: ProducerWait[] = []
  const lastSends: number[] = []
  /** By connection: its open SEND or CONNECT rows, and since when it waits for the first. */
  const connections = trace.subjects.map(() => ({ open: [] as number[], since: 0 }))
  const end = (subject: number, endRow: number, to: number): void => {
    const { open, since } = connections[subject]
    connections[subject].since = to
    if (open.length === 0 || to - since <= usual) return
    const batches = open.flatMap((row) => (kindOf(trace, row) === SEND ? restFieldsOf(trace, row) : []))
    waits.push({ broker: trace.subjects[subject].host ?? 0, from: since, to, startRow: open[0], endRow, batches })
  }
  for (let row = 0; row < trace.rows; row++) {
    const [kind, subject] = [kindOf(trace, row), subjectOf(trace, row)]
    const connection = connections[subject]
    if (kind === SEND || kind === CONNECT) {
      const batches = kind === SEND ? restFieldsOf(trace, row) : []
      for (const batch of batches) lastSends[batch] = row
      if (connection.open.length === 0) connection.since = timeOfRow(trace, row)
      if (isAcknowledged || batches.length === 0) connection.open.push(row)
    } else if (kind === RECEIVE || kind === CONNECTED) {
      end(subject, row, timeOfRow(trace, row))
      connection.open.shift()
    } else if (kind === STATE && wordAt(trace, row, 'to') === 'DISCONNECTED') {
      end(subject, causeOf(trace, row), timeOfRow(trace, row))
      connection.open = []
    }
  }
  for (const subject of connections.keys()) end(subject, -1, trace.until)
  return { waits, lastSends }
}

/** Whether the wait ends because the broker responds or accepts the connection. */
export const hasResponse = (trace: Trace, { endRow }: ProducerWait): boolean =>
  hasKind(trace, endRow, RECEIVE) || hasKind(trace, endRow, CONNECTED)

/** The timer that limits a wait. */
export function timerOf(
  trace: Trace,
  { startRow, endRow }: ProducerWait,
): { key: string; armedAt: number; deadline: number } {
  const armedAt = timeOfRow(trace, startRow)
  // librdkafka has other limits for ApiVersions, and for a request whose oldest record expires.
  const limit = ruleOf(trace, endRow >= 0 && isRequestTimeout(ruleOf(trace, endRow)) ? endRow : startRow)
  return kindOf(trace, startRow) === SEND
    ? {
        key:
          limit.setting ??
          (hasRule(trace, startRow, API_VERSIONS_LIMITED) ? API_VERSION_TIMEOUT_KEY : 'request.timeout.ms'),
        armedAt,
        deadline: fieldOf(trace, startRow, 'expiresAt'),
      }
    : {
        key: 'socket.connection.setup.timeout.ms',
        armedAt,
        deadline: armedAt + fieldOf(trace, startRow, 'setupTimeout'),
      }
}
