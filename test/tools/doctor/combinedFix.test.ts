// The diff of all fixes: it applies to the file, keeps its syntax, and makes nothing worse.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: The files have placeholders.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse as parseYaml } from 'yaml'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { withCombinedFix } from '../../../src/tools/doctor/combinedFix.ts'
import { editsOf } from '../../../src/tools/doctor/rewrite/diff.ts'
import { applyEdits, rewrite } from '../../../src/tools/doctor/rewrite/rewrite.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import { sampledInputs } from '../../support/sample.ts'

/** As `patch` does. The removed lines must be those of the text. */
function patched(text: string, diff: string): string {
  const lines = text.split('\n')
  for (const hunk of diff.split(/^@@ /m).slice(1).reverse()) {
    const [header, ...body] = hunk.trimEnd().split('\n')
    const [start, count] = header.match(/\d+/g).map(Number)
    const side = (sign) => body.flatMap((line) => (line[0] === sign ? line.slice(1) : []))
    expect(lines.splice(count === 0 ? start : start - 1, count, ...side('+'))).toEqual(side('-'))
  }
  return lines.join('\n')
}

const upper = (key: string) => key.toUpperCase().replaceAll('.', '_')
const each =
  (line, separator = '\n') =>
  (given) =>
    Object.entries(given)
      .map(([key, value]) => line(key, value))
      .join(separator)
const within =
  (start, write, end = '') =>
  (given) =>
    `${start}\n${write(given)}\n${end}`

const clientForms = {
  'client.properties': each((k, v) => `${k}=${v}`),
  'client.json': (given) => JSON.stringify(given, undefined, 2),
  'application.yml': within(
    'spring:\n  kafka:\n    producer:\n      properties:',
    each((k, v) => `        ${k}: ${v}`),
  ),
  'application.properties': within(
    'mp.messaging.outgoing.a.connector=smallrye-kafka',
    each((k, v) => `mp.messaging.outgoing.a.${k}=${v}`),
  ),
  'Writer.java': within(
    'Properties p = new Properties();',
    each((k, v) => `p.put(ProducerConfig.${upper(k)}_CONFIG, "${v}");`),
  ),
  'writer.py': within(
    'from confluent_kafka import Producer\nProducer({',
    each((k, v) => `    '${k}': '${v}'`, ',\n'),
    '})',
  ),
  'writer.conf': within(
    'akka.kafka.producer.kafka-clients {',
    each((k, v) => `  ${k} = "${v}"`),
    '}',
  ),
}
const service = (id, write) =>
  within(
    `  b${id}:\n    image: confluentinc/cp-kafka:7.6.1\n    environment:\n      - KAFKA_BROKER_ID=${id}\n      - KAFKA_ZOOKEEPER_CONNECT=zk:2181`,
    write,
  )
const variables = each((k, v) => `      - KAFKA_${upper(k)}=${v}`)
const brokerForms = {
  'server.properties': within(
    'broker.id=1\nzookeeper.connect=zk:2181',
    each((k, v) => `${k}=${v}`),
  ),
  'one.yml': within('services:', service(1, variables)),
  'three.yml': (given) => `services:\n${[1, 2, 3].map((id) => service(id, variables)(given)).join('')}`,
}

const some = (values) =>
  fc.record(Object.fromEntries(Object.entries(values).map(([key, list]) => [key, fc.constantFrom(...list)])), {
    requiredKeys: [Object.keys(values)[0]],
  })
const producers = some({
  'delivery.timeout.ms': ['8000', '30000', '120000', '30s'],
  'request.timeout.ms': ['30', '20000', '150000'],
  acks: ['0', '1', 'all'],
  retries: ['0', '3'],
  'enable.idempotence': ['true', 'false'],
})
const brokers = some({
  'min.insync.replicas': ['1', '2', '3'],
  'default.replication.factor': ['1', '2', '3'],
  'offsets.topic.replication.factor': ['1', '3'],
  'unclean.leader.election.enable': ['true', 'false'],
})

async function reportOf(name: string, text: string) {
  const { stdout, stderr } = await checkFiles({ [name]: text }, '--format', 'json')
  expect(stdout, `${stderr}\n${text}`).not.toBe('')
  const report = JSON.parse(stdout)
  const findings = report.sections.flatMap((section) => section.findings)
  const count = (...levels) => findings.filter(({ severity }) => levels.includes(severity)).length
  return { ...report, findings, broken: count('broken'), serious: count('broken', 'risky') }
}

const forms = [
  ...Object.entries(clientForms).map(([name, write]) => [name, producers.map(write)]),
  ...Object.entries(brokerForms).map(([name, write]) => [name, brokers.map(write)]),
]

test.each(sampledInputs(forms))('%s is no worse with the diff, and then needs no further fix', (name, texts) =>
  expectLawWhereItApplies(texts, { runs: 4, minimum: 1 }, async (text) => {
    const before = await reportOf(name, text)
    expect(before.findings.filter(({ diff = '' }) => /^# (Set|Remove) /.test(diff))).toEqual([])
    if (!before.fix) return false
    const changed = patched(text, before.fix.diff)
    if (/json|yml/.test(name)) (name.endsWith('json') ? JSON.parse : parseYaml)(changed)
    const after = await reportOf(name, changed)
    expect(after.failures).toEqual([])
    expect(after.broken).toBe(0)
    expect(after.serious).toBeLessThanOrEqual(before.serious)
    expect(after.fix?.diff, changed).toBeUndefined()
    const problemsOf = ({ findings }) => findings.filter(({ severity }) => severity !== 'fine').map(({ id }) => id)
    // With retries, an explicit enable.idempotence=false begins to matter. The check leaves that choice, and announces it.
    const announced = before.fix.says.includes('The changes cause “Idempotence”') ? ['M5'] : []
    expect([...problemsOf(before), ...announced], changed).toEqual(expect.arrayContaining(problemsOf(after)))
    const [{ headline, remarks = [] }] = after.sections
    if (/, but records (fail|are lost)/.test(headline))
      expect([...problemsOf(after), ...remarks], changed).not.toEqual([])
    return true
  }),
)

const changes = [{ key: 'acks', value: 'all' }, { key: 'retries' }, { key: 'linger.ms', value: '7' }]

test.each([
  ['acks=1\nretries=3', 'acks=all\nlinger.ms=7'],
  ['{"acks": "1", "retries": 3}', '{"acks": "all", "linger.ms": 7}'],
  ['{\n  "acks": "1",\n  "retries": 3\n}', '{\n  "acks": "all",\n  "linger.ms": 7\n}'],
  [
    'kafka:\n  properties:\n    acks: 1 # fast\n    retries: 3',
    'kafka:\n  properties:\n    acks: all # fast\n    linger.ms: 7',
  ],
  [
    'val p = mapOf(\n  "acks" to "1",\n  "retries" to 3\n)',
    'val p = mapOf(\n  "acks" to "all",\n  "linger.ms" to "7"\n)',
  ],
  [
    'spring.kafka.producer.acks=${ACKS:1}\nspring.kafka.producer.retries=3',
    'spring.kafka.producer.acks=${ACKS:all}\nspring.kafka.producer.properties.linger.ms=7',
  ],
])('the edits of %j keep its form', (text, expected) => {
  expect(applyEdits(text, editsOf(readInput(text).sections[0], changes)).text).toBe(expected)
})

test('the diff shows no other text of a changed line', () => {
  const text = '{"bootstrap.servers": "zqxj.example.com:9092", "ssl.key.password": "zqxj", "acks": "1", "retries": 3}'
  const { diff } = applyEdits(text, editsOf(readInput(text).sections[0], changes))
  expect(diff).toContain('"acks": "all"')
  expect(diff).not.toMatch(/zqxj|9092/)
})

test('the diff shows a setting that only loses its comma, unless it may be secret', () => {
  const diffAfter = (neighbor) => {
    const text = `{\n  ${neighbor},\n  "retries": 3\n}`
    return rewrite(text, {}, editsOf(readInput(text).sections[0], [{ key: 'retries' }])).diff
  }
  expect(diffAfter('"acks": "1"')).toContain('-  "acks": "1",\n+  "acks": "1"')
  for (const key of ['ssl.key.password', 'bootstrap.servers', 'client.id', 'zqxj.token'])
    expect(diffAfter(`"${key}": "zqxj"`)).not.toContain('zqxj')
})

test('a fix that breaks the file is withdrawn, and the others stay', async () => {
  const text = 'acks=1\nrequest.timeout.ms=30000\ndelivery.timeout.ms=60000'
  const report = quickReport(readInput(text), {})
  const finding = (id, key, value) => ({
    id,
    title: id,
    severity: 'notable',
    keys: [key],
    sentence: [],
    fix: { changes: [{ key, value }] },
  })
  const findings = [finding('harmful', 'request.timeout.ms', '90000'), finding('good', 'acks', 'all')]
  const { fix, sections } = await withCombinedFix(
    { ...report, sections: [{ ...report.sections[0], findings }] },
    { rewrite: async (edits) => rewrite(text, {}, edits), check: async (input) => quickReport(input, {}) },
  )
  expect(fix.diff).toBe('@@ -1,1 +1,1 @@\n-acks=1\n+acks=all')
  expect(sections[0].findings[0]).toMatchObject({ noFix: expect.stringContaining('Delivery timeout') })
  expect(sections[0].findings[0].fix).toBeUndefined()
})

test('a rejection that rests on a guess gets the same fixes as a certain one', async () => {
  const text = 'delivery.timeout.ms: 1000\nrequest.timeout.ms: 2000 # short\n'
  for (const [name, headline] of [
    ['client.yml', 'rejects'],
    ['client', 'may reject'],
  ]) {
    const { stdout } = await checkFiles({ [name]: text })
    expect(stdout).toContain(headline)
    expect(stdout).toMatch(/All fixes.*-delivery.timeout.ms: 1000\n(?! +\+delivery.timeout.ms: 2005)/s)
  }
})
