// Why a scenario cannot be run on 1 machine.

import { expect, test } from 'vitest'
import { realFailover } from '../../../../src/entry/cli/confirm/failover.ts'
import { realGroups } from '../../../../src/entry/cli/confirm/groups.ts'
import { listRealRunObstacles, threadObstacles } from '../../../../src/entry/cli/confirm/obstacles.ts'
import { scenarioIn } from './scenarioIn.ts'

const usual = await scenarioIn({ lab: 'failover', world: { latency: 1, faults: [] }, variants: [{ kafka: '3.9' }] })
const plan = realFailover.planOf(usual, 0, 60_000)
const withPlainSpaces = (text: string): string => text.replace(/\s/g, ' ')

// biome-ignore format: one line a case
test.each([
  ['KRaft is no switch', { variant: { knobs: { mode: 'KRaft' } } }, []],
  ['ZooKeeper is one', { variant: { knobs: { mode: 'ZooKeeper' } } }, ['It changes the behavior of the release (mode). A real run uses unchanged Kafka with KRaft.']],
  ['an old release cannot run', { variant: { kafka: '2.8' } }, ['It is for Kafka 2.8, but the jars are from Kafka 3.9.1. A real run needs 3.7 or later.']],
  ['librdkafka cannot run', { variant: { clients: { producer: 'librdkafka' } } }, ['It has a librdkafka client. A real run uses only the Java clients.']],
  ['records without keys need a size', { workload: { withoutKeys: true, recordSize: 0 } }, ['The partitioner counts bytes. Use --set recordSize=100.']],
  ['a broker cannot be slow', { world: { service: 6 } }, ['A real run cannot give a broker a response time of 6 ms. Use --set service=1.']],
  ['the nodes must be equal', { world: { nodes: usual.world.nodes.map((node) => ({ ...node, addresses: 2 })) } }, ['A node has its own latency, addresses or role. In a real run on one computer, all nodes are equal.']],
])('%s', (_, { variant, world, workload }, expected) => {
  const scenario = { ...usual, world: { ...usual.world, ...world }, variants: [{ ...usual.variants[0], ...variant }] }
  const changedPlan = { ...plan, workload: { ...plan.workload, ...workload } }
  expect(listRealRunObstacles(scenario, 0, realFailover, changedPlan, '3.9.1').map(withPlainSpaces)).toEqual(expected)
})

test.each([
  ['the same consumer', 1, true],
  ['another consumer', 2, false],
])('a consumer is paused for good, and then %s starts', async (_, node, isObstacle) => {
  const faults = [
    { kind: 'pause', node: 1, at: 1000 },
    { kind: 'start', node, at: 2000 },
  ]
  const scenario = await scenarioIn({ lab: 'groups', world: { nodes: 3, faults }, variants: [{ kafka: '3.9' }] })
  const obstacles = listRealRunObstacles(scenario, 0, realGroups, realGroups.planOf(scenario, 0, 60_000), '3.9.1')
  expect(obstacles.includes('The scenario starts a process while it is paused, which a real run cannot do.')).toBe(
    isObstacle,
  )
})

// biome-ignore format: one line a case
test.each([
  ['6,000 blocked calls are possible', 30_000, false, []],
  ['more need too many threads', 60_000, false, [expect.stringMatching(/^About 12,000 calls of send\(\) would block/)]],
  ['one thread blocks only once', 60_000, true, []],
])('%s', (_, blockedMs, oneThread, expected) => {
  expect(threadObstacles({ workload: { partitions: 2, recordEvery: 10, oneThread } }, blockedMs)).toEqual(expected)
})
