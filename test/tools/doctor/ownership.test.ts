// Whose settings a file has: those of which cluster, of a topic or a client, and of a container or its mounted file.

import { describe, expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { isGuessed } from '../../../src/analysis/configFiles/types.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { givenConfigOf } from '../../../src/tools/doctor/headline.ts'

type Variables = { readonly [name: string]: string | number }

function service(name: string, variables: Variables, image = 'apache/kafka:4.1.0', volume = ''): string {
  const lines = Object.entries(variables).map(([variable, value]) => `      KAFKA_${variable}: ${value}\n`)
  const volumes = volume && `    volumes:\n      - ${volume}\n`
  return `  ${name}:\n    image: ${image}\n${volumes}    environment:\n${lines.join('')}`
}

const readCompose = (...services: string[]) => readInput(`services:\n${services.join('')}`, { name: 'compose.yaml' })

const server = (roles: string, voters: string, more: Variables = {}): Variables => ({
  NODE_ID: roles === 'broker' ? 11 : 1,
  PROCESS_ROLES: roles,
  CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
  [voters.includes('@') ? 'CONTROLLER_QUORUM_VOTERS' : 'CONTROLLER_QUORUM_BOOTSTRAP_SERVERS']: voters,
  ...more,
})

describe('the controllers of a broker', () => {
  const SAFE = { DEFAULT_REPLICATION_FACTOR: 3, MIN_INSYNC_REPLICAS: 2 }
  const broker = server('broker', '1@meta:9093', SAFE)
  const controller = server('controller', '1@meta:9093', SAFE)
  const standby = server('broker,controller', '1@standby:9093')
  const lackSettings = ({ sections }) =>
    sections.some(({ findings }) => findings.some(({ id }) => id === 'controller-settings'))

  // biome-ignore format: one line a case
  test.each([
    ['are not those of a second cluster', [broker, controller, standby], false],
    ['are not brokers with ZooKeeper', [broker, controller, { BROKER_ID: 1, ZOOKEEPER_CONNECT: 'zoo:2181' }], false],
    ['can be a dynamic quorum', [server('broker', 'meta:9093', SAFE), server('controller', 'meta:9093,meta2:9093', SAFE), standby], false],
    ['can call themselves localhost', [broker, server('controller', '1@localhost:9093', SAFE), standby], false],
    ['can be a broker that calls itself localhost', [broker, server('broker,controller', '1@localhost:9093', SAFE)], false],
    ['lack settings that only a second cluster has', [broker, server('controller', '1@meta:9093'), { ...standby, ...SAFE }], true],
    ['lack settings in the second of two clusters with equal brokers', [broker, controller, server('broker', '1@other:9093', SAFE), server('controller', '1@other:9093')], true],
  ])('%s', (_, servers, isLacking) => {
    const input = readCompose(...servers.map((variables, index) => service(`node-${index}`, variables)))
    expect(lackSettings(quickReport(input, {}))).toBe(isLacking)
  })

  test('are not those of a second cluster in another file', () => {
    const { sections } = readCompose(service('meta', controller), service('standby', standby))
    const otherServers = sections.map((section) => givenConfigOf(section, '4.1'))
    expect(lackSettings(quickReport(readCompose(service('data', broker)), { otherServers }))).toBe(false)
  })
})

describe('a mount', () => {
  const readWith = (image: string, volume: string) =>
    readCompose(service('kafka', server('broker,controller', '1@kafka:9093'), image, volume))

  test.each([
    'config:/mnt/shared/config',
    './config:/mnt/shared/config/:ro',
    'config:/mnt/shared/config\n      - data:/var/lib/kafka/data',
    './kafka.properties:/mnt/shared/config/server.properties',
    '{ type: bind, source: ./config, target: /mnt/shared/config }',
  ])('%s can only add settings to the variables of Apache’s image', (volume) => {
    const { sections, notes } = readWith('apache/kafka:4.0.0', volume)
    expect(isGuessed(sections[0])).toBe(false)
    expect(sections[0].unresolved).toContain('min.insync.replicas')
    expect(notes).toMatchObject([{ says: expect.stringContaining('/mnt/shared/config') }])
  })

  test.each([
    ['apache/kafka:4.0.0', './log4j2.yaml:/mnt/shared/config/log4j2.yaml'],
    ['apache/kafka:4.0.0', './server.properties:/etc/kafka/server.properties'],
    ['confluentinc/cp-kafka:7.5.3', './config:/mnt/shared/config'],
    ['confluentinc/cp-kafka:7.5.3', './server.properties:/etc/kafka/server.properties'],
  ])('changes nothing in %s with %s', (image, volume) => {
    const { sections, notes } = readWith(image, volume)
    expect([isGuessed(sections[0]), sections[0].unresolved, notes]).toEqual([false, [], []])
  })

  test.each([
    ['bitnami/kafka:3.9', './server.properties:/bitnami/kafka/config/server.properties'],
    ['confluentinc/cp-kafka:7.5.3', './own.j2:/etc/confluent/docker/kafka.properties.template'],
  ])('puts the variables of %s in doubt with %s, and is named as the reason', (image, volume) => {
    const [section] = readWith(image, volume).sections
    expect(isGuessed(section)).toBe(true)
    expect(section.context.convention.evidence).toContain('The mounts in line 4 have a file')
  })
})

describe('a map in the code of a client of librdkafka', () => {
  const PYTHON = 'from confluent_kafka import Producer\np = Producer({"bootstrap.servers": "k:9092", "acks": "all"})\n'

  // biome-ignore format: one line a case
  test.each([
    ['app.py', `${PYTHON}t = NewTopic("t", 6, 3, config={"min.insync.replicas": "2"})`],
    ['app.py', `${PYTHON}durable = {"min.insync.replicas": "2", "compression.type": "lz4"}\nt = NewTopic("t", config=durable)`],
    ['app.py', `${PYTHON}r = ConfigResource("topic", "t", set_config={"min.insync.replicas": "2"})`],
    ['main.go', 'import "github.com/confluentinc/confluent-kafka-go/v2/kafka"\nfunc main() {\n\tspec := kafka.TopicSpecification{\n\t\tTopic: "t",\n\t\tConfig: map[string]string{"min.insync.replicas": "2"},\n\t}\n}'],
    ['Topics.cs', 'using Confluent.Kafka;\nvar spec = new TopicSpecification { Name = "t", Configs = new Dictionary<string, string> { { "min.insync.replicas", "2" } } };'],
    ['app.js', 'const Kafka = require("node-rdkafka")\nadmin.createTopic({ topic: "t", config: { "min.insync.replicas": "2" } })'],
  ])('has the settings of a topic in %s: %j', (name, text) => {
    const { sections, notes } = readInput(text, { name })
    const owners = sections.filter(({ entries }) => entries.some(({ key }) => key === 'min.insync.replicas'))
    expect([owners.map(({ component }) => component), notes]).toEqual([['topic'], []])
  })

  test.each([
    'Producer({"bootstrap.servers": "k:9092", "min.insync.replicas": 2})',
    'Producer({"compression.type": "lz4", "min.insync.replicas": 2})',
  ])('is no topic in %s', (code) => {
    const { sections, notes } = readInput(`from confluent_kafka import Producer\n${code}`, { name: 'app.py' })
    expect(sections.map(({ component }) => component)).not.toContain('topic')
    expect(notes).toContainEqual(expect.objectContaining({ says: expect.stringContaining('must not pass it') }))
  })
})

test.each([
  ['this.', 'this.'],
  ['base.', 'base.'],
  ['this.', ''],
])('a subclass in C# sets its properties with %j and %j', (first, second) => {
  const text = `using Confluent.Kafka;

internal class AuditWriterConfig : ProducerConfig
{
    internal AuditWriterConfig(string servers)
    {
        ${first}BootstrapServers = servers;
        ${first}EnableIdempotence = true;
        ${second}Acks = Confluent.Kafka.Acks.Leader;
    }
}`
  const { sections } = quickReport(readInput(text, { name: 'AuditWriterConfig.cs' }), {})
  expect(sections).toMatchObject([{ section: { component: 'producer' } }])
  expect(sections[0].findings.flatMap(({ keys }) => keys)).toContain('enable.idempotence')
})
