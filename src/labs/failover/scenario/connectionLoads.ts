// Counts the partitions on the busiest connection of each kind. The records are spread evenly over the partitions.

import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { BufferKind } from '../../../base/kafka/kernel/socketWindow.ts'
import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { documentedKeyOf, librdkafkaKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { bufferKeys, FETCHERS_KEY } from '../../../base/kafka/settings/socketBuffers.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { assignmentsIn } from './placement.ts'
import { failoverOf } from './types.ts'

/** `name` is how a text calls the buffer. */
export type Buffer = { readonly key: string; readonly name: string; readonly kind: BufferKind }

export type ConnectionLoad = {
  readonly name: string
  /** It carries the records of this many partitions, which can be a fraction. */
  readonly partitions: number
  /** The buffers at its two ends. */
  readonly buffers: readonly Buffer[]
  /** What spreads the records over more connections of this kind. */
  readonly spreadBy: string
}

/** The scenario has one variant. */
export function listConnectionLoads(scenario: Scenario): ConnectionLoad[] {
  const [variant] = scenario.variants
  const { partitions, producers, consumers } = failoverOf(scenario)
  const assignments = assignmentsIn(scenario, 0)
  const fetchers = Number(effectiveSettings(variant, 'cluster')(FETCHERS_KEY))
  // A fetcher has the partitions with the same remainder (AbstractFetcherManager.getFetcherId).
  const ofFetcher = countMostFrequent(
    assignments.flatMap(([leader, ...followers], partition) =>
      followers.map((follower) => `${leader} ${follower} ${partition % fetchers}`),
    ),
  )
  const ofLeader = countMostFrequent(assignments.map(([leader]) => String(leader)))

  const ofBroker = (key: string, kind: BufferKind): Buffer => ({ key, name: key, kind })
  const ofClient = (key: string, kind: BufferKind, role: 'producer' | 'consumers'): Buffer => ({
    key,
    kind,
    name: usesLibrdkafka(variant, role) ? `librdkafka’s ${documentedKeyOf(librdkafkaKeyOf(key))}` : key,
  })
  const loads: ConnectionLoad[] = [
    {
      name: 'A follower’s connection to a leader',
      partitions: ofFetcher,
      buffers: [ofBroker(bufferKeys.followerReceive, 'receive'), ofBroker(bufferKeys.brokerSend, 'send')],
      spreadBy: `more partitions and ${FETCHERS_KEY}`,
    },
    {
      name: 'A producer’s connection to a leader',
      partitions: ofLeader / producers,
      buffers: [ofBroker(bufferKeys.brokerReceive, 'receive'), ofClient(bufferKeys.producerSend, 'send', 'producer')],
      spreadBy: 'more producers',
    },
    {
      name: 'A consumer’s connection to a leader',
      partitions: consumers > 0 ? Math.ceil(ofLeader / Math.min(consumers, partitions)) : 0,
      buffers: [ofBroker(bufferKeys.brokerSend, 'send'), ofClient(bufferKeys.consumerReceive, 'receive', 'consumers')],
      spreadBy: 'more partitions and consumers',
    },
  ]
  return loads.filter((load) => load.partitions > 0)
}

function countMostFrequent(names: readonly string[]): number {
  const counts = new Map<string, number>()
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1)
  return Math.max(0, ...counts.values())
}
