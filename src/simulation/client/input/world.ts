// The compiled world of one variant: the input of client/simulation.ts. Both scenarios and recordings compile to it, so
// inputs that only recordings need never appear in links. All times are in ms of simulated time.

import type { Instant, Ms } from '../../../base/core/time.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { KernelTimers } from '../../../base/kafka/kernel/types.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { TcpMessage } from '../../network/faultKinds.ts'
import type { ClientBehavior, LegacyBehavior } from './behavior.ts'
import type { ConsumerMethod } from './consumerMethods.ts'
import type { ProducerBehavior } from './producerBehavior.ts'

/** The client's settings after Kafka's post-processing. */
export type ClientConfig = {
  readonly reconnectBackoff: Ms
  readonly reconnectBackoffMax: Ms
  readonly setupTimeout: Ms
  readonly setupTimeoutMax: Ms
  readonly requestTimeout: Ms
  /** api.version.request.timeout.ms. If absent, ApiVersions has only the request timeout. */
  readonly apiVersionsTimeout?: Ms
  /** socket.keepalive.enable. If absent, the client always sets SO_KEEPALIVE (Selector.configureSocketChannel). */
  readonly keepalive?: boolean
  readonly retryBackoff: Ms
  readonly retryBackoffMax: Ms
  readonly metadataMaxAge: Ms
  /** connections.max.idle.ms. If absent, idle connections stay open. */
  readonly maxIdle?: Ms
  readonly rebootstraps: boolean
  readonly rebootstrapTrigger: Ms
  readonly maxInFlight: number
  /** client.dns.lookup = default: only the first address of a name is ever used. */
  readonly firstAddressOnly: boolean
}

/** Returns the kernel's timers for the sockets of a client. Without SO_KEEPALIVE, the first probe is never due. */
export function socketTimersOf({ config, kernel }: Pick<ClientWorld, 'config' | 'kernel'>): KernelTimers {
  return config.keepalive === false ? { ...kernel, keepalive: { ...kernel.keepalive, idle: Infinity } } : kernel
}

/** The state of a host from `at` until its next condition. */
export type HostCondition = {
  readonly at: Instant
  /**
   * Whether packets get to the host (`reaches`) and back (`returns`). If false, all packets in that direction are
   * dropped.
   */
  readonly reaches: boolean
  readonly returns: boolean
  /** `ignores`: its accept queue is full. */
  readonly listener: 'accepts' | 'refuses' | 'ignores'
  /**
   * How the host is reported unreachable (ARP or ICMP). Undefined if it is reachable or packets are dropped silently.
   */
  readonly unreachable: Fault['by']
  readonly channel: 'ready' | 'stalls' | 'rejects' | 'mismatches'
  /** The requests that the host responds to. */
  readonly answers: 'all' | NonNullable<Fault['answers']> | 'none'
  /** The process is paused and requests wait until this time. A time in the past means it is not paused. */
  readonly pausedUntil: Instant
  /** The time from sending a SYN until the connection is established or refused: one round trip. */
  readonly connect: Ms
  /** The time from TCP being established until the channel is ready (TLS, SASL). */
  readonly handshake: Ms
  /** The time from when the broker reads a request until it sends the response. */
  readonly service: Ms
  /** The service time for PRODUCE. Defaults to `service`. */
  readonly produce?: Ms
  /** One-way latencies, to the host and back. */
  readonly latencyOut: Ms
  readonly latencyBack: Ms
  /** The throttle time in every response. */
  readonly throttle: Ms
  /** The newest API_VERSIONS version that the broker supports. */
  readonly apiVersionsMax: number
  readonly by: ConditionCauses
}

/** For each part of a condition, the index of the fault that causes it, or -1 if none does. */
export type ConditionCauses = {
  readonly out: number
  readonly back: number
  readonly listener: number
  readonly channel: number
  readonly answers: number
}

/** One host. `boot` and `broker` are the client's two node ids for it. Each id has its own connection. */
export type Host = {
  readonly name: string
  readonly boot: number | undefined
  readonly broker: number | undefined
  /** A consumer's third id, for its connection to the coordinator. */
  readonly coordinator?: number
  readonly addresses: number
  /**
   * One list per address, sorted by `at` and starting at 0. There is a single list if all addresses behave the same.
   */
  readonly conditions: readonly (readonly HostCondition[])[]
  /** The conditions for connection attempts to the address in metadata, if a fault makes it a wrong one. */
  readonly advertised?: Host['conditions'] | undefined
  readonly idleLimits?: readonly IdleLimit[] | undefined
  /** The broker itself closes connections at these limits. */
  readonly ownIdleLimits?: readonly IdleLimit[]
  /** For connection attempts of a client that resolved the host name before `until`. The oldest is first. */
  readonly formerAddresses?: readonly { readonly until: Instant; readonly conditions: Host['conditions'] }[] | undefined
  /** The events that break established connections. */
  readonly resets: readonly Reset[]
  readonly losses: readonly MessageLoss[]
}

/**
 * An event that breaks the connections to a host. `address` is the zero-based address affected, or undefined for all.
 * `since` is when the host lost the connections.
 */
export type Reset = {
  readonly at: Instant
  readonly since: Instant
  readonly fault: number
  readonly address: number | undefined
  /**
   * `told`: the client sees the reset now.
   * `forgotten by the host`: the host responds to the next segment with RST.
   * `forgotten by the path`: all further packets are dropped.
   */
  readonly what: 'told' | 'forgotten by the host' | 'forgotten by the path'
}

/** Between `at` and `until`, a connection ends when it has been idle for `idleFor`. */
export type IdleLimit = Pick<MessageLoss, 'at' | 'until' | 'fault' | 'address'> & { readonly idleFor: Ms }

/** Drops the n-th message of a kind between `at` and `until`. Retransmissions count. */
export type MessageLoss = {
  readonly at: Instant
  readonly until: Instant
  readonly message: TcpMessage
  readonly nth: number
  readonly fault: number
  readonly address: number | undefined
}

/** A fault as recorded in the trace. Its effect comes from the host conditions. */
export type FaultEvent = {
  readonly at: Instant
  readonly until: Instant
  /** Undefined for a fault of a cluster's controller. */
  readonly host: number | undefined
  readonly what: Word
  readonly index: number
}

export type Call =
  | { readonly at: Instant; readonly what: 'ready' | 'disconnect' | 'close'; readonly node: number }
  | { readonly at: Instant; readonly what: 'send'; readonly node: number; readonly timeout: Ms }
  | { readonly at: Instant; readonly what: 'update' }

/** The content of metadata responses from `at` on. */
export type MetadataResponse = {
  readonly at: Instant
  readonly brokers: readonly number[]
  readonly rebootstrapRequired: boolean
}

/** The input of a client run. */
export type ClientInput = {
  readonly world: ClientWorld
  readonly seed: number
  readonly jitter: boolean
}

/** The producer's settings after Kafka's post-processing. */
export type ProducerConfig = {
  readonly acknowledged: boolean
  /** Brokers detect duplicate batches by sequence number (KIP-98). */
  readonly idempotent: boolean
  readonly retries: number
  readonly linger: Ms
  readonly deliveryTimeout: Ms
  /** How long send() waits for metadata: max.block.ms, or metadata.fetch.timeout.ms up to 0.8.2. */
  readonly maxBlock: Ms
}

/** buffer.memory, batch.size, and the bytes that each record takes in its batch. */
export type MemoryConfig = {
  readonly total: number
  readonly batchSize: number
  readonly recordSize: number
  /** The overhead per batch, in bytes. */
  readonly header: number
  /**
   * Whether send() blocks when memory is exhausted: block.on.buffer.full, or always true in releases with max.block.ms.
   */
  readonly blocks: boolean
  /** As in librdkafka: only the bytes of the records count, and a call fails at once if they do not fit. */
  readonly isQueue?: true
}

/**
 * Each partition's leader id (undefined if it has none) and leader epoch from `at` on. `epochs` is empty if responses
 * have no epochs.
 */
export type Leaders = {
  readonly at: Instant
  readonly leaders: readonly (number | undefined)[]
  readonly epochs: readonly number[]
  /** The topic does not exist, so no partition has a leader. */
  readonly isMissing?: true
}

/** PRODUCE requests that reach the broker in [`from`, `to`) fail with this error code. */
export type ProduceError = {
  readonly from: Instant
  readonly to: Instant
  readonly broker: number
  readonly code: number
}

export type ProducerCall =
  // In a reduced run, a send() stands for `size` records.
  | { readonly at: Instant; readonly what: 'send'; readonly partition: number; readonly size?: number }
  | { readonly at: Instant; readonly what: 'flush' }
  | { readonly at: Instant; readonly what: 'partitionsFor' }
  | { readonly at: Instant; readonly what: 'close'; readonly timeout: Ms }

/** A producer of one topic: the application's calls and the brokers' state. Only these calls wake up the Sender. */
export type ProducerWorld = {
  readonly behavior: ProducerBehavior
  readonly config: ProducerConfig
  readonly partitions: number
  /** The maximum number of records in a batch. Infinity means no limit. */
  readonly recordsPerBatch: number
  /**
   * The number of records that fill a batch completely. Defaults to `recordsPerBatch`. Infinity means that some room is
   * always left.
   */
  readonly fullAt?: number
  /** In a reduced run, for how many partitions each one stands. Its batch has room for as many batches. */
  readonly foldedPartitions?: readonly number[]
  /** If absent, records have no size and memory is unlimited. */
  readonly memory?: MemoryConfig | undefined
  /** Sorted by `at`, starting at 0. */
  readonly leaders: readonly Leaders[]
  /** Metadata responses are stale by this much. The first entry of `leaders` also applies before time 0. */
  readonly metadataLag: Ms
  readonly errors: readonly ProduceError[]
  /** The client already has metadata for the topic. */
  readonly topicKnown: boolean
  /** The producer has just been created. If it is idempotent, it has no producer ID yet. */
  readonly isNew?: boolean
  /** A call starts only when the previous one has returned. */
  readonly oneThread?: boolean
  /** The TimeoutException of a wait for metadata has the topic's error as its cause. */
  readonly reportsTopicError?: boolean
  /** Metadata responses include the topic even if it was not requested, as in some recordings. */
  readonly alwaysReportsTopic?: boolean
  /** The nodes that it connects to at the start, as a recorded producer had done. */
  readonly connected?: readonly number[]
  /** Sorted by `at`. The k-th send is record k. */
  readonly calls: readonly ProducerCall[]
  /** When the scenario's last call is due, in ms. `calls` leaves out those after the end of the run. */
  readonly lastCallAt?: number
}

/** A call of a consumer, which does not start before `at`. */
export type PlannedCall = Pick<ApiCall, 'budget' | 'boundBy'> & {
  readonly at: Instant
  readonly what: ConsumerMethod
  /** The id of the input for its timeout, unless it has that of all calls. */
  readonly input?: string
}

/** The calls of a consumer, and the state of its partition and its group. */
export type ConsumerWorld = Pick<ProducerWorld, 'behavior' | 'leaders'> & {
  readonly calls: readonly PlannedCall[]
  readonly coordinator: number
  /** The timeout of poll() also limits its wait for the group and the position (2.0, KIP-266). */
  readonly isPollBounded: boolean
  /** What position() throws for a partition that is not assigned. It changed in 2.0 (KafkaConsumer.position). */
  readonly notAssigned: 'IllegalArgumentException' | 'IllegalStateException'
}

/** The timeouts of a consumer's calls, or of an admin client's call (listTopics) at time 0. */
export type ApiCall = {
  readonly client: 'consumer' | 'admin'
  /** The total timeout, and its origin: a setting or the call's own argument. */
  readonly budget: Ms
  readonly boundBy: 'default.api.timeout.ms' | 'request.timeout.ms' | 'the call' | 'nothing'
  /** The timeout of one attempt. */
  readonly requestTimeout: Ms
  /** The admin client's retry limit. Infinity for a consumer, which retries until the call times out. */
  readonly retries: number
  readonly retryBackoffGrows: boolean
  /**
   * Consumer: the maximum poll duration, whether it comes from heartbeat.interval.ms, and whether the poll delay of a
   * node that is not ready shortens it.
   */
  readonly longestPoll: Ms
  readonly byHeartbeat: boolean
  readonly waitsForNode: boolean
  /** Consumer: an unsent request fails when it is older than this. If 0, it fails when its poll ends (0.9). */
  readonly unsentTimeout: Ms
  /** Admin client: how long a node may take to become ready. FOREVER means no limit. */
  readonly readyTimeout: Ms
  /** Absent for an admin client. */
  readonly consumer?: ConsumerWorld
}

/** When a response arrives, given the write of its request and the previous response on the connection. */
export type ScriptedBroker = (writtenAt: Instant, service: Ms, previousAt: Instant) => Instant

export type ClientWorld = {
  /** The trace leaves out the time after a caller without a leader has its metadata and its producer ID. */
  readonly endsEarly?: boolean
  /**
   * Each poll draws some backoffs again, which takes much time. `passed` skips that once even the longest one has
   * passed. `certain` also skips it until the shortest one has.
   */
  readonly skippedDraws?: 'passed' | 'certain' | undefined
  readonly until: Instant
  readonly behavior: ClientBehavior | LegacyBehavior
  readonly config: ClientConfig
  readonly selectOvershoot: Ms
  /** The client asks each broker for its API versions before READY. */
  readonly asksApiVersions: boolean
  readonly hosts: readonly Host[]
  readonly kernel: KernelTimers
  /** How long the JVM keeps the address of a host name. If absent, it has no cache. */
  readonly dnsTtl?: Ms
  /**
   * The broker of a recording on a scripted network. Only a replay has one. The outcome of an attempt or request is
   * then fixed when it is sent, and every network event ends a select, even for a closed socket. If absent, packets in
   * transit are subject to the conditions at their arrival.
   */
  readonly scripted?: ScriptedBroker
  readonly faults: readonly FaultEvent[]
  readonly metadata: {
    readonly known: 'bootstrap' | 'brokers'
    /** The brokers that the client knows from an earlier response. Undefined means all. */
    readonly knownBrokers: readonly number[] | undefined
    /** `due`: as the release starts. `new topic`: send() has just added its topic. `fresh`: no update is needed. */
    readonly start: 'due' | 'fresh' | 'new topic'
    /** The age of `fresh` metadata at the start, in ms. Defaults to 0. */
    readonly age?: number
    /** The client's initial node list. If undefined, the client shuffles the nodes. */
    readonly order: readonly number[] | undefined
    /** The nodes that the random scan finds for the first connection attempts. After those, the seed decides. */
    readonly firstNodes?: readonly number[]
    /** Sorted by `at`. If empty, every response lists all brokers. */
    readonly answers: readonly MetadataResponse[]
    /**
     * `each`: retry backoffs are drawn on every computation, as in Kafka. `once`: they are cached, per (last refresh,
     * attempts) for metadata and until the next retry for batches.
     */
    readonly draws: 'each' | 'once'
  }
  readonly caller: {
    readonly pollTimeout: Ms
    readonly leader: number | undefined
    /** How long the send() at time 0 waits for metadata. Undefined if there is no such call. */
    readonly maxBlock: Ms | undefined
    /** The setting that `maxBlock` comes from. Defaults to max.block.ms. In librdkafka, only the record waits. */
    readonly boundBy?: 'metadata.fetch.timeout.ms' | 'delivery.timeout.ms'
    /** Present if that send() is the first of an idempotent producer, which has no producer ID yet. */
    readonly newProducer?: ProducerBehavior
  }
  readonly calls: readonly Call[]
  readonly producer?: ProducerWorld
  readonly apiCall?: ApiCall
  /** Present if a lab simulates the brokers and their controller. `nodes` names its other subjects. */
  readonly cluster?: { readonly lab: string; readonly nodes?: readonly string[] }
  readonly eventLimit: number
}
