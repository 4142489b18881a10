// The rules that the recorded configurations do not reach.

import { expect, test } from 'vitest'
import type { ConfigComponent, GivenConfig } from '../../../src/base/kafka/verdicts/types.ts'
import { numberIn, valueIn, verdictOf } from '../../../src/base/kafka/verdicts/verdict.ts'

const configOf = (component: ConfigComponent, kafka: string, text: string): GivenConfig => ({
  component,
  kafka,
  given: Object.fromEntries(text.split(' ').map((pair) => pair.split('='))),
})

// biome-ignore format: a case is one line.
test.each<[ConfigComponent, string, string, string]>([
  ['producer', '2.4', 'delivery.timeout.ms=1 enable.idempotence=true acks=1', 'X2 X6'],
  ['producer', '2.5', 'delivery.timeout.ms=1 enable.idempotence=true acks=1', 'X6 X2'],
  ['producer', '4.4', 'delivery.timeout.ms=1 retries=x', 'not-a-number X2'],
  ['producer', '4.4', 'delivery.timeout.ms=1 linger.ms=x', 'not-a-number'],
  ['producer', '4.4', 'enable.idempotence=true acks=1 retries=0', 'X6 X6'],
  ['producer', '0.9', 'bootstrap.servers=a.invalid:1,b:1', 'address'],
  ['producer', '0.10', 'bootstrap.servers=a.invalid:1,b:1', ''],
  ['producer', '3.9', 'bootstrap.servers=a:1;b:1', ''],
  ['producer', '4.0', 'bootstrap.servers=a:1;b:1', 'address'],
  ['consumer', '2.0', 'heartbeat.interval.ms=-1', ''],
  ['consumer', '2.1', 'heartbeat.interval.ms=-1', 'negative-time'],
  ['consumer', '3.9', 'group.protocol=consumer session.timeout.ms=1', ''],
  ['consumer', '4.0', 'group.protocol=consumer partition.assignment.strategy=a', 'group-protocol'],
  ['consumer', '4.2', 'group.protocol=consumer default.api.timeout.ms=0', 'below-minimum'],
  ['consumer', '4.4', 'group.instance.id=.', 'form'],
  ['consumer', '4.4', 'auto.offset.reset=by_duration:-PT1H', 'not-in-list'],
  ['admin', '3.7', 'bootstrap.controllers=a:1', ''],
  ['admin', '3.7', 'bootstrap.controllers=a:1 bootstrap.servers=b:1', 'address'],
  ['broker', '4.4', 'controller.quorum.voters=7@a:1', ''],
  ['broker', '4.4', 'process.roles=controller node.id=7', ''],
  ['broker', '4.4', 'process.roles=broker node.id=7 controller.quorum.voters=7@a:1', 'roles'],
  ['broker', '4.4', 'process.roles=broker controller.quorum.auto.join.enable=true', 'roles'],
  ['broker', '4.4', 'node.id=1 broker.id=2', 'roles'],
  ['broker', '4.4', 'connections.max.idle.ms=100', 'ordering'],
  ['broker', '3.9', 'zookeeper.connect=a:1 broker.id=1001', 'ordering'],
  ['broker', '3.9', 'zookeeper.connect=a:1 broker.id=1001 reserved.broker.max.id=2000', ''],
  ['broker', '4.0', 'zookeeper.connect=a:1', 'missing'],
  ['broker', '0.8.2', 'offsets.commit.timeout.ms=0 replica.lag.time.max.ms=1', 'ordering out-of-range'],
  ['topic', '4.4', 'replication.factor=3 segment.bytes= cleanup.policy=compact,delete', ''],
  ['topic', '4.0', 'message.format.version=3.0', 'name-unknown'],
  ['topic', '0.10.2.0', 'retention.bytes=0', 'ordering'],
  ['old-producer', '1.1', 'queue.buffering.max.messages=0 producer.type=x', 'ordering not-in-list'],
  ['old-consumer', '1.1', 'socket.timeout.ms=99 group.id=a/b auto.offset.reset=earliest', 'ordering form not-in-list'],
  ['old-producer', '0.8.1', 'compression.codec=3', 'not-in-list'],
  ['old-producer', '0.8.2', 'compression.codec=3', ''],
  ['old-producer', '1.1', 'compression.codec=GZIP', ''],
  ['old-consumer', '0.8.1', 'offsets.storage=x', ''],
  ['old-consumer', '0.8.2', 'offsets.storage=x', 'not-in-list'],
  ['broker', '3.0', 'process.roles=controller listeners=A://:1,C://:2 controller.listener.names=C', ''],
  ['broker', '3.1', 'process.roles=controller listeners=A://:1,C://:2 controller.listener.names=C', 'roles'],
  ['broker', '4.4', 'process.roles=broker listeners=A://:1,C://:2 controller.listener.names=C', 'roles'],
  ['broker', '4.4', 'process.roles=broker,controller listeners=A://:1 controller.listener.names=C', 'roles'],
  ['broker', '4.4', 'process.roles=controller listeners= controller.listener.names=', ''],
  ['broker', '3.9', 'group.consumer.min.session.timeout.ms=1 group.consumer.session.timeout.ms=5000', ''],
  ['broker', '4.0', 'group.consumer.min.session.timeout.ms=1 group.consumer.session.timeout.ms=5000', 'ordering'],
])('a %s of %s with %s has the errors "%s"', (component, kafka, text, shapes) => {
  const { rejections } = verdictOf(configOf(component, kafka, text))
  expect(rejections.map(({ shape }) => shape).join(' ')).toBe(shapes)
  for (const { says, involved } of rejections) expect(says).toContain(involved[0])
})

test.each<[ConfigComponent, string, string, boolean]>([
  ['producer', '4.4', 'ssl.truststore.location', true],
  ['producer', '4.4', 'ssl.trustore.location', false],
  ['consumer', '2.2', 'client.rack', false],
  ['consumer', '2.3', 'client.rack', true],
  ['broker', '4.4', 'log.retention.hour', false],
  ['broker', '4.4', 'inter.broker.protocol.version', false],
  ['broker', '4.4', 'listener.name.internal.ssl.keystore.location', true],
  ['topic', '2.7', 'remote.storage.enable', false],
  ['topic', '4.4', 'remote.storage.enable', true],
  ['topic', '4.4', 'remote.storage.enabled', false],
])('a %s of %s knows %s: %s', (component, kafka, key, isKnown) =>
  expect(verdictOf(configOf(component, kafka, `${key}=`)).unknown).toEqual(isKnown ? [] : [key]),
)

test('since 3.1, Kafka names broker.id for a node.id that is not a number', () => {
  const named = (kafka: string) => verdictOf(configOf('broker', kafka, 'node.id=x')).rejections[0].keys
  expect(['3.0', '3.1'].flatMap(named)).toEqual(['node.id', 'broker.id'])
})

test('a transactional ID names the setting that disables idempotence', () => {
  const [{ involved }] = verdictOf(configOf('producer', '4.4', 'transactional.id=t retries=0')).rejections
  expect(involved).toEqual(['retries', 'transactional.id'])
})

test('only a classic consumer with an idle limit warns about it', () => {
  const warnings = (text: string) =>
    verdictOf(configOf('consumer', '4.4', `connections.max.idle.ms=${text}`)).warns.length
  expect(['0', '-1', '0 group.protocol=consumer'].map(warnings)).toEqual([1, 0, 0])
})

test('a value is the one that the release uses', () => {
  const config = configOf('producer', '2.0', 'acks=-1 reconnect.backoff.ms=+70 delivery.timeout.ms=1 linger.ms=3e4')
  const keys = ['acks', 'reconnect.backoff.max.ms', 'retries', 'delivery.timeout.ms']
  expect(keys.map((key) => valueIn(config, key))).toEqual(['all', '70', '0', undefined])
  expect(numberIn(config, 'linger.ms')).toBeNaN()
})
