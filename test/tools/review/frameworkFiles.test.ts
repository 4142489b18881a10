// A change that we write must reach Kafka's client in the real framework, and our reader must agree with that framework.
// If a file changes, update the snapshot, and run `node scripts/frameworks/record.mjs`.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { stringify } from 'yaml'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { appliedOf } from '../../../src/analysis/results/applied.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const clients = {
  producer: {
    direction: 'outgoing',
    given: ['buffer.memory', 9_000_000],
    changes: { 'max.block.ms': 7000, 'request.timeout.ms': 15_000, 'max.in.flight.requests.per.connection': 2 },
  },
  consumer: {
    direction: 'incoming',
    given: ['fetch.max.wait.ms', 200],
    changes: { 'max.poll.interval.ms': 90_000, 'session.timeout.ms': 20_000 },
  },
}

const STREAM = 'spring.cloud.stream.kafka'
const prefixesOf = (client) => ({
  'Spring Boot': [`spring.kafka.${client}.properties`],
  'Spring Cloud Stream': [
    `${STREAM}.binder.${client}-properties`,
    `${STREAM}.default.${client}.configuration`,
    `${STREAM}.bindings.orders.${client}.configuration`,
  ],
  Quarkus: ['', '%prod.'].map((profile) => `${profile}mp.messaging.${clients[client].direction}.orders`),
  Micronaut: ['kafka', `kafka.${client}s.orders`],
})

const formats = {
  'application.properties': (key, value) => `${key}=${value}\n`,
  'application.yaml': (key, value) =>
    stringify(key.split('.').reduceRight((inner, word) => ({ [word]: inner }), value)),
  'app.env': (key, value) => `${key.toUpperCase().replace('-', '').replaceAll('.', '_')}=${value}\n`,
}

function withChanges(file, client, depth) {
  const { system: scenario } = withConfigurations(parse(smallSystem(['follower-stalls'])), [file])
  const steps = Object.entries(clients[client].changes).map(([id, to]) => ({
    id,
    input: inputOf(scenario, id),
    from: 1,
    to,
  }))
  for (const { id, input } of steps) expect(input, `${id} in ${file.text}`).toBeDefined()
  const [{ lines }] = appliedOf(scenario, steps)
  const indent = lines[0].startsWith('# Merge into') ? '  '.repeat(depth) : ''
  return file.text + lines.map((line) => `${indent}${line}\n`).join('')
}

const changedFiles = () =>
  Object.entries(clients).flatMap(([client, { given }]) =>
    Object.entries(prefixesOf(client)).flatMap(([framework, prefixes]) =>
      prefixes.flatMap((prefix) =>
        Object.entries(formats).flatMap(([name, write]) => {
          if (name === 'app.env' && /^(%|kafka)/.test(prefix)) return []
          const start = framework === 'Micronaut' ? write('micronaut.application.name', 'shop') : ''
          const file = { name, text: start + write(`${prefix}.${given[0]}`, given[1]) }
          return { framework, client, name, text: withChanges(file, client, prefix.split('.').length) }
        }),
      ),
    ),
  )

const mistakes = [
  [
    'Quarkus',
    'application.yaml',
    formats['application.yaml']('mp.messaging.outgoing.orders', { 'request.timeout.ms': 15_000 }),
  ],
  ['Spring Cloud Stream', 'app.env', 'SPRING_CLOUD_STREAM_KAFKA_BINDER_PRODUCER_PROPERTIES_REQUEST_TIMEOUT_MS=15000\n'],
].map(([framework, name, text]) => ({ framework, client: 'producer', name, text }))

const loadedFrom = (file) =>
  readFileSync('test/tools/review/frameworkFiles/loaded.jsonl', 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .find(({ name, text }) => name === file.name && text === file.text).loaded

const sectionsOf = ({ name, text, client }) =>
  readInput(text, { name }).sections.filter(({ component }) => component === client)

test('the recorder has the current files', () =>
  expect(JSON.stringify([...changedFiles(), ...mistakes], undefined, 1)).toMatchFileSnapshot(
    'frameworkFiles/inputs.txt',
  ))

test('a change reaches the client, and we read it back', () => {
  for (const file of changedFiles())
    for (const [key, value] of Object.entries(clients[file.client].changes)) {
      expect.soft(loadedFrom(file)[key], file.text).toBe(String(value))
      expect
        .soft(
          sectionsOf(file)
            .flatMap(({ entries }) => entries)
            .find((each) => each.key === key)?.value,
          file.text,
        )
        .toBe(String(value))
    }
})

test.each(mistakes)('a key that $framework does not pass on is reported', (file) => {
  expect(loadedFrom(file)['request.timeout.ms']).toBeUndefined()
  expect(sectionsOf(file)).toMatchObject([{ entries: [], ignored: [{ key: 'request.timeout.ms' }] }])
})
