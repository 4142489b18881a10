// A check in CI relies on these exit codes.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { checkFiles } from '../../support/checkFiles.ts'

const REJECTED = 'delivery.timeout.ms=35000\n# Broker\nrequest.timeout.ms=60000'
const VALID = 'bootstrap.servers=b:9092\ndelivery.timeout.ms=20000\n# Broker settings\nrequest.timeout.ms=5000'
const twoClients = (delivery, request) =>
  `# producer\ndelivery.timeout.ms=${delivery}\n# consumer\nrequest.timeout.ms=${request}`
const assignor = (name, others = {}) =>
  JSON.stringify({ 'bootstrap.servers': 'k:9092', 'group.id': 'g', 'partition.assignment.strategy': name, ...others })
const OWN_KEYS = [...'abcdefg'].map((name) => `shop.${name}=1\n`).join('')

// biome-ignore format: a case is one line.
test.each([
  ['producer.properties', REJECTED, [], 1],
  ['producer.properties', VALID, [], 0],
  ['kafka.properties', VALID, [], 0],
  ['kafka.properties', twoClients(20_000, 5000), [], 1],
  ['kafka.properties', twoClients(40_000, 60_000), [], 0],
  ['producer.properties', twoClients(20_000, 5000), [], 0],
  ['kafka.properties', twoClients(20_000, 5000), ['--component', 'producer'], 0],
  ['consumer.json', assignor('cooperative-sticky'), [], 0],
  ['consumer.json', assignor('range,roundrobin'), [], 0],
  ['consumer.json', assignor('roundrobin'), ['--library', 'java'], 1],
  ['consumer.json', assignor('roundrobin', { 'max.poll.records': 5 }), [], 1],
  ['client.properties', `request.timeout.ms=5000\n${REJECTED}`, ['--component', 'producer'], 1],
  ['producer.yaml', 'bootstrap.servers: b:9092\nrequest.timeout.ms: 30000\ndelivery.timeout.ms: 10000', [], 1],
  ['app.json', '{"request.timeout.ms": 30000, "delivery.timeout.ms": 10000}', [], 1],
  ['app.properties', 'kafka.producer.properties.delivery.timeout.ms=10000', [], 1],
  ['app.properties', `${OWN_KEYS}delivery.timeout.ms=10000`, [], 1],
  ['producer.yml', 'request.timeout.ms: -1\nretries: 3', [], 1],
  ['app.yml', 'orders:\n  session.timeout.ms: 1000\n  heartbeat.interval.ms: 3000', [], 1],
  ['app.env', 'KAFKA_DELIVERY_TIMEOUT_MS=10000', [], 1],
  ['app.properties', 'kafka.retries=-5', [], 1],
  ['app.yml', 'kafka:\n  deliveryTimeoutMs: 10000', [], 0],
  ['app.yml', 'kafka:\n  deliveryTimeoutMs: 10000', ['--fail-on', 'risky'], 1],
  ['app.yml', 'kafka:\n  linger.ms: 5\nredis:\n  request.timeout.ms: -1', [], 0],
])('%s with %j and %j exits with %i', async (name, text, options, code) => {
  expect((await checkFiles({ [name]: text }, ...options)).code).toBe(code)
})

test.each(['text', 'md', 'json', 'sarif'])(
  'a generic key alone is named in %s, with how to check it',
  async (format) => {
    const { code, stdout } = await checkFiles({ 'app.properties': 'kafka.retries=5' }, '--format', format)
    expect(code).toBe(0)
    expect(stdout).toMatch(/retries is not checked.*component producer/)
  },
)

const sectionsOf = (text, options) =>
  readInput(text, options).sections.map(({ component, entries }) => [component, ...entries.map(({ key }) => key)])

test('no comment changes what is read from the file of a producer, unless 2 clients are named', () => {
  const settings = ['request.timeout.ms=9000', 'compression.type=lz4', 'retry.backoff.ms=50', 'acks=1']
  const comments = ['# Broker', '# Topic settings', '## Consumer', '# producer', '# Controller']
  const names = ['producer.properties', 'client.properties', 'client.yaml', undefined]
  fc.assert(
    fc.property(
      fc.shuffledSubarray([...settings, ...comments]),
      fc.constantFrom(...names),
      fc.nat(9),
      (lines, name, at) => {
        fc.pre(name === 'producer.properties' || !(lines.includes('## Consumer') && lines.includes('# producer')))
        const text = lines
          .toSpliced(at, 0, 'linger.ms=5')
          .join('\n')
          .replaceAll('=', name === 'client.yaml' ? ': ' : '=')
        expect(sectionsOf(text, { name })).toEqual(sectionsOf(text.replace(/#.*/g, ''), { name }))
      },
    ),
  )
})

test('comments that name 2 clients divide a text, even if 1 client has all its keys', () => {
  const clients = fc.shuffledSubarray(['producer', 'consumer', 'admin'], { minLength: 2 })
  const shared = fc.shuffledSubarray(['request.timeout.ms', 'retry.backoff.ms', 'metadata.max.age.ms'], {
    minLength: 3,
  })
  fc.assert(
    fc.property(clients, shared, (names, keys) => {
      const text = names.map((name, n) => `# ${name}\n${keys[n]}=900`).join('\n')
      expect(sectionsOf(text)).toEqual(names.map((name, n) => [name, keys[n]]))
    }),
    { seed: 1 },
  )
})

test('a chosen component takes its own part of several pasted files', () => {
  const text = '# producer\nacks=1\n# consumer\nmax.poll.records=5\nrequest.timeout.ms=60000'
  expect(sectionsOf(text, { component: 'producer' })).toEqual([['producer', 'acks']])
})

test('a comment does not change the system of a review', () => {
  const systemOf = (text) =>
    withConfigurations(parse({ lab: 'failover' }), [{ name: 'producer.properties', text }]).system
  expect(Object.values(systemOf(VALID).variants[0].config)[0]['request.timeout.ms']).toBe(5000)
  expect(systemOf(VALID)).toEqual(systemOf(VALID.replace(/#.*/, '')))
})
