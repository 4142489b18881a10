// Which sections are known, which are guessed, and what follows from that.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { checkFiles } from '../../support/checkFiles.ts'

const service = (image) =>
  `services:\n  k:\n    image: ${image}\n    environment:\n      KAFKA_LISTENERS: A://:1\n      KAFKA_MIN_INSYNC_REPLICAS: 2`

// biome-ignore format: a case is one line.
test.each([
  [undefined, 'retries=3', 'file'],
  [undefined, '{"linger.ms": 5}', 'file'],
  ['client.properties', 'linger.ms=5\ntopic=a', 'file'],
  ['kcat.conf', 'queue.buffering.max.ms=5\nmessage.timeout.ms=100', 'file'],
  ['map.yaml', 'kind: ConfigMap\ndata:\n  producer.properties: |\n    linger.ms=5', 'file'],
  ['streams.properties', 'application.id=a\nproducer.linger.ms=5\nconsumer.max.poll.records=5', 'file file'],
  ['application.yml', 'spring.kafka.producer:\n  retries: 3', 'spring'],
  ['application.properties', 'mp.messaging.outgoing.a.connector=smallrye-kafka\nkafka.linger.ms=5', 'quarkus'],
  ['topic.yaml', 'kind: KafkaTopic\nspec:\n  replicas: 3', 'strimzi'],
  ['sink.json', '{"config": {"connector.class": "ASink", "consumer.override.max.poll.records": 5}}', 'connect'],
  ['compose.yml', service('apache/kafka:3.9.1'), 'image'],
  ['kafka.env', 'KAFKA_REPLICA_LAG_TIME_MAX_MS=30000', 'image'],
  ['values.yaml', 'extraConfig: |\n  replica.lag.time.max.ms=10000', 'chart'],
  ['application.conf', 'akka.kafka.producer.kafka-clients {\n  linger.ms = 5\n}', 'alpakka'],
  ['a.tf', 'resource "kafka_topic" "a" {\n  config = {\n    "min.insync.replicas" = "2"\n  }\n}', 'terraform'],
  ['A.java', 'p.put(ProducerConfig.LINGER_MS_CONFIG, 5);', 'code'],
  ['a.py', "from confluent_kafka import Producer\np = Producer({'linger.ms': 5})", 'code'],
  ['a.log', 'ProducerConfig values:\n\tacks = 1\n\tlinger.ms = 7\n', 'log'],
  ['a.sh', 'kafka-server-start.sh a --override replica.lag.time.max.ms=9000', 'file'],
  // Guessed.
  ['app.yml', 'linger.ms: 5\nacks: all', 'none'],
  ['app.yml', 'shop:\n  kafka:\n    linger.ms: 5', 'none'],
  ['app.properties', 'kafka.producer.retries=3', 'none'],
  ['app.properties', 'db.url=a\ndb.pool=3\nhttp.port=80\nlinger.ms=5', 'none'],
  ['application.properties', 'spring.application.name=a\nlinger.ms=5', 'none'],
  ['app.env', 'KAFKA_LINGER_MS=5', 'none'],
  ['app.env', 'KAFKA_MESSAGE_MAX_BYTES=5000', 'none'],
  ['compose.yml', service('shop/broker:1'), 'none'],
  ['settings.py', "KAFKA = {'bootstrap.servers': 'a:1', 'linger.ms': 5}", 'none'],
  ['app.yml', 'elasticsearch:\n  kafka:\n    linger.ms: 5', 'none'],
  ['app.yml', 'kafka:\n  consumers:\n    mail:\n      max.poll.records: 5', 'none'],
  // No section.
  ['app.yml', 'kafka:\n  retries: 3', ''],
  ['app.properties', 'db.url=a\nretries=3', ''],
  ['app.properties', 'rocketmq.producer.retries=3\nrocketmq.producer.batch.size=5', ''],
  ['app.yml', 'kafka:\n  zookeeper:\n    sessionTimeoutMs: 4000\n    heartbeatIntervalMs: 100', ''],
  ['app.yml', 'upload:\n  max-request-size: 25MB', ''],
])('%s with %j: %s', (name, text, expected) => {
  expect(readInput(text, { name }).sections.map(({ context }) => context.convention.value).join(' ')).toBe(expected)
})

const conflict = { 'app.yml': 'kafka:\n  delivery.timeout.ms: 1000\n  max.poll.intervl.ms: 5\n  acks: all' }

test('a guessed section gets no pass, keeps its keys, and says how to make it known', async () => {
  const { code, stdout } = await checkFiles(conflict)
  expect(code).toBe(1)
  expect(stdout).toMatch(/^If these settings reach Kafka: .*add --component producer/s)
  const keysOf = (sign) => [...stdout.matchAll(new RegExp(`^ +\\${sign} +([\\w.]+):`, 'gm'))].map(([, key]) => key)
  expect(keysOf('+')).toContain('delivery.timeout.ms')
  expect(keysOf('+')).toEqual(keysOf('-'))
})

test('a user who names the component makes the section known', async () => {
  expect((await checkFiles(conflict, '--component', 'producer')).stdout).toMatch(/^Kafka \S+ rejects/)
})

test('the effect of a value in a guessed section counts for --fail-on', async () => {
  expect((await checkFiles({ 'app.yml': 'kafka:\n  acks: all\n  retries: 0' }, '--fail-on', 'risky')).code).toBe(1)
})

test('no fix replaces a duration that the application may convert', async () => {
  const { stdout } = await checkFiles({ 'app.yml': 'kafka:\n  acks: all\n  linger.ms: 5s' })
  expect(stdout).toContain('may convert the unit of linger.ms')
  expect(stdout).not.toContain('+  linger.ms')
})

test('no finding rests on a default that a key of the chart seems to replace', () => {
  const text = 'kafka:\n  defaultReplicationFactor: 3\n  uncleanLeaderElectionEnable: false\n  minIsr: 2'
  expect(readInput(text, { name: 'values.yaml' }).sections[0].unresolved).toContain('min.insync.replicas')
})

test.each(['linger.ms', 'queue.buffering.max.ms'])('next to %s, a fix keeps a number a number', async (key) => {
  const { stdout } = await checkFiles({ 'app.yml': `kafka:\n  acks: 1\n  enable.idempotence: true\n  ${key}: 5` })
  expect(stdout).toContain('+  acks: -1')
})

test.each([
  [
    'defaultReplicationFactor: 3\n  minIsr: 1',
    /has settings that are not checked.*A key nearby may set min\.insync\.replicas/s,
  ],
  ['brokerId: 1', /the other settings are not known/],
])('with %s, a guessed broker gets no all-clear for its defaults', async (line, says) => {
  const text = `kafka:\n  uncleanLeaderElectionEnable: false\n  ${line}`
  expect((await checkFiles({ 'values.yaml': text }, '--brokers', '3')).stdout).toMatch(says)
})

test('in a guessed section, a changed default counts for --fail-on', async () => {
  const files = { 'app.yml': 'kafka:\n  max.poll.records: 10' }
  const codeOf = async (...more) => (await checkFiles(files, '--kafka', '2.8', '--fail-on', 'notable', ...more)).code
  expect([await codeOf(), await codeOf('--to', '3.0')]).toEqual([0, 1])
})
