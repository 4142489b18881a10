// If a limit stops a quorum run, the result first says so and when. It covers only the events until then.

import { expect, test } from 'vitest'
import { ms } from '../../../src/base/core/time.ts'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import { electionsOf } from '../../../src/labs/quorum/results/elections.ts'
import { quorumResult } from '../../../src/labs/quorum/results/result.ts'
import { quorumBehaviors } from '../../../src/simulation/quorum/input/behavior.ts'
import type { QuorumConfig, QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import { worldWithVoters } from '../../support/quorum/worlds.ts'
import { run } from '../../support/run.ts'

type Run = { readonly trace: Trace; readonly world: QuorumWorld }

function ran(config: Partial<QuorumConfig>, change: Partial<QuorumWorld>): Run {
  const plainly = worldWithVoters(3)
  const behavior = quorumBehaviors['kraft-3.9']
  const world = { ...plainly, behavior, ...change, config: { ...plainly.config, ...config } }
  return { trace: run({ quorum: world, seed: 1 }).trace, world }
}

const resultOf = ({ trace, world }: Run) => quorumResult(trace, world)

test('a stable run that reaches a limit reports its margin', () =>
  expect(resultOf(ran({}, { eventLimit: 200 })).headline).toBe(1480))

test('a run that reaches a limit before any result has no figure', () =>
  expect(resultOf(ran({}, { eventLimit: 20 })).headline).toBeUndefined())

test('a run that reaches a limit reports its elections until then', () => {
  const stopped = ran({ fetchTimeout: ms(0), electionTimeout: ms(0) }, { latency: ms(0), eventLimit: 100 })
  expect(electionsOf(stopped.trace, stopped.world).length).toBeGreaterThan(1)
})
