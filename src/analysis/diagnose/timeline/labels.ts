// The name and the caption of a lane in the picture of a log.

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { TimedEntry } from '../log/log.ts'
import type { MessageFacts } from '../types.ts'

type LaneFacts = {
  readonly message: MessageFacts
  readonly entries: readonly TimedEntry[]
  readonly count: number
  /** The node that all lines name. */
  readonly node: number | undefined
}

const NO_RESPONSE = /^(?:cancelled-by|handshake|join|worker-join)-timeout$|-(?:request|handshake|join)-timeout$/

/** By the ids of the messages. The first row that fits counts. `NODE` stands for the node, or else for "a broker". */
const names: readonly (readonly [ids: RegExp, name: string])[] = [
  [/^(?:coordinator-)?request-timeout$/, 'Disconnect after a timeout'],
  [/join-timeout$/, 'Timeout in a rebalance'],
  [/handshake-timeout$/, 'Handshake timeout'],
  [NO_RESPONSE, 'Request timeout'],
  [/^expiring$|-record-timeout$/, 'Delivery timeout'],
  [/^expiring-unsent$|batch-expired$/, 'Batch expired'],
  [/not-in-metadata$|^failed-to-update-metadata$|metadata-(?:fetch-)?timeout/, 'Wait for metadata'],
  [/^buffer-exhausted$/, 'Wait for buffer memory'],
  [/^setup-timeout$|-connect-timeout$/, 'Connection timeout'],
  [/^connection-(?:broker|between-brokers)$|-refused$/, 'No connection to NODE'],
  [/^connection-controller$/, 'No connection to a controller'],
  [/^connection-bootstrap$/, 'No bootstrap connection'],
  [/^bootstrap-disconnected$/, 'Bootstrap disconnect'],
  [/^node-disconnected$/, 'Disconnect from NODE'],
  [/^(?:cancelled-by-peer|bootstrap-metadata-closed)$/, 'Request cancelled'],
  [/^handshake-closed$/, 'Handshake cancelled'],
  [/^produce-(?:client|broker)-timeout$|-leader-timeout$/, 'REQUEST_TIMED_OUT'],
  [/^produce-timeout-exception$/, 'Write timed out'],
  [/^produce-(?:network-exception|disconnected)$/, 'NETWORK_EXCEPTION'],
  [/^server-disconnected$|^disconnected-from-node$/, 'Disconnect before a response'],
  [/^not-leader$/, 'NOT_LEADER_OR_FOLLOWER'],
  [/^unknown-topic$/, 'Unknown topic or partition'],
  [/^leader-not-available$/, 'LEADER_NOT_AVAILABLE'],
  [/poll-timeout$/, 'Poll timeout'],
  [/session-timeout$|^coordinator-session$|^member-(?:failed|fenced)$|-member-fenced$/, 'Session timeout'],
  [/^member-late$/, 'Rebalance timeout'],
  [/^coordinator-unavailable$/, 'Coordinator unavailable'],
  [/^commit-time(?:d-)?out$/, 'Commit timeout'],
  [/^(?:committed|position)-timeout$|^offsets-by-times$/, 'Wait for offsets'],
  [/^node-assignment/, 'Wait for a node'],
  [/transaction-(?:call|end)$/, 'Transactional call'],
  [/^zookeeper-no-response$/, 'No response from ZooKeeper'],
  [/^fencing-broker$/, 'Broker session timeout'],
  [/^raft-fetch-timeout$/, 'Quorum fetch timeout'],
  [/^raft-check-quorum$/, 'No fetch from a majority'],
  [/-all-down$/, 'Broker connection failure'],
]

/** A message without a short name has its title. */
export function laneNameOf({ message, node }: LaneFacts): string {
  const [, name = message.title] = names.find(([ids]) => ids.test(message.id)) ?? []
  return name.replace(/\bNODE\b/, node === undefined ? 'a broker' : `node ${node}`)
}

export function captionOf({ message, entries, count, node }: LaneFacts): string {
  const lengths = entries.flatMap(({ length }) => length ?? [])
  // A client can log 1 event in several lines.
  const lines = count > 1 ? formatCount(count, 'line') : undefined
  if (lengths.length === 0) return lines ?? 'once'
  const [least, most] = [Math.min(...lengths), Math.max(...lengths)].map((ms) => formatResultDuration(ms))
  // An entry for several lines has the length of only one.
  const isExact = entries.length === count
  const length = least === most ? least : `${least} to ${most}`
  const [{ records }] = entries
  return [
    isExact ? length : `about ${length}`,
    node !== undefined && NO_RESPONSE.test(message.id) && `no response from node ${node}`,
    // Java reports a batch once for each of its records, so the records of several lines cannot be added.
    lines ?? (records && formatCount(records, 'record fails', 'records fail')),
  ]
    .filter(Boolean)
    .join(', ')
}
