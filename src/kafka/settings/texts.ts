// For each setting: a one-line help text, its source in Kafka, and what the model leaves out.

import type { SettingKey } from './form.ts'
import type { Component } from './types.ts'

type SettingText = {
  readonly help: string
  readonly source: string
  readonly leavesOut?: string
}

/** The type ensures that every setting has a text. */
const texts: { readonly [key in SettingKey]: SettingText } = {
  'socket.connection.setup.timeout.ms': {
    help: 'How long the client waits for a connection attempt before it closes the socket and tries another broker.',
    source: 'CommonClientConfigs; KIP-601',
  },
  'socket.connection.setup.timeout.max.ms': {
    help: 'The maximum setup timeout. The timeout doubles after each consecutive failure, up to this value.',
    source: 'CommonClientConfigs; KIP-601',
  },
  'connections.setup.timeout.ms': {
    help: 'The fixed timeout of a connection attempt in the KIP-601 draft. It is checked only when the client chooses a node for a metadata request.',
    source: 'KIP-601, first draft (never released)',
  },
  'reconnect.backoff.ms': {
    help: 'The initial wait before the client reconnects to a broker. It is also the poll interval while the client needs metadata and has no connection.',
    source: 'CommonClientConfigs; KIP-144',
  },
  'reconnect.backoff.max.ms': {
    help: 'The maximum reconnect backoff. The backoff doubles after each consecutive failure, up to this value. If only reconnect.backoff.ms is set, both get that value.',
    source: 'CommonClientConfigs; KIP-144',
  },
  'request.timeout.ms': {
    help: 'How long the client waits for a response before it closes the connection. It also limits the duration of each select.',
    source: 'CommonClientConfigs; KIP-19',
  },
  'max.in.flight.requests.per.connection': {
    help: 'The maximum number of requests on one connection that can wait for a response.',
    source: 'ProducerConfig',
  },
  'max.block.ms': {
    help: 'How long send() can block in total, first for metadata and then for space in buffer.memory.',
    source: 'ProducerConfig; KIP-19',
  },
  'metadata.fetch.timeout.ms': {
    help: 'How long send() waits for metadata in 0.8.2 before it fails with a TimeoutException. In 0.9 it is deprecated, but overrides max.block.ms if set.',
    source: 'ProducerConfig; KIP-19',
    leavesOut: 'Values below 1. In 0.8.2, 0 waits forever and a negative value throws immediately (KAFKA-1836).',
  },
  'timeout.ms': {
    help: 'How long a broker waits for its replicas. In 0.9 it is deprecated, but overrides request.timeout.ms if set.',
    source: 'ProducerConfig; KIP-19',
    leavesOut: 'Its effect on the broker.',
  },
  'retry.backoff.ms': {
    help: 'How long the client waits before it retries a failed metadata update or a failed batch.',
    source: 'CommonClientConfigs',
  },
  'retry.backoff.max.ms': {
    help: 'The maximum retry backoff. The backoff doubles after each consecutive failure, up to this value.',
    source: 'CommonClientConfigs; KIP-580',
  },
  'metadata.max.age.ms': {
    help: 'The age at which the client refreshes its metadata, even if no update was requested.',
    source: 'CommonClientConfigs',
  },
  'connections.max.idle.ms': {
    help: 'The client closes a connection that is idle for longer than this. It is simulated only if it is set.',
    source: 'Selector.maybeCloseOldestConnection',
    leavesOut: 'The default. Differences between releases: all follow the rule of Kafka 2.7 and 3.9.',
  },
  'metadata.recovery.strategy': {
    help: 'What the client does when no known broker is available. With rebootstrap, it returns to the bootstrap servers. With none, it does not.',
    source: 'CommonClientConfigs; KIP-899, KIP-1102',
  },
  'metadata.recovery.rebootstrap.trigger.ms': {
    help: 'How long the client tries to get metadata before it returns to the bootstrap servers.',
    source: 'CommonClientConfigs; KIP-1102',
  },
  'client.dns.lookup': {
    help: 'Whether the client tries only the first address of a host name, or each address in turn.',
    source: 'CommonClientConfigs; KIP-302, KIP-602',
    leavesOut: 'Canonical names. resolve_canonical_bootstrap_servers_only behaves like use_all_dns_ips.',
  },
  'delivery.timeout.ms': {
    help: 'The total time that a record can take from its append until it is acknowledged or fails. It includes lingering, queuing, all attempts and backoffs.',
    source: 'ProducerConfig; KIP-91',
  },
  retries: {
    help: 'How many times a failed batch is retried. Since 2.1, the default is practically unlimited, so delivery.timeout.ms ends the retries.',
    source: 'ProducerConfig; KIP-91',
  },
  'linger.ms': {
    help: 'How long a batch that is not full waits for more records before it is sent.',
    source: 'ProducerConfig',
  },
  acks: {
    help: 'Which replicas must have a batch before it is acknowledged: none (0), the leader (1), or all in-sync replicas (all or -1).',
    source: 'ProducerConfig; KIP-679',
    leavesOut: 'Replication, in the Requests lab. With acks=1 and acks=all, the broker has the same response time.',
  },
  'enable.idempotence': {
    help: 'Whether the broker detects duplicate batches by their sequence numbers. A new producer must then get a producer ID first. Idempotence requires retries, acks=all and at most 5 in-flight requests.',
    source: 'ProducerConfig; KIP-98, KIP-679',
    leavesOut: 'A broker that has lost the state of a producer (UNKNOWN_PRODUCER_ID).',
  },
  'buffer.memory': {
    help: 'The total bytes available for incomplete batches. send() blocks if there is not enough space for a new batch.',
    source: 'ProducerConfig; BufferPool',
    leavesOut: 'Compressed and split batches. The setting applies only if records have a size.',
  },
  'batch.size': {
    help: 'The capacity of a batch in bytes. Each batch takes this much of buffer.memory, even if it is not full. A larger record gets its own batch.',
    source: 'ProducerConfig; RecordAccumulator.append',
    leavesOut: 'Any effect in scenarios that set no record size.',
  },
  'block.on.buffer.full': {
    help: 'Whether send() in 0.8.2 waits forever for memory or throws immediately. In 0.9, true removes the limit of max.block.ms.',
    source: 'ProducerConfig; KIP-19',
  },
  'controller.quorum.fetch.timeout.ms': {
    help: 'How long a follower waits for a successful Fetch response before it starts an election (F in formulas). A leader resigns if no majority fetches within 1.5 × F. It sends BeginQuorumEpoch every F/2.',
    source: 'QuorumConfig; KIP-595, KIP-1236',
  },
  'controller.quorum.election.timeout.ms': {
    help: 'How long a voter without a leader waits before it starts an election (E in formulas). Each wait adds a random time of less than E.',
    source: 'QuorumConfig; KIP-595',
  },
  'controller.quorum.election.backoff.max.ms': {
    help: 'The maximum wait of a voter whose leader has resigned (X in formulas). Up to 4.0, it also limits the wait after a lost election.',
    source: 'QuorumConfig; KIP-595',
  },
  'controller.quorum.request.timeout.ms': {
    help: 'How long a node waits for a response before it can send another request to the same node (Q in formulas). If it exceeds the fetch timeout, a lost Fetch is retried too late.',
    source: 'QuorumConfig; RequestManager',
  },
  'controller.quorum.retry.backoff.ms': {
    help: 'How long a node waits after a failed request, such as on a reset connection, before it sends another to the same node (B in formulas).',
    source: 'QuorumConfig; RequestManager',
  },
  'controller.quorum.append.linger.ms': {
    help: 'How long the leader waits for more records before it writes them to its log.',
    source: 'QuorumConfig; BatchAccumulator',
  },
  'request.required.acks': {
    help: 'How many in-sync replicas must have a record before it is acknowledged to a 0.8 producer. Use 0, 1, a higher number, or -1 for all.',
    source: 'SyncProducerConfig; KafkaApis.handleProduceRequest',
  },
  'min.insync.replicas': {
    help: 'How many replicas must be in sync for a write with acks=all. With fewer, the leader rejects the write rather than risk losing it.',
    source: 'LogConfig; KAFKA-1555',
    leavesOut: 'Replication factors other than 3. Kafka does not validate the setting against the replication factor.',
  },
  'unclean.leader.election.enable': {
    help: 'Whether an out-of-sync replica can become the leader when no in-sync replica is available. Writes can then continue, but records can be lost.',
    source: 'LogConfig; KAFKA-1028, KIP-106',
    leavesOut: 'KRaft controllers ignored this setting up to 3.8. The simulator always applies it.',
  },
  'eligible.leader.replicas.version': {
    help: 'A cluster feature. With 1, the controller tracks replicas that have left the ISR but still have all committed records.',
    source: 'KIP-966, KIP-1022',
  },
  'replica.lag.max.messages': {
    help: 'How many messages a follower can lag before the leader removes it from the ISR. Kafka 0.9 removed this setting.',
    source: 'Partition.getOutOfSyncReplicas; KAFKA-1546',
  },
  'replica.lag.time.max.ms': {
    help: 'How long a follower can lag or stop fetching before the leader removes it from the ISR.',
    source: 'Partition.maybeShrinkIsr; KIP-537',
    leavesOut: 'Elapsed time. The step “remove slow follower” represents this check.',
  },
  'default.api.timeout.ms': {
    help: 'The total time that a consumer or admin client call can take, including retries. It applies to calls without their own timeout.',
    source: 'ConsumerConfig, KIP-266; AdminClientConfig, KIP-533',
  },
  'session.timeout.ms': {
    help: 'How long the coordinator waits for a heartbeat. Up to 1.1, request.timeout.ms must be greater.',
    source: 'ConsumerConfig',
    leavesOut: 'Heartbeats, except in the Consumer groups lab.',
  },
  'heartbeat.interval.ms': {
    help: 'How often a group member sends a heartbeat. It must be less than session.timeout.ms. It also limits each network poll of a consumer.',
    source: 'ConsumerConfig; ConsumerNetworkClient',
    leavesOut: 'Heartbeats, except in the Consumer groups lab.',
  },
  'fetch.max.wait.ms': {
    help: 'How long a broker waits for enough data before it responds to a fetch. Up to 1.1, request.timeout.ms must be greater.',
    source: 'ConsumerConfig',
    leavesOut: 'Fetch requests.',
  },
  'max.poll.interval.ms': {
    help: 'The maximum time between 2 calls of poll(). After that, the consumer releases its partitions. It is also how long a rebalance waits for a member.',
    source: 'ConsumerConfig; KIP-62',
  },
  'max.poll.records': {
    help: 'The maximum number of records that 1 call of poll() returns.',
    source: 'ConsumerConfig',
    leavesOut: 'The byte limits of a fetch, which can make a batch smaller.',
  },
  'group.protocol': {
    help: 'With classic, all members join each rebalance. With consumer, the broker assigns the partitions and decides the session timeout and the heartbeat interval.',
    source: 'ConsumerConfig; KIP-848',
    leavesOut: 'Groups that mix both protocols.',
  },
  'partition.assignment.strategy': {
    help: 'With RangeAssignor, a rebalance is eager: all consumers revoke all partitions. With CooperativeStickyAssignor, only the partitions that move stop.',
    source: 'ConsumerConfig; KIP-429',
    leavesOut: 'Other assignors, and lists of assignors. Kafka needs the full class name.',
  },
  'group.instance.id': {
    help: 'Makes a consumer a static member, which can restart within the session timeout without a rebalance. Here, per-consumer means a unique ID for each consumer.',
    source: 'ConsumerConfig; KIP-345',
    leavesOut: 'Consumers that run with the same ID at the same time.',
  },
  'enable.auto.commit': {
    help: 'Whether poll() commits offsets periodically. With false, the simulated application calls commitSync() after each batch.',
    source: 'ConsumerConfig',
  },
  'auto.commit.interval.ms': {
    help: 'How often poll() commits offsets. After a crash, the records since the last commit are processed again.',
    source: 'ConsumerConfig',
  },
  'group.initial.rebalance.delay.ms': {
    help: 'A broker setting. How long the first rebalance of an empty group waits for more consumers.',
    source: 'GroupCoordinatorConfig',
  },
  'group.min.session.timeout.ms': {
    help: 'A broker setting. The shortest session.timeout.ms with which a consumer can join. The simulator applies it if you change it, or turn on the limits under Behavior.',
    source: 'GroupCoordinatorConfig',
  },
  'group.max.session.timeout.ms': {
    help: 'A broker setting. The longest session.timeout.ms with which a consumer can join. The simulator applies it if you change it, or turn on the limits under Behavior.',
    source: 'GroupCoordinatorConfig',
  },
  'group.consumer.session.timeout.ms': {
    help: 'A broker setting. It replaces session.timeout.ms with group.protocol=consumer.',
    source: 'GroupCoordinatorConfig; KIP-848',
  },
  'group.consumer.heartbeat.interval.ms': {
    help: 'A broker setting. It replaces heartbeat.interval.ms with group.protocol=consumer.',
    source: 'GroupCoordinatorConfig; KIP-848',
  },
}

/** Texts for client settings in the consumer group lab. */
const groupTexts: { readonly [key: string]: SettingText } = {
  'session.timeout.ms': {
    help: 'How long the coordinator waits for a heartbeat before it removes a member. Up to 0.10.0, it also limits the time between polls.',
    source: 'ConsumerConfig; KIP-62, KIP-735',
    leavesOut: 'Up to 1.1, request.timeout.ms must be greater.',
  },
  'heartbeat.interval.ms': {
    help: 'How often a member sends a heartbeat. It learns of a rebalance from the response. The interval must be less than session.timeout.ms.',
    source: 'ConsumerConfig',
  },
  'retry.backoff.ms': {
    help: 'How long a consumer waits before it retries a failed join. The heartbeat thread checks the poll timer this often.',
    source: 'ConsumerConfig',
  },
}

/** Texts for producer settings in the replication lab. */
const topicTexts: { readonly [key: string]: SettingText } = {
  acks: {
    help: 'Which replicas must have a record before it is acknowledged: none (0), the leader (1), or all in-sync replicas (all or -1). 0.8.1 and 0.8.2 also accept a number of in-sync replicas.',
    source: 'ProducerConfig; Partition.checkEnoughReplicasReachOffset',
  },
}

/**
 * The texts of a setting, or undefined if the key is unknown. A component's own texts take precedence.
 */
export function settingText(key: string, component?: Component): SettingText | undefined {
  if (component === 'topic' && Object.hasOwn(topicTexts, key)) return topicTexts[key]
  if (component === 'group' && Object.hasOwn(groupTexts, key)) return groupTexts[key]
  return Object.hasOwn(texts, key) ? texts[key as SettingKey] : undefined
}
