// The numbers that the line of a message states: its durations, its node and its records.
//
// Only the patterns that are listed for a message count, because many other durations are not timeouts.
// librdkafka's "1 request(s) timed out: disconnect (after 731870ms in state UP)" has the age of the connection, and
// "Election has timed out, backing off for 300ms" has a time that is still to come.

import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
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

/** Each pattern captures a number. It is in ms, unless a second group captures a unit of seconds. `excess` is the time beyond the limit. */
type Durations = {
  readonly elapsed?: RegExp
  readonly limit?: RegExp
  readonly excess?: RegExp
  readonly isNoExpiry?: true
}

const IN_FLIGHT = { elapsed: /since send: (\d+)ms/, limit: /request timeout: (\d+)ms/ }

/** By the ids of the messages. The first row that fits counts. */
// biome-ignore format: a row is one line.
const durations: readonly (readonly [ids: RegExp, Durations])[] = [
  [/^(?:cancelled-by-peer|handshake-closed|bootstrap-metadata-closed)$/, { ...IN_FLIGHT, isNoExpiry: true }],
  [/^(?:cancelled-by|handshake|join|worker-join|raft-request|controller-request)-timeout$/, IN_FLIGHT],
  [/^(?:expiring|expiring-unsent|kafka-python-record-timeout)$/, { elapsed: /(?<![\d,.])(\d+) ms has passed/ }],
  [/not-in-metadata$|^(?:metadata-fetch-timeout|failed-to-update-metadata)$/, { limit: /metadata after (\d+) ms/ }],
  // KafkaProducer passes what the wait for metadata has left of max.block.ms, and BufferPool waits that long.
  [/^buffer-exhausted$/, { elapsed: /max blocking time (\d+) ms/ }],
  [/^transaction-(?:call|end)$/, { limit: /(?:state in|expired after) (\d+) ?m(?:s|illis)/ }],
  [/^setup-timeout$/, { limit: /timeout value is (\d+) ms/ }],
  [/^bootstrap-resolve-timeout$/, { limit: /servers after (\d+) ?ms/ }],
  [/^unsent-(?:join|request)$/, { limit: /request after (\d+) ms/ }],
  [/^(?:commit|committed|position)-timeout$/, { limit: /Timeout of (\d+)ms/ }],
  [/^offsets-by-times$/, { elapsed: /by times in (\d+) ?ms/ }],
  [/^(?:member-late|server-connect-timeout|raft-check-quorum|streams-topics)$/, { limit: / within (\d+) ?m(?:s|illis)/ }],
  [/^zookeeper-no-response$/, { elapsed: /from server in (\d+)ms/ }],
  [/^streams-task$/, { elapsed: /progress within (\d+) ms/ }],
  [/^smallrye-unacknowledged$/, { elapsed: /has waited for (\d+) (s)econds/ }],
  [/^spark-poll$/, { limit: /(?:after polling for|for offset \S+ in) (\d+)\b/ }],
  [/^alpakka-/, { limit: /(?:longer than: |after \[|wakeup-timeout is )(\d+) (?:ms|millis|(s)econds)/ }],
  [/^librdkafka-(?:request|join|queue)-timeout$/, { elapsed: /Request in [a-z -]{5,20} \(after (\d+)ms/ }],
  [/^librdkafka-(?:connect|handshake)-timeout$/, { elapsed: /\(after (\d+)ms(?:,| in state (?!UP))/ }],
  [/^librdkafka-session-timeout$/, { elapsed: /after (\d+) ms without/ }],
  [/^librdkafka-poll-timeout$/, { limit: /poll interval \((\d+)ms/, excess: /exceeded by (\d+)ms/ }],
  [/^kafka-python-metadata-timeout$/, { limit: /after (?:%\S+ secs\.?['"], \(?)?(\d+(?:\.\d+)?)(?!\d| ?ms)()/ }],
  [/^kafka-python-batch-expired$/, { elapsed: /expired: (\d+(?:\.\d+)?) (s)econds/ }],
  [/^(?:kafka-python|aiokafka)-not-connected$/, { limit: /by time(?:stamp)?s in (\d+)(?:\.\d+)? ?ms/ }],
  [/^(?:kafka-python|aiokafka)-\w+-timeout$/, { limit: /timed out after (\d+)(?:\.\d+)? ms/ }],
]

const byId = new Map<string, Durations>()
function durationsOf(id: string): Durations {
  const known = byId.get(id) ?? durations.find(([ids]) => ids.test(id))?.[1] ?? {}
  byId.set(id, known)
  return known
}

/** Kafka's longest timeouts are an int of ms. A larger number stands for no limit, or is a difference to an unset time. */
function msIn(text: string, pattern: RegExp | undefined): number | undefined {
  const match = pattern?.exec(text)
  const ms = match ? Math.round(Number(match[1]) * (match[2] === undefined ? 1 : 1000)) : INT_MAX
  return ms < INT_MAX ? ms : undefined
}

/** How each client names the other side. A pattern captures the ID, or nothing for a bootstrap connection. */
const JAVA_NODE = /(?:\b[Nn]ode |\(id: |Connection to |Fencing broker )(-?\d{1,10})(?![\w-]|[.:]\d)/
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
  const own = durationsOf(message.id)
  const [limit, excess] = [msIn(text, own.limit), msIn(text, own.excess)]
  const elapsed = limit !== undefined && excess !== undefined ? limit + excess : msIn(text, own.elapsed)
  // A timeout closes the connection, which also cancels the later requests before their own limit.
  const isExpiry = !own.isNoExpiry && (elapsed ?? Infinity) >= (limit ?? 0)
  const named = nodes[message.client]?.exec(text)
  const id = named ? Number(named[1] ?? -1) : undefined
  const records = text.includes('(s)') ? RECORDS.exec(text) : undefined
  return {
    elapsed,
    limit,
    length: (isExpiry && (elapsed ?? limit)) || undefined,
    ...(elapsed !== undefined && text.includes('ProduceRequest in flight') && { isSinceSend: true }),
    isKernel: message.settings.length === 0 && message.id.endsWith('connect-timeout'),
    // AbstractCoordinator gives the connection to a coordinator the largest int less the broker's ID.
    node: id === undefined || id < 0 ? undefined : Math.min(id, Math.abs(INT_MAX - id)),
    records: records ? Number(records[1] ?? records[2]) : undefined,
  }
}
