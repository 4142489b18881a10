// The periodic commits of librdkafka, which leave out each offset that the coordinator has already acknowledged.

import { expect, test } from 'vitest'
import { behaviorOf } from '../../../src/labs/shared/group/behavior/releases.ts'
import { librdkafkaClassic, librdkafkaThreads } from '../../../src/simulation/group/input/librdkafka.ts'
import { simulateGroup } from '../../../src/simulation/group/standalone/group.ts'
import { dice, seeds } from '../../labs/failover/random.ts'
import { sampledRuns } from '../../support/sample.ts'
import { groupWorld, protocols, type Setup } from './worlds.ts'

/** The offsets that the coordinator accepts for each partition, in order. */
function commitsOf(setup: Setup): number[][] {
  const simulation = simulateGroup(groupWorld(setup))
  const { committed, committedAt } = simulation.offsets
  const commits = Array.from(committed, (): number[] => [])
  const seenAt = [...committedAt]
  for (let hasEnded = false; !hasEnded; ) {
    hasEnded = simulation.advance(1)
    for (const [partition, at] of committedAt.entries()) {
      if (at > seenAt[partition]) commits[partition].push(committed[partition])
      seenAt[partition] = at
    }
  }
  return commits
}

const behaviorWith = (protocol: string): Setup['behavior'] => ({
  ...behaviorOf('4.0'),
  ...(protocol === 'consumer' ? librdkafkaThreads : librdkafkaClassic),
})

const idle: Setup = { consumers: 1, partitions: 1, backlog: 3, recordEvery: 1_000_000, until: 15_000 }

test('an idle consumer of librdkafka commits once, and a Java consumer in each interval', () => {
  const config = { autoCommitInterval: 1000 }
  expect(commitsOf({ ...idle, config, behavior: behaviorWith('eager') })).toEqual([[3]])
  expect(commitsOf({ ...idle, config })[0].length).toBeGreaterThanOrEqual(14)
})

test('the timer sends an offset again if the coordinator has not acknowledged it', () => {
  const setup: Setup = { ...idle, latency: 1200, config: { autoCommitInterval: 1000 }, behavior: behaviorWith('eager') }
  expect(commitsOf(setup)).toEqual([[3, 3, 3]])
})

test.each(seeds(sampledRuns(60)))('group %i commits each offset at most once, and ends at the newest', (seed) => {
  const { below, pick } = dice(seed)
  const protocol = pick(protocols)
  const recordEvery = pick([7000, 13_000, 25_000])
  const commits = commitsOf({
    seed,
    until: 4 * recordEvery + 6000,
    recordEvery,
    consumers: 1 + below(3),
    partitions: 1 + below(4),
    timePerRecord: pick([0, 1, 200]),
    faults: pick([[], [['slow batch', 0, 1000, 1000 + below(10_000)]]]),
    behavior: behaviorWith(protocol),
    config: { protocol, autoCommitInterval: pick([100, 1000, 5000]), commitsUnfinished: pick([true, false]) },
  })
  for (const offsets of commits) {
    expect(offsets).toEqual([...new Set(offsets)])
    expect(offsets.at(-1)).toBe(4)
  }
})
