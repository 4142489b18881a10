// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders
import { describe, expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { textOfFile } from '../../../src/base/core/text/decode.ts'
import type { ConfigComponent } from '../../../src/base/kafka/verdicts/types.ts'

const read = (text: string, component?: ConfigComponent): string =>
  readInput(text, { component })
    .sections.map(({ title, entries }) => `${title}: ${entries.map(({ key, value }) => `${key}=${value}`).join(' ')}`)
    .join('; ')

describe('formats', () => {
  test.each([
    [
      'quotes and comments in properties',
      'linger.ms="5"\nretries=3 # ask Ann\nmax.block.ms=30s',
      'Producer: linger.ms="5" retries=3 # … max.block.ms=30s',
    ],
    ['a number beyond 2^63', '{"linger.ms": 99999999999999999999}', 'Producer: linger.ms=99999999999999999999'],
    [
      'docker run',
      'docker run -d \\\n -e KAFKA_NODE_ID=1 -e "KAFKA_MIN_INSYNC_REPLICAS=2" \\\n -e KAFKA_HEAP_OPTS=-Xmx1g \\\n apache/kafka',
      'Broker: node.id=1 min.insync.replicas=2',
    ],
    ['a default in the shell', 'export KAFKA_PRODUCER_LINGER_MS="${L:-7}" # x', 'Producer: linger.ms=7'],
    [
      'a merge key in Compose',
      'x-env: &e\n  KAFKA_NODE_ID: 1\n  KAFKA_MIN_INSYNC_REPLICAS: 2\nk:\n  healthcheck:\n    retries: 5\n  environment:\n    KAFKA_NODE_ID: 2\n    <<: *e',
      'Broker: min.insync.replicas=2 node.id=2',
    ],
    [
      'a Helm role',
      'extraConfig: |\n  min.insync.replicas=2\ncontroller:\n  extraEnvVars:\n    - name: KAFKA_CFG_NODE_ID\n      value: "1"',
      'Broker: min.insync.replicas=2 node.id=1',
    ],
    [
      "a chart's own names",
      'kafka:\n  defaultReplicationFactor: 3\n  heapOpts: x',
      'Broker: default.replication.factor=3',
    ],
    [
      'a Strimzi topic',
      'kind: KafkaTopic\nspec:\n  replicas: 3\n  config:\n    min.insync.replicas: 3',
      'Topic: replication.factor=3 min.insync.replicas=3',
    ],
    [
      "Spring's units, only in its own keys",
      'server.port=1\nspring.kafka.consumer.heartbeatInterval=PT1M3S\nspring.kafka.consumer.fetch-min-size=${S:2KB}\nspring.kafka.consumer.properties[session.timeout.ms]=9s',
      'Consumer: heartbeat.interval.ms=63000 fetch.min.bytes=2048 session.timeout.ms=9s',
    ],
    [
      "Spring's precedence",
      'spring.kafka:\n  producer:\n    properties:\n      acks: 0\n    acks: 1\n    retries: 2\n  properties:\n    retries: 3\n    session:\n      timeout.ms: 9',
      'Producer: acks=0 retries=2; Consumer: session.timeout.ms=9',
    ],
    [
      'a Spring profile',
      'spring.kafka.producer.acks: 1\n---\nspring.config.activate.on-profile: p\nspring.kafka.producer.retries: 2',
      'Producer: acks=1; Producer 2: acks=1 retries=2',
    ],
    [
      'Kafka Connect',
      'key.converter=x\ngroup.id=g\nproducer.override.acks=1\nconsumer.max.poll.records=5',
      'Producer: acks=1; Consumer: max.poll.records=5',
    ],
    [
      'Java expressions',
      'p.put(ProducerConfig.METADATA_MAX_AGE_CONFIG,\n 2 * 30_000);\n// p.put("acks", "0");\np.put("retries", Integer.toString(Integer.MAX_VALUE));\np.put("linger.ms", (int) Duration.ofSeconds(2).toMillis());',
      'Producer: metadata.max.age.ms=60000 retries=2147483647 linger.ms=2000',
    ],
    [
      'two maps in code',
      'a = Map.of("acks", "1", "retries", 2);\nb = mapOf("acks" to "0")',
      'Producer: acks=1 retries=2; Producer 2: acks=0',
    ],
    ['a printed map', '{acks=all, linger.ms=5}', 'Producer: acks=all linger.ms=5'],
    [
      'a log, without its defaults',
      'app | INFO ProducerConfig values: \napp | \tacks = -1\napp | \tlinger.ms = 5\napp | \ttransactional.id = null\napp | INFO Kafka version: 3.9.1',
      'Producer: linger.ms=5',
    ],
    [
      'a logged backoff with its maximum',
      'AdminClientConfig values:\n\treconnect.backoff.max.ms = 1000\n\treconnect.backoff.ms = 99',
      'Admin client: reconnect.backoff.max.ms=1000 reconnect.backoff.ms=99',
    ],
    [
      'kafka-configs',
      'All configs for topic t are:\n  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2}\n  retention.ms=604800000 sensitive=false synonyms={}',
      'Topic: min.insync.replicas=2',
    ],
    [
      'kafka-topics',
      'Topic: t\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: cleanup.policy=compact,delete,min.insync.replicas=2',
      'Topic: replication.factor=2 cleanup.policy=compact,delete min.insync.replicas=2',
    ],
    [
      'YAML followed by properties',
      'producer:\n  acks: 1\nmax.poll.records=5',
      'Producer: acks=1; Consumer: max.poll.records=5',
    ],
  ])('reads %s', (_, text, expected) => expect(read(text)).toBe(expected))
})

describe('components', () => {
  const joined = 'request.timeout.ms=1\nacks=1\nlinger.ms=2\nrequest.timeout.ms=3\ngroup.id=g\nmax.poll.records=4'
  test.each([
    [
      'one stray key is no second component',
      'acks=1\nlinger.ms=2\nsession.timeout.ms=3',
      undefined,
      'Producer: acks=1 linger.ms=2 session.timeout.ms=3',
    ],
    ['a typo counts for the guess', 'sesion.timeout.ms=3', undefined, 'Consumer: sesion.timeout.ms=3'],
    [
      'joined files keep their own values',
      joined,
      undefined,
      'Producer: request.timeout.ms=1 acks=1 linger.ms=2; Consumer: request.timeout.ms=3 group.id=id max.poll.records=4',
    ],
    ['a chosen component selects its section', joined, 'producer', 'Producer: request.timeout.ms=1 acks=1 linger.ms=2'],
    ['a chosen component replaces the guess', 'request.timeout.ms=1', 'broker', 'Broker: request.timeout.ms=1'],
    [
      'brokers that differ in their ID are checked once',
      'a:\n  broker.id: 1\nb:\n  broker.id: 2',
      undefined,
      'Broker: broker.id=1',
    ],
  ] as const)('%s', (_, text, component, expected) => expect(read(text, component)).toBe(expected))
})

test.each([
  ['image: apache/kafka:3.7.0', '3.7.0'],
  ['image: confluentinc/cp-kafka:7.6.1', '3.6'],
  ['Kafka version: 6.2.0-ccs', '2.8'],
  ['image:\n  repository: bitnami/kafka\n  tag: 3.9.0-debian-12-r4\nminInsyncReplicas: 2', '3.9.0'],
  ['spec:\n  kafka:\n    replicas: 3\n    version: 4.0.0', '4.0.0'],
  ['zookeeper.connect=z:2181', '3.9'],
  ['process.roles=broker\nzookeeper.session.timeout.ms=18000', '4.4'],
  ['process.roles=controller\nzookeeper.metadata.migration.enable=true', '3.9'],
  ['consumer.timeout.ms=5000\nrebalance.max.retries=4', '1.1'],
  ['metadata.broker.list=b:9092\nproducer.type=sync', '1.1'],
  ['version: "3.8"\nimage: spring-kafka:3.1.0\ntimeout.ms: 5', '4.4'],
])('the release of %j is %s', (text, kafka) => expect(readInput(text).context.kafka.value).toBe(kafka))

describe('notes', () => {
  test.each([
    ['acks=1\r\n\r\nacks=0', 1, 'set again in line 3'],
    [textOfFile(Buffer.from('\ufeffacks=1'), { keepBom: true }), 1, 'byte order mark'],
    ['acks=1\nHello there', 2, 'not a known Kafka setting'],
    ['acks=1\nlinger.ms=${env:LINGER}', 2, 'is computed, or can be set elsewhere'],
    ['p.put("acks", "1");\np.put("linger.ms", linger());', 2, 'is computed, or can be set elsewhere'],
    ['producer:\n  acks: 1\n\tretries: 2', 3, 'not valid YAML'],
    ['a: &a\n  b: *a', 2, 'nested too deeply'],
    ['PK\u0003\u0004\0\0', 1, 'binary'],
    ['acks: 1\nretries: 3 # few', 2, 'read as YAML'],
    ['', 1, 'No Kafka settings'],
  ])('%j has a note for line %i: %s', (text, line, says) => {
    expect(readInput(text).notes).toContainEqual(expect.objectContaining({ line, says: expect.stringContaining(says) }))
  })

  test('a file that Java refuses is unreadable', () => {
    expect(readInput('acks=1\nssl.keystore.location=C:\\users')).toMatchObject({ sections: [], notes: [{ line: 2 }] })
  })

  test('a setting after 10 MB of other text is read, and the notes are counted', () => {
    const { sections, notes } = readInput(`${`${'word '.repeat(100)}\n`.repeat(20_000)}acks=1`)
    expect(sections[0].entries).toMatchObject([{ key: 'acks', line: 20_001 }])
    expect(notes.slice(200)).toEqual([{ line: 201, says: 'Not listed: 19,800 more notes.' }])
  })
})
