// Laws of a review of librdkafka's files, over generated files in 4 languages.

import { expect, test } from 'vitest'
import { candidatesIn } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { appliedOf, applyValueChanges } from '../../../src/analysis/results/applied.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { verdictOf } from '../../../src/base/kafka/librdkafka/verdict.ts'
import { librdkafkaVersions } from '../../../src/base/kafka/librdkafka/versions.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { proposedIn } from '../../../src/tools/review/proposal.ts'
import { deletedKeysIn, withDefaultsWritten } from '../../support/deletedSettings.ts'
import { SEED } from '../../support/propertySeed.ts'
import { modelOf } from '../../support/run.ts'
import { smallSystem } from '../../support/smallSystem.ts'
import { dotnet, go, java, librdkafkaProperties, python, type SettingsFile, textOf } from '../../support/targetFiles.ts'

/** The name in a file, the key in a scenario, and values that go with all others. */
type Choice = readonly [name: string, stored: string, values: readonly (number | string)[]]

const ofBoth = (prefix: string): Choice[] =>
  Object.entries({
    'socket.timeout.ms': [7000, 30_000, 120_000],
    'api.version.request.timeout.ms': [4000, 20_000],
    'socket.connection.setup.timeout.ms': [5000, 60_000],
    'reconnect.backoff.ms': [50, 2000],
    'reconnect.backoff.max.ms': [5000, 30_000],
    'topic.metadata.refresh.interval.ms': [5000, 60_000],
  }).map(([name, values]) => [name, prefix + name, values])

const choices: { readonly [client: string]: readonly Choice[] } = {
  Producer: [
    ...ofBoth(''),
    ['message.timeout.ms', 'message.timeout.ms', [0, 4000, 20_000]],
    ['request.timeout.ms', 'topic.request.timeout.ms', [5000, 55_000]],
    ['linger.ms', 'linger.ms', [0, 20]],
    ['message.send.max.retries', 'retries', [0, 3]],
    ['max.in.flight', 'max.in.flight.requests.per.connection', [1, 10]],
    ['queue.buffering.max.kbytes', 'queue.buffering.max.kbytes', [100, 2048]],
    ['queue.buffering.max.messages', 'queue.buffering.max.messages', [20, 500_000]],
  ],
  Consumer: [
    ...ofBoth('consumer.'),
    ['session.timeout.ms', 'session.timeout.ms', [10_000, 60_000]],
    ['max.poll.interval.ms', 'max.poll.interval.ms', [60_000, 600_000]],
    ['fetch.wait.max.ms', 'fetch.wait.max.ms', [100, 5000]],
  ],
}

function generated(n: number) {
  const pick = <Item>(items: readonly Item[], name: string): Item =>
    items[Math.floor(items.length * uniform(SEED + n, 'test', name, 0))]
  const language = [python, go, dotnet, librdkafkaProperties][n % 4]
  const clients = (['Producer', 'Consumer'] as const).map((client) => {
    const chosen = choices[client]
      .filter(([, stored]) => pick([true, false], `has ${stored}`))
      .map(([name, stored, values]) => ({ name, stored, value: pick(values, stored) }))
    const settings = Object.fromEntries(chosen.map(({ name, value }) => [name, value]))
    return { chosen, file: language(client, { ...(client === 'Consumer' && { 'group.id': 'g' }), ...settings }) }
  })
  return {
    files: clients.map(({ file }) => file),
    stored: Object.fromEntries(clients.flatMap(({ chosen }) => chosen.map(({ stored, value }) => [stored, value]))),
  }
}

/** A line for .NET is like `SocketTimeoutMs = 5000,` or `Acks = Acks.All,`. */
function settingOfLine(line: string): string[] {
  const [, property, value] = /^(\w+) = (?:\1\.)?"?(.*?)"?,$/.exec(line) ?? []
  const joined = (name: string, separator: string): string =>
    name
      .split(/(?=[A-Z][a-z])/)
      .join(separator)
      .toLowerCase()
  return property ? [joined(property, '.'), value.startsWith('$') ? value : joined(value, '-')] : line.split('=')
}

const world = { workload: { zones: 3, partitions: 3, rate: 3, recordSize: 1000, consumers: 3, timePerRecord: 50 } }
const read = (files: readonly SettingsFile[], system = parse(smallSystem([], { world }))) =>
  withConfigurations(system, files.map(textOf))
const cases = (count: number): number[] => Array.from({ length: count }, (_, n) => n)

test.each(cases(16))('the variant has librdkafka, and the values of the files under their own keys (%i)', (n) => {
  const { files, stored } = generated(n)
  const { system, problems, notes } = read(files)
  expect(system.variants[0].clients).toEqual({ producer: 'librdkafka', consumers: 'librdkafka' })
  expect([system.variants[0].config.cluster, system.unsimulated, problems]).toEqual([stored, undefined, []])
  expect(notes.join('\n')).not.toMatch(/Java|do not affect the results.*(timeout|backoff|refresh|wait)/)
})

test.each(cases(8))('each version accepts each line, and the files with it give the tested scenario (%i)', (n) => {
  const { files } = generated(n)
  const { system } = read(files)
  const offered = candidatesIn(modelOf(system), system).flatMap(({ changes }) => changes.slice(-1))
  const ofClients = offered.filter(({ scenario, settings }) =>
    appliedOf(scenario, settings).every(({ owner }) => files.some(({ owners }) => owners.includes(owner))),
  )
  expect(ofClients.length).toBeGreaterThan(4)
  expect(offered.flatMap(({ settings }) => settings.map(({ id }) => id)).join()).not.toMatch(/Client|networkaddress/)
  for (const { settings } of ofClients) {
    const tested = applyValueChanges(system, 0, settings)
    const written = files.map((file) => {
      const lines = appliedOf(tested, settings).flatMap(({ owner, lines }) =>
        file.owners.includes(owner) ? lines : [],
      )
      const added = lines.filter((line) => line[0] !== '#').map(settingOfLine)
      const kept = Object.entries(file.settings).filter(
        ([name]) => !deletedKeysIn(lines).some((key) => name.endsWith(key)),
      )
      return { ...file, settings: { ...Object.fromEntries(kept), ...Object.fromEntries(added) } }
    })
    for (const [index, { settings: all }] of written.entries())
      for (const version of librdkafkaVersions) {
        const given = Object.entries(all).map(([key, value]) => [key, String(value)] as const)
        expect(verdictOf({ client: index ? 'consumer' : 'producer', version, given }).rejections).toEqual([])
      }
    expect(withDefaultsWritten(read(written).system, tested).variants).toMatchObject([
      { config: { cluster: tested.variants[0].config.cluster } },
    ])
  }
})

const ofJava = [
  java('producer', { 'key.serializer': 'org.apache.kafka.common.serialization.StringSerializer', 'max.block.ms': 900 }),
  java('consumer', { 'key.deserializer': 'org.apache.kafka.common.serialization.StringDeserializer', 'group.id': 'g' }),
]

test.each(cases(8))('the files of another client replace the settings of the one before (%i)', (n) => {
  const { files } = generated(n)
  expect(read(ofJava, read(files).system).system).toEqual(read(ofJava).system)
  expect(read(files, read(ofJava).system).system).toEqual(read(files).system)
})

test('a file that does not show its client is read for the one that the system has', () => {
  const { system } = read([python('Producer', { 'message.timeout.ms': 9000 })])
  const [{ clients, config }] = read([java('producer', { acks: 1, 'request.timeout.ms': 5000 })], system).system
    .variants
  expect([clients, config.cluster]).toEqual([
    { producer: 'librdkafka' },
    { acks: '1', 'message.timeout.ms': 9000, 'topic.request.timeout.ms': 5000 },
  ])
})

// biome-ignore format: a case is one line.
test.each([
  [{ 'enable.idempotence': true, acks: 1 }, { 'enable.idempotence': 'true' }, ['acks with a rejected value']],
  [{ 'buffer.memory': 1000, acks: 'all' }, { acks: 'all' }, ['buffer.memory with a rejected value']],
  [{ 'message.timeout.ms': '30s' }, { 'message.timeout.ms': 30 }, undefined],
  [{ 'transactional.id': 'a', 'transaction.timeout.ms': 9000 }, { 'enable.idempotence': 'true', 'message.timeout.ms': 9000, 'socket.timeout.ms': 8900 }, ['transactional.id', 'transaction.timeout.ms']],
])('a producer with %j is read as the library reads it', (settings, stored, open) => {
  const { system, problems } = read([python('Producer', settings)])
  expect([system.variants[0].config.cluster, system.unsimulated?.toSorted(), problems]).toEqual([stored, open?.toSorted(), []])
})

test('variants that compare the libraries keep them, and each gets the files that it can read', () => {
  const variants = [{ kafka: '4.3' }, { kafka: '4.3', clients: { producer: 'librdkafka' } }]
  const before = parse(smallSystem([], { variants }))
  const configsAfter = (file: SettingsFile) => read([file], before).system.variants.map(({ config }) => config.cluster)
  expect(configsAfter(python('Producer', { acks: 1 }))).toEqual([undefined, { acks: '1' }])
  expect(configsAfter(ofJava[0])).toEqual([{ 'max.block.ms': 900 }, undefined])
  expect(configsAfter(java('producer', { 'delivery.timeout.ms': 40_000 }))).toEqual([
    { 'delivery.timeout.ms': 40_000 },
    { 'message.timeout.ms': 40_000 },
  ])
})

test.each([
  ['socket.timeout.ms=10 s', 'socket.timeout.ms=10000'],
  ['message.timeout.ms=20 s', 'message.timeout.ms=20000'],
  ['queue.buffering.max.kbytes=4096', 'queue.buffering.max.kbytes=4096'],
  ['topic.request.timeout.ms=40 s', 'request.timeout.ms=40000'],
  ['consumer.api.version.request.timeout.ms=3 s', 'api.version.request.timeout.ms=3000'],
  // Those of version 1.4.0.
  ['request.timeout.ms=10000', 'socket.timeout.ms=10000'],
  ['consumer.request.timeout.ms=10000', 'socket.timeout.ms=10000'],
  ['delivery.timeout.ms=20000', 'message.timeout.ms=20000'],
  ['buffer.memory=4194304', 'queue.buffering.max.kbytes=4096'],
])('the proposal %s is written as %s', (entry, line) => {
  const targets = { producer: 'librdkafka', consumers: 'librdkafka' }
  const { scenario: whole } = fromValue(smallSystem([], { world, targets, proposals: [{ set: [entry] }] }))
  const { system, steps, rejection } = proposedIn(whole, 0)
  expect([rejection, ...appliedOf(system, steps).flatMap(({ lines }) => lines)]).toEqual([undefined, line])
})

test.each(['request.timeout.ms', 'socket.timeout.ms'])('with keep=%s, the socket timeout stays', (kept) => {
  const { scenario: system } = fromValue(smallSystem([], { targets: { producer: 'librdkafka' }, keep: [kept] }))
  const ids = candidatesIn(modelOf(system), system).flatMap(({ changes }) => changes[0].settings.map(({ id }) => id))
  expect([ids.includes('socket.timeout.ms'), ids.includes('api.version.request.timeout.ms')]).toEqual([false, true])
})
