// The names of Kafka's settings that have no recorded definition. Their values and releases are not checked.

import type { ConfigComponent } from './types.ts'

// A name that ends with a dot is a prefix. No prefix covers a recorded setting, so that its typos stay unknown.

const common = `ssl. sasl. security. metrics. metric.reporters auto.include.jmx.reporter config.providers config.providers.`

const client = `${common} client.id client.rack send.buffer.bytes receive.buffer.bytes enable.metrics.push`

const producer = `${client} key.serializer value.serializer key.serializer. value.serializer. serializer.encoding
interceptor.classes partitioner.class partitioner.ignore.keys partitioner.adaptive.partitioning.enable
compression.gzip.level compression.lz4.level compression.zstd.level`

const consumer = `${client} key.deserializer value.deserializer key.deserializer. value.deserializer. deserializer.encoding
interceptor.classes partition.assignment.strategy group.remote.assignor check.crcs exclude.internal.topics
allow.auto.create.topics share. internal.`

const topic = `compression.gzip.level compression.lz4.level compression.zstd.level follower.replication.throttled.replicas
leader.replication.throttled.replicas index.interval.bytes local.retention.bytes local.retention.ms
message.downconversion.enable message.format.version message.timestamp.after.max.ms message.timestamp.before.max.ms
message.timestamp.difference.max.ms min.cleanable.dirty.ratio preallocate remote. segment.bytes segment.index.bytes
segment.jitter.ms internal.segment.bytes`

const broker = `${common} add.partitions. advertised. allow.everyone.if.no.acl.found alter. authorizer.
auto.create.topics.enable background.threads broker.id broker.id.generation.enable broker.rack client.quota.
compression. control.plane.listener.name controller.listener.names controller.performance. controller.quota.
create.topic.policy.class.name delegation. delete.records. delete.topic.enable early.start.listeners fetch.purgatory.
group.consumer.assignors group.consumer.max.size group.consumer.migration.policy group.coordinator.new.enable
group.coordinator.rebalance.protocols group.coordinator.threads group.max.size group.share. group.streams. host.name
inter.broker. kafka.metrics. listener. listeners log.cleaner. log.cleanup.policy log.dir log.dirs
log.flush.start.offset.checkpoint.interval.ms log.index. log.initial.task.delay.ms log.local. log.message.
log.preallocate log.retention. log.roll. log.segment. max.connection.creation.rate max.connections
max.connections.per.ip max.connections.per.ip.overrides
max.incremental.fetch.session.cache.slots max.request.partition.size.limit message.max.bytes metadata.log.dir
metadata.log.max.record.bytes.between.snapshots metadata.log.segment. metadata.max.retention. node.id num.io.threads
num.network.threads num.partitions num.recovery.threads.per.data.dir num.replica.alter.log.dirs.threads
offset.metadata.max.bytes offsets.load.buffer.size offsets.retention. offsets.topic.compression.codec
offsets.topic.num.partitions offsets.topic.segment.bytes password.encoder. port principal.builder.class process.roles
producer.id.expiration.check.interval.ms producer.purgatory. queued.max.request.bytes quota. remote.
replica.fetch.response.max.bytes replica.selector.class replica.socket.receive.buffer.bytes replication.quota.
reserved.broker.max.id rlmm. rsm. share. socket.receive.buffer.bytes socket.request.max.bytes socket.send.buffer.bytes
super.users telemetry.max.bytes transaction.partition.verification.enable transaction.remove.
transaction.state.log.load.buffer.size transaction.state.log.num.partitions transaction.state.log.segment.bytes
transaction.two.phase.commit.enable unstable. zookeeper.clientCnxnSocket zookeeper.connect zookeeper.metadata.
zookeeper.set.acl zookeeper.ssl.`

const oldProducer = `client.id compressed.topics compression.codec key.serializer.class partitioner.class serializer.class`

const oldConsumer = `client.id consumer.id dual.commit.enabled exclude.internal.topics fetch.max.bytes
fetch.message.max.bytes num.consumer.fetchers offsets.storage partition.assignment.strategy queued.max.message.chunks
socket.receive.buffer.bytes zookeeper.connect`

const listOf = (names: string): readonly string[] => names.split(/\s/)

const otherNames: { readonly [component in ConfigComponent]: readonly string[] } = {
  producer: listOf(producer),
  consumer: listOf(consumer),
  admin: listOf(client),
  broker: listOf(broker),
  topic: listOf(topic),
  'old-producer': listOf(oldProducer),
  'old-consumer': listOf(oldConsumer),
}

/** Whether some release of the component has this setting, although no definition of it is recorded. */
export const isOtherKafkaKey = (component: ConfigComponent, key: string): boolean =>
  otherNames[component].some((name) => (name.endsWith('.') ? key.startsWith(name) : key === name))

/** The settings of `isOtherKafkaKey` whose full name is known. */
export const otherKeysOf = (component: ConfigComponent): readonly string[] =>
  otherNames[component].filter((name) => !name.endsWith('.'))
