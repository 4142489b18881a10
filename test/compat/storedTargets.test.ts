// A scenario that names librdkafka only in `targets` opens in its migrated form, which is what runs.

import { expect, test } from 'vitest'
import { fromLink, parse, review, run, toLink } from '../../src/entry/library/index.ts'
import { smallSystem } from '../support/smallSystem.ts'

const quiet = { onWarning: () => {} }
const system = { lab: 'failover', until: 20_000, world: { workload: { consumers: 1 } } }

test.each([
  [
    { producer: 'librdkafka', ackTimeout: 5000, queueRecords: 5 },
    {},
    { 'topic.request.timeout.ms': 5000, 'queue.buffering.max.messages': 5 },
  ],
  [
    { producer: 'librdkafka' },
    { 'request.timeout.ms': 5000, 'buffer.memory': 1500, 'max.block.ms': 100 },
    { 'socket.timeout.ms': 5000 },
  ],
  [
    { consumers: 'librdkafka' },
    { 'consumer.request.timeout.ms': 5000, 'max.poll.records': 7 },
    { 'consumer.socket.timeout.ms': 5000 },
  ],
])('%j with %j', (targets, cluster, migratedValues) => {
  const stored = { ...system, targets, variants: [{ config: { cluster } }] }
  const migrated = parse(stored, quiet)
  expect(Object.values(migrated.targets)).toEqual(['librdkafka'])
  expect(migrated.variants[0].clients).toEqual(migrated.targets)
  expect(migrated.variants[0].config.cluster).toMatchObject(migratedValues)
  expect(fromLink(toLink(migrated))).toEqual(migrated)
  expect(run(migrated).scenario).toEqual(migrated)
  expect(run(stored).variants[0].digest).toBe(run(migrated).variants[0].digest)
})

test('a saved key that librdkafka has under another name gets no warning', () => {
  const variants = [{ config: { 'request.timeout.ms': 5000 } }]
  const warnings = []
  const options = { onWarning: ({ path }) => warnings.push(path) }
  parse(parse({ ...system, targets: { producer: 'librdkafka' }, variants }, options), options)
  expect(warnings).toEqual(['variants.0.config.request.timeout.ms'])
})

test('a review of librdkafka’s file has its values in the variant', () => {
  const text = 'message.timeout.ms=3000\nrequest.timeout.ms=5000\nqueue.buffering.max.messages=50'
  const { link } = review(smallSystem([]), { configs: [{ name: 'producer.conf', text }], quick: true })
  const system = fromLink(link)
  expect(system.targets).toEqual({ producer: 'librdkafka' })
  expect(system.variants[0].config.cluster).toMatchObject({
    'topic.request.timeout.ms': 5000,
    'queue.buffering.max.messages': 50,
  })
  expect(fromLink(toLink(system))).toEqual(system)
})

test('values that the Java client rejects get the keys of librdkafka', () => {
  const config = { 'message.timeout.ms': 3000, 'socket.timeout.ms': 60_000 }
  const [variant] = parse({ ...system, targets: { producer: 'librdkafka' }, variants: [{ config }] }, quiet).variants
  expect(variant).toMatchObject({ clients: { producer: 'librdkafka' }, config: { cluster: config } })
})
