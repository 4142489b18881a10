// What a setting that is not simulated can change in the results of a failover. A test checks that each key of Kafka and
// of librdkafka has a row. The first row that matches counts.

/** The failures in which a setting can matter. `any` includes normal operation. */
export type Occasion =
  | 'any'
  | 'broker fails'
  | 'broker shuts down'
  | 'controller fails'
  | 'zone fails'
  | 'consumer closes'
  | 'consumer hangs'

export type SettingEffect = {
  /**
   * `writes` can also delay the reads. `size` is a limit of upperLimits.ts. `age` is a limit on how long a record may wait,
   * which matters only if a failure can last that long.
   */
  readonly on: 'nothing' | 'size' | 'age' | 'reads' | 'writes'
  readonly when: Occasion
}

/** Keys are separated by white space, and `*` stands for any text. */
const rows: readonly (readonly [on: SettingEffect['on'], when: Occasion, keys: string])[] = [
  [
    'writes',
    'any',
    `compression.type transactional.id transaction.timeout.ms queue.buffering.max.messages batch.num.messages
    quota.*.default client.quota.callback.class max.connection* queued.max.request* buffer.memory.allocation.strategy
    replica.fetch.min.bytes replica.fetch.wait.max.ms producer.id.expiration.ms metadata.max.idle.ms`,
  ],
  [
    'writes',
    'broker fails',
    `partitioner partitioner.* partitioner_cb *.replication.throttled.* replica.socket.timeout.ms
    default.replication.factor replication.factor inter.broker.protocol.version eligible.leader.replicas.enable
    unclean.leader.election.interval.ms controller.socket.timeout.ms zookeeper.metadata.migration.enable
    server.max.startup.time.ms enable.gapless.guarantee socket.max.fails enable.sparse.connections
    api.version.request.timeout.ms metadata.request.timeout.ms topic.metadata.refresh.fast.* networkaddress.*`,
  ],
  ['writes', 'broker shuts down', 'controlled.shutdown.*'],
  ['writes', 'controller fails', 'controller.quorum.*.ms controller.quorum.voters'],
  [
    'reads',
    'broker fails',
    'client.rack offsets.commit.required.acks fetch.error.backoff.ms coordinator.query.interval.ms',
  ],
  ['reads', 'consumer closes', 'internal.leave.group.on.close'],
  [
    'reads',
    'any',
    `fetch.min.bytes group.max.size group.consumer.max.size group.consumer.assignment.interval.ms
    group.coordinator.append.linger.ms group.remote.assignor enable.auto.offset.store fetch.queue.backoff.ms`,
  ],
  [
    'size',
    'any',
    `max.request.size *message.max.bytes max.message.bytes *fetch.max.bytes max.partition.fetch.bytes
    replica.fetch.response.max.bytes socket.request.max.bytes max.decompressed.message.bytes`,
  ],
  // LogValidator.validateTimestamp rejects a retry that is too old. UnifiedLog.deleteOldSegments ignores the consumers.
  [
    'age',
    'any',
    `*message.timestamp.before.max.ms *message.timestamp.difference.max.ms retention.ms log.retention.ms log.retention.minutes
    retention.bytes log.retention.bytes`,
  ],
  // Names, addresses and security. The clients are connected before a failure.
  [
    'nothing',
    'any',
    `*.id broker.id.* broker.rack *.servers bootstrap.* metadata.broker.list *listener* advertised.* host.name port process.roles
    *ssl* *sasl* security.* https.* password.* delegation.* authorizer.* super.users principal.* allow.* *.policy.*
    connection.failed.* connections.max.reauth.ms zookeeper.* config.* metadata.cluster.* broker.address.* client.*`,
  ],
  // The application and its monitoring. Without transactions, their other settings change nothing.
  [
    'nothing',
    'any',
    `*serializer* interceptor* *metric* auto.include.* telemetry.* auto.offset.reset isolation.level check.crcs
    exclude.internal.topics transaction* add.partitions.* internal.* unstable.* errors.* share.* group.* compression.*
    replica.selector.class`,
  ],
  // Storage, threads and buffers. The speed of a broker is an input of the scenario.
  [
    'nothing',
    'any',
    `log.* *.log.* *retention* *segment* *compaction* cleanup.policy min.cleanable.* flush.* index.* file.* preallocate
    message.timestamp.* message.format.* message.downconversion.* remote.* follower.fetch.* num.* *.threads *.buffer.bytes *purgatory* *quota.window.*
    offset.* offsets.* controller.* producer.id.* replica.high.* socket.listen.*
    max.incremental.* max.request.partition.* delete.* auto.create.* leader.imbalance.per.broker.percentage`,
  ],
  // No release with a failover has these.
  [
    'nothing',
    'any',
    `block.on.buffer.full metadata.fetch.timeout.ms timeout.ms replica.lag.max.messages compressed.topics producer.type
    queue.enqueue.* auto.commit.enable consumer.timeout.ms dual.commit.* rebalance.* refresh.leader.*`,
  ],
  // The callbacks, queues and options of librdkafka.
  [
    'nothing',
    'any',
    `*_cb *_cmp *_conf opaque debug log_level enabled_events builtin.* plugin.* statistics.* test.* api.version.* broker.version.*
    consume.* produce.* delivery.report.* enable.partition.eof enable.random.seed message.copy.*
    queued.* queuing.* queue.buffering.backpressure.* reconnect.backoff.jitter.ms socket.keepalive.* socket.nagle.*
    socket.blocking.* sticky.* topic.blacklist topic.metadata.*`,
  ],
]

const patterns = rows.map(
  ([, , keys]) => new RegExp(`^(${keys.replaceAll('.', '\\.').replaceAll('*', '.*').replace(/\s+/g, '|')})$`),
)

/** Undefined if no row has the key. The rows are not meant for the keys that are simulated. */
export function effectOfSetting(key: string): SettingEffect | undefined {
  const row = rows.find((_, n) => patterns[n].test(key))
  return row && { on: row[0], when: row[1] }
}

/** A failure is assumed to be repaired within this time. */
export const LONG_AGE_MS = 3_600_000

/** A limit on the age of a record in ms. A limit on the size of a partition lasts until that much more is written. */
export const ageLimitOf = (key: string, value: number, bytesPerMs = Infinity): number =>
  key.endsWith('.bytes') ? value / bytesPerMs : value * (key.endsWith('.minutes') ? 60_000 : 1)

export const PROTOCOL_VERSION_KEY = 'inter.broker.protocol.version'
export const ZOOKEEPER_ADDRESSES = 'zookeeper.connect'
export const CONTROLLER_ADDRESSES = 'controller.quorum.bootstrap.servers'

/** Whether a setting suggests a quorum that 1 failure stops. It is no proof, because a name can have several addresses. */
export const suggestsSmallQuorum = (key: string, value: unknown): boolean =>
  (key === ZOOKEEPER_ADDRESSES || key === CONTROLLER_ADDRESSES) && Boolean(value) && String(value).split(',').length < 3
