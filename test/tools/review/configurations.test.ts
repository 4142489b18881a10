// Configuration files as the settings of a system under review.

import { expect, test } from 'vitest'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { addVariant } from '../../../src/base/scenario/edit/edit.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { modeOf } from '../../../src/labs/failover/behavior/releases.ts'
import { lab } from '../../../src/labs/failover/lab.ts'
import { failoverOf } from '../../../src/labs/failover/scenario/types.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'

/** A text is pasted. An object has the texts of files by their names. */
type Files = string | { readonly [name: string]: string }

const configure = (files: Files, system: Scenario = lab.blank) =>
  withConfigurations(
    system,
    Object.entries(typeof files === 'string' ? { pasted: files } : files).map(([name, text]) => ({ name, text })),
  )

const settingsOf = ({ variants }: Scenario, variant = 0): string =>
  Object.entries(variants[variant].config.cluster ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join(' ')

const TOPIC = 'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nspec:\n  partitions: 12\n  replicas: 2\n'
const DESCRIBED = 'Topic: a PartitionCount: 12 ReplicationFactor: 2 Configs: min.insync.replicas=2'

// biome-ignore format: one line a case
const placed: readonly (readonly [string, Files, string])[] = [
  ['each client has its own timeout', '# producer\nrequest.timeout.ms=10000\n# consumer\nrequest.timeout.ms=60000', 'consumer.request.timeout.ms=60000 request.timeout.ms=10000'],
  ['the clients share what is above the comments', 'request.timeout.ms=9000\n## Producer\nacks=1\n# --- Consumer settings ---\ngroup.id=a', 'acks=1 consumer.request.timeout.ms=9000 request.timeout.ms=9000'],
  ['each part can have its own syntax', `# producer\n{"acks": "1"}\n# consumer\nsession.timeout.ms: 9000\n# topic\n${DESCRIBED}`, 'acks=1 min.insync.replicas=2 session.timeout.ms=9000'],
  ['a topic can follow Spring’s properties', 'spring.kafka.producer.acks=1\n# topic\nmin.insync.replicas=2', 'acks=1 min.insync.replicas=2'],
  ['a topic can follow Spring’s YAML', '# producer\nspring:\n  kafka:\n    producer:\n      acks: 1\n# topic\nmin.insync.replicas=2', 'acks=1 min.insync.replicas=2'],
  ['the name of a file tells the client', { 'conf/consumer.properties': 'request.timeout.ms=9000' }, 'consumer.request.timeout.ms=9000'],
  ['a topic overrides an earlier broker', '# broker\nmin.insync.replicas=1\n# topic\nmin.insync.replicas=2', 'broker.min.insync.replicas=1 min.insync.replicas=2'],
  ['a topic overrides a later broker', { 'topic.properties': 'min.insync.replicas=1', 'server.properties': 'min.insync.replicas=2' }, 'broker.min.insync.replicas=2 min.insync.replicas=1'],
  ['a broker’s request timeout is not the producer’s', { 'server.properties': 'node.id=1\nrequest.timeout.ms=5000' }, ''],
  ['a broker’s session is not the controller’s', '# broker\nprocess.roles=broker\nbroker.session.timeout.ms=5000\nbroker.heartbeat.interval.ms=500\n# controller\nbroker.session.timeout.ms=7000', 'broker.broker.session.timeout.ms=5000 broker.heartbeat.interval.ms=500 broker.session.timeout.ms=7000'],
  ['Quarkus has acks=1', { 'application.properties': 'mp.messaging.outgoing.a.connector=smallrye-kafka' }, 'acks=1 reconnect.backoff.max.ms=10000'],
  ['code is read', { 'A.java': 'props.put(ProducerConfig.ACKS_CONFIG, "1");' }, 'acks=1'],
  ['librdkafka has acks too', 'request.required.acks=1\nmessage.timeout.ms=9000\nqueue.buffering.max.messages=5', 'acks=1 message.timeout.ms=9000 queue.buffering.max.messages=5'],
  ['an instance ID is not kept', 'group.id=a\ngroup.instance.id=secret\npartition.assignment.strategy=org.apache.kafka.clients.consumer.RoundRobinAssignor', 'group.instance.id=per-consumer partition.assignment.strategy=RangeAssignor'],
  ['of 2 producers, the one with acks=1 counts', '# producer\nacks=all\nlinger.ms=9\n# producer\nacks=1', 'acks=1'],
  ['the same holds for 2 files', { 'a.properties': 'acks=1', 'b.properties': 'acks=all' }, 'acks=1'],
  ['a controller has the timers of the quorum', 'process.roles=controller\ncontroller.quorum.fetch.timeout.ms=9000', 'controller.quorum.fetch.timeout.ms=9000'],
  ['files that agree add up', { 'a.properties': 'acks=1', 'b.properties': 'linger.ms=9' }, 'acks=1 linger.ms=9'],
]

test.for(placed)('%s', ([, files, settings]) => {
  const { system, problems } = configure(files)
  expect([settingsOf(system), problems, configRejectionsOf(system)]).toEqual([settings, [], []])
})

const compose = (count: number): string =>
  `services:\n  kafka:\n    image: apache/kafka:3.9.1\n    deploy:\n      replicas: ${count}\n    environment:\n      KAFKA_PROCESS_ROLES: broker,controller\n`

// biome-ignore format: one line a case
const clusters: readonly (readonly [string, Files, object])[] = [
  ['a resource of Strimzi', TOPIC, { partitions: 12, replicas: 2 }],
  ['the output of kafka-topics', DESCRIBED, { partitions: 12, replicas: 2 }],
  ['Terraform', 'resource "kafka_topic" "a" {\n  replication_factor = 2\n  partitions = 12\n}', { partitions: 12, replicas: 2 }],
  ['a topic and the defaults of its broker', '# broker\nnum.partitions=4\ndefault.replication.factor=1\n# topic\nreplication.factor=5', { partitions: 1, replicas: 5, brokers: 5 }],
  ['a pasted topic', '# topic\npartitions=12\nreplication.factor=2', { partitions: 12, replicas: 2 }],
  ['Docker Compose', compose(5), { brokers: 5, combinedNodes: true, kafka: '3.9.1' }],
  ['a single broker', compose(1), { brokers: 1, replicas: 1 }],
  ['a broker with ZooKeeper', 'broker.id=1\nzookeeper.connect=zk:2181', { mode: 'ZooKeeper', kafka: '3.9' }],
  ['a controller', 'process.roles=controller\ncontroller.quorum.fetch.timeout.ms=9000', { combinedNodes: false }],
  ['a consumer', 'group.id=a\nsession.timeout.ms=9000', { consumers: 2 }],
]

test.for(clusters)('the cluster follows from %s', ([, files, expected]) => {
  const { system, problems } = configure(files)
  const [variant] = system.variants
  const facts = {
    ...failoverOf(system),
    brokers: system.world.nodes.length,
    kafka: variant.kafka,
    mode: modeOf(variant),
  }
  expect(facts).toMatchObject(expected)
  expect([problems, configRejectionsOf(system)]).toEqual([[], []])
})

// biome-ignore format: one line a case
const reported: readonly (readonly [string, 'problem' | 'note', string])[] = [
  ['Dear team', 'problem', 'No Kafka settings'],
  ['acks=$ACKS\nlinger.ms=5', 'problem', 'The value of acks is not in the file'],
  ['# topic\nmin.insync.replicas=2\nreplication.factor=3\nacks=1', 'problem', 'ignores acks'],
  ['linger.ms=5s', 'problem', 'rejects linger.ms'],
  ['delivery.timeout.ms=1000', 'problem', 'rejects delivery.timeout.ms'],
  ['# topic\nreplication.factor=9', 'problem', 'replication.factor=9 cannot be simulated'],
  ['acks=all\nlinger.ms=$LINGER', 'note', 'The value of linger.ms is not in the file'],
  ['request.timeout.ms=9000', 'note', 'guesses that request.timeout.ms is for a producer'],
  ['# producer\nacks=all\nmin.insync.replicas=2', 'note', 'A producer ignores min.insync.replicas'],
  ['# producer\nlinger.ms=1\n# producer\nlinger.ms=2', 'note', 'Another producer differs in linger.ms'],
  ['# consumer\nfetch.max.wait.ms=100', 'note', 'the system had none'],
]

test.for(reported)('%j gets a %s', ([text, kind, says]) => {
  const { notes, problems } = configure(text)
  const texts = kind === 'note' ? notes : problems.map(({ path, what }) => `${path}: ${what}`)
  expect(texts.filter((each) => each.startsWith('pasted: ')).join('\n')).toContain(says)
  if (kind === 'note') expect(problems).toEqual([])
})

test('each other setting is open, or is named as harmless', () => {
  const broker = `num.replica.fetchers=4\nreplica.socket.timeout.ms=40000\nreplica.fetch.min.bytes=2\nreplica.fetch.max.bytes=9999999\nqueued.max.requests=9\nconnections.max.idle.ms=9000\nauto.leader.rebalance.enable=false`
  const { system, notes } = configure(
    `# broker\n${broker}\n# consumer\nfetch.min.bytes=9\nfetch.max.bytes=9\nauto.offset.reset=earliest\nmax.partition.fetch.bytes=9\n# producer\ncompression.type=lz4\ntransactional.id=a`,
  )
  expect(system.unsimulated).toHaveLength(8)
  expect(system.unsimulated).toContain('transactional.id')
  expect(notes.join()).toMatch(/do not affect the results.*auto.offset.reset/)
  expect(system.variants[0].config.cluster).toMatchObject({
    'num.replica.fetchers': 4,
    'auto.leader.rebalance.enable': 'false',
  })
})

test('a rejected value does not keep the others from being used', () => {
  const { system, problems } = configure('acks=1\ndelivery.timeout.ms=1000')
  expect([settingsOf(system), system.unsimulated, problems.length]).toEqual([
    'acks=1',
    ['delivery.timeout.ms with a rejected value'],
    1,
  ])
})

test('a property next to the output of a tool is not read, so it is open', () => {
  expect(configure(`acks=1\n${DESCRIBED}`).system.unsimulated).toEqual(['acks'])
})

test('no secret or host name is kept', () => {
  const text =
    'bootstrap.servers=hunter2:9092\nsasl.jaas.config=x password="hunter2";\nhunter2=1\nacks=1\nlinger.ms=hunter2'
  expect(JSON.stringify(configure(text))).not.toContain('hunter2')
})

test('all variants get the settings, and keep their releases', () => {
  const { system, notes } = configure(`${compose(3)}      KAFKA_MIN_INSYNC_REPLICAS: 2`, addVariant(lab.blank, '4.0'))
  expect([settingsOf(system, 0), settingsOf(system, 1)]).toEqual(
    Array(2).fill('broker.min.insync.replicas=2 min.insync.replicas=2'),
  )
  expect(system.variants.map(({ kafka }) => kafka)).toEqual([lab.blank.variants[0].kafka, '4.0'])
  expect(notes.join()).toContain('This file is for Kafka 3.9.1')
})
