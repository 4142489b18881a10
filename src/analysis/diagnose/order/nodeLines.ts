// What a line says about a connection to one node, in the words of each client.

import { brokerIdOf } from '../java/nodeIds.ts'
import type { ConnectFailure } from '../logEvents.ts'

export type NodeLine = {
  /** `discovered` names a coordinator, and `joined` shows that the latest one has responded. */
  readonly event: 'reached' | 'discovered' | 'joined' | ConnectFailure
  /** The broker's ID, also for the separate connection to a coordinator. */
  readonly node: number | undefined
  /** `host:port`, as the metadata has it. */
  readonly address: string | undefined
  readonly clientId: string | undefined
  /** Servers use other listeners than clients do. */
  readonly listener: 'client' | 'broker' | 'controller'
}

/** The lines that show a connection, and are neither a known message nor in `causeLines` for another reason. */
export const CONNECTED_KEYWORDS =
  'Completed connection to node|Recorded API versions for node|Connection complete.|Connected to broker at|connection opened to broker|Response Fetch(key|Response Produce(key|Response Heartbeat(key'

// A proxy without a broker accepts a connection too, so an ApiVersions request without a response does not count.
const REACHED = new RegExp(
  [
    CONNECTED_KEYWORDS.replace(/[.(]/g, '\\$&'),
    /in-flight (?!API_VERSIONS|SASL)[A-Z_]+ request|Cancelled \w+ request with|Disconnected from node \+?\d/.source,
    /\(sessionId=\d|Node \d+ sent an? |is throttled for|Resetting offset for partition/.source,
    /ms in state UP|(?:Produce|Fetch|Heartbeat|OffsetCommit)Request in flight|<connected>/.source,
    /Request (?:Produce|Fetch|Heartbeat)\(key/.source,
  ].join('|'),
)

/** A client tries the next address of the name after such a failure. */
const OF_IPV6 = /ipv6#|IPv6 \(|(?<![\w:])::1\b/
const BOOTSTRAP = /\/bootstrap: |node_id=bootstrap|seed[_ ](?:\d|broker)|\(unregistered\)|(?:[Nn]ode|id:|broker) -\d/
const NODE =
  /(?:\b[Nn]ode |\(id: |node_id=(?:coordinator-)?|with id |as #|\bbroker(?:[/=]|"?: ?"?))(\+?\d+)(?![\w.:-]\w)|(?::\d+|GroupCoordinator)\/(\d+): /
const ADDRESS =
  /\(([\w.-]+)\/[^\s/]+(:\d+)\)|(?:host=|broker at |to broker |to node |coordinator |Optional\[|"broker": ?"|addr[=:] ?"?|\]: )([\w.-]+)(:\d{2,5})\b/
const CLIENT_ID = /clientId=([^\],]*)|\|([^|\s]+#(?:producer|consumer)-\d+)\|/
const SERVER = /\[(?:(RaftManager|\w+ToControllerChannelManager)|ReplicaFetcher|Controller|TransactionCoordinator)\b/

function eventIn(text: string, failure: ConnectFailure | undefined): NodeLine['event'] | undefined {
  if (failure) return OF_IPV6.test(text) ? undefined : failure
  if (REACHED.test(text)) return 'reached'
  if (text.includes('Discovered group coordinator')) return 'discovered'
  return text.includes('Successfully joined group') ? 'joined' : undefined
}

/** `failure` is that of the line's first known message. A line about a bootstrap connection gives undefined. */
export function nodeLineOf(text: string, failure: ConnectFailure | undefined): NodeLine | undefined {
  const event = eventIn(text, failure)
  if (!event || BOOTSTRAP.test(text)) return undefined
  const [id, address, client, server] = [NODE.exec(text), ADDRESS.exec(text), CLIENT_ID.exec(text), SERVER.exec(text)]
  return {
    event,
    node: id ? brokerIdOf(id[1] ?? id[2]) : undefined,
    address: address ? (address[1] ?? address[3]) + (address[2] ?? address[4]) : undefined,
    clientId: client?.[1] ?? client?.[2],
    listener: !server ? 'client' : server[1] ? 'controller' : 'broker',
  }
}
