// What a file learns about a mistake in one of its variants.

import { expect, test } from 'vitest'
import { fromValue } from '../../../src/base/scenario/file.ts'

const read = (lab, variant) => fromValue({ lab, variants: [{ name: 'Today' }, { name: 'Proposal', ...variant }] })

test.each([
  ['failover', 'brokers'],
  ['quorum', 'voters'],
  ['quorum', 'controllers'],
  ['groups', 'consumers'],
])('a variant of %s has its own %s', (lab, word) => {
  const { scenario, warnings } = read(lab, { world: { [word]: 5 } })
  expect([scenario.variants[1].world, warnings]).toEqual([{ nodes: 5 }, undefined])
})

test.each([
  ['failover', { replicas: 2 }, 'Did you mean "replicas" in variants.1.world?'],
  ['failover', { nodes: 5 }, 'Did you mean "nodes" in variants.1.world?'],
  ['failover', { brokers: 5 }, 'Did you mean "nodes" in variants.1.world?'],
  ['failover', { world: { workload: { replicas: 2 } } }, 'directly into variants.1.world.'],
  ['groups', { world: { zones: 2 } }, 'This lab has no zones.'],
])('in %s, the hint for %j keeps the change in the variant', (lab, variant, hint) =>
  expect(read(lab, variant).warnings).toMatchObject([{ hint: expect.stringContaining(hint) }]),
)

test.each([0, 61, 201])('%d brokers in a variant get the limit of the lab', (nodes) =>
  expect(read('failover', { world: { nodes } }).problems).toMatchObject([{ hint: 'Use a whole number from 1 to 60.' }]),
)

test('a release that is too old is the only thing said about a variant with librdkafka', () => {
  const config = { producer: { 'message.timeout.ms': 20_000, 'linger.ms': 0.5 } }
  const { problems, warnings } = read('failover', { kafka: '2.2', client: 'librdkafka', config })
  expect([problems.map(({ path }) => path), warnings]).toEqual([['variants.1.kafka'], undefined])
})
