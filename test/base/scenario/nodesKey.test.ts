import { expect, test } from 'vitest'
import { readFileText } from '../../../src/analysis/export/reopen.ts'

const read = (lab, world) => readFileText(JSON.stringify({ lab, world }))

test.each([
  ['failover', { nodes: 4, brokers: 5 }, 4, 'world.brokers', /also has "nodes"/],
  ['failover', { brokers: 5, nodes: 4 }, 4, 'world.brokers', /also has "nodes"/],
  ['failover', { brokers: 'k1:9092,k2:9092' }, 3, 'world.brokers', /not their addresses/],
  ['failover', { brokers: ['k1:9092', 'k2:9092'] }, 3, 'world.brokers', /not their addresses/],
  ['failover', { zones: 3 }, 3, 'world.zones', /in world\.workload/],
  ['groups', { brokers: 5 }, 3, 'world.brokers', /nodes of this lab are consumers/],
])('%s ignores a key of %j with a warning', (lab, world, nodeCount, path, hint) => {
  const { scenario, warnings } = read(lab, world)
  expect(scenario.world.nodes).toHaveLength(nodeCount)
  expect(warnings).toMatchObject([{ path, hint: expect.stringMatching(hint) }])
})

test.each([
  ['failover', 'brokers'],
  ['quorum', 'voters'],
  ['quorum', 'controllers'],
  ['groups', 'consumers'],
])('%s counts its %s, and a problem names that key', (lab, key) => {
  expect(read(lab, { [key]: 5 }).scenario.world.nodes).toHaveLength(5)
  expect(read(lab, { [key]: 500 }).problems).toMatchObject([{ path: `world.${key}` }])
})
