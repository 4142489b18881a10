// Scenario types specific to clients: workloads, faults and behavior switches.

import type { Workload } from '../../../scenario/scenario.ts'
import type { ClientBehavior, LegacyBehavior } from '../behavior/connections.ts'
import type { ProducerSwitches } from '../behavior/producer.ts'

declare module '../../../scenario/scenario.ts' {
  interface Workloads {
    readonly client: ClientWorkload
  }
  interface Switches
    extends Partial<Omit<ClientBehavior, 'procedure'> & Omit<LegacyBehavior, 'procedure'> & ProducerSwitches> {}
}

/** Messages that can be dropped individually. TCP retransmits each of them. */
export const losableMessages = ['SYN', 'SYN-ACK', 'request', 'answer'] as const
export type TcpMessage = (typeof losableMessages)[number]

/**
 * What the application does.
 * `send`: calls send() at time 0 and waits up to max.block.ms for the topic's metadata. `newProducer` is as in
 * ProduceWorkload.
 * `leader`: metadata is fresh, and the producer needs a connection to the leader (index in world.nodes).
 * `busy`: like `send`, but a connection attempt to one bootstrap server has just started.
 * `refresh`: like `send`, but the client already knows its brokers.
 */
export type ClientWorkload =
  | { readonly kind: 'send'; readonly newProducer?: true }
  | { readonly kind: 'refresh' }
  | { readonly kind: 'leader' | 'busy'; readonly node: number }
  | ProduceWorkload
  | ApiWorkload

/**
 * The workload of a producer of one topic. Leaders are assigned round-robin (partition p to node p) until a fault moves
 * them.
 * `topicKnown`: the client already has the topic's metadata. Otherwise the first send() waits for it.
 * `newProducer`: the producer starts at time 0, so with idempotence it must request a producer ID. If absent, it has
 * been running and has one.
 * `recordsPerBatch`: the number of records that fill a batch. If absent, a batch takes all that arrive while it
 * lingers.
 * `recordSize`: bytes per record, counted against batch.size and buffer.memory. If absent, records have no size.
 * `metadataLag`: how stale the leaders in metadata responses are, in ms.
 * `oneThread`: a call starts only when the previous one has returned. If absent, each call has its own thread.
 */
export type ProduceWorkload = {
  readonly kind: 'produce'
  readonly partitions: number
  readonly recordsPerBatch?: number
  readonly recordSize?: number
  readonly topicKnown: boolean
  readonly metadataLag?: number
  readonly newProducer?: true
  readonly oneThread?: true
  readonly calls: readonly ProduceCall[]
}

/**
 * `send` sends `count` records (default 1), starting at `at` and `every` ms apart (default 0), to `partition` (default
 * round-robin). `close` without a `timeout` waits indefinitely.
 */
export type ProduceCall =
  | {
      readonly at: number
      readonly what: 'send'
      readonly partition?: number
      readonly count?: number
      readonly every?: number
    }
  | { readonly at: number; readonly what: 'flush' }
  | { readonly at: number; readonly what: 'partitionsFor' }
  | { readonly at: number; readonly what: 'close'; readonly timeout?: number }

/**
 * One call at time 0: a consumer's partitionsFor() or an admin client's listTopics(). `known` means that the client
 * already knows its brokers, not only its bootstrap servers. `timeout` is the call's own timeout in ms. If it is
 * absent, the settings apply. A consumer with `calls` makes those instead, and `timeout` is their default.
 */
export type ApiWorkload = {
  readonly kind: 'consumer' | 'admin'
  readonly known: boolean
  readonly timeout?: number
  readonly calls?: readonly ConsumerCall[]
}

/** These methods change only the consumer's own state, so they return immediately. */
const localMethods = ['subscribe', 'assign', 'seek'] as const
export const consumerMethods = [
  'poll',
  'position',
  'committed',
  'commitSync',
  'endOffsets',
  'partitionsFor',
  ...localMethods,
] as const
export type ConsumerMethod = (typeof consumerMethods)[number]

export const isLocalMethod = (what: ConsumerMethod): boolean => localMethods.some((each) => each === what)

/** The timeout of a poll() that has none, in ms. */
export const DEFAULT_POLL_TIMEOUT = 1000

/**
 * One thread makes a consumer's calls in list order. A call is made `count` times (default 1), not before `at` and
 * then `every` ms apart (default 0). Without subscribe(), the consumer has its partition assigned.
 */
export type ConsumerCall = {
  readonly at: number
  readonly what: ConsumerMethod
  readonly timeout?: number
  readonly count?: number
  readonly every?: number
}

/** The workload kinds of each of the two labs. */
export const connectionWorkloads = ['send', 'refresh', 'leader', 'busy'] as const
export const requestWorkloads = ['produce', 'consumer', 'admin'] as const

const kinds: readonly string[] = [...connectionWorkloads, ...requestWorkloads]

export const isClientWorkload = (workload: Workload): workload is ClientWorkload => kinds.includes(workload.kind)

/** Whether a workload involves records or API calls, not only connections. */
export const isRequestWorkload = ({ kind }: Pick<Workload, 'kind'>): boolean =>
  requestWorkloads.some((each) => each === kind)
