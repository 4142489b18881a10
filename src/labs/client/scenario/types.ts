// What only scenarios about a client have: its applications, its faults, its behavior switches.

import type { Fault } from '../../../scenario/faults.ts'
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

declare module '../../../scenario/faults.ts' {
  interface FaultKinds {
    readonly client: ClientFaultKind
  }
  interface LosableMessages {
    readonly client: TcpMessage
  }
}

/** What can go wrong with a client's broker. */
export const clientFaultKinds = [
  'black hole',
  'unreachable',
  'backlog full',
  'refuse',
  'stop',
  'pause',
  'mute',
  'stall',
  'cut link',
  'slow link',
  'lose message',
  'forget connections',
  'take over',
  'no leader',
  'answer error',
] as const
export type ClientFaultKind = (typeof clientFaultKinds)[number]

/** What can be lost one by one: TCP sends each of them again. */
export const losableMessages = ['SYN', 'SYN-ACK', 'request', 'answer'] as const
export type TcpMessage = (typeof losableMessages)[number]

/** A fault of a client's broker. */
export type ClientFault = Omit<Fault, 'kind' | 'message'> & {
  readonly kind: ClientFaultKind
  readonly message?: TcpMessage
}

/**
 * What the application does. `send`: it calls send() at 0 and waits for the topic's metadata, at most max.block.ms. `leader`: metadata
 * is fresh and the producer keeps asking for one broker, the leader (index in world.nodes). `busy`: as `send`, while something else
 * has asked for one bootstrap server just before. `refresh`: as `send`, but the client has known its brokers for long.
 */
export type ClientWorkload =
  | { readonly kind: 'send' | 'refresh' }
  | { readonly kind: 'leader' | 'busy'; readonly node: number }
  | ProduceWorkload
  | ApiWorkload

/**
 * The application of a producer of one topic. Partition p is led by node p, counted round and round, until a fault moves it.
 * `topicKnown`: the client knows the topic from an earlier answer; else its first send() waits for metadata. `recordsPerBatch`: so many
 * fill a batch; absent: as many as come while it lingers. `recordSize`: bytes that a record takes in its batch, so that batch.size and
 * buffer.memory count; absent: records take no room. `metadataLag`: answers tell who led so long ago, in ms.
 */
export type ProduceWorkload = {
  readonly kind: 'produce'
  readonly partitions: number
  readonly recordsPerBatch?: number
  readonly recordSize?: number
  readonly topicKnown: boolean
  readonly metadataLag?: number
  readonly calls: readonly ProduceCall[]
}

/**
 * `send`: `count` records (absent: one), the first at `at`, one each `every` ms (absent: all at once), to a partition, or absent: to each in
 * turn. `close`: `timeout` absent: as long as it takes.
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
 * One call of a consumer, partitionsFor(), or of an admin client, listTopics(), at 0. `known`: the client has long known its brokers, else
 * only its bootstrap servers. `timeout`: of the call itself, in ms; absent: what its settings say.
 */
export type ApiWorkload = {
  readonly kind: 'consumer' | 'admin'
  readonly known: boolean
  readonly timeout?: number
}

/** The kinds of application that each of the two labs is about. */
export const connectionWorkloads = ['send', 'refresh', 'leader', 'busy'] as const
export const requestWorkloads = ['produce', 'consumer', 'admin'] as const

const kinds: readonly string[] = [...connectionWorkloads, ...requestWorkloads]

/** True for what an application does with a client. */
export const isClientWorkload = (workload: Workload): workload is ClientWorkload => kinds.includes(workload.kind)

/** True where a workload is about records or calls, and not about connections alone. */
export const isRequestWorkload = ({ kind }: Pick<Workload, 'kind'>): boolean =>
  requestWorkloads.some((each) => each === kind)
