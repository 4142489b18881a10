// A sample file for each framework and syntax that the reader knows, and how a user adds the lines of a change to it.

import { deletedKeysIn } from './deletedSettings.ts'

export type FrameworkFile = {
  readonly title: string
  readonly name: string
  /** The lines of an owner go where its mark is, with the indentation of the mark: `<producer>`, `<consumers>` or `<servers>`. */
  readonly text: string
}

const BOTH = '<producer>\n<consumers>'
const indented = (blanks: number): string => BOTH.replace(/^/gm, ' '.repeat(blanks))
const STREAM = 'spring.cloud.stream'
const file = (title: string, name: string, ...lines: string[]): FrameworkFile => ({
  title,
  name,
  text: `${lines.join('\n')}\n`,
})
const properties = (title: string, ...lines: string[]) => file(title, 'application.properties', ...lines, BOTH)
const channels = [
  'mp.messaging.outgoing.orders-out.connector=smallrye-kafka',
  'mp.messaging.incoming.orders-in.connector=smallrye-kafka',
]
const bindings = [`${STREAM}.bindings.a-out-0.destination=a`, `${STREAM}.bindings.a-in-0.destination=b`]
const service = (image: string): string => `services:\n  kafka:\n    image: ${image}\n    environment:`
const strimzi = (kind: string): string => `apiVersion: kafka.strimzi.io/v1beta2\nkind: ${kind}\nspec:`
const mirror = ['clusters=A,B', 'A.bootstrap.servers=a:9092', 'B.bootstrap.servers=b:9092', 'A->B.enabled=true']

// biome-ignore format: a case is one line.
export const frameworkFiles: readonly FrameworkFile[] = [
  properties('Spring Boot', 'spring.kafka.producer.acks=1', 'spring.kafka.consumer.max-poll-records=400'),
  file('Spring Boot’s variables', '.env', 'SPRING_KAFKA_PRODUCER_ACKS=1', 'SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS=400', BOTH),
  properties('Quarkus', ...channels, 'kafka.request.timeout.ms=29000', 'mp.messaging.outgoing.orders-out.retries=5'),
  properties('Quarkus with 2 equal channels', ...channels, 'mp.messaging.outgoing.audit.connector=smallrye-kafka'),
  properties('Quarkus with a quoted channel', 'mp.messaging.outgoing."a.b".connector=smallrye-kafka', channels[1]),
  properties('Quarkus with a profile', ...channels.map((line) => `%prod.${line}`), '%prod.mp.messaging.outgoing.orders-out.acks=1'),
  file('Quarkus in YAML', 'application.yaml', 'mp:\n  messaging:\n    outgoing:\n      orders-out:\n        connector: smallrye-kafka\n        <producer>', '    incoming:\n      orders-in:\n        connector: smallrye-kafka\n        <consumers>'),
  file('Quarkus’ variables', '.env', 'MP_MESSAGING_OUTGOING_ORDERS_OUT_CONNECTOR=smallrye-kafka', 'MP_MESSAGING_OUTGOING_ORDERS_OUT_RETRIES=5', 'MP_MESSAGING_INCOMING_ORDERS_CONNECTOR=smallrye-kafka', BOTH),
  properties('Spring Cloud Stream with a binder', ...bindings, `${STREAM}.kafka.binder.configuration.request.timeout.ms=29000`, `${STREAM}.kafka.binder.required-acks=1`),
  properties('Spring Cloud Stream with defaults', ...bindings, `${STREAM}.kafka.default.producer.configuration.acks=1`, `${STREAM}.kafka.default.consumer.configuration.max.poll.records=400`),
  properties('Spring Cloud Stream with bindings', ...bindings, `${STREAM}.kafka.bindings.a-out-0.producer.configuration.acks=1`, `${STREAM}.kafka.bindings.a-in-0.consumer.configuration.max.poll.records=400`),
  properties('Spring Cloud Stream with only bindings', ...bindings),
  file('Spring Cloud Stream in YAML', 'application.yml', 'spring:\n  cloud:\n    stream:\n      bindings:\n        a-in-0:\n          destination: b\n      kafka:\n        bindings:\n          a-out-0:\n            producer:\n              configuration:\n                acks: 1', BOTH),
  file('Spring Cloud Stream’s variables', '.env', 'SPRING_CLOUD_STREAM_KAFKA_BINDER_PRODUCERPROPERTIES_LINGER_MS=1', 'SPRING_CLOUD_STREAM_KAFKA_BINDER_CONFIGURATION_MAX_POLL_RECORDS=400', BOTH),
  file('Kafka Streams', 'streams.properties', 'application.id=a', 'producer.acks=1', 'main.consumer.session.timeout.ms=44000', BOTH),
  properties('Kafka Streams in Spring Boot', 'spring.kafka.streams.application-id=a', 'spring.kafka.streams.properties.acks=1'),
  properties('Kafka Streams in Spring Cloud Stream', `${STREAM}.kafka.streams.binder.configuration.acks=1`),
  properties('Kafka Streams in Quarkus', 'quarkus.kafka-streams.application-id=a', 'kafka-streams.acks=1'),
  file('a worker of Connect', 'worker.properties', 'offset.storage.topic=a', 'producer.acks=1', BOTH),
  file('a worker’s variables', 'compose.yml', service('confluentinc/cp-kafka-connect:7.9.0'), '      CONNECT_BOOTSTRAP_SERVERS: k:9092', '      CONNECT_PRODUCER_ACKS: "1"', indented(6)),
  file('a connector in JSON', 'source.json', '{\n  "name": "a",\n  "config": {', '    "producer.override.linger.ms": "1",', '    <producer>', '    "connector.class": "a.FileSourceConnector"\n  }\n}'),
  file('a connector of Strimzi', 'sink.yaml', strimzi('KafkaConnector'), '  class: a.FileSinkConnector\n  config:\n    topics: a\n    <consumers>'),
  file('a connector of MirrorMaker', 'mirror.properties', 'connector.class=a.MirrorSourceConnector', BOTH),
  file('MirrorMaker', 'mm2.properties', ...mirror, BOTH),
  file('MirrorMaker with settings of a cluster', 'mm2.properties', ...mirror, 'B.producer.acks=1', 'A.consumer.max.poll.records=400', BOTH),
  file('Pekko', 'application.conf', 'pekko.kafka.producer {\n  kafka-clients {\n    acks = all\n    <producer>\n  }\n}'),
  file('Apache’s image', 'compose.yml', service('apache/kafka:3.9.0'), '      KAFKA_DEFAULT_REPLICATION_FACTOR: 3', '      <servers>'),
  file('Confluent’s image', 'compose.yml', service('confluentinc/cp-kafka:7.9.0'), '      - KAFKA_DEFAULT_REPLICATION_FACTOR=3', '      <servers>'),
  file('Bitnami’s image', 'pod.yaml', 'kind: Pod\nspec:\n  containers:\n    - name: kafka\n      image: bitnami/kafka:3.9.0\n      env:', '        - name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR\n          value: "3"', '        <servers>'),
  file('Strimzi', 'kafka.yaml', strimzi('Kafka'), '  kafka:\n    version: 4.2.0\n    config:\n      default.replication.factor: 3\n      <servers>'),
]

export const markOf = (owner: string): string => (/^(brokers|controllers)$/.test(owner) ? 'servers' : owner)

/** The text with the lines of each owner at its mark. JSON has no comments. */
export function withLinesAt(
  { name, text }: FrameworkFile,
  applied: readonly { readonly owner: string; readonly lines: readonly string[] }[] = [],
): { name: string; text: string } {
  const linesAt = (_: string, blanks: string, mark: string): string =>
    applied
      .flatMap(({ owner, lines }) => (markOf(owner) === mark ? lines : []))
      .filter((line) => !(name.endsWith('.json') && line.startsWith('#')))
      .map((line) => `${blanks}${line}\n`)
      .join('')
  const deletedKeys = deletedKeysIn(applied.flatMap(({ lines }) => lines))
  // A period stands for any separator, so that `max.poll.records` also matches MAX_POLL_RECORDS.
  const isDeleted = (line: string): boolean => deletedKeys.some((key) => new RegExp(`${key}\\s*[=:]`, 'i').test(line))
  const keptText = text
    .split('\n')
    .filter((line) => !isDeleted(line))
    .join('\n')
  return { name, text: keptText.replace(/^( *)<(\w+)>\n/gm, linesAt) }
}
