// A scenario that names librdkafka only in `targets` keeps its keys in the library, and runs as its migrated form.

import { expect, test } from 'vitest'
import { parse as migrate } from '../../src/base/scenario/parse/parse.ts'
import { fromLink, parse, review, run, toLink } from '../../src/entry/library/index.ts'
import { smallSystem } from '../support/smallSystem.ts'

const quiet = { onWarning: () => {} }
const system = { lab: 'failover', until: 20_000, world: { workload: { consumers: 1 } } }

test.each([
  [{ producer: 'librdkafka', ackTimeout: 5000, queueRecords: 5 }, {}],
  [{ producer: 'librdkafka' }, { 'request.timeout.ms': 5000, 'buffer.memory': 1500, 'max.block.ms': 100 }],
  [{ consumers: 'librdkafka' }, { 'consumer.request.timeout.ms': 5000, 'max.poll.records': 7 }],
])('%j with %j', (targets, cluster) => {
  const stored = parse({ ...system, targets, variants: [{ config: { cluster } }] }, quiet)
  expect(stored.targets).toEqual(targets)
  expect(stored.variants[0].config.cluster ?? {}).toEqual(cluster)
  expect(stored.variants[0].clients).toBeUndefined()
  expect(fromLink(toLink(stored))).toEqual(stored)
  const { scenario: migrated } = migrate(stored)
  expect(Object.values(migrated.variants[0].clients)).toEqual(['librdkafka'])
  expect(run(stored).variants[0].digest).toBe(run(migrated).variants[0].digest)
})

test('a saved key that librdkafka has under another name gets no warning', () => {
  const variants = [{ config: { 'request.timeout.ms': 5000 } }]
  const warnings = []
  const options = { onWarning: ({ path }) => warnings.push(path) }
  parse(parse({ ...system, targets: { producer: 'librdkafka' }, variants }, options), options)
  expect(warnings).toEqual(['variants.0.config.request.timeout.ms'])
})

test('a review of librdkafka’s file has its values in targets', () => {
  const text = 'message.timeout.ms=3000\nrequest.timeout.ms=5000\nqueue.buffering.max.messages=50'
  const { link } = review(smallSystem([]), { configs: [{ name: 'producer.conf', text }], quick: true })
  const system = fromLink(link)
  expect(system.targets).toEqual({ producer: 'librdkafka', ackTimeout: 5000, queueRecords: 50 })
  expect(fromLink(toLink(system))).toEqual(system)
  const edited = migrate({ ...system, targets: { ...system.targets, queueRecords: 7 } }).scenario
  expect(edited.variants[0].config.cluster['queue.buffering.max.messages']).toBe(7)
})

test('values that the Java client rejects get the keys of librdkafka', () => {
  const config = { 'message.timeout.ms': 3000, 'socket.timeout.ms': 60_000 }
  const [variant] = parse({ ...system, targets: { producer: 'librdkafka' }, variants: [{ config }] }, quiet).variants
  expect(variant).toMatchObject({ clients: { producer: 'librdkafka' }, config: { cluster: config } })
})
