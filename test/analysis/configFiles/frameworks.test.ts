// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders
import { describe, expect, test } from 'vitest'
import type { ReadOptions } from '../../../src/analysis/configFiles/context.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'

/** The visible settings of each section, and the ignored ones after `!`. */
const read = (text: string): string =>
  readInput(text)
    .sections.map(({ component, entries, ignored }) =>
      [
        component,
        ...entries.flatMap(({ key, value, hidden }) => (hidden ? [] : `${key}=${value}`)),
        ...ignored.map(({ key }) => `!${key}`),
      ].join(' '),
    )
    .join('; ')

const under = (prefix: string, ...lines: string[]): string => lines.map((line) => `${prefix}.${line}\n`).join('')
const WORKER = 'offset.storage.topic=o\n'
const STREAMS = 'application.id=a\nbootstrap.servers=b:9092\n'
const CHANNEL = 'mp.messaging.outgoing.a.connector=smallrye-kafka\n'
const BINDER = 'spring.cloud.stream.kafka'

describe('layers', () => {
  test.each([
    [
      'Spring Boot converts its own values',
      under(
        'spring.kafka.consumer',
        'enable-auto-commit=off',
        'isolation-level=readCommitted',
        'max-poll-interval=P1D',
      ),
      'consumer enable.auto.commit=false isolation.level=read_committed max.poll.interval.ms=86400000',
    ],
    [
      'Spring Boot replaces a common isolation level',
      'spring.kafka.properties.isolation.level=read_committed',
      'consumer !isolation.level',
    ],
    ['Spring Boot has no name for every setting', 'spring.kafka.producer.linger-ms=5', 'producer !linger.ms'],
    [
      'Spring Boot passes its common properties to Streams',
      under('spring.kafka', 'properties.retries=1', 'streams.properties.consumer.max.poll.records=2'),
      'consumer max.poll.records=2; producer retries=1',
    ],
    [
      'a binding overrides the binder',
      under(
        BINDER,
        'bindings.a.producer.configuration.retries=3',
        'binder.producerProperties.retries=2',
        'binder.producer-properties.acks=0',
        'binder.configuration.acks=1',
        'binder.configuration.max.poll.records=9',
      ),
      'consumer max.poll.records=9; producer retries=3 acks=0',
    ],
    ['the binder has a name for acks', under(BINDER, 'binder.required-acks=all'), 'producer acks=all'],
    [
      'a channel overrides the common settings',
      `${CHANNEL}mp.messaging.outgoing.a.acks=all\nkafka.acks=0\nkafka.retries=2`,
      'producer acks=all retries=2',
    ],
    [
      'a profile overrides a channel',
      `${CHANNEL}%prod.mp.messaging.outgoing.a.acks=all`,
      'producer; producer acks=all',
    ],
    [
      'a channel of another connector is not Kafka’s',
      `${CHANNEL}${under('mp.messaging.incoming.b', 'connector=smallrye-amqp', 'group.id=g')}`,
      'producer',
    ],
    ['channels that differ in their names are one section', `${CHANNEL}${CHANNEL.replace('.a.', '.b.')}`, 'producer'],
    [
      'Quarkus also reads YAML',
      'kafka:\n  retries: 2\nmp:\n  messaging:\n    outgoing:\n      a:\n        acks: all',
      'producer retries=2 acks=all',
    ],
    [
      'a prefix of Streams wins',
      `${STREAMS}producer.retries=2\nretries=1\nmain.consumer.max.poll.records=3\nconsumer.max.poll.records=4`,
      'producer retries=2; consumer max.poll.records=3',
    ],
    [
      'Streams never commits automatically',
      `${STREAMS}enable.auto.commit=true`,
      'producer; consumer !enable.auto.commit',
    ],
    ['other software has consumers too', 'spring.kafka.producer.acks=1\ndubbo.consumer.retries=0', 'producer acks=1'],
    ['a client may have a name', 'kafka.producers.default.acks=0', 'producer acks=0'],
    [
      'a named binder has the bindings',
      'spring.cloud.stream:\n  binders.k.environment.spring.cloud.stream.kafka.binder.configuration.retries: 2\n  kafka.bindings.a.producer.configuration.acks: 0',
      'producer retries=2 acks=0',
    ],
    ['an application.id alone is not Streams', 'application.id=a\nkafka.linger.ms=5', 'producer linger.ms=5'],
    ['a worker’s own settings are not those of its clients', `${WORKER}session.timeout.ms=9000`, 'producer; consumer'],
    ['a worker reads no override', `${WORKER}producer.override.acks=1`, 'producer !acks'],
    [
      'a connector reads only overrides',
      '{"config": {"connector.class": "FileStreamSink", "consumer.max.poll.records": 5, "consumer.override.fetch.min.bytes": 2}}',
      'consumer fetch.min.bytes=2 !max.poll.records',
    ],
    ['a worker reads variables', 'CONNECT_GROUP_ID=g\nCONNECT_PRODUCER_LINGER_MS=5', 'producer linger.ms=5'],
    [
      'Strimzi names the class of a connector',
      'kind: KafkaConnector\nspec:\n  class: FileStreamSource\n  config:\n    batch.size: many',
      'producer',
    ],
    [
      'a flow inherits from its target',
      'clusters=A,B\nA.bootstrap.servers=a:1\nB.producer.retries=2\nA->B.producer.override.acks=1',
      'producer retries=2; producer retries=2 acks=1',
    ],
    [
      'common settings apply under any prefix',
      under('shop.kafka', 'request.timeout.ms=5', 'producer.delivery.timeout.ms=9'),
      'producer request.timeout.ms=5 delivery.timeout.ms=9',
    ],
    [
      'a map and a block describe one topic',
      'replicationFactor: 3\ntopicConfig: |\n  min.insync.replicas=2',
      'topic replication.factor=3 min.insync.replicas=2',
    ],
  ])('%s', (_, text, expected) => expect(read(text)).toBe(expected))
})

test.each([
  ['Spring’s container', 'spring.kafka.consumer.group-id=g', 'enable.auto.commit', 'false'],
  [
    'Spring’s container in code',
    'import org.springframework.kafka.listener.X;\np.put(ConsumerConfig.GROUP_ID_CONFIG, "g");',
    'enable.auto.commit',
    'false',
  ],
  ['the binder', under(BINDER, 'binder.configuration.linger.ms=5'), 'acks', '1'],
  ['SmallRye', CHANNEL, 'acks', '1'],
  ['Quarkus with transactions', `${CHANNEL}mp.messaging.outgoing.a.transactional.id=t`, 'acks', 'all'],
  ['Streams', STREAMS, 'linger.ms', '100'],
  ['Streams with exactly-once', `${STREAMS}processing.guarantee=exactly_once_v2`, 'delivery.timeout.ms', '2147483647'],
  ['Connect', WORKER, 'enable.idempotence', 'false'],
])('%s has a default of its own', (_, text, key, value) =>
  expect(readInput(text).sections[0].defaults).toContainEqual(expect.objectContaining({ key, value })),
)

test.each<[string, ReadOptions, string]>([
  ['linger.ms=5', {}, 'producer file, none default'],
  ['request.timeout.ms=5', {}, 'producer guess, none default'],
  ['request.timeout.ms=5', { name: 'consumer.properties' }, 'consumer file, none default'],
  ['request.timeout.ms=5', { component: 'admin' }, 'admin option, none default'],
  ['linger.ms=5', { name: 'application.properties' }, 'producer file, none default'],
  ['linger.ms=5', { framework: 'streams' }, 'producer file, streams option'],
  ['spring.application.name=a\nshop.producer.linger.ms=5', {}, 'producer file, none default'],
])('%j with %j is read as %s', (text, options, expected) => {
  const { component, framework } = readInput(text, options).sections[0].context
  expect(`${component.value} ${component.basis}, ${framework.value} ${framework.basis}`).toBe(expected)
})

describe('notes', () => {
  test.each([
    ['a new property of Spring Boot', 'spring.kafka.consumer.max-poll-interval=10m', 'from Spring Boot 3.5'],
    [
      'a worker’s timeouts',
      `${WORKER}session.timeout.ms=9000\nheartbeat.interval.ms=30`,
      'session.timeout.ms=9000 (line 2) and heartbeat.interval.ms=30 (line 3)',
    ],
    ['many placeholders', 'linger.ms={a}\nretries={b}\nacks={c}', 'linger.ms, retries and acks'],
  ])('a note is about %s', (_, text, says) =>
    expect(readInput(text).notes).toMatchObject([{ says: expect.stringContaining(says) }]),
  )

  test.each([
    `${CHANNEL}shop.currency=EUR`,
    'db.url=x\nkafka.linger.ms=5',
    'spring.kafka.producer.acks=1\nspring.kafka.topic=t',
  ])('the other properties in %j get no note', (text) => expect(readInput(text).notes).toEqual([]))

  test('configurations beyond the limit are unread', () => {
    const log = Array.from({ length: 101 }, (_, n) => `ProducerConfig values:\n\tlinger.ms = ${n + 10}\n`).join('')
    const { sections, notes } = readInput(log)
    expect([sections.length, notes]).toMatchObject([100, [{ line: 202, unread: true }]])
  })
})

test.each(['{name}', '{{ x }}', '%X%', '<%= x %>', '__X__', '@x@', '${X}', '${X:-}', '$X', '${env:X}', '#{x}'])(
  '%s is an unknown value',
  (value) =>
    expect(readInput(`acks=1\nlinger.ms=${value}`).sections).toMatchObject([
      { entries: [{ key: 'acks' }], unresolved: ['linger.ms'] },
    ]),
)

test('Spring Boot has its own name for the replication factor of Streams', () => {
  const [own, plain] = ['replication-factor=1', 'properties.replication.factor=1'].map((line) =>
    readInput(under('spring.kafka.streams', line, 'properties.topic.min.insync.replicas=2')).sections.map(
      ({ entries }) => entries.map(({ key }) => key),
    ),
  )
  expect(own).toEqual(plain)
})
