// Models      node selection for requests that can go to any node.
// Kafka       clients/NetworkClient.leastLoadedNode (since 2.3: ready, preparing, connectable); LeastLoadedNode (3.8).
// Leaves out  nothing.
//
// Any broker can answer a request for metadata, so the client has to choose one. It scans its list of nodes from a
// random offset, and wraps around. For example, with the list [1, 2, 3] and the offset 1, it visits 2, 3 and 1. What it
// looks for differs between releases, and the switch `nodeChoice` names each way.

import type { Instant } from '../../base/core/time.ts'
import { type Connection, canConnect, isDisconnected, isReady } from './connection.ts'
import type { ClientBehavior } from './input/behavior.ts'

/** The client state that node selection reads. */
export type NodeSelectionContext = {
  readonly behavior: ClientBehavior
  readonly network: { isChannelReady(node: number): boolean }
  readonly updater: { isUpdateDue(now: Instant): boolean }
  connection(node: number): Connection
  /** Whether a request can be sent to the node now (canSendRequest). */
  sendable(node: number): boolean
  inFlightTo(node: number): number
}

/**
 * `node` is undefined if no node can take a request or be connected. `connectionReady` means that a visited node is
 * READY, even if it is at its in-flight limit (3.8).
 */
export type NodeSelection = { node: number | undefined; connectionReady: boolean }

/** Chooses one of `nodes`, which are ids. The scan starts at the index `offset`. */
export function leastLoadedNode(
  client: NodeSelectionContext,
  nodes: readonly number[],
  offset: number,
  now: Instant,
): NodeSelection {
  const { nodeChoice } = client.behavior
  // These are the two ways of the releases up to 2.2.
  const comparesOnlyLoad = nodeChoice === 'fewest in flight' || nodeChoice === 'idle, or fewest in flight'
  if (comparesOnlyLoad) return chooseByLoad(client, nodes, offset, now)
  return chooseByState(client, nodes, offset, now)
}

/**
 * Chooses as the client does since 2.3. In order of preference:
 * 1. The first ready node without a request in flight.
 * 2. The ready node with the fewest requests in flight. On a tie, the first one wins.
 * 3. The last node that is preparing its connection.
 * 4. The node with the lowest rank of those that the client can connect to.
 */
function chooseByState(
  client: NodeSelectionContext,
  nodes: readonly number[],
  offset: number,
  now: Instant,
): NodeSelection {
  const { nodeChoice } = client.behavior
  // Of connectable nodes with equal rank, the last one wins up to 2.6 and in the draft of KIP-601, and else the first.
  const lastWinsTies = nodeChoice === 'last visited' || nodeChoice === 'fewest failures'
  let readyNode: number | undefined
  let fewestInFlight = Infinity
  let preparingNode: number | undefined
  let connectableNode: number | undefined
  let lowestRank = Infinity
  let connectionReady = false

  for (let step = 0; step < nodes.length; step++) {
    const node = nodes[(offset + step) % nodes.length]
    const connection = client.connection(node)
    if (isReady(connection, now) && client.network.isChannelReady(node)) connectionReady = true
    const inFlight = client.inFlightTo(node)

    if (client.sendable(node)) {
      if (inFlight === 0) return { node, connectionReady: true }
      if (inFlight < fewestInFlight) {
        readyNode = node
        fewestInFlight = inFlight
      }
    } else if (connection.state === 'CONNECTING' || connection.state === 'CHECKING_API_VERSIONS') {
      preparingNode = node
    } else if (canConnect(connection, now)) {
      const rank = rankConnectableNode(nodeChoice, connection)
      const winsTie = rank === lowestRank && lastWinsTies
      if (connectableNode === undefined || rank < lowestRank || winsTie) {
        connectableNode = node
        lowestRank = rank
      }
    }
  }
  return { node: readyNode ?? preparingNode ?? connectableNode, connectionReady }
}

/** Returns the rank of a node that the client could connect to. The lowest rank wins. */
function rankConnectableNode(nodeChoice: ClientBehavior['nodeChoice'], connection: Connection): number {
  // Up to 2.6, all nodes are equal.
  if (nodeChoice === 'last visited') return 0
  // Since 2.7 (KIP-601), the node that was tried longest ago wins.
  if (nodeChoice === 'oldest attempt') return connection.attemptAt
  // The draft of KIP-601 counted failures instead.
  return connection.failedAttempts
}

/**
 * Chooses as the client does up to 2.2: the first ready node without a request in flight, or else the first node with
 * the fewest requests in flight, whether it is connected or not.
 */
function chooseByLoad(
  client: NodeSelectionContext,
  nodes: readonly number[],
  offset: number,
  now: Instant,
): NodeSelection {
  let bestNode: number | undefined
  let fewestInFlight = Infinity
  let connectionReady = false

  for (let step = 0; step < nodes.length; step++) {
    const node = nodes[(offset + step) % nodes.length]
    const connection = client.connection(node)
    if (isReady(connection, now) && client.network.isChannelReady(node)) connectionReady = true
    const inFlight = client.inFlightTo(node)

    if (inFlight === 0 && countsAsReady(client, connection, now)) return { node, connectionReady }
    const isBackingOff = !canConnect(connection, now) && isDisconnected(connection)
    if (!isBackingOff && inFlight < fewestInFlight) {
      bestNode = node
      fewestInFlight = inFlight
    }
  }
  return { node: bestNode, connectionReady }
}

/**
 * Returns whether a node without requests in flight ends the scan. Before 0.11, its state only has to be READY. From
 * 0.11 to 2.2, it must be able to take a request, and no node counts while a metadata update is due.
 */
function countsAsReady(client: NodeSelectionContext, connection: Connection, now: Instant): boolean {
  if (client.behavior.nodeChoice === 'idle, or fewest in flight') return connection.state === 'READY'
  return client.sendable(connection.node) && !client.updater.isUpdateDue(now)
}
