// The offsets topic that a run has, and the follower of it that a review stalls.

import { expect, test } from 'vitest'
import { parse } from '../../../src/entry/library/index.ts'
import { command } from '../../support/command.ts'
import { review } from '../../support/smallBudgetEntries.ts'
import { smallSystem } from '../../support/smallSystem.ts'

test.each([
  [2, true],
  [3, false],
])('with %d brokers, a run says whether it has lowered the factor', async (nodes, isLowered) => {
  const world = { nodes, faults: [], workload: { replicas: 2, consumers: 1 } }
  const { stdout } = await command('run - --quick', JSON.stringify({ lab: 'failover', until: 5000, world }))
  expect(stdout.replace(/\s+/g, ' ').includes('This run has offsets.topic.replication.factor=2.')).toBe(isLowered)
})

test('a review stalls a follower of the offsets partition, although it has no replica of the topic', () => {
  const world = {
    nodes: 6,
    faults: [],
    workload: { partitions: 1, rate: 1, consumers: 1, coordinator: 4, placement: 'in order' },
  }
  const system = parse(smallSystem(['follower-stalls'], { world, requirements: ['readGap <= 60 s'] }))
  expect(JSON.stringify(review(system, { quick: true }).failures)).toContain('broker 5')
})
