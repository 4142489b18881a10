// Runs random worlds with every generation of KRaft behavior, and checks the order of starts and resumes within a ms.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ms } from '../../../src/base/core/time.ts'
import { kindOf, subjectOf, type Trace, timeOf } from '../../../src/base/core/trace/trace.ts'
import { quorumBehaviors } from '../../../src/simulation/quorum/input/behavior.ts'
import type { QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import { ROLE, UNPARKED } from '../../../src/simulation/quorum/trace/events.ts'
import { roleChanges, sentMessages, spinStarts } from '../../support/quorum/traceQueries.ts'
import { anyQuorumWorld, cut, eras, nodeEvent, pause, worldOfEra } from '../../support/quorum/worlds.ts'
import { run } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { allEvents, expectCausalAndRepeatable } from '../../support/traceProperties.ts'

const RUNS = { numRuns: sampledRuns(20) }
const anyLatency = fc.integer({ min: 2, max: 200 }).map(ms)

const traceOf = (quorum: QuorumWorld): Trace => run({ quorum, seed: 1 }).trace

describe.each(eras)('%s', (era) => {
  const behavior = quorumBehaviors[era]

  test('no effect comes before its cause, and a run repeats exactly', () =>
    fc.assert(
      fc.property(anyQuorumWorld, fc.nat({ max: 1_000 }), (world, seed) =>
        expectCausalAndRepeatable({ quorum: { ...world, behavior }, seed }),
      ),
      RUNS,
    ))

  test('nodes start in the order of their ids, after the Fetches that expire in that ms', () =>
    fc.assert(
      fc.property(anyLatency, fc.shuffledSubarray([3, 4, 5], { minLength: 3 }), (latency, nodes) => {
        const at = latency + 500
        const events = nodes.flatMap((node) => [nodeEvent(0, node, 'stop'), nodeEvent(at, node, 'start')])
        const trace = traceOf(worldOfEra(era, at, { voters: [1, 2, 3, 4, 5], latency, events }))
        const eventIndexes = allEvents(trace).filter(
          (event) => timeOf(trace, event) === at && [ROLE, UNPARKED].includes(kindOf(trace, event)),
        )
        expect(eventIndexes.map((event) => subjectOf(trace, event))).toEqual([1, 3, 4, 5])
      }),
      RUNS,
    ))

  test('a node that voted and knows no leader restarts in the same state', () =>
    fc.assert(
      fc.property(anyLatency, fc.integer({ min: 2, max: 900 }), (latency, at) => {
        const events = [nodeEvent(1, 3, 'stop'), nodeEvent(at, 3, 'start')]
        const trace = traceOf(worldOfEra(era, at, { start: 'elected', latency, events }))
        expect(roleChanges(trace)).toContain(`${at} n3 ${behavior.votedState === 'its own' ? 'Voted' : 'Unattached'} 1`)
      }),
      RUNS,
    ))
})

test('a follower that was paused in a busy loop requests pre-votes in the ms in which it resumes', () =>
  fc.assert(
    fc.property(anyLatency, fc.integer({ min: 4_000, max: 6_000 }), (latency, at) => {
      const trace = traceOf(
        worldOfEra('kraft-4.1', at, { latency, cuts: [cut(1, 2, 1_000)], events: [pause(2_100, 2, at)] }),
      )
      expect(spinStarts(trace)).toContain('2000 n2')
      expect(sentMessages(trace, 'PreVote')).toEqual([`${at} n1`, `${at} n3`])
    }),
    RUNS,
  ))
