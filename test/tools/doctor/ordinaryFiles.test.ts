// What the configuration check says first about the most ordinary files.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { toText } from '../../../src/tools/doctor/formats/document.ts'
import { givenConfigOf } from '../../../src/tools/doctor/headline.ts'
import type { Options } from '../../../src/tools/doctor/report.ts'
import { runDirectly } from '../../support/doctor.ts'

async function check(name: string, lines: readonly string[], options: Options = {}) {
  const report = await fullReport(readInput(lines.join('\n'), { name }), options, runDirectly)
  const printed = toText([{ path: name, report }], { isVerbose: false, pageUrl: 'http://localhost/' })
  return { section: report.sections[0], text: printed.replace(/\s+/g, ' ') }
}

const serverLines = (roles: string): string[] => [
  `process.roles=${roles}`,
  'node.id=1',
  'controller.quorum.bootstrap.servers=localhost:9093',
  'controller.listener.names=CONTROLLER',
]

test('Kafka’s own server.properties is first told that its topics have one replica', async () => {
  const lines = [...serverLines('broker,controller'), 'offsets.topic.replication.factor=1']
  const { text } = await check('server.properties', lines)
  expect(text).toMatch(/^[^:]+: With default.replication.factor=1, a new topic has only one replica/)
  expect(text).not.toContain('your replication.factor')
})

test('an excerpt of a broker’s file is not told that', async () => {
  expect((await check('server.properties', ['replica.lag.time.max.ms=20000'])).section.remarks).toBeUndefined()
})

test.each([
  ['localhost:9092', 1],
  ['kafka:9092', 1],
  ['a:9092,b:9092', 0],
])('bootstrap.servers=%s gets %i remarks with an example, and no finding', async (servers, count) => {
  const { section } = await check('producer.properties', [`bootstrap.servers=${servers}`, 'acks=all'])
  expect(section.remarks?.filter(({ scenario }) => scenario) ?? []).toHaveLength(count)
  expect(section.severity).toBe('fine')
})

test.each([
  ['', true],
  [", 'enable.auto.offset.store': False", false],
  [", 'enable.auto.commit': False", false],
])('a librdkafka consumer hears of a record that a crash can skip (%#)', async (setting, canSkip) => {
  const { section, text } = await check('consumer.py', [
    'from confluent_kafka import Consumer',
    `c = Consumer({'bootstrap.servers': 'a:9092,b:9092', 'group.id': 'orders'${setting}})`,
  ])
  expect(text).not.toContain('only one server')
  expect(text.includes('can skip a record')).toBe(canSkip)
  expect(section.severity).toBe('fine')
})

test.each([
  [['message.timeout.ms=300000', 'request.timeout.ms=5000'], true],
  [['message.timeout.ms=300000', 'request.timeout.ms=5000', 'socket.timeout.ms=20000'], false],
  [['message.timeout.ms=300000'], false],
  [['delivery.timeout.ms=300000', 'request.timeout.ms=5000', 'max.block.ms=5000'], false],
])('only librdkafka’s request.timeout.ms alone gets a pointer to socket.timeout.ms: %j', async (lines, isPointed) => {
  const { text } = await check('producer.properties', ['bootstrap.servers=a:9092,b:9092', ...lines])
  expect(text.includes('only tells the leader')).toBe(isPointed)
})

test('a user of KafkaJS learns what can still be checked', () => {
  const { notes } = readInput("const { Kafka } = require('kafkajs')\nnew Kafka({})", { name: 'kafka.js' })
  expect(notes[0].says).toContain('the files of your brokers and topics')
})

test('the replicas beside the settings of a chart’s topic count', async () => {
  const { section } = await check('values.yaml', [
    'topics:',
    '  items:',
    '    - name: invoices',
    '      replicas: 2',
    '      config:',
    '        min.insync.replicas: "2"',
  ])
  expect(section.findings[0]).toMatchObject({
    severity: 'risky',
    keys: expect.arrayContaining(['min.insync.replicas']),
  })
})

test('a long election timeout is fixed without a shorter fetch timeout', async () => {
  const { section } = await check('controller.properties', [
    ...serverLines('controller'),
    'controller.quorum.fetch.timeout.ms=8000',
    'controller.quorum.election.timeout.ms=7000',
  ])
  expect(section.findings[0].fix?.changes.map(({ key }) => key)).toEqual(['controller.quorum.election.timeout.ms'])
})

test.each([
  [2, false],
  [1, true],
])('a controller with min.insync.replicas=%i in another file counts', async (minIsr, hasFinding) => {
  const { sections } = readInput([...serverLines('controller'), `min.insync.replicas=${minIsr}`].join('\n'))
  const otherServers = sections.map((section) => givenConfigOf(section, '4.4'))
  const { text } = await check('broker.properties', [...serverLines('broker'), 'min.insync.replicas=2'], {
    otherServers,
  })
  expect(text.includes('its controllers need')).toBe(hasFinding)
})
