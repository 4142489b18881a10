// The checks of a scenario, and the conditions that are shown for its run, must agree.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { seededRandomSource } from '../../../src/base/core/engine/randomSource.ts'
import { eventsOfKind } from '../../../src/base/core/trace/trace.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { loseMessage } from '../../../src/labs/quorum/presets/parts.ts'
import { fetchTimeouts } from '../../../src/labs/quorum/results/elections.ts'
import { leastTimeoutsFor, timeoutAdviceFor } from '../../../src/labs/quorum/scenario/advice.ts'
import { quorumInputOf } from '../../../src/labs/quorum/scenario/compile.ts'
import { MISSED } from '../../../src/simulation/quorum/trace/events.ts'
import { conditionsOf } from '../../support/quorum/conditions.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { runQuorum } from '../../support/quorum/run.ts'
import { withTimeouts } from './timeouts.ts'

const latency = fc.integer({ min: 0, max: 300 })
const link = fc.record({ from: fc.nat(4), to: fc.nat(4), latency }).filter(({ from, to }) => from !== to)

const quorums = fc
  .record({
    kafka: fc.constantFrom('3.7', '3.8', '3.9.1', '4.0', '4.4'),
    latency,
    links: fc.uniqueArray(link, { selector: ({ from, to }) => `${from} ${to}`, maxLength: 12 }),
  })
  .map(({ kafka, latency, links }) =>
    parse({ lab: 'quorum', world: { nodes: 5, latency, workload: { links } }, variants: [{ kafka }] }),
  )

/** The conditions of each follower with each leader. */
function allConditions(scenario, id: string) {
  const world = quorumInputOf(scenario, 0).quorum
  return world.voters.flatMap((leader) =>
    world.voters.flatMap((follower) =>
      follower === leader ? [] : conditionsOf(world, leader, follower).filter((each) => each.id === id),
    ),
  )
}

test('on an idle log, a check holds exactly if its condition holds for each follower of each leader', () =>
  fc.assert(
    fc.property(quorums, fc.integer({ min: 1000, max: 5000 }), (quorum, fetchTimeout) => {
      const scenario = withTimeouts(withIdleLog(quorum), 0, { fetchTimeout, requestTimeout: 1200 })
      const checks = timeoutAdviceFor(scenario, 0)
      for (const id of ['idleFetch', 'beginEpoch', 'lostMessage'])
        expect(
          checks.every(({ rule, holds }) => rule !== id || holds),
          id,
        ).toBe(allConditions(scenario, id).every(({ holds }) => holds))
    }),
  ))

test('with the smallest suggested timeouts, each follower of each leader tolerates a lost message', () =>
  fc.assert(
    fc.property(quorums, (quorum) => {
      const scenario = withTimeouts(quorum, 0, leastTimeoutsFor(quorum, 0))
      expect(allConditions(scenario, 'lostMessage').filter(({ holds }) => !holds)).toEqual([])
    }),
  ))

test('with the smallest suggested timeouts, no follower times out in a run with a lost Fetch or response', () =>
  fc.assert(
    fc.property(
      quorums,
      fc.integer({ min: 1, max: 4 }),
      fc.boolean(),
      fc.nat(9000),
      fc.nat(),
      (quorum, follower, isResponse, at, seed) => {
        const fault = isResponse ? loseMessage('Fetch answer', 0, follower) : loseMessage('Fetch', follower, 0)
        const scenario = withTimeouts(quorum, 0, leastTimeoutsFor(quorum, 0))
        const world = { ...scenario.world, faults: [{ ...fault, at }] }
        const input = quorumInputOf({ ...scenario, until: 25_000, world }, 0)
        const { trace } = runQuorum(input.quorum, seededRandomSource(seed, true))
        expect(eventsOfKind(trace, MISSED)).toHaveLength(1)
        expect(fetchTimeouts(trace)).toEqual([])
      },
    ),
  ))
