// A run with hours of elections is analyzed without rescanning the trace for each election or cursor move.

import { expect, test } from 'vitest'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { instant, ms } from '../../../src/base/core/time.ts'
import { CHUNK_SIZE } from '../../../src/base/core/trace/trace.ts'
import { engine } from '../../../src/labs/quorum/engine.ts'
import { electionsOf } from '../../../src/labs/quorum/results/elections.ts'
import { listLeaderlessGaps } from '../../../src/labs/quorum/results/workingLeader.ts'
import { quorumBehaviors } from '../../../src/simulation/quorum/input/behavior.ts'
import type { QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import { cut, worldWithVoters } from '../../support/quorum/worlds.ts'
import { run } from '../../support/run.ts'

/** A quorum whose fetch timers always expire immediately. */
function restless(voters: number, change: Partial<QuorumWorld> = {}): QuorumWorld {
  const { config, ...plainly } = worldWithVoters(voters)
  return {
    ...plainly,
    config: { ...config, fetchTimeout: ms(0) },
    behavior: quorumBehaviors['kraft-3.9'],
    eventLimit: 2 * CHUNK_SIZE,
    ...change,
  }
}

/** A list that counts how often one of its entries is read. */
function counting<T extends object>(list: T[]): { readonly list: readonly T[]; readonly reads: () => number } {
  let reads = 0
  const get = (target: T[], key: string | symbol): unknown => {
    if (typeof key === 'string' && /^\d+$/.test(key)) reads++
    return Reflect.get(target, key)
  }
  return { list: new Proxy(list, { get }), reads: () => reads }
}

test('each cut is read a few times, however many elections there are', () => {
  const cuts = counting(
    Array.from({ length: 500 }, (_, i) => cut(1 + (i % 3), 1 + ((i + 1) % 3), 20 * i, instant(20 * i + 5))),
  )
  const world = restless(3, { cuts: cuts.list })
  const { trace } = run({ quorum: world, seed: 1 })
  const before = cuts.reads()
  const elections = electionsOf(trace, world)
  expect(elections.length).toBeGreaterThan(100)
  expect(listLeaderlessGaps(trace, world).length).toBeGreaterThan(0)
  expect(cuts.reads() - before).toBeLessThan(5 * cuts.list.length)
})

test('the routine periods of a long run are folded, but not that of its margin', () => {
  const input = { quorum: { ...worldWithVoters(3), until: instant(3_600_000) }, seed: 1 }
  const { trace } = run(input)
  const { periods } = buildLanes(engine.lanes(trace, input).builder)
  const { event } = engine.measure(trace, input).margin
  expect(periods.length).toBeLessThan(1000)
  expect(periods.filter(({ endEvent, routine }) => endEvent === event && !routine)).toHaveLength(1)
})
