// The settings of a client’s connections and of a producer’s records.

import { MINUTE, type Settings } from './setting.ts'

export const clientSettings: Settings = {
  'socket.connection.setup.timeout.ms': {
    label: 'Setup timeout',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 2 * MINUTE],
    help: 'How long the client waits for a connection attempt before it closes the socket and tries another broker.',
    source: 'CommonClientConfigs; KIP-601',
    modeled:
      'Each poll closes every connection attempt that is strictly older than its timeout. The timeout doubles with each consecutive failure for a node, ±20% with jitter. Up to 2.8, it covers only TCP. Since 3.1, it also covers TLS and SASL.',
  },
  'socket.connection.setup.timeout.max.ms': {
    label: 'Max setup timeout',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'The maximum setup timeout. The timeout doubles after each consecutive failure, up to this value.',
    source: 'CommonClientConfigs; KIP-601',
    modeled:
      'The limit of the doubling. Up to 3.6, jitter is applied after the limit and can exceed it by 20%. Since 3.7, the limit is never exceeded.',
  },
  'connections.setup.timeout.ms': {
    label: 'Draft setup timeout',
    labs: { client: 'main', requests: 'advanced' },
    unit: 'ms',
    slider: [100, 2 * MINUTE],
    help: 'The fixed timeout of a connection attempt in the KIP-601 draft. It is checked only when the client chooses a node for a metadata request.',
    source: 'KIP-601, first draft (never released)',
    modeled:
      'Every attempt has the same timeout. Only leastLoadedNode checks it, so it has no effect while the client needs no metadata.',
  },
  'reconnect.backoff.ms': {
    label: 'Reconnect backoff',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'The initial wait before the client reconnects to a broker. It is also the poll interval while the client needs metadata and has no connection.',
    source: 'CommonClientConfigs; KIP-144',
    modeled:
      'The client waits this long before it reconnects to a node. The wait doubles with each consecutive failure, ±20% with jitter. It is constant in 0.8.2 and 0.9. The configured value also limits a poll when no node is available for a metadata request.',
  },
  'reconnect.backoff.max.ms': {
    label: 'Max reconnect backoff',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, MINUTE],
    help: 'The maximum reconnect backoff. The backoff doubles after each consecutive failure, up to this value. If only reconnect.backoff.ms is set, both get that value.',
    source: 'CommonClientConfigs; KIP-144',
    modeled: 'The limit of the doubling. If only reconnect.backoff.ms is set, both get that value, as in Kafka.',
  },
  'request.timeout.ms': {
    label: 'Request timeout',
    labs: { client: 'main', requests: 'main', failover: 'main' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'How long the client waits for a response before it closes the connection. It also limits the duration of each select.',
    source: 'CommonClientConfigs; KIP-19',
    modeled:
      'Each poll closes every connection with an in-flight request that is strictly older than this. That applies to metadata, API versions, produce and application requests. It also limits each select. Up to 2.0, batches that wait longer than this expire.',
  },
  'max.in.flight.requests.per.connection': {
    // More than 5 disables idempotence.
    weakens: (_, to) => Number(to) > 5,
    label: 'Max in-flight requests',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'requests',
    slider: [1, 20],
    help: 'The maximum number of requests on one connection that can wait for a response.',
    source: 'ProducerConfig',
    modeled:
      'The client sends nothing to a node with this many in-flight requests, not even a metadata request. The broker still serves them one at a time.',
  },
  'max.block.ms': {
    label: 'Max block time',
    labs: { client: 'main', requests: 'main', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'How long send() can block in total, first for metadata and then for space in buffer.memory.',
    source: 'ProducerConfig; KIP-19',
    modeled:
      'send() and partitionsFor() wait this long for metadata, then fail with a TimeoutException. The remaining time limits the wait for memory. The client keeps running.',
  },
  'metadata.fetch.timeout.ms': {
    label: 'Metadata timeout',
    labs: { client: 'main', requests: 'main' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'How long send() waits for metadata in 0.8.2 before it fails with a TimeoutException. In 0.9 it is deprecated, but overrides max.block.ms if set.',
    source: 'ProducerConfig; KIP-19',
    leavesOut: 'Values below 1. In 0.8.2, 0 waits forever and a negative value throws immediately (KAFKA-1836).',
    modeled: 'It limits how long send() blocks in 0.8.2. In 0.9, it does so only if it is set.',
  },
  'timeout.ms': {
    label: 'Replication timeout',
    labs: { client: 'advanced', requests: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'How long a broker waits for its replicas. In 0.9 it is deprecated, but overrides request.timeout.ms if set.',
    source: 'ProducerConfig; KIP-19',
    leavesOut: 'Its effect on the broker.',
    modeled: 'In 0.9, it overrides request.timeout.ms if it is set.',
  },
  'retry.backoff.ms': {
    label: 'Retry backoff',
    labs: { client: 'main', requests: 'main', failover: 'main', groups: 'advanced' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'How long the client waits before it retries a failed metadata update or a failed batch.',
    source: 'CommonClientConfigs',
    modeled:
      'The client waits this long after any metadata update, and before it retries a batch. Since 3.7, the wait doubles with each failure and with each response that has no new metadata, ±20% with jitter.',
    textsIn: {
      group: {
        help: 'How long a consumer waits before it retries a failed join. The heartbeat thread checks the poll timer this often.',
        source: 'ConsumerConfig',
      },
    },
  },
  'retry.backoff.max.ms': {
    label: 'Max retry backoff',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, MINUTE],
    help: 'The maximum retry backoff. The backoff doubles after each consecutive failure, up to this value.',
    source: 'CommonClientConfigs; KIP-580',
    modeled: 'The limit of the doubling, since 3.7. No retry backoff exceeds it.',
  },
  'metadata.max.age.ms': {
    label: 'Max metadata age',
    labs: { client: 'main', requests: 'advanced', failover: 'main' },
    unit: 'ms',
    slider: [1000, 10 * MINUTE],
    help: 'The age at which the client refreshes its metadata, even if no update was requested.',
    source: 'CommonClientConfigs',
    modeled: 'A metadata update is due this long after the last successful one.',
  },
  'connections.max.idle.ms': {
    label: 'Idle timeout',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [1000, 10 * MINUTE],
    help: 'The client closes a connection that is idle for longer than this.',
    source: 'Selector.maybeCloseOldestConnection',
    leavesOut: 'Differences between releases: all follow the rule of Kafka 2.7 and 3.9.',
    modeled:
      'Each poll closes the least recently active connection if that has been idle for strictly longer than this. It does not shorten a poll. A negative value disables it.',
  },
  'metadata.recovery.strategy': {
    label: 'Recovery strategy',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'word',
    help: 'What the client does when no known broker is available. With rebootstrap, it returns to the bootstrap servers. With none, it does not.',
    source: 'CommonClientConfigs; KIP-899, KIP-1102',
    modeled:
      'With rebootstrap, the client discards its known brokers when leastLoadedNode finds no node. It then starts again from the bootstrap servers.',
  },
  'metadata.recovery.rebootstrap.trigger.ms': {
    label: 'Rebootstrap after',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, 10 * MINUTE],
    help: 'How long the client tries to get metadata before it returns to the bootstrap servers.',
    source: 'CommonClientConfigs; KIP-1102',
    modeled:
      'The client rebootstraps when a metadata update is overdue by this long, regardless of the state of the nodes. It closes the connections to its known brokers.',
  },
  'client.dns.lookup': {
    label: 'DNS lookup',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'word',
    help: 'Whether the client tries only the first address of a host name, or each address in turn.',
    source: 'CommonClientConfigs; KIP-302, KIP-602',
    leavesOut: 'Canonical names. resolve_canonical_bootstrap_servers_only behaves like use_all_dns_ips.',
    modeled:
      'With default, the client tries only the first address. Otherwise, each attempt uses the next address. After the last address, the name is resolved again.',
  },
  'delivery.timeout.ms': {
    label: 'Delivery timeout',
    labs: { requests: 'main', failover: 'main' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'The total time that a record can take from its append until it is acknowledged or fails. It includes lingering, queuing, all attempts and backoffs.',
    source: 'ProducerConfig; KIP-91',
    modeled:
      'Each Sender iteration fails the batches that are at least this old: first those in the accumulator, then those in flight. The poll ends no later than the next deadline. An expired batch is not retried.',
  },
  retries: {
    weakens: (from, to) => Number(to) < Number(from),
    label: 'Retries',
    labs: { requests: 'main', failover: 'main' },
    unit: 'retries',
    slider: [0, 20],
    help: 'How many times a failed batch is retried. Since 2.1, the default is practically unlimited, so delivery.timeout.ms ends the retries.',
    source: 'ProducerConfig; KIP-91',
    modeled:
      'A batch that fails with a retriable error returns to the front of its partition’s queue, at most this many times.',
  },
  'linger.ms': {
    label: 'Linger time',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'How long a batch that is not full waits for more records before it is sent.',
    source: 'ProducerConfig',
    modeled:
      'A batch is sent when it has waited this long, is full, or has another batch behind it. After flush() or close(), it is sent immediately. Up to 2.0, this time is added to the batch’s expiry time.',
  },
  acks: {
    weakens: (_, to) => to !== 'all',
    label: 'acks',
    labs: { requests: 'main', failover: 'main', replication: 'main' },
    unit: 'word',
    help: 'Which replicas must have a batch before it is acknowledged: none (0), the leader (1), or all in-sync replicas (all or -1).',
    source: 'ProducerConfig; KIP-679',
    leavesOut: 'Replication, in the Requests lab. With acks=1 and acks=all, the broker has the same response time.',
    modeled: 'With acks=0, a request completes when it is written. Otherwise, it completes when the response arrives.',
    textsIn: {
      topic: {
        help: 'Which replicas must have a record before it is acknowledged: none (0), the leader (1), or all in-sync replicas (all or -1). 0.8.1 and 0.8.2 also accept a number of in-sync replicas.',
        source: 'ProducerConfig; Partition.checkEnoughReplicasReachOffset',
      },
    },
  },
  'enable.idempotence': {
    weakens: (_, to) => to === 'false',
    label: 'Idempotence',
    labs: { client: 'main', requests: 'main', failover: 'main' },
    unit: 'word',
    help: 'Whether the broker detects duplicate batches by their sequence numbers. A new producer must then get a producer ID first. Idempotence requires retries, acks=all and at most 5 in-flight requests.',
    source: 'ProducerConfig; KIP-98, KIP-679',
    leavesOut: 'A broker that has lost the state of a producer (UNKNOWN_PRODUCER_ID).',
    modeled:
      'It is validated together with retries, acks and max.in.flight.requests.per.connection. Kafka rejects a conflict, adjusts those settings, or disables idempotence. With idempotence, a broker detects duplicate batches, and a partition retries 1 batch at a time, in order. A new producer waits for its producer ID. Kafka 3.0.0 and 3.1.0 declare the default true, but run without idempotence unless it is set.',
  },
}
