import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { ReadOptions } from '../../../src/analysis/configFiles/context.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { librdkafkaReport } from '../../../src/tools/doctor/librdkafka/report.ts'
import type { Options, SectionDraft } from '../../../src/tools/doctor/report.ts'
import { formatChanges } from '../../support/doctor.ts'
import { sampledRuns } from '../../support/sample.ts'

const reportsOf = (text: string, options: ReadOptions & Options = {}): SectionDraft[] =>
  readInput(text, { library: 'librdkafka', ...options }).sections.map((section) => librdkafkaReport(section, options))

const reportOf = (settings: string, options: ReadOptions & Options = {}): SectionDraft =>
  reportsOf(`bootstrap.servers=k:9092\n${settings.replaceAll(' ', '\n')}`, { syntax: 'properties', ...options })[0]

const severityOf = (text: string): string => reportsOf(text)[0].findings.at(0)?.severity ?? 'fine'

const summaryOf = ({ findings }: SectionDraft): string =>
  findings.map(({ severity, keys, fix }) => `${severity} ${keys[0]}${fix ? `: ${formatChanges(fix)}` : ''}`).join('; ')

test.each([
  ['delivery.timeout.ms=5000 linger.ms=0.5 request.timeout.ms=30000ms', ''],
  ['max.block.ms=5', 'broken max.block.ms: -max.block.ms'],
  ['fetch.max.wait.ms=100 group.id=g', 'broken fetch.max.wait.ms: -fetch.max.wait.ms fetch.wait.max.ms=100'],
  ['sesion.timeout.ms=9000 group.id=g', 'broken sesion.timeout.ms: -sesion.timeout.ms session.timeout.ms=9000'],
  ['ssl.truststore.location=/a', 'broken ssl.truststore.location'],
  ['groupid.=g linger.ms=5', 'broken groupid.'],
  ['enable.idempotence=yes', 'broken enable.idempotence: enable.idempotence=true'],
  ['auto.offset.reset=none', 'broken auto.offset.reset: auto.offset.reset=error'],
  ['socket.timeout.ms=600000', 'broken socket.timeout.ms: socket.timeout.ms=300000'],
  ['enable.idempotence=true acks=1', 'broken acks: acks=all'],
  [
    'transactional.id=t enable.idempotence=false retries=0',
    'broken enable.idempotence: enable.idempotence=true -retries',
  ],
  ['session.timeout.ms=400000', 'broken max.poll.interval.ms: max.poll.interval.ms=400000'],
  ['message.timeout.ms=90s', 'risky message.timeout.ms: message.timeout.ms=90000'],
  ['message.timeout.ms=010000', 'risky message.timeout.ms: message.timeout.ms=10000'],
  ['message.timeout.ms=30', 'risky message.timeout.ms: message.timeout.ms=30000'],
  [
    'max.poll.interval.ms=10m',
    'broken max.poll.interval.ms: max.poll.interval.ms=600000; risky max.poll.interval.ms: max.poll.interval.ms=600000',
  ],
  ['session.timeout.ms=9000 heartbeat.interval.ms=9000', 'risky heartbeat.interval.ms: heartbeat.interval.ms=3000'],
  ['acks=2', 'risky acks: acks=all'],
  ['group.id=g acks=1', 'notable acks'],
  ['max.poll.records=10', 'risky max.poll.records'],
  ['session.timeout.ms=$SESSION max.poll.interval.ms=9000', ''],
  ['transactional.id=$ID enable.gapless.guarantee=true', 'notable enable.gapless.guarantee'],
  ['topic.name=a log.level=INFO', ''],
  ['kcat.quiet=true schema.registry.url=x go.events.channel.enable=true', ''],
])('%s has the findings %j', (settings, expected) => expect(summaryOf(reportOf(settings))).toBe(expected))

test('a finding names its versions, unless one is given', () => {
  const sentenceOf = (options: Options) => toPlainText(reportOf('retry.backoff.ms=2000', options).findings[0].sentence)
  expect(sentenceOf({})).toContain('2.6.1 and 2.16.0, but not for 1.9.2')
  expect(sentenceOf({ librdkafka: '2.3' })).not.toContain('2.16.0')
  expect(reportOf('max.poll.records=10', { librdkafka: '2.3' }).verdict.verdict).toBe('rejected')
})

test('the rows have the given and the used values', () =>
  expect(reportOf('enable.idempotence=t linger.ms=2s').settings.slice(1)).toEqual([
    { key: 'enable.idempotence', line: 2, status: 'accepted', given: 't', used: 'true' },
    { key: 'linger.ms', line: 3, status: 'adjusted', given: '2s', used: '2' },
    { key: 'max.in.flight.requests.per.connection', status: 'adjusted', used: '5' },
  ]))

test.each<[string, string, string[], ReadOptions?]>([
  ['a shared file', 'linger.ms=5\nacks=all\ngroup.id=g', ['producer linger.ms=5 acks=all', 'consumer']],
  ['the option', 'linger.ms=5\nacks=all\ngroup.id=g', ['consumer linger.ms=5 acks=all'], { component: 'consumer' }],
  [
    'layers of prefixes',
    'kafka.socket.timeout.ms=9000\nkafka.producer.linger.ms=5\nkafka.consumer.group.id=g\nhttp.request.timeout.ms=0',
    ['producer socket.timeout.ms=9000 linger.ms=5', 'consumer socket.timeout.ms=9000'],
  ],
  [
    'appsettings.json',
    JSON.stringify({
      Http: { RequestTimeoutMs: 0, LingerMs: 1 },
      Kafka: { SocketTimeoutMs: 9000, Producer: { LingerMs: 5 }, Consumer: { GroupId: 'g' } },
    }),
    ['producer socket.timeout.ms=9000 linger.ms=5', 'consumer socket.timeout.ms=9000'],
  ],
  [
    'YAML',
    'kafka:\n  consumer:\n    session.timeout.ms: 9000\n    topic: a\nhttp:\n  request.timeout.ms: 0',
    ['consumer session.timeout.ms=9000'],
  ],
  [
    'the client that gets the map',
    "c = {'bootstrap.servers': b, 'group.id': 'g', 'error_cb': f, 'value.serializer': s}\np = Producer(c)",
    ['producer'],
  ],
  [
    'a map for a topic',
    "a = AdminClient({'bootstrap.servers': b})\nt = NewTopic('t', config={'retention.ms': 5, 'compression.type': 'lz4'})",
    ['admin', 'topic retention.ms=5 compression.type=lz4'],
  ],
  [
    '.NET',
    'var c = new ProducerConfig { Acks = Acks.Leader, MessageTimeoutMs = 9000, EnableDeliveryReports = true };',
    ['producer acks=1 message.timeout.ms=9000'],
  ],
  [
    'the enums of .NET',
    'var c = new ConsumerConfig { PartitionAssignmentStrategy = PartitionAssignmentStrategy.CooperativeSticky };',
    ['consumer partition.assignment.strategy=cooperative-sticky'],
  ],
])('sections: %s', (_, text, expected, options) => {
  const sections = reportsOf(text, options).map(({ section: { component, entries } }) =>
    [component, ...entries.flatMap(({ key, value, hidden }) => (hidden ? [] : `${key}=${value}`))].join(' '),
  )
  expect(sections).toEqual(expected)
})

test('a part of a configuration is not broken by a default', () =>
  expect(severityOf("consumer_conf = {'max.poll.interval.ms': 9000, 'group.id': g}")).toBe('risky'))

test.each([
  ["'connection.timeout.ms': 5}", 'broken'],
  ["'wrapper.enable.auto.commit': True}", 'fine'],
  ["'max.block.ms': 5}\nwait = conf.pop('max.block.ms')", 'fine'],
  [
    "'group.protocol': 'consumer', 'session.timeout.ms': 9000}\ndel conf['session.timeout.ms']\nConsumer(conf)",
    'notable',
  ],
])('code with %j is %s', (rest, severity) =>
  expect(severityOf(`conf = {'bootstrap.servers': b, ${rest}`)).toBe(severity),
)

test('no secret or host name is in a report', () => {
  const keys = 'bootstrap.servers sasl.password sasl.pasword ssl.key.pem client.id debug linger.ms auto.offset.reset'
  const text = [...keys.split(' ').map((key) => `${key}=hunter2.example.com`), 'hunter2.example.com'].join('\n')
  expect(JSON.stringify([readInput(text), reportsOf(text)])).not.toMatch(/hunter2|example/)
})

const choices = Object.entries({
  'linger.ms': '5 1s 70000',
  'message.timeout.ms': '0 3 90s 400000',
  'transaction.timeout.ms': '30 2m 9000',
  'socket.timeout.ms': '10 90000',
  'transactional.id': 't',
  'enable.idempotence': 'true false on',
  acks: '0 1 al all',
  retries: '0 3',
  'max.in.flight': '5 9',
  'session.timeout.ms': '45 2000 10m',
  'max.poll.interval.ms': '300 10s',
  'heartbeat.interval.ms': '50000',
  'group.protocol': 'consumer',
  'reconnect.backoff.ms': '20s 20000',
  'buffer.memory': '5',
}).map(([key, values]) => fc.option(fc.constantFrom(...values.split(' ').map((value) => [key, value])), { freq: 2 }))

test('all fixes together cause no rejection, and leave only those without a fix', () => {
  const property = fc.property(fc.constantFrom('producer', 'consumer'), fc.tuple(...choices), (component, chosen) => {
    const given = new Map(chosen.flatMap((each) => (each ? [each as [string, string]] : [])))
    const check = () => reportOf([...given].map((each) => each.join('=')).join(' '), { component }).findings
    const before = check()
    for (const { key, value } of before.flatMap(({ fix }) => fix?.changes ?? []))
      if (value === undefined) given.delete(key)
      else given.set(key, value)
    const unfixed = before.filter(({ severity, fix }) => severity === 'broken' && !fix).map(({ keys }) => keys[0])
    const broken = check().filter(({ severity }) => severity === 'broken')
    expect(broken.filter(({ keys }) => !unfixed.includes(keys[0]))).toEqual([])
  })
  fc.assert(property, { numRuns: sampledRuns(200) })
})
