// What a review assumes never contradicts the files. What the tests expect is model-labelled.

import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { candidatesIn } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { scenarioCaveatsOf } from '../../../src/analysis/results/notes/assumptions.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { failoverOf } from '../../../src/labs/failover/scenario/types.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { modelOf } from '../../support/run.ts'
import { command, review } from '../../support/smallBudgetEntries.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const pathsIn = (folder: string): string[] =>
  readdirSync(`test/tools/review/files/${folder}`).map((name) => `test/tools/review/files/${folder}/${name}`)
const filesIn = (folder: string) => pathsIn(folder).map((name) => ({ name, text: readFileSync(name, 'utf8') }))

const systemOf = (failures: string[], workload = {}, rest = {}) =>
  smallSystem(failures, {
    world: { nodes: 3, workload: { recordSize: 500, rate: '1/s', ...workload } },
    variants: [{ kafka: '3.9' }],
    ...rest,
  })

const read = (text: string, name = 'pasted', workload = {}, omitted = ['replicas', 'partitions']) =>
  withConfigurations(parse(systemOf([], workload)), [{ name, text }], { omitted })

async function quickReview(system: object, folder: string) {
  const configs = pathsIn(folder).map((path) => `--config ${path}`)
  return JSON.parse(
    (await command(`review - --quick --format json ${configs.join(' ')}`, JSON.stringify(system))).stdout,
  )
}

describe('a topic whose replicas no input states', () => {
  const [{ name, text: compose }] = filesIn('auto-topic')

  test('fails in a crash if the brokers create it', async () => {
    const report = await quickReview(systemOf(['broker-crashes']), 'auto-topic')
    expect(report.failures[1].status).toBe('fails')
    expect(JSON.stringify(report)).not.toMatch(/do not affect the results[^"]*auto\.create/)
  })

  const withLine = (line: string): string => compose.replaceAll('KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"', line)

  // biome-ignore format: a case is one line.
  test.each([
    ['has 1 if the creation is enabled', compose, name, 1, false],
    ['is open if the creation is enabled by default', withLine('KAFKA_LOG_RETENTION_HOURS: 24'), name, 3, true],
    ['is open for a whole file of a broker', 'node.id=1\nprocess.roles=broker,controller\nlog.dirs=/a', 'pasted', 3, true],
    ['keeps its number without the creation', withLine('KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"'), name, 3, false],
    ['has the default of the files', withLine('KAFKA_DEFAULT_REPLICATION_FACTOR: 2'), name, 2, false],
    ['has the number of a list of topics', withLine('KAFKA_CREATE_TOPICS: "orders:6:2"'), name, 2, false],
    ['keeps its number for a part of a file', '# broker\nreplica.lag.time.max.ms=20000', 'pasted', 3, false],
  ])('%s', (_, text, file, replicas, isOpen) => {
    const { system } = read(text, file)
    expect([failoverOf(system).replicas, system.unsimulated?.includes('replication.factor') ?? false]).toEqual([replicas, isOpen])
  })

  test('a stated number stays', () => expect(failoverOf(read(compose, name, {}, []).system).replicas).toBe(3))
})

describe('group.instance.id', () => {
  const statusWith = (consumers: number, rest = {}) =>
    review(systemOf([], { partitions: 2, consumers }, { requirements: ['readGap <= 60 s'], ...rest }), {
      configs: filesIn('shared-id'),
    }).status

  test('a literal is not tested, unless there is 1 consumer or the user assumes it', () =>
    expect([statusWith(2), statusWith(1), statusWith(2, { assume: ['group.instance.id'] })]).toEqual([
      'not tested',
      'holds',
      'holds',
    ]))

  const python = (id: string): string =>
    `from confluent_kafka import Consumer\nc = Consumer({'group.id': 'g', 'group.instance.id': ${id}})`

  // biome-ignore format: a case is one line.
  test.each([
    ['group.id=g\ngroup.instance.id=a', true],
    ['mp.messaging.incoming.a.group.instance.id=a', true],
    ['props.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, "a");', true],
    [python("'a'"), true],
    [python('socket.gethostname()'), false],
    [python("os.getenv('POD', 'a')"), false],
    [python("f'a-{pod}'"), false],
    ['props.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, "a-" + pod);', false],
    [`spring.kafka.consumer.properties.group.instance.id=a-\${POD}`, false],
    [`spring.kafka.consumer.properties.group.instance.id=\${POD:a}`, false],
    ['# consumer\ngroup.instance.id=a\n# consumer\ngroup.instance.id=b', false],
  ])('%j is shared: %s', (text, isShared) => {
    const { system } = read(text, 'pasted', { consumers: 2 })
    expect(system.unsimulated?.filter((each) => each.startsWith('group.instance.id')) ?? []).toEqual(isShared ? ['group.instance.id that the consumers share'] : [])
    expect(scenarioCaveatsOf(system).some((each) => each.startsWith('The simulation gives each consumer its own group.instance.id'))).toBe(!isShared)
  })
})

// biome-ignore format: a case is one line.
test.each([
  ['a topic that is never idle', filesIn('metadata-idle')[0].text, {}, 'holds'],
  ['a topic that can be idle', 'acks=all\nmetadata.max.idle.ms=5000', { rate: '0.5/s' }, 'not tested'],
  ['an idle time that is not known', `acks=all\nmetadata.max.idle.ms=\${IDLE}`, {}, 'not tested'],
  ['a producer ID that outlasts each failure', '# broker\nproducer.id.expiration.ms=7200000', {}, 'holds'],
])('a limit on idle time: %s', (_, text, workload, status) => {
  const system = systemOf([], { partitions: 1, replicas: 3, ...workload })
  expect(review(system, { configs: [{ name: 'pasted', text }] }).status).toBe(status)
})

test('the changes for Quarkus have the prefix of its channel', async () => {
  const { changes } = await quickReview(
    systemOf(['broker-crashes'], { zones: 3, rate: '3/s' }, { variants: undefined }),
    'quarkus',
  )
  const lines = changes
    .flatMap(({ applied }) => applied.flatMap((each) => each.lines))
    .filter((line) => line[0] !== '#')
  expect(lines).toContain('mp.messaging.outgoing.shipments-out.acks=all')
  expect(lines.filter((line) => !line.startsWith('mp.messaging.outgoing.shipments-out.'))).toEqual([])
})

describe('Express brokers of MSK', () => {
  const cluster = `resource "aws_msk_cluster" "a" {
  kafka_version = "3.8.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type = "express.m7g.large"
  }
}
`
  const configured = `${cluster}resource "aws_msk_configuration" "a" {\n  server_properties = <<P\nnum.partitions=3\nP\n}\n`
  const topic = { name: 'topic.properties', text: 'min.insync.replicas=1\nreplication.factor=2\nretention.ms=-1' }

  test.each([
    ['connections.max.idle.ms=300000', true],
    ['group.initial.rebalance.delay.ms=1000', true],
    ['group.max.session.timeout.ms=600000', true],
    ['group.min.session.timeout.ms=5000', false],
    ['replica.lag.time.max.ms=20000', false],
  ])('whether they take %s is as in the list of AWS', (line, isTaken) => {
    const files = [{ name: 'main.tf', text: configured.replace('num.partitions=3', line) }]
    const { notes } = withConfigurations(parse(systemOf([], { consumers: 2 })), files)
    expect(notes.some((note) => note.includes('do not let you set'))).toBe(!isTaken)
  })

  test.each([
    ['a configuration', [{ name: 'main.tf', text: configured }]],
    ['only a cluster', [{ name: 'main.tf', text: cluster }]],
    ['a topic with other values', [{ name: 'main.tf', text: configured }, topic]],
  ])('with %s, they have their fixed values and get no change', (_, files) => {
    const { system, problems } = withConfigurations(parse(systemOf([], { replicas: 2, consumers: 2 })), files)
    expect([problems, system.unsimulated, failoverOf(system).replicas]).toEqual([[], undefined, 3])
    expect(system.variants[0].config.cluster).toMatchObject({ 'min.insync.replicas': 2 })
    const owners = candidatesIn(modelOf(system), system)
      .flatMap(({ changes }) => changes.flatMap(({ scenario, settings }) => appliedOf(scenario, settings)))
      .filter(({ owner }) => ['brokers', 'controllers', 'topic'].includes(owner))
    expect(owners.flatMap(({ lines }) => lines).filter((line) => !line.startsWith('group.initial.'))).toEqual([])
  })
})
