// What `timeout-lab doctor` says about files that it reads in part or by a guess, and how much it says.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: The files have placeholders.

import { expect, test } from 'vitest'
import { FULL_BUDGET } from '../../../src/analysis/trials/budget.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import { command } from '../../support/command.ts'

const BROKEN = 'delivery.timeout.ms=1000\n'
const CLEAN = 'bootstrap.servers=a:9092\nacks=all\nlinger.ms=10\n'
const OPEN_QUOTE =
  'spring:\n  kafka:\n    producer:\n      acks: all\n      client-id: "orders\n      properties:\n        delivery.timeout.ms: 1000\n'

test('YAML that is read in part is never "no problem"', async () => {
  const { code, stdout } = await checkFiles({ 'quote.yaml': OPEN_QUOTE })
  expect(code).toBe(2)
  expect(stdout).toMatch(/^Only a part of the file was read/)
  expect(stdout).toMatch(/Line 5: .*YAML/)
  const sarif = JSON.parse((await checkFiles({ 'quote.yaml': OPEN_QUOTE }, '--format', 'sarif')).stdout)
  expect(sarif.runs[0].invocations[0].executionSuccessful).toBe(false)
})

test('a log with more than 100 configurations exits with 2', async () => {
  const log = `${'ProducerConfig values:\n\tlinger.ms = 1\n\n'.repeat(50)}${Array.from({ length: 100 }, (_, n) => `AdminClientConfig values:\n\tretries = ${n + 1}\n\n`).join('')}ProducerConfig values:\n\tacks = 7\n`
  const { code, stdout } = await checkFiles({ 'many.log': log })
  expect(code).toBe(2)
  expect(stdout).toContain('Only a part of the file was read')
})

test('YAML above the size limit gets only the message about its size', async () => {
  const { code, stderr } = await checkFiles({
    'application.yml': `spring:\n  kafka:\n    producer:\n      acks: all\n${'other:\n  name: value\n'.repeat(14_000)}`,
  })
  expect(code).toBe(2)
  expect(stderr).toContain('256 kB')
  expect(stderr).not.toContain('No Kafka settings')
})

test('a stray line in a properties file is only a note', async () => {
  expect(await checkFiles({ 'a.properties': `${CLEAN}stray words\n` })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('Line 4:'),
  })
})

test.each([
  [
    'KAFKA_NODE_ID=1\nKAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER\nKAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093\nKAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093\nKAFKA_PROCESS_ROLES=broker, controller',
    0,
  ],
  ['KAFKA_REPLICA_LAG_TIME_MAX_MS=30000 ms', 1],
])('in an env file, the value of %j is the rest of the line', async (text, code) => {
  expect((await checkFiles({ 'kafka.env': text }, '--kafka', '3.9')).code).toBe(code)
})

test('a finding that rests on a guess is at most risky, until an option confirms it', async () => {
  const files = {
    'settings.py': "config = {\n    'acks': 'all',\n    'delivery.timeout.ms': 1000,\n    'max.block.ms': 500,\n}\n",
  }
  const guessed = await checkFiles(files)
  expect(guessed.code).toBe(0)
  expect(guessed.stdout).toMatch(/may reject.*Risky.*depends\s+on\s+our\s+guess\s+that\s+the\s+library\s+is/s)
  expect((await checkFiles(files, '--library', 'java', '--component', 'producer')).code).toBe(1)
})

test('the run of an uncertain rejection says that it has the fix', async () => {
  const { stdout } = await checkFiles({ 'application-prod.properties': `spring.kafka.producer.properties.${BROKEN}` })
  expect(stdout).toMatch(/Risky.*\[delivery-timeout\].*Run with the fix: /s)
})

test.each([
  [
    'Writer.java',
    'Properties p = new Properties();\np.load(in);\np.put("delivery.timeout.ms", "VALUE");\nnew KafkaProducer<>(p);',
  ],
  ['application-prod.properties', 'spring.kafka.producer.properties.delivery.timeout.ms=VALUE'],
])('%s is not broken by a default that another file can override', async (name, text) => {
  const { code, stdout } = await checkFiles({ [name]: text.replace('VALUE', '1000') })
  expect([code, stdout]).toEqual([0, expect.stringContaining('This depends on a value that is not in this file.')])
  expect((await checkFiles({ [name]: text.replace('VALUE', '30s') })).code).toBe(1)
})

test.each([
  [
    'client.properties',
    'request.timeout.ms=5000\ndefault.api.timeout.ms=1000\n',
    'the settings are for an admin client.',
  ],
  [
    'tool.py',
    'import confluent_kafka\nAdminClient({"bootstrap.servers": b, "socket.timeout.ms": 50})',
    'an admin client.',
  ],
])('the report on %s names an admin client with the right article', async (name, text, says) => {
  expect((await checkFiles({ [name]: text }, '--verbose')).stdout).toContain(says)
})

test('a value that every component rejects is broken, although the component is a guess', async () => {
  expect((await checkFiles({ 'client.properties': 'request.timeout.ms=30s' })).code).toBe(1)
})

test('a variable that the image ignores is a finding, and its fix renames it', async () => {
  const text =
    'services:\n  kafka:\n    image: bitnami/kafka:3.9.0\n    environment:\n      KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181\n      KAFKA_REPLICA_LAG_TIME_MAX_MS: 20000\n'
  const { stdout } = await checkFiles({ 'compose.yml': text })
  expect(stdout).toMatch(/Risky, line 6: .*\[not-passed-on]/)
  expect(stdout).toContain('+      KAFKA_CFG_REPLICA_LAG_TIME_MAX_MS: 20000')
})

test('an ignored variable is not renamed if it would allow unclean elections', async () => {
  const text =
    'services:\n  kafka:\n    image: bitnami/kafka:3.9.0\n    environment:\n      KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181\n      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"\n'
  const { stdout } = await checkFiles({ 'compose.yml': text })
  expect(stdout).toContain('[not-passed-on]')
  expect(stdout).not.toContain('+ ')
})

test('a cluster of Strimzi with 1 controller has that finding, and none about elections', async () => {
  const resource = (kind, spec) => `apiVersion: kafka.strimzi.io/v1beta2\nkind: ${kind}\nspec:\n  ${spec}\n`
  const pool = (role, replicas) => resource('KafkaNodePool', `roles: [${role}]\n  replicas: ${replicas}`)
  const cluster = resource(
    'Kafka',
    'kafka:\n    config:\n      default.replication.factor: 3\n      min.insync.replicas: 2',
  )
  const { stdout } = await checkFiles({
    'kafka.yaml': [pool('controller', 1), pool('broker', 3), cluster].join('---\n'),
  })
  expect(stdout).toMatch(/^Kafka 4.4 accepts this broker configuration, with 1 notable finding/)
  expect(stdout).toContain('The 3 brokers have only one controller')
})

test('the JSON of a .NET application is read with its one-word names', async () => {
  const settings = {
    Kafka: { BootstrapServers: 'a:9092', Acks: 'Leader', EnableIdempotence: true, MessageTimeoutMs: 20_000 },
  }
  const { stdout } = await checkFiles(
    { 'appsettings.json': JSON.stringify(settings, undefined, 2) },
    '--library',
    'librdkafka',
    '--component',
    'producer',
  )
  expect(stdout).toMatch(/^librdkafka [\d.]+ rejects/)
  expect(stdout).toContain('+    "Acks": "All",')
})

const broker = (id: number, tag: string) =>
  `  b${id}:\n    image: confluentinc/cp-kafka:${tag}\n    environment:\n      KAFKA_BROKER_ID: ${id}\n      KAFKA_ZOOKEEPER_CONNECT: zk:2181\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n`

test.each([
  ['compose.yml', `services:\n${broker(1, 'latest')}`, 'From Kafka 4.0, this broker does not start'],
  [
    'compose.yml',
    `services:\n${[1, 2, 3].map((id) => broker(id, '7.6.1')).join('')}`,
    'a consumer group has no coordinator',
  ],
  ['consumer.properties', 'bootstrap.servers=\ngroup.id=a', 'If the application fills in the empty address'],
  [
    'worker.properties',
    'bootstrap.servers=a:1\noffset.storage.replication.factor=1',
    'not checked: offset.storage.replication.factor=1',
  ],
])('%s with %j exits with 0 and says %j', async (name, text, says) => {
  expect(await checkFiles({ [name]: text })).toMatchObject({ code: 0, stdout: expect.stringContaining(says) })
})

test('a fix does not replace a placeholder', async () => {
  const text = 'delivery.timeout.ms=${DELIVERY}\nrequest.timeout.ms=110000\nacks=${ACKS}\nretries=1'
  const { sections } = JSON.parse((await checkFiles({ 'producer.properties': text }, '--format', 'json')).stdout)
  const changed = sections[0].findings.flatMap(({ fix }) => fix?.changes.map(({ key }) => key) ?? [])
  expect(changed).toEqual(['retries'])
})

test('a check does not pass on a default that the service replaces', async () => {
  const text =
    'resource "aws_msk_configuration" "a" {\n  server_properties = <<EOF\nmin.insync.replicas = 2\ndefault.replication.factor = 3\nEOF\n}\n'
  expect((await checkFiles({ 'msk.tf': text }, '--verbose')).stdout).not.toContain(
    'unclean.leader.election.enable=false',
  )
})

test('the cost of a fix follows the findings in the text, and is part of its result in JSON', async () => {
  const file = 'delivery.timeout.ms=10005\nrequest.timeout.ms=10000'
  const { stdout } = await command('doctor -', file, FULL_BUDGET)
  expect(stdout).toMatch(
    /Notable.*Fix: remove delivery.timeout.ms.*Read as.*What the fixes cost.*Cost: .*→ fails after 120 s/s,
  )
  const report = JSON.parse((await command('doctor - --format json', file, FULL_BUDGET)).stdout)
  expect(report.sections[0].findings[0].withFix).toMatch(/\. Cost: .*→ fails after 120\ss/)
})

test('a clean file takes a few lines, and --verbose adds the tables', async () => {
  const { stdout } = await checkFiles({ 'producer.properties': CLEAN })
  expect(stdout.split('\n').length).toBeLessThanOrEqual(20)
  expect(stdout).toMatch(/\n\nRead as: Java properties, Java client, producer, Kafka [\d.]+ \(assumed\)\.\n$/)
  expect(stdout).not.toContain('What Kafka uses')
  expect((await checkFiles({ 'producer.properties': CLEAN }, '--verbose')).stdout).toMatch(
    /What Kafka uses.*Checked and fine.*Component: producer\. \w/s,
  )
})

test('only a guess about who reads the file has its evidence', async () => {
  const { stdout } = await checkFiles({ 'app.properties': 'gateway.kafka.acks=all\ngateway.kafka.linger.ms=5' })
  expect(stdout).toMatch(/Read as: .*Reaches Kafka: not known\. \w/s)
  expect(stdout).not.toContain('Syntax:')
})

test.each([
  [BROKEN, ['--ignore', 'M1'], 0],
  [BROKEN, ['--ignore', 'units,Delivery-Timeout'], 0],
  [BROKEN, ['--ignore', 'acks'], 1],
  ['acks=1', [], 0],
  ['acks=1', ['--fail-on', 'risky'], 1],
])('%j with %j exits with %i', async (text, options, code) => {
  expect((await checkFiles({ 'producer.properties': text }, ...options)).code).toBe(code)
})

test.each([
  ['producer.properties', BROKEN, 'rejects'],
  ['application-prod.properties', `spring.kafka.producer.properties.${BROKEN}`, 'may reject'],
])('--ignore does not change how certain the rejection of %s is', async (name, text, verb) => {
  const { stdout } = await checkFiles({ [name]: text }, '--ignore', 'delivery-timeout')
  expect(stdout).toContain(`Kafka 4.4 ${verb} this producer configuration`)
})

test('several files give one report, which names those that cannot be checked', async () => {
  const files = { 'a.properties': CLEAN, 'b.txt': 'Dear reader,', 'c.properties': BROKEN }
  const { code, stdout } = await checkFiles(files)
  expect(code).toBe(1)
  expect(stdout).toMatch(/^a.properties: Kafka 4.4 accepts.*\nb.txt: Not checked.*\nc.properties: Kafka 4.4 rejects/s)
  expect((await checkFiles({ 'a.properties': CLEAN, 'b.txt': 'Dear reader,' })).code).toBe(2)
  expect(JSON.parse((await checkFiles(files, '--format', 'json')).stdout).map(({ file }) => file)).toEqual(
    Object.keys(files),
  )
  const [run, other] = JSON.parse((await checkFiles(files, '--format', 'sarif')).stdout).runs
  expect(other).toBeUndefined()
  expect(run.results.find(({ level }) => level === 'error').locations[0].physicalLocation.artifactLocation.uri).toBe(
    'c.properties',
  )
})

test('neither the headline nor the fix gives an all-clear for a container that does not start', async () => {
  const variables = ['PROCESS_ROLES: broker,controller', 'NODE_ID: 1', 'CONTROLLER_QUORUM_VOTERS: 1@kafka:9093']
  const environment = variables.map((variable) => `      KAFKA_${variable}\n`).join('')
  const { code, stdout } = await checkFiles({
    'compose.yml': `services:\n  kafka:\n    image: confluentinc/cp-kafka:7.6.0\n    environment:\n${environment}`,
  })
  expect(stdout).toMatch(/^Kafka 3.6 does not start, because this container lacks KAFKA_CONTROLLER_LISTENER_NAMES/)
  expect(stdout).toContain('The server still does not start')
  expect(stdout).not.toMatch(/accepts|has no findings/)
  expect(code).toBe(0)
})
