// Version 1.2.0 ignored these settings with a warning, so no value of them may refuse a file.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { javaEquivalents } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { sampledRuns } from '../../support/sample.ts'

const voters = (count) => Array.from({ length: count }, (_, n) => `${n}@c${n}:9093`).join()
const read = (config) => fromValue({ lab: 'failover', variants: [{ config }] })

test.each([
  ['producer', 'queue.buffering.max.ms', 0.5, 'linger.ms'],
  ['producer', 'topic.metadata.refresh.interval.ms', 'never', 'metadata.max.age.ms'],
  ['broker', 'offsets.topic.replication.factor', `\${RF}`, 'offsets.topic.replication.factor'],
  ['controller', 'controller.quorum.voters', voters(7), 'controller.quorum.voters'],
])('in a %s, %s=%s is open, and the other settings apply', (section, key, value, open) => {
  const { scenario, warnings } = read({ 'message.send.max.retries': 7, [section]: { [key]: value } })
  expect([scenario.unsimulated, scenario.variants[0].config]).toEqual([[open], { cluster: { retries: 7 } }])
  expect(warnings.map(({ path }) => path)).toContain(`variants.0.config.${section}.${key}`)
})

test('a refresh interval of -1 is the longest age of the metadata', () => {
  const { scenario } = read({ producer: { 'topic.metadata.refresh.interval.ms': -1 } })
  expect([scenario.unsimulated, scenario.variants[0].config.cluster]).toEqual([
    undefined,
    { 'metadata.max.age.ms': 2 ** 31 - 1 },
  ])
})

test('a wrong value under the name of a simulated setting is still an error', () => {
  expect(read({ 'linger.ms': -1 }).problems).toMatchObject([{ path: 'variants.0.config.linger.ms' }])
})

test('no value of a setting that 1.2.0 ignored refuses a file', () => {
  const value = fc.constantFrom(
    -1,
    0,
    0.5,
    1,
    9,
    400,
    200_000,
    1e30,
    '',
    '5 s',
    `\${A}`,
    true,
    [1],
    'broker,controller',
    ...[1, 5, 7].map(voters),
  )
  const some = (...keys) => fc.dictionary(fc.constantFrom(...keys), value, { maxKeys: 3 })
  const ofClient = some(...javaEquivalents.keys(), 'partitioner.availability.timeout.ms')
  const ofServer = some(
    'offsets.topic.replication.factor',
    'broker.min.insync.replicas',
    'process.roles',
    'initial.broker.registration.timeout.ms',
    'broker.broker.session.timeout.ms',
    ...['voters', 'fetch.timeout.ms', 'election.timeout.ms'].map((name) => `controller.quorum.${name}`),
  )
  const ofBroker = fc.tuple(ofServer, some('broker.session.timeout.ms')).map((parts) => Object.assign({}, ...parts))
  const own = fc.constantFrom(
    {},
    { 'enable.idempotence': true },
    { 'request.timeout.ms': 1000, 'delivery.timeout.ms': 2000 },
  )
  const files = fc.constantFrom(
    { lab: 'requests' },
    { lab: 'groups' },
    { lab: 'failover' },
    { lab: 'failover', world: { workload: { consumers: 1, activeController: 3 } } },
    { lab: 'failover', world: { nodes: 2, workload: { replicas: 2 } } },
  )
  const sections = fc.record({ producer: ofClient, consumer: ofClient, broker: ofBroker, controller: ofServer })
  fc.assert(
    fc.property(files, fc.constantFrom('2.8', '3.9', '4.4'), own, sections, (file, kafka, valid, added) => {
      const config = { ...valid, ...added }
      expect(fromValue({ ...file, variants: [{ kafka, config }] }).problems).toBeUndefined()
    }),
    { numRuns: sampledRuns(300) },
  )
})
