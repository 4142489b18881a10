// Reads the numbers that a line of a log states: its durations, its node and its records. For example,
// "Expiring 14 record(s) for t-3:120001 ms has passed since batch creation" has 14 records and an elapsed time of 120001 ms.
//
// Each known message lists the patterns for its durations. Only those count, because many other durations are not timeouts.
// librdkafka's "1 request(s) timed out: disconnect (after 731870ms in state UP)" has the age of the connection, and
// "Election has timed out, backing off for 300ms" has a time that is still to come.

import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { brokerIdOf } from '../java/nodeIds.ts'
import { logEventOf } from '../logEvents.ts'
import type { Hit } from './hits.ts'

/** The numbers in one line. Durations are in ms. */
export type StatedNumbers = {
  /** How long the client had waited. */
  readonly elapsed: number | undefined
  /** The limit of that wait. */
  readonly limit: number | undefined
  /** The length of the timer that expired: `elapsed`, or else `limit`. Undefined if the line reports no expiry, or no duration. */
  readonly length: number | undefined
  /** `elapsed` is only the time in flight of a write, whose timer can have started when its records were queued. */
  readonly isSinceSend?: true
  /** The operating system gave up a connection attempt, and no setting of the client did. */
  readonly isKernel: boolean
  /** The broker's ID, also for a connection to it as a coordinator. Undefined for a bootstrap connection. */
  readonly node: number | undefined
  /** The number of records that failed. */
  readonly records: number | undefined
}

/** Matches `node 1`, `(id: 1`, `Connection to 1` or `Fencing broker 1`. */
const JAVA_NODE = /(?:\b[Nn]ode |\(id: |Connection to |Fencing broker )([-+]?\d{1,10})(?![\w-]|[.:]\d)/
/** Matches `node_id=1`, `node with id 1` or `node coordinator-1`. */
const PYTHON_NODE = /(?:node_id=|\b[Nn]ode (?:with id )?)(?:bootstrap|(?:coordinator-)?(\d{1,10})(?![\w-]|[.:]\d))/
/** How each client names the other side. A pattern captures the ID. For a bootstrap connection, that is negative or missing. */
const NODE_PATTERNS: { readonly [client: string]: RegExp | undefined } = {
  java: JAVA_NODE,
  // `kafka:9092/1`
  librdkafka: /(?::\d+|GroupCoordinator|TxnCoordinator)\/(?:bootstrap|(\d{1,10})\b)/,
  'kafka-python': PYTHON_NODE,
  aiokafka: PYTHON_NODE,
  // `broker/1` or `broker #1`
  sarama: /\bbroker(?:\/| #)(-?\d{1,10})\b/,
  // `broker: 1` or `"broker":"1"`
  'franz-go': /\bbroker"?[:=] ?"?(?:seed|(\d{1,10})(?![\w-]|[.:]\d))/,
}

/** Matches `Expiring 14 record(s)` or `: 14 message(s) timed out`. */
const RECORD_COUNT = /(?:Expiring|containing) (\d{1,9}) record\(s\)|: (\d{1,9}) message\(s\) timed out/

/** Returns the numbers in `text`, which is a line in which the known `message` was found. */
export function statedIn({ message, text, elapsed: measured }: Hit): StatedNumbers {
  const patterns = message.durations ?? {}
  const limit = readDurationMs(text, patterns.limit)
  // librdkafka states the excess in place of the elapsed time: "poll interval (300000ms) exceeded by 255ms".
  const excess = readDurationMs(text, patterns.excess)
  const hasLimitAndExcess = limit !== undefined && excess !== undefined
  const elapsed = hasLimitAndExcess ? limit + excess : (measured ?? readDurationMs(text, patterns.elapsed))
  const isSinceSend = elapsed !== undefined && text.includes('ProduceRequest in flight')
  return {
    elapsed,
    limit,
    length: patterns.isNoExpiry ? undefined : findExpiredLengthMs(elapsed, limit),
    ...(isSinceSend && { isSinceSend }),
    // A connection attempt has timed out, although the message has no timeout setting that could have expired.
    isKernel: message.settings.length === 0 && logEventOf(message).connectFailure === 'timed out',
    node: readBrokerId(text, message.client),
    records: readRecordCount(text),
  }
}

/** Returns the duration that a pattern captures. It is in ms, unless a second group captures a unit of seconds. */
function readDurationMs(text: string, pattern: RegExp | undefined): number | undefined {
  const match = pattern?.exec(text)
  if (!match) return undefined
  const msPerUnit = match[2] === undefined ? 1 : 1000
  const ms = Math.round(Number(match[1]) * msPerUnit)
  // Kafka's longest timeouts are an int of ms. A larger number stands for no limit, or is a difference to an unset time.
  return ms < INT_MAX ? ms : undefined
}

/** Returns the length of the timer that expired. Returns undefined if the wait ended early, or if its length is 0. */
function findExpiredLengthMs(elapsedMs: number | undefined, limitMs: number | undefined): number | undefined {
  // A timeout closes the connection, which also cancels the later requests before their own limit.
  const hasEndedEarly = elapsedMs !== undefined && elapsedMs < (limitMs ?? 0)
  if (hasEndedEarly) return undefined
  const lengthMs = elapsedMs ?? limitMs
  return lengthMs === 0 ? undefined : lengthMs
}

function readBrokerId(text: string, client: string): number | undefined {
  const connectionId = NODE_PATTERNS[client]?.exec(text)?.[1]
  if (connectionId === undefined || connectionId.startsWith('-')) return undefined
  return brokerIdOf(connectionId)
}

function readRecordCount(text: string): number | undefined {
  if (!text.includes('(s)')) return undefined
  const match = RECORD_COUNT.exec(text)
  return match ? Number(match[1] ?? match[2]) : undefined
}
