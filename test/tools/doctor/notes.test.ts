// What a report says about the settings that it does not cover.

import { expect, test } from 'vitest'
import { groupNotes } from '../../../src/analysis/configFiles/noteGroups.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { toText } from '../../../src/tools/doctor/formats/document.ts'
import { command } from '../../support/command.ts'

const skippedIn = (text: string): string | undefined =>
  readInput(text)
    .notes.find(({ skipped }) => skipped)
    ?.says.replace(/^.*?not checked: |\.$/g, '')
const SPRING = 'spring:\n  kafka:\n    producer:\n      acks: all\n'
const JAVA = 'import a.B;\np.put("acks", "all");\n'
const WORKER = 'offset.storage.topic=o\n'

test.each([
  [`${WORKER}socket.connection.setup.timeout.ms=100`, 'socket.connection.setup.timeout.ms=100'],
  [`${WORKER}session.timeout.ms=9000\nconsumer.session.timeout.ms=9000`, 'session.timeout.ms=9000'],
  [`${WORKER}offset.storage.replication.factor=1`, 'offset.storage.replication.factor=1'],
  [`${SPRING}    listener:\n      max-poll-interval: 5m`, 'max.poll.interval=5m'],
  [`${SPRING}    orders:\n      linger:\n        ms: 5 # fast`, 'linger.ms=5'],
  [`${SPRING}    orders:\n      request-timeout-ms: hunter2.example.com`, 'request.timeout.ms'],
  [`${JAVA}builder.setMaxPollRecords(5);`, 'max.poll.records=5'],
  [`${JAVA}set(b, ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 9_000);`, 'session.timeout.ms=9_000'],
  [`${JAVA}kafka(linger_ms=5, enable_idempotence=True)`, 'linger.ms=5 (line 3) and enable.idempotence=True (line 3)'],
])('%j skips %s', (text, settings) => expect(skippedIn(text)).toBe(settings))

test.each([
  `${SPRING}  servlet:\n    multipart:\n      max-request-size: 25`,
  `${SPRING}    zookeeper:\n      sessionTimeoutMs: 4000`,
  `${SPRING}    orders:\n      retries: 3\n      timeout: 5\n      # linger.ms: 5`,
  `${SPRING}job:\n  batch-size: 5`,
  `${JAVA}log.info("session.timeout.ms=" + timeout);`,
  `${JAVA}/* linger.ms=5\n linger.ms=6 */ // linger.ms=7`,
  `${JAVA}static final int LINGER_MS = 5;\np.put("linger.ms", 5);\nvoid f(int maxPollRecords, int n) {}`,
  'env:\n  - name: KAFKA_NODE_ID\n    value: "1"\n  - name: KAFKA_MIN_INSYNC_REPLICAS\n    value: "2"',
])('%j skips nothing', (text) => expect(skippedIn(text)).toBeUndefined())

test.each([
  ['spring.kafka.streams.producer.acks=all', 'spring.kafka.streams.properties.producer.acks'],
  ['spring.kafka.streams.linger-ms=5', 'spring.kafka.streams.properties.linger.ms'],
  ['spring.cloud.stream.kafka.binder.acks=all', 'spring.cloud.stream.kafka.binder.configuration.acks'],
  [
    'spring.cloud.stream.kafka.bindings.a.consumer.max-poll-records=5',
    'spring.cloud.stream.kafka.bindings.NAME.consumer.configuration.max.poll.records',
  ],
  ['mp.messaging.outgoing.a.connector=smallrye-kafka\nquarkus.kafka.acks=all', 'kafka.acks'],
])('%j does not reach Kafka, but %s does', (text, instead) =>
  expect(readInput(text).sections.flatMap(({ ignored }) => ignored)).toMatchObject([{ instead }]),
)

test('a skipped setting prevents the all-clear', async () => {
  const { stdout } = await command('doctor -', 'group.id=g\napplication.id=a\nrestore.consumer.max.poll.records=5')
  expect(stdout).not.toContain('no problem')
  expect(stdout).toContain('but the file has settings that are not checked')
})

test('the short text names the settings that are not checked', () => {
  const report = quickReport(readInput('acks=all\nclient.id=a\nssl.protocol=TLS\nsecurity.protocol=SSL'), {})
  expect(toText([{ path: '', report }], { pageUrl: '', isVerbose: false })).toContain(
    'Not checked: client.id and 2 security settings.',
  )
})

test('notes of one kind are joined, and an unread part comes first', () => {
  const { notes } = readInput('acks=1\nacks=0\nlinger.ms=1\nlinger.ms=2\nHello there\nHello again')
  expect(groupNotes([...notes, { line: 9, says: 'Not read.', unread: true }]).map(({ says }) => says)).toEqual([
    'Not read.',
    'acks is set again in line 2. The last value counts. There is a similar note for line 3.',
    'This is not a known Kafka setting. The same applies to line 6.',
  ])
})

test('the title of an ignored name says what happens', () => {
  const [{ findings }] = quickReport(readInput('acks=1\nlinger.ms=5\nlingr.ms=5\nmax.poll.records=5'), {}).sections
  expect(findings.map(({ title }) => title).sort()).toEqual([
    'lingr.ms has no effect',
    'max.poll.records has no effect',
  ])
})

test.each([
  ['application.yml', 'spring.kafka.consumer.max-poll-records: 5\nspring.kafka.producer.key-serializer: a.B'],
  [
    'Config.java',
    'p.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 5);\nq.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, B.class);\nq.put("spring.json.add.type.headers", false);',
  ],
])('a client of %s that sets only its serializer has a section', (name, text) =>
  expect(
    readInput(text, { name })
      .sections.map(({ component }) => component)
      .sort(),
  ).toEqual(['consumer', 'producer']),
)

test('the security properties of Spring Boot are kept by their names in Kafka, without their values', () => {
  const text = 'spring.kafka.producer.acks=all\nspring.kafka.ssl.trust-store-password=hunter2'
  expect(readInput(text, {}).sections[0].entries[1]).toMatchObject({ key: 'ssl.truststore.password', value: '' })
})
