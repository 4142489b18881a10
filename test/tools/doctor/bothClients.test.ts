// The checks serve both libraries, and find a timeout that is too short.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { splitMergedFinding } from '../../../src/tools/doctor/findingPicture.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import { command } from '../../support/command.ts'
import { runDirectly } from '../../support/doctor.ts'
import { sampledRuns } from '../../support/sample.ts'
import { generatedCases } from './findingCases.ts'

async function findingsOf(given: string, read: object, assumed = {}) {
  const report = await fullReport(readInput(given.replaceAll(' ', '\n'), read), { assumed }, runDirectly)
  expect(report.failures).toEqual([])
  return report.sections[0].findings.flatMap(splitMergedFinding).filter(({ severity }) => severity !== 'fine')
}

test.for([
  ['producer', 'retries=0', 'M3', 'risky', {}],
  ['consumer', 'session.timeout.ms=10000 max.poll.interval.ms=10000', 'processing', 'risky', { timePerRecord: 20_000 }],
  ['consumer', 'session.timeout.ms=600000 max.poll.interval.ms=600000', 'crash', 'notable', {}],
  ['consumer', 'session.timeout.ms=7000 heartbeat.interval.ms=2000', 'short-session', 'notable', {}],
] as const)(
  'a %s with %s has the finding %s with both libraries',
  async ([component, given, id, severity, assumed]) => {
    for (const library of ['java', 'librdkafka'])
      expect((await findingsOf(given, { component, library }, assumed))[0], library).toMatchObject({ id, severity })
  },
)

test.for([
  ['producer', 'request.timeout.ms=150', 'short-request', 'notable', {}],
  ['producer', 'request.timeout.ms=150', 'short-request', 'risky', { latency: 100 }],
  ['producer', 'socket.timeout.ms=1500 message.timeout.ms=200000', 'short-request', 'notable', {}],
  ['producer', 'socket.connection.setup.timeout.ms=800', 'short-setup', 'notable', {}],
  ['broker', 'replica.lag.time.max.ms=2000', 'short-replica-lag', 'notable', {}],
  ['broker', 'broker.session.timeout.ms=3000 broker.heartbeat.interval.ms=500', 'short-broker-session', 'notable', {}],
] as const)('for a %s with %s, %s is %s', async ([component, given, id, severity, assumed]) => {
  const found = (await findingsOf(given, { component }, assumed)).find((each) => each.id === id)
  expect(found).toMatchObject({ severity, fix: { verifiedBy: 'run' } })
})

test.for(generatedCases(sampledRuns(12)))(
  'no fix for a %s of Kafka %s with %s is too short',
  async ([component, kafka, given]) => {
    // The repair of a rejected value or of a unit keeps the author's number.
    const proposed = (await findingsOf(given, { component, kafka })).filter(
      ({ id, severity, fix }) => fix && severity !== 'broken' && id !== 'M21',
    )
    for (const { fix } of proposed) {
      const changes = fix.changes.filter(({ value }) => value !== undefined)
      const after = await findingsOf([given, ...changes.map(({ key, value }) => `${key}=${value}`)].join(' '), {
        component,
        kafka,
      })
      expect(
        after.filter(({ id, keys }) => id.startsWith('short-') && changes.some(({ key }) => key === keys[0])),
      ).toEqual([])
    }
  },
)

const IMPORT = "const { Kafka } = require('@confluentinc/kafka-javascript').KafkaJS\n"

test('the promise API of the JavaScript client doubles the poll interval, and a fix has half of it', async () => {
  const text = `${IMPORT}const consumer = new Kafka().consumer({\n  'bootstrap.servers': 'a:1',\n  'group.id': 'g',\n  'max.poll.interval.ms': 30000,\n})`
  const { stdout } = await checkFiles({ 'a.js': text }, '--time-per-record', '70s')
  expect(stdout).toMatch(/accepts[\s\S]*max.poll.interval.ms\s+to\s+60000[\s\S]*\+.*: 72000/)
})

test.each([
  ['50s', /That allows 60 s per record/],
  ['70s', /safe only if a record takes less than 60 s[\s\S]*\+.*rebalanceTimeout: 72000/],
])('a record of %s in the JavaScript client gets only the written poll interval', async (time, expected) => {
  const text = `${IMPORT}new Kafka({ kafkaJS: { brokers } }).consumer({\n  kafkaJS: {\n    groupId,\n    rebalanceTimeout: 60000,\n  },\n})`
  const { stdout } = await checkFiles({ 'a.js': text }, '--time-per-record', time, '--verbose')
  expect(stdout.replace(/\s+/g, ' ')).toMatch(expected)
})

test('a producer is judged by the options of its kafkaJS block, and the defaults of the block raise no alarm', async () => {
  const text = `${IMPORT}new Kafka().producer({\n  'bootstrap.servers': 'a:1,b:1',\n  kafkaJS: { acks: 1, timeout: 5000 },\n})`
  const { stdout } = await checkFiles({ 'a.js': text }, '--verbose')
  expect(stdout).toMatch(/With acks=1[\s\S]*\+.*acks: -1/)
  expect(stdout).not.toMatch(/does not start|simulate\s+transactions|Transaction timeout/)
})

test('a kafkaJS block has its own defaults, unless an option replaces them', () => {
  const text = `${IMPORT}const producer = new Kafka({ kafkaJS: { brokers, requestTimeout } }).producer({ 'linger.ms': 5, 'acks': -1 })`
  const [{ defaults, unresolved }] = readInput(text, { name: 'a.js' }).sections
  expect(defaults).toContainEqual(expect.objectContaining({ key: 'retries', value: '5' }))
  expect(unresolved).toEqual(['socket.timeout.ms'])
})

test.each([
  ['const c = { kafkaJS: { acks: 1 }, "linger.ms": 5 }\nc["message.timeout.ms"] = 9000\nkafka.producer(c)', 'override'],
  ['kafka.producer({ kafkaJS: { acks: 1, ...more }, "linger.ms": 5, "message.timeout.ms": 9000 })', 'override'],
  [
    'const make = () => ({ kafkaJS: { acks: 1 }, "linger.ms": 5, "message.timeout.ms": 9000 })\nkafka.producer(make())',
    'part',
  ],
])('a JavaScript client keeps its settings if its object cannot be followed to the end: %s', (code, doubt) => {
  const { sections } = readInput(`${IMPORT}const kafka = new Kafka({ kafkaJS: { brokers } })\n${code}`, {
    name: 'a.js',
  })
  expect(sections).toHaveLength(1)
  const values = Object.fromEntries(sections[0].entries.map(({ key, value }) => [key, value]))
  expect(values).toMatchObject({ acks: '1', 'linger.ms': '5', 'message.timeout.ms': '9000' })
  expect(sections[0].entries.find(({ key }) => key === 'acks').doubt).toBe(doubt)
})

test.for(['delivery.timeout.ms', 'message.timeout.ms'])('a finding states no value for an unknown %s', async (key) => {
  const said = JSON.stringify(await command('doctor -', `bootstrap.servers=a:9092,b:9092\nretries=0\n${key}=\${T}`))
  expect(said).toContain('retries=0 is not enough')
  expect(said).not.toMatch(new RegExp(`${key}=\\d`))
})
