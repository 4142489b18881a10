// Reads what a line of a log says about a connection to one node, in the words of each client. For example,
//
//   [Producer clientId=orders] Connection to node 1 (kafka-1/10.0.0.7:9092) could not be established.
//
// says that the client `orders` has failed to connect to node 1 at `kafka-1:9092`.

import { brokerIdOf } from '../java/nodeIds.ts'
import type { ConnectFailure } from '../logEvents.ts'

export type NodeLine = {
  /** `reached` shows a working connection. `discovered` names a coordinator, and `joined` shows that the latest one has responded. */
  readonly event: 'reached' | 'discovered' | 'joined' | ConnectFailure
  /** The broker's ID, also for the separate connection to a coordinator. */
  readonly node: number | undefined
  /** `host:port`, as the metadata has it. */
  readonly address: string | undefined
  readonly clientId: string | undefined
  /** Servers use other listeners than clients do. */
  readonly listener: 'client' | 'broker' | 'controller'
}

/**
 * Phrases that show a working connection, separated by `|`. Only lines with a keyword are read, so causeLines.ts lists
 * these as keywords. The other lines that show a connection already have one.
 */
export const CONNECTED_KEYWORDS =
  'Completed connection to node|Recorded API versions for node|Connection complete.|Connected to broker at|connection opened to broker|Response Fetch(key|Response Produce(key|Response Heartbeat(key'

/** Matches the lines that a client logs only if it has reached a broker. */
const WORKING_CONNECTION = new RegExp(
  [
    // The periods and parentheses in the keywords are escaped.
    CONNECTED_KEYWORDS.replace(/[.(]/g, '\\$&'),
    // A proxy without a broker accepts a connection too, so an ApiVersions request without a response does not count.
    /in-flight (?!API_VERSIONS|SASL)[A-Z_]+ request|Cancelled \w+ request with|Disconnected from node \+?\d/.source,
    /\(sessionId=\d|Node \d+ sent an? |is throttled for|Resetting offset for partition/.source,
    /ms in state UP|(?:Produce|Fetch|Heartbeat|OffsetCommit)Request in flight|<connected>/.source,
    /Request (?:Produce|Fetch|Heartbeat)\(key/.source,
  ].join('|'),
)

/** Matches `ipv6#`, `IPv6 (` or `::1`. */
const IPV6_ADDRESS = /ipv6#|IPv6 \(|(?<![\w:])::1\b/
/** Matches the names of a bootstrap server, such as `kafka:9092/bootstrap: `, `seed_0` or `node -1`. */
const BOOTSTRAP_SERVER =
  /\/bootstrap: |node_id=bootstrap|seed[_ ](?:\d|broker)|\(unregistered\)|(?:[Nn]ode|id:|broker) -\d/

/** Captures the ID in `node 1`, `(id: 1`, `node_id=1` or `broker/1`. */
const NODE_ID =
  /(?:\b[Nn]ode |\(id: |node_id=(?:coordinator-)?|with id |as #|\bbroker(?:[/=]|"?: ?"?))(\+?\d+)(?![\w.:-]\w)/
/** Captures the ID in `kafka-1:9092/1: ` or `GroupCoordinator/1: `. */
const LIBRDKAFKA_NODE_ID = /(?::\d+|GroupCoordinator)\/(\d+): /
const ANY_NODE_ID = new RegExp(`${NODE_ID.source}|${LIBRDKAFKA_NODE_ID.source}`)

/** Captures `kafka-1` and `:9092` in `(kafka-1/10.0.0.7:9092)`. */
const JAVA_ADDRESS = /\(([\w.-]+)\/[^\s/]+(:\d+)\)/
/** Captures the same in `host=kafka-1:9092` or `broker at kafka-1:9092`. */
const LABELED_ADDRESS =
  /(?:host=|broker at |to broker |to node |coordinator |Optional\[|"broker": ?"|addr[=:] ?"?|\]: )([\w.-]+)(:\d{2,5})\b/
const ANY_ADDRESS = new RegExp(`${JAVA_ADDRESS.source}|${LABELED_ADDRESS.source}`)

/** Captures the ID in Java's `clientId=orders` or in librdkafka's `|rdkafka#producer-1|`. */
const CLIENT_ID = /clientId=([^\],]*)|\|([^|\s]+#(?:producer|consumer)-\d+)\|/
/** Matches the prefix of a server's own client, such as `[ReplicaFetcher`. It captures those that connect to a controller. */
const SERVER_PREFIX =
  /\[(?:(RaftManager|\w+ToControllerChannelManager)|ReplicaFetcher|Controller|TransactionCoordinator)\b/

/**
 * Returns what a line says about a connection. `failure` is what the line's first known message reports, if anything.
 * A line about a bootstrap connection gives undefined.
 */
export function parseNodeLine(text: string, failure: ConnectFailure | undefined): NodeLine | undefined {
  const event = readEvent(text, failure)
  if (!event || BOOTSTRAP_SERVER.test(text)) return undefined
  return {
    event,
    node: readBrokerId(text),
    address: readAddress(text),
    clientId: readClientId(text),
    listener: readListener(text),
  }
}

function readEvent(text: string, failure: ConnectFailure | undefined): NodeLine['event'] | undefined {
  // After a failure at an IPv6 address, a client tries the next address of the name.
  if (failure) return IPV6_ADDRESS.test(text) ? undefined : failure
  if (WORKING_CONNECTION.test(text)) return 'reached'
  if (text.includes('Discovered group coordinator')) return 'discovered'
  if (text.includes('Successfully joined group')) return 'joined'
  return undefined
}

function readBrokerId(text: string): number | undefined {
  const match = ANY_NODE_ID.exec(text)
  return match ? brokerIdOf(match[1] ?? match[2]) : undefined
}

function readAddress(text: string): string | undefined {
  const match = ANY_ADDRESS.exec(text)
  if (!match) return undefined
  const host = match[1] ?? match[3]
  const colonAndPort = match[2] ?? match[4]
  return host + colonAndPort
}

function readClientId(text: string): string | undefined {
  const match = CLIENT_ID.exec(text)
  return match?.[1] ?? match?.[2]
}

function readListener(text: string): NodeLine['listener'] {
  const match = SERVER_PREFIX.exec(text)
  if (!match) return 'client'
  const connectsToController = match[1] !== undefined
  return connectsToController ? 'controller' : 'broker'
}
