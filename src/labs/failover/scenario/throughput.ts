// Calculates whether the connections of a cluster can carry its records. The simulation does not know this limit,
// because a message takes no time to transfer there.
//
// A TCP connection carries one window in each round trip, and Kafka sets fixed socket buffers, which limit that window
// (Selector.configureSocketChannel, BrokerBlockingSender). For example, a follower's buffer of 64 KiB gives a window of
// about 99 kB. With a round trip of 80 ms, that is 1.2 MB/s, however fast the link is.

import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { formatDecimal, toSignificant } from '../../../base/core/text/number.ts'
import type { ClientRole } from '../../../base/kafka/clients.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { SocketBuffer } from '../../../base/kafka/settings/socketBuffers.ts'
import { FETCHERS_KEY, SOCKET_BUFFERS } from '../../../base/kafka/settings/socketBuffers.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { openLimitOf, openOf } from '../../../base/scenario/edit/openSettings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { longestLatencyOf } from '../../../simulation/network/zones.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { failoverOf } from './types.ts'

/** Linux doubles the size that an application sets, and keeps about a quarter of that for its own bookkeeping. */
const WINDOW_PER_BUFFER_BYTE = 1.5
/** With a size of -1, Linux grows a buffer by itself, by default up to this many bytes (tcp_wmem). */
const AUTOMATIC_WINDOW = 4 * 1024 * 1024
/** The simulation has no shorter latency than this, so it stands for any network within one site. */
const LOCAL_LATENCY_MS = 1

/** One kind of connection. `buffers` has the buffer at each of its ends that has a fixed size. */
type ConnectionKind = {
  readonly name: string
  readonly bytesPerSecond: number
  readonly buffers: readonly SocketBuffer[]
}

/** `key` is the smallest buffer that would have to grow. */
export type ThroughputLimit = { readonly key: SocketBuffer; readonly text: string }

/** Returns a limit for each kind of connection that cannot carry its records. It needs the size of a record. */
export function findThroughputLimits(scenario: Scenario, variant: number): ThroughputLimit[] {
  const latencyMs = longestLatencyOf(zoneNetworkOf(worldOf(scenario, variant)))
  if (latencyMs <= LOCAL_LATENCY_MS) return []
  const roundTripMs = 2 * latencyMs

  return listConnectionKinds(scenario, variant).flatMap(({ name, bytesPerSecond, buffers }) => {
    const neededWindow = (bytesPerSecond * roundTripMs) / 1000
    const smallBuffers = buffers
      .filter((key) => windowOf(scenario, key) < neededWindow)
      .sort((a, b) => windowOf(scenario, a) - windowOf(scenario, b))
    const [key] = smallBuffers
    if (!key) return []
    const carried = formatSpeed((1000 * windowOf(scenario, key)) / roundTripMs)
    const text = `${name} needs ${formatSpeed(bytesPerSecond)}, but carries only about ${carried} with a round trip of ${formatMillis(roundTripMs)}. The simulation leaves this limit out, so real Kafka would fall behind. Raise ${formatList(smallBuffers)} to at least ${findBufferFor(neededWindow)}.`
    return [{ key, text }]
  })
}

/** Spreads the records evenly over the connections, so the busiest real connection needs at least as much. */
function listConnectionKinds(scenario: Scenario, variant: number): ConnectionKind[] {
  const workload = failoverOf(scenario)
  const { partitions, replicas, producers, consumers, placement, recordSize } = workload
  const brokers = scenario.world.nodes.length
  const total = recordRateOf(workload) * recordSize
  const leaders = Math.min(brokers, partitions)

  const followers = replicas - 1
  const followersPerLeader = placement === 'in order' ? followers : brokers - 1
  const fetchers = openLimitOf(scenario, FETCHERS_KEY) ?? 1
  const followerConnections = Math.min(leaders * followersPerLeader * fetchers, partitions * followers)
  // librdkafka leaves the size of its buffers to the kernel.
  const clientBuffer = (role: ClientRole, key: SocketBuffer): SocketBuffer[] =>
    usesLibrdkafka(scenario.variants[variant], role) ? [] : [key]

  const kinds: ConnectionKind[] = []
  if (followers > 0)
    kinds.push({
      name: 'A follower’s connection to a leader',
      bytesPerSecond: (total * followers) / followerConnections,
      buffers: ['replica.socket.receive.buffer.bytes', 'socket.send.buffer.bytes'],
    })
  kinds.push({
    name: 'A producer’s connection to a leader',
    bytesPerSecond: total / (producers * leaders),
    buffers: ['socket.receive.buffer.bytes', ...clientBuffer('producer', 'send.buffer.bytes')],
  })
  if (consumers > 0)
    kinds.push({
      name: 'A consumer’s connection to a leader',
      bytesPerSecond: total / Math.min(partitions, consumers * leaders),
      buffers: ['socket.send.buffer.bytes', ...clientBuffer('consumers', 'receive.buffer.bytes')],
    })
  return kinds
}

/** Returns the window in bytes. A buffer that the scenario names without a size is left to the kernel. */
function windowOf(scenario: Scenario, key: SocketBuffer): number {
  const size = openLimitOf(scenario, key)
  const isAutomatic = size === undefined && openOf(scenario).some((open) => open.key === key)
  return isAutomatic ? AUTOMATIC_WINDOW : WINDOW_PER_BUFFER_BYTE * (size ?? SOCKET_BUFFERS[key])
}

const formatSpeed = (bytesPerSecond: number): string => `${formatDecimal(toSignificant(bytesPerSecond / 1e6, 2))} MB/s`

/** Returns the smallest power of two that gives this window, in bytes. */
function findBufferFor(window: number): number {
  let size = 1
  while (WINDOW_PER_BUFFER_BYTE * size < window) size *= 2
  return size
}
