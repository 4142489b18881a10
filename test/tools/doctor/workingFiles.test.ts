// biome-ignore-all lint/suspicious/noTemplateCurlyInString: configuration files have such placeholders
// Files that work in practice, and similar ones that do not.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { FULL_BUDGET } from '../../../src/analysis/trials/budget.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { fullReport, quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { command } from '../../support/command.ts'
import { runDirectly } from '../../support/doctor.ts'

const check = (text: string) => quickReport(readInput(text), {})

test.each([
  ['spring.kafka.producer:\n  properties:\n    request.timeout.ms: 20_000', 'fine'],
  ['spring.kafka.producer:\n  properties:\n    request.timeout.ms: "20_000"', 'broken'],
  ['spring.kafka.consumer:\n  enable-auto-commit: no', 'fine'],
  ['spring.kafka.producer.acks=all\nspring.kafka.producer.retries=', 'fine'],
  ['environment:\n  KAFKA_BROKER_ID:\n  KAFKA_MESSAGE_MAX_BYTES: 10_000_000', 'fine'],
  ['request.timeout.ms=${TIMEOUT}\ndelivery.timeout.ms=10000', 'fine'],
  ['session.timeout.ms=${TIMEOUT}\nheartbeat.interval.ms=60000', 'fine'],
  ['linger.ms=${LINGER}\ndelivery.timeout.ms=10000', 'broken'],
  ['A.bootstrap.servers=a:1\noffset.storage.replication.factor=1\nA.producer.linger.ms=5', 'fine'],
])('%j is %s', (text, severity) => {
  expect(check(text).sections).toMatchObject([{ severity }])
})

test('a setting that depends on a placeholder gets a note', () => {
  const { notes } = check('request.timeout.ms=${TIMEOUT}\ndelivery.timeout.ms=10000')
  expect(notes).toMatchObject([{ line: 1 }, { line: 2, says: expect.stringContaining('depends on a value') }])
})

test.each([
  ['# Producer\nrequest.timeout.ms=9000\n# Consumer\nrequest.timeout.ms=9000', ['Producer', 'Consumer']],
  ['# Broker\nprocess.roles=broker\n# Controller\nbroker.session.timeout.ms=9000', ['Broker', 'Broker 2']],
  ['node.id=1\n# Topic\nnum.partitions=3\ndefault.replication.factor=3\n# Consumer\ngroup.max.size=9', ['Broker']],
  ['# producer\nacks=all\n# consumer\ngroup.id=g\n# topic\nmin.insync.replicas=2', ['Producer', 'Consumer', 'Topic']],
  ['# The consumer needs this too\nrequest.timeout.ms=9000\nacks=all', ['Producer']],
])('the comments in %j give %j', (text, titles) => {
  expect(check(text).sections.map(({ section }) => section.title)).toEqual(titles)
})

test('two short client files are checked separately', () => {
  const { sections } = check('bootstrap.servers=a:1\nacks=all\nbootstrap.servers=a:1\ngroup.id=g')
  expect(sections.map(({ section }) => section.title)).toEqual(['Producer', 'Consumer'])
})

test.each([
  ['session.timeout.ms=45000', 'Keep it if those clients use this file too.'],
  ['sasl.mechanisms=PLAIN\nsasl.jaas.config=x', 'librdkafka'],
])('%s may be meant for another client', (line, says) => {
  expect(toPlainText(check(`acks=all\n${line}`).sections[0].findings[0].sentence)).toContain(says)
})

test('a condition that has the word default is no else branch', () => {
  const text = `Properties p = new Properties();
    p.put("acks", "1");
    p.put("enable.idempotence", "true");
    if (defaults.safe) {
      p.put("acks", "all");
    }
    if (legacy) {
      p.put("enable.idempotence", "false");
    }
    new KafkaProducer<>(p);`
  const values = readInput(text).sections.map(({ entries }) => entries.map(({ value }) => value).join())
  expect(values).toContain('1,true')
})

test('a script shows the release of confluent-local', async () => {
  const text = 'docker run -e KAFKA_NODE_ID=1 -e KAFKA_MIN_INSYNC_REPLICAS=2 confluentinc/confluent-local:7.4.0'
  expect((await command('doctor -', text)).stdout).toContain('Kafka 3.4')
})

test('a fix keeps a placeholder of the shell', async () => {
  const text = 'KAFKA_PRODUCER_ACKS=${ACKS-1}\nKAFKA_PRODUCER_ENABLE_IDEMPOTENCE=true'
  expect((await command('doctor - --component producer', text)).stdout).toContain('${ACKS-all}')
})

test('a comment in a JSON file ends with its line, and does not start in a string', () => {
  const text = '{\n"linger.ms":5, // dev\n"acks":"1",\n"client.id":"a//b", "enable.idempotence":true\n}'
  expect(quickReport(readInput(text, { name: 'a.json', component: 'producer' }), {}).sections).toMatchObject([
    { severity: 'broken' },
  ])
})

test('in Spring Boot, a setting of Streams overrides the common one', () => {
  const text =
    'spring.kafka.streams.properties.processing.guarantee=exactly_once_v2\nspring.kafka.properties.processing.guarantee=exactly_once'
  expect(check(text).sections.map(({ severity }) => severity)).toEqual(['fine', 'fine'])
})

test('a block for the Scala consumer is not judged by the rules of the Java consumer', () => {
  const text = 'consumer {\n  zookeeper.connect = "a:2181"\n  auto.offset.reset = "smallest"\n}'
  expect(check(text).sections).toMatchObject([{ section: { component: 'old-consumer' }, severity: 'fine' }])
})

test('a template for each node does not show the number of brokers', () => {
  const text = 'services:\n  k:\n    image: apache/kafka\n    environment:\n      KAFKA_NODE_ID: ${ID}'
  expect(readInput(text).sections[0].context.brokers).toBeUndefined()
})

test('a chart’s overrides configure a broker, even if none of them is checked', () => {
  expect(readInput('overrideConfiguration: |\n  log.retention.hours=24').sections).toMatchObject([
    { component: 'broker' },
  ])
})

test.each([
  ['a:1', true],
  ['a:1,b:1', false],
])('with the bootstrap servers %s, the report asks for a second one: %s', async (servers, asks) => {
  const { stdout } = await command('doctor -', `bootstrap.servers=${servers}\nmax.block.ms=1000`)
  expect(/If\s+your\s+only\s+bootstrap\s+server\s+is\s+offline/.test(stdout)).toBe(asks)
})

test('a record that is lost in any case is no cost of min.insync.replicas', async () => {
  const { stdout } = await command('doctor - --brokers 3 --kafka 2.8', 'default.replication.factor=3', FULL_BUDGET)
  expect(stdout).toMatch(/min\.insync\.replicas=2.*Cost: (?!Lost)[^\n]*→/s)
})

const compose = (image: string, variable: string): string =>
  `services:\n  k:\n    image: ${image}\n    environment:\n      KAFKA_ZOOKEEPER_CONNECT: z:1\n      ${variable}`
const findingsIn = (text: string) => check(text).sections.flatMap(({ findings }) => findings)

test('a short lower limit is not taken for seconds', async () => {
  const text = 'broker.id=1\ngroup.min.session.timeout.ms=80\nrequest.timeout.ms=20'
  expect((await command('doctor -', text)).stdout).toContain('Kafka reads request.timeout.ms=20 as 20 ms')
})

test('an image without updates has its last release', () => {
  const text = compose('wurstmeister/kafka', 'KAFKA_ADVERTISED_HOST_NAME: a')
  expect(readInput(text).context.kafka.value).toBe('2.8.1')
  expect(findingsIn(text).filter(({ id, severity }) => id === 'M22' && severity !== 'fine')).toEqual([])
})

test('a key of an older release does not become a shorter timeout', () => {
  const found = findingsIn('acks=all\nlinger.ms=1\ntimeout.ms=2000').find(({ id }) => id === 'M22')
  expect(found?.noFix).toContain('would shorten a timeout')
})

test('an application may pass on its own name for a setting', () => {
  const found = findingsIn('shop.kafka.consumer.max.poll.records=9\nshop.kafka.consumer.session.timeout=9000')
  expect(found.find(({ id }) => id === 'M22')).toMatchObject({ severity: 'notable' })
})

test('a consumer with a copied application.id is not Kafka Streams', () => {
  const { sections } = readInput('application.id=a\nenable.auto.commit=true\nkey.deserializer=a.B')
  expect(sections).toMatchObject([{ component: 'consumer', context: { framework: { value: 'none' } } }])
})

test('Bitnami’s chart is not known to read configurationOverrides', async () => {
  const text = 'image:\n  repository: bitnami/kafka\nconfigurationOverrides:\n  min.insync.replicas: 2'
  expect((await command('doctor -', text)).stdout).toContain('If these settings reach Kafka')
})

test.each([
  ['a.conf', 'kafka {\n  producer {\n    linger.ms = 5\n    request.timout.ms = 900\n  }\n}', 'request.timout.ms=900'],
  ['Dockerfile', 'ENV CONNECT_PRODUCER_LINGER_MS 5\nENV CONNECT_OFFSET_FLUSH_TIMEOUT_MS 900', 'flush.timeout.ms=900'],
])('a note names the timer that is skipped in %s', (name, text, setting) => {
  expect(readInput(text, { name }).notes).toMatchObject([{ says: expect.stringContaining(setting) }])
})

test.each([
  ['acks=all\nretries=0', /Cost: Slowest record: fails after [^→]*→ \d/],
  ['group.id=a\nsession.timeout.ms=5000', /Cost: (Rebalances|Consumers)/],
])('what failed before the fix of %j is not its cost', async (text, words) => {
  const { stdout } = await command('doctor -', text, FULL_BUDGET)
  expect(stdout).toContain('verified by a run')
  expect(stdout).not.toMatch(words)
})

test.each([
  ['KAFKA_BROKERS=a:1\nKAFKA_REQUEST_TIMEOUT_MS=9000\nKAFKA_PRODUCER_ACKS=all', 'producer'],
  ['KAFKA_PORT=1\nKAFKA_NUM_PARTITIONS=2\nKAFKA_GROUP_ID=a\nKAFKA_SESSION_TIMEOUT_MS=9000', 'consumer'],
  ['KAFKA_TOPIC=a\nKAFKA_NODE_ID=1\nKAFKA_NUM_PARTITIONS=2', 'broker'],
])('the variables %j are for a %s', (text, component) => {
  expect(readInput(text, { name: 'a.env' }).sections).toMatchObject([{ component }])
})

test.each([
  ['spring.kafka.consumer.max.poll.records=7', true],
  ['spring.kafka.consumer.maxPollRecords=7', false],
  ['SPRING_KAFKA_CONSUMER_MAX_POLL_RECORDS=7', false],
])('Spring Boot ignores %s: %s', (text, isIgnored) => {
  expect(findingsIn(text).some(({ id }) => id === 'not-passed-on')).toBe(isIgnored)
})

test('a Scala client has no runs, so it gets no all-clear', async () => {
  const { stdout } = await command('doctor -', 'metadata.broker.list=a:1\nproducer.type=async')
  expect(stdout).toContain('in a failure is not checked')
})

test.each([
  ['spring.kafka:\n  bootstrap-servers: [KAFKA_SERVERS]\n  producer.acks: all', 'fine'],
  ['bootstrap.servers=host:port\nacks=all', 'fine'],
  ['acks=all\nlinger.ms=LINGER_MS', 'fine'],
  ['bootstrap.servers=localhost\nacks=all', 'broken'],
])('with a value that may be meant to be replaced, %j is %s', (text, severity) => {
  expect(check(text).sections).toMatchObject([{ severity }])
})

test('a longer max.block.ms counts only the backoff that is in force, and has its cost', async () => {
  const { stdout } = await command('doctor -', 'max.block.ms=1000\nretry.backoff.ms=1000000', FULL_BUDGET)
  expect(stdout).toMatch(/\+max\.block\.ms=1\d000\n.*Cost: [^\n]*→ (fails after )?1\d s/s)
})

test('a consumer of librdkafka with a session below the broker’s minimum gets a longer one', async () => {
  const input = readInput('group.id=a\nfetch.wait.max.ms=100\nqueued.min.messages=9\nsession.timeout.ms=1000')
  const [{ findings }] = (await fullReport(input, {}, runDirectly)).sections
  expect(findings.find(({ id }) => id === 'M16')).toMatchObject({
    severity: 'risky',
    fix: { changes: [{ key: 'session.timeout.ms', value: '10000' }] },
  })
})

test('a fix keeps the indentation of a block of YAML', async () => {
  const { stdout } = await command('doctor -', 'extraConfig: |\n    default.replication.factor=1 # one')
  expect(stdout).toContain('+    default.replication.factor=1\n')
})

test('the image and the replicas at the top of a chart apply to its kafka block', () => {
  const text =
    'replicaCount: 1\nimage:\n  repository: confluentinc/cp-kafka\n  tag: 7.5.0\nkafka:\n  defaultReplicationFactor: 1'
  expect(readInput(text)).toMatchObject({
    context: { kafka: { value: '3.5' } },
    sections: [{ context: { brokers: { value: 1 } } }],
  })
})

test.each(['app.ini', 'app.cfg', 'app.conf', 'app.ini.j2'])(
  'headings divide %s as they divide a pasted text',
  (name) => {
    const text =
      '[producer]\nrequest.timeout.ms=8000\nacks=1\n\n[consumer]\n; The group\ngroup.id=orders\nsession.timeout.ms=7000'
    const { sections } = readInput(text, { name })
    expect(sections.map(({ title }) => title)).toEqual(['Producer', 'Consumer'])
    expect(sections).toMatchObject(readInput(text).sections.map(({ entries }) => ({ entries })))
  },
)

test('a consumer of librdkafka without periodic commits is compared on its repeated records', async () => {
  const input = readInput('group.id=g\nauto.commit.interval.ms=0', { library: 'librdkafka' })
  const { sections } = await fullReport(input, {}, runDirectly)
  const finding = sections[0].findings.find(({ keys }) => keys[0] === 'auto.commit.interval.ms')
  expect(finding).toMatchObject({ fix: { verifiedBy: 'run' } })
  expect(chooseMainMeasure(runScenario(finding.scenario))).toBe('duplicates')
  expect(toPlainText(finding?.withFix ?? [])).toMatchInlineSnapshot(
    `"In the run "A consumer crashes", the result changes from 9 records processed twice (47 s without reading) to 3 records processed twice (47 s without reading)."`,
  )
})

test('the replication factor of a topic counts as checked', () => {
  const [{ settings }] = check('# topic\nreplication.factor=2\nmin.insync.replicas=2').sections
  expect(settings[0]).toMatchObject({ key: 'replication.factor', status: 'accepted', used: '2' })
})
