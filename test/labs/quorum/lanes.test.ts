// Each node's roles, timers, waiting Fetches and messages in a quorum run.

import { describe, expect, test } from 'vitest'
import { laneBuffers } from '../../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { causeOf, eventsOfKind, fieldOf, kindOf, subjectOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import type { Scenario, World } from '../../../src/base/scenario/scenario.ts'
import { quorumLanes } from '../../../src/labs/quorum/lanes/quorum.ts'
import { nodeStatesOf } from '../../../src/labs/quorum/lanes/state.ts'
import { quorumPresets } from '../../../src/labs/quorum/presets/quorum.ts'
import { sequenceOf } from '../../../src/labs/quorum/sequence/sequence.ts'
import type { QuorumInput } from '../../../src/simulation/quorum/input/world.ts'
import * as kind from '../../../src/simulation/quorum/trace/events.ts'
import { messageLines, periodLines, spanLines } from '../../support/lanes.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { presetScenario, run, runInputOf } from '../../support/run.ts'

function drawn(scenario: Scenario, variant = 0) {
  const input = runInputOf(scenario, variant) as QuorumInput
  const { trace } = run(input)
  const group = buildLanes(quorumLanes(trace, input.quorum))
  return { trace, group, states: nodeStatesOf(trace, input.quorum), ...sequenceOf(trace, input.quorum) }
}

/** A preset's scenario for one release, with optional changes to its world. */
function asked(preset: string, kafka: string, change: Partial<World> = {}, until?: number): Scenario {
  const scenario = presetScenario(preset)
  return withIdleLog({
    ...scenario,
    until: until ?? scenario.until,
    world: { ...scenario.world, ...change },
    variants: [{ name: kafka, kafka, config: {} }],
  })
}

const at = (fault: Partial<Fault> & Pick<Fault, 'kind' | 'node'>): Fault => ({ at: 0, on: true, ...fault })

describe('one lost response at the defaults of 3.9.0', () => {
  const { group, states, messages, holds } = drawn(asked('one-lost-answer', '3.9.0'))

  test('shows the roles of each node', () => {
    expect(spanLines(states[1]).slice(-2)).toEqual(['2000-2020 changing candidate', '2020-5000 leads leader'])
  })

  test('runs the fetch timer down until it expires, and resets it at each successful response', () => {
    expect(periodLines(group, 'fetch', 'controller 2')[0]).toBe('0-2000 of 2000')
    expect(periodLines(group, 'fetch', 'controller 3').slice(0, 2)).toEqual(['0-520 of 2000', '520-1040 of 2000'])
  })

  test('shows which Fetches waited at the leader, and how they ended', () => {
    const lines = holds.map(({ from, to, label }) => `${from}-${to} ${label}`)
    expect(lines.slice(0, 2)).toEqual(Array(2).fill('10-510 waits up to 500 ms'))
  })

  test('ends a waiting Fetch when the leader steps down', () => {
    const [first] = drawn(asked('clean-resign', '3.9.0')).holds
    expect(first).toMatchObject({ from: 10, to: 100, label: 'waits up to 500 ms' })
  })

  test('has one lost message', () => {
    expect(messageLines(messages.filter(({ isLost }) => isLost))).toEqual(['510-520 Fetch response LOST'])
  })

  test('labels a BeginQuorumEpoch with its epoch only if it has an effect', () => {
    expect(messageLines(messages)).toContain('1000-1010 BeginQuorumEpoch, no effect')
    expect(messageLines(messages)).toContain('2020-2030 BeginQuorumEpoch, epoch 2')
  })

  test('has the check-quorum timer on the leader', () => {
    expect(periodLines(group, 'check-quorum', states[0].node)[0]).toMatch(/ of 3000$/)
  })

  test('has lanes whose buffers can be transferred', () => {
    expect(laneBuffers(group)).toEqual(group.state.tracks.map(({ event }) => event.buffer))
  })
})

test('a paused or stopped node says so in place of its role', () => {
  const faults = [
    at({ kind: 'pause', node: 1, at: 100, until: 300 }),
    at({ kind: 'stop', node: 2, at: 200, until: 1_000 }),
  ]
  const { group, states } = drawn(asked('one-lost-answer', '3.9.0', { faults }, 1_500))
  expect(spanLines(states[1]).slice(0, 2)).toEqual(['0-100 healthy follower', '100-300 fault frozen'])
  expect(spanLines(states[1]).at(-1)).toBe('520-1500 healthy follower')
  expect(spanLines(states[2]).slice(0, 2)).toEqual(['0-200 healthy follower', '200-1000 fault down'])
  expect(periodLines(group, 'fetch', 'controller 3')[0]).toBe('0-200 of 2000')
})

describe.each(quorumPresets.map(({ id, scenario }) => [id, scenario] as const))('of the preset %s', (_, scenario) => {
  // `drawn` runs for a fixed time, which for an automatic length would be the longest one.
  const fixed = scenario.until === 'auto' ? { ...scenario, until: 10_000 } : scenario
  const all = scenario.variants.map((__, variant) => drawn(fixed, variant))

  test('the spans of a node neither overlap nor leave gaps', () => {
    for (const { states, trace } of all)
      for (const { tracks } of states) expect([...tracks[0].from, trace.until]).toEqual([0, ...tracks[0].to])
  })

  test('every message leads to the event that sent it, and arrives when that says', () => {
    for (const { messages, trace } of all)
      for (const { at, endsAt, event, from, to, isLost } of messages) {
        expect([kindOf(trace, event), subjectOf(trace, event), timeOf(trace, event)]).toEqual([kind.SENT, from, at])
        expect(trace.subjects[to].node).toBe(fieldOf(trace, event, 'to'))
        if (!isLost) expect(endsAt).toBe(fieldOf(trace, event, 'arrivesAt'))
      }
  })

  test('as many messages arrive as the trace says', () => {
    for (const { messages, trace } of all) {
      const arrivals = eventsOfKind(trace, kind.ARRIVED).filter((event) => causeOf(trace, event) >= 0)
      expect(messages.filter(({ isLost, endsAt }) => !isLost && endsAt <= trace.until)).toHaveLength(arrivals.length)
    }
  })

  test('no timer starts after its deadline', () => {
    for (const { group } of all)
      for (const { armedAt, deadline } of group.periods) expect(deadline).toBeGreaterThanOrEqual(armedAt)
  })
})
