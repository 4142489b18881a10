// The numbers that the line of a message states: its durations, its node and its records.
//
// Only the patterns that are listed for a message count, because many other durations are not timeouts.
// librdkafka's "1 request(s) timed out: disconnect (after 731870ms in state UP)" has the age of the connection, and
// "Election has timed out, backing off for 300ms" has a time that is still to come.

import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { brokerIdOf } from '../java/nodeIds.ts'
import { logEventOf } from '../logEvents.ts'
import type { Hit } from './hits.ts'

export type Stated = {
  /** In ms, how long the client had waited, and the limit of that wait. */
  readonly elapsed: number | undefined
  readonly limit: number | undefined
  /** The length of the timer that expired: `elapsed`, or else `limit`. Undefined if the line reports no expiry, or no duration. */
  readonly length: number | undefined
  /** `elapsed` is only the time in flight of a write, whose timer can have started when its records were queued. */
  readonly isSinceSend?: true
  /** The operating system gave up a connection attempt, and no setting of the client did. */
  readonly isKernel: boolean
  /** The broker's ID, also for a connection to it as a coordinator. Undefined for a bootstrap connection. */
  readonly node: number | undefined
  /** The records that failed. */
  readonly records: number | undefined
}

/** Kafka's longest timeouts are an int of ms. A larger number stands for no limit, or is a difference to an unset time. */
function msIn(text: string, pattern: RegExp | undefined): number | undefined {
  const match = pattern?.exec(text)
  const ms = match ? Math.round(Number(match[1]) * (match[2] === undefined ? 1 : 1000)) : INT_MAX
  return ms < INT_MAX ? ms : undefined
}

/** How each client names the other side. A pattern captures the ID, or nothing for a bootstrap connection. */
const JAVA_NODE = /(?:\b[Nn]ode |\(id: |Connection to |Fencing broker )([-+]?\d{1,10})(?![\w-]|[.:]\d)/
const PYTHON_NODE = /(?:node_id=|\b[Nn]ode (?:with id )?)(?:bootstrap|(?:coordinator-)?(\d{1,10})(?![\w-]|[.:]\d))/
const nodes: { readonly [client: string]: RegExp | undefined } = {
  java: JAVA_NODE,
  librdkafka: /(?::\d+|GroupCoordinator|TxnCoordinator)\/(?:bootstrap|(\d{1,10})\b)/,
  'kafka-python': PYTHON_NODE,
  aiokafka: PYTHON_NODE,
  sarama: /\bbroker(?:\/| #)(-?\d{1,10})\b/,
  'franz-go': /\bbroker"?[:=] ?"?(?:seed|(\d{1,10})(?![\w-]|[.:]\d))/,
}

const RECORDS = /(?:Expiring|containing) (\d{1,9}) record\(s\)|: (\d{1,9}) message\(s\) timed out/

export function statedIn({ message, text }: Hit): Stated {
  const own = message.durations ?? {}
  const [limit, excess] = [msIn(text, own.limit), msIn(text, own.excess)]
  const elapsed = limit !== undefined && excess !== undefined ? limit + excess : msIn(text, own.elapsed)
  // A timeout closes the connection, which also cancels the later requests before their own limit.
  const isExpiry = !own.isNoExpiry && (elapsed ?? Infinity) >= (limit ?? 0)
  const id = nodes[message.client]?.exec(text)?.[1]
  const records = text.includes('(s)') ? RECORDS.exec(text) : undefined
  return {
    elapsed,
    limit,
    length: (isExpiry && (elapsed ?? limit)) || undefined,
    ...(elapsed !== undefined && text.includes('ProduceRequest in flight') && { isSinceSend: true }),
    isKernel: message.settings.length === 0 && logEventOf(message).connectFailure === 'timed out',
    node: id === undefined || id.startsWith('-') ? undefined : brokerIdOf(id),
    records: records ? Number(records[1] ?? records[2]) : undefined,
  }
}
