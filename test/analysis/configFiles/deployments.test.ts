// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders
import { describe, expect, test } from 'vitest'
import type { ReadOptions } from '../../../src/analysis/configFiles/context.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'

const APACHE = 'apache/kafka:3.9.1'
const BITNAMI = 'bitnami/kafka:3.9.0'
const CONFLUENT = 'confluentinc/cp-kafka:7.6.1'
const LISTENERS = 'KAFKA_LISTENERS=PLAINTEXT://:9092'

const service = (name: string, image: string, variables: readonly string[], more = ''): string =>
  `  ${name}:\n    image: ${image}\n${more && `    ${more}\n`}    environment:\n${variables.map((each) => `      - ${each}\n`).join('')}`
const compose = (...services: string[]): string => `services:\n${services.join('')}`
const server = (id: number, roles: string, voters: string, more = ''): string =>
  service(
    `n${id}`,
    APACHE,
    [`KAFKA_NODE_ID=${id}`, `KAFKA_PROCESS_ROLES=${roles}`, `KAFKA_CONTROLLER_QUORUM_VOTERS=${voters}`],
    more,
  )
const withZooKeeper = (id: number, address: string): string =>
  service(`b${id}`, CONFLUENT, [`KAFKA_BROKER_ID=${id}`, `KAFKA_ZOOKEEPER_CONNECT=${address}`])
const lone = (more = ''): string => server(1, 'broker,controller', '1@a:9093', more)
const workload = (kind: string, replicas: string): string =>
  `kind: ${kind}\nspec:\n  replicas: ${replicas}\n  template:\n    spec:\n      containers:\n        - name: k\n          image: ${APACHE}\n`
const strimzi = (kind: string, spec: string): string =>
  `apiVersion: kafka.strimzi.io/v1beta2\nkind: ${kind}\nspec:\n${spec}\n`
const pool = (roles: string, replicas: number): string =>
  `---\n${strimzi('KafkaNodePool', `  replicas: ${replicas}\n  roles: [${roles}]`)}`
const first = (text: string, options?: ReadOptions) => readInput(text, options).sections[0]

describe('the number of brokers', () => {
  const count = (text: string, options?: ReadOptions): string => {
    const { brokers } = readInput(text, options).sections.at(-1)?.context ?? {}
    return brokers ? `${brokers.value} ${brokers.basis}` : 'unknown'
  }
  test.each([
    [
      'a controller is no broker',
      compose(server(1, 'controller', '1@a:9093'), server(2, 'broker', '1@a:9093')),
      '1 file',
    ],
    [
      'a tool is no broker',
      compose(lone(), service('t', APACHE, [LISTENERS], 'command: kafka-topics.sh --list')),
      '1 file',
    ],
    [
      'a setup script is no broker',
      compose(lone(), service('t', APACHE, [LISTENERS], 'command: /create-topics.sh')),
      '1 file',
    ],
    [
      'a command may run the script of the image',
      compose(lone('command: sh -c "sleep 5; /etc/kafka/docker/run"')),
      '1 file',
    ],
    [
      'an application may have Kafka in its name',
      compose(service('a', 'acme/orders-kafka:1.1', ['A_B=1']), lone()),
      '1 file',
    ],
    ['another script may start a broker', compose(lone('command: /my.sh')), '1 guess'],
    [
      'a client in the file gets it too',
      compose(lone(), service('app', 'shop:1', ['SPRING_KAFKA_PRODUCER_ACKS=1'])),
      '1 file',
    ],
    ['a file of variables may change the roles', compose(lone('env_file: k.env')), '1 guess'],
    ['a fragment has no image', `services:\n  k:\n    environment:\n      - ${LISTENERS}\n`, '1 guess'],
    [
      'other voters run on other hosts',
      compose(server(1, 'broker,controller', '1@a:9093,2@b:9093,3@c:9093')),
      'unknown',
    ],
    ['brokers share a ZooKeeper', compose(withZooKeeper(1, 'z:2181'), withZooKeeper(2, 'z:2181')), '2 file'],
    [
      'different ZooKeeper servers may be one ensemble',
      compose(withZooKeeper(1, 'y:2181'), withZooKeeper(2, 'z:2181')),
      'unknown',
    ],
    ['a StatefulSet has replicas', workload('StatefulSet', '3'), '3 file'],
    ['a Deployment is often one of several', workload('Deployment', '1'), '1 guess'],
    ['a template hides the replicas', workload('StatefulSet', '{{ .Values.n }}'), 'unknown'],
    [
      'node pools replace the replicas',
      strimzi('Kafka', '  kafka:\n    replicas: 1') + pool('controller', 3) + pool('broker', 4),
      '4 file',
    ],
    [
      'a topic in the file gets it too',
      `${strimzi('Kafka', '  kafka:\n    replicas: 2')}---\n${strimzi('KafkaTopic', '  replicas: 3')}`,
      '2 file',
    ],
    [
      'a subchart has its own',
      'replicaCount: 9\ncp-kafka:\n  image: confluentinc/cp-kafka\n  brokers: 3\n  configurationOverrides:\n    min.insync.replicas: 2',
      '3 file',
    ],
    [
      'the controllers of a chart are brokers too',
      'controller:\n  replicaCount: 3\nbroker:\n  replicaCount: 2\nextraConfig: |\n  min.insync.replicas=2',
      '5 file',
    ],
    ['the replicas of an application are no brokers', 'replicaCount: 2\nproducer:\n  linger.ms: 5', 'unknown'],
    [
      'Terraform names it',
      'resource "aws_msk_cluster" "c" {\n  number_of_broker_nodes = 2\n}\nresource "aws_msk_configuration" "c" {\n  server_properties = <<EOF\nmin.insync.replicas=2\nEOF\n}',
      '2 file',
    ],
    ['the file of one server does not tell', 'broker.id=1\nzookeeper.connect=z:2181', 'unknown'],
    [
      'the only voter is probably alone',
      'process.roles=broker,controller\ncontroller.quorum.voters=1@a:9093',
      '1 guess',
    ],
  ])('%s', (_, text, expected) => expect(count(text)).toBe(expected))

  test('an override is no certain count', () =>
    expect(count(compose(lone()), { name: 'compose.override.yml' })).toBe('1 guess'))
  test('the option wins', () => expect(count(compose(lone()), { brokers: 5 })).toBe('5 option'))
})

describe('images', () => {
  const read = (image: string, ...variables: string[]) => first(compose(service('k', image, variables)))

  test.each([
    [APACHE, 'KAFKA_CFG_MIN_INSYNC_REPLICAS', 'KAFKA_MIN_INSYNC_REPLICAS'],
    [CONFLUENT, 'KAFKA_CFG_MIN_INSYNC_REPLICAS', 'KAFKA_MIN_INSYNC_REPLICAS'],
    [BITNAMI, 'KAFKA_MIN_INSYNC_REPLICAS', 'KAFKA_CFG_MIN_INSYNC_REPLICAS'],
  ])('%s ignores %s', (image, written, rename) =>
    expect(read(image, `${written}=2`)).toMatchObject({ entries: [], ignored: [{ written, rename, value: '2' }] }),
  )

  test('Bitnami’s image prefers an alias', () => {
    const section = read(BITNAMI, 'KAFKA_DEFAULT_REPLICATION_FACTOR=3', 'KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=2')
    expect(section).toMatchObject({ entries: [{ value: '3' }], ignored: [] })
  })

  test.each(['wurstmeister/kafka', 'acme/kafka:1'])('nothing is called ignored for %s', (image) =>
    expect(read(image, 'KAFKA_CFG_MIN_INSYNC_REPLICAS=2').ignored).toEqual([]),
  )

  test.each([
    [APACHE, 'KAFKA_HEAP_OPTS=-Xmx1g', '1'],
    [APACHE, LISTENERS, undefined],
    [CONFLUENT, LISTENERS, undefined],
    [BITNAMI, LISTENERS, '1'],
    ['wurstmeister/kafka', LISTENERS, '1'],
  ])('with %s and %s, the image sets the replicas of the offsets topic to %s', (image, variable, value) =>
    expect(read(image, variable).defaults.find(({ key }) => key === 'offsets.topic.replication.factor')?.value).toBe(
      value,
    ),
  )

  test('the defaults of an unknown image are unknown', () =>
    expect(read('acme/kafka:1', LISTENERS)).toMatchObject({
      context: { framework: { basis: 'guess' } },
      unresolved: expect.arrayContaining(['offsets.topic.replication.factor']),
    }))

  test('a script names its image', () =>
    expect(first(`docker run -e KAFKA_NODE_ID=1 -e KAFKA_CFG_LOG_RETENTION_HOURS=1 ${APACHE}`).ignored).toHaveLength(1))

  test('the variables of an application are a guess about a client', () => {
    const { sections, notes } = readInput(
      compose(service('a', 'shop:1', ['KAFKA_BROKER_ID=x', 'KAFKA_ACKS=1', 'KAFKA_TOPIC=t'])),
    )
    expect({ sections, notes }).toMatchObject({
      sections: [{ component: 'producer', context: { convention: { value: 'none' } } }],
      notes: [],
    })
  })
})

describe('Strimzi', () => {
  const config =
    '  kafka:\n    config:\n      controller.quorum.request.timeout.ms: 5\n      controller.quorum.fetch.timeout.ms: 5'

  test('it passes on only some settings of the controllers', () =>
    expect(first(strimzi('Kafka', config))).toMatchObject({
      entries: [{ key: 'controller.quorum.fetch.timeout.ms' }],
      ignored: [{ key: 'controller.quorum.request.timeout.ms' }],
      defaults: [{ key: 'process.roles', hidden: true }],
    }))

  test('a cluster with ZooKeeper has that mode', () =>
    expect(first(strimzi('Kafka', `${config}\n  zookeeper:\n    replicas: 3`)).defaults).toMatchObject([
      { key: 'zookeeper.connect' },
    ]))
})

test.each([
  [compose(service('k', 'apache/kafka:${TAG:-3.8.1}', [LISTENERS])), '3.8 file'],
  [compose(service('k', 'bitnami/kafka:3', [LISTENERS])), '3.9 file'],
  [compose(service('k', 'wurstmeister/kafka:2.13-2.8.1', [LISTENERS])), '2.8.1 file'],
  [compose(service('k', 'confluentinc/cp-kafka:4.1.0', [LISTENERS])), '1.1 file'],
  [compose(service('k', 'acme/kafka:3.5.2', [LISTENERS])), '3.5 guess'],
  [compose(service('k', 'quay.io/debezium/kafka:2.5', [LISTENERS])), '4.4 default'],
  [
    compose(service('t', CONFLUENT, ['A_B=1'], 'command: sleep 9'), service('k', 'apache/kafka', [LISTENERS])),
    '4.4 default',
  ],
  ['# image: apache/kafka:3.7.0\nlinger.ms=5', '4.4 default'],
  ['image: confluentinc/cp-kafka\nimageTag: 6.2.4\nconfigurationOverrides:\n  min.insync.replicas: 2', '2.8 file'],
  [strimzi('KafkaConnect', '  version: 3.9.1'), '3.9.1 file'],
])('the release of %j is %s', (text, expected) => {
  const { value, basis } = readInput(text).context.kafka
  expect(`${value} ${basis}`).toBe(expected)
})

test('brokers that differ in their identity are copies, without a note', () => {
  const broker = (id: number) =>
    service(`b${id}`, CONFLUENT, [`KAFKA_BROKER_ID=${id}`, `KAFKA_BROKER_RACK=${id}`, `KAFKA_LOG_DIRS=/${id}`])
  const { sections, notes } = readInput(compose(broker(1), broker(2), broker(3)))
  expect([sections.length, sections[0].copies.length, notes]).toEqual([1, 2, []])
})
