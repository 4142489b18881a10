// Properties of quorum results that hold for every world and seed.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { seededRandomSource } from '../../../src/base/core/engine/randomSource.ts'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { totalLengthOf } from '../../../src/base/core/range.ts'
import { instant, ms, NEVER } from '../../../src/base/core/time.ts'
import { fieldOf, kindOf, subjectOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { engine } from '../../../src/labs/quorum/engine.ts'
import { electionsOf } from '../../../src/labs/quorum/results/elections.ts'
import { leadershipsOf, quorumHistory } from '../../../src/labs/quorum/results/history.ts'
import { quorumResult } from '../../../src/labs/quorum/results/result.ts'
import { leaderlessTime, listLeaderlessGaps } from '../../../src/labs/quorum/results/workingLeader.ts'
import { type QuorumBehaviorId, quorumBehaviors } from '../../../src/simulation/quorum/input/behavior.ts'
import {
  messageKinds,
  type NodeEvent,
  type QuorumWorld,
  type RaftMessageLoss,
} from '../../../src/simulation/quorum/input/world.ts'
import { FETCH_TIMER, ROLE } from '../../../src/simulation/quorum/trace/events.ts'
import { conditionsOf } from '../../support/quorum/conditions.ts'
import { runQuorum } from '../../support/quorum/run.ts'
import { leadershipOf } from '../../support/quorum/traceQueries.ts'
import { cut, worldWithVoters } from '../../support/quorum/worlds.ts'
import { causesOf, sentence } from '../../support/results.ts'
import { sampledRuns } from '../../support/sample.ts'

const UNTIL = 6_000
const eras = Object.keys(quorumBehaviors) as QuorumBehaviorId[]

const node = (voters: number) => fc.integer({ min: 1, max: voters })
const soon = fc.nat({ max: 4_000 })

const losses = (voters: number): fc.Arbitrary<RaftMessageLoss> =>
  fc
    .record({
      from: node(voters),
      to: node(voters),
      message: fc.constantFrom(...messageKinds.flatMap((each) => [each, `${each} answer`] as const)),
      nth: fc.integer({ min: 1, max: 3 }),
    })
    .map((loss) => ({ ...loss, since: instant(0), until: NEVER, toldAfter: undefined, fault: 0 }))

/** A node is paused, resigns, or stops and starts again. */
const events = (voters: number): fc.Arbitrary<NodeEvent[]> =>
  fc
    .record({ at: soon, lasts: fc.integer({ min: 1, max: 3_000 }), of: node(voters), what: fc.nat({ max: 3 }) })
    .map(({ at, lasts, of, what }): NodeEvent[] => {
      const common = { at: instant(at), node: of, fault: 0 }
      if (what === 0) return [{ ...common, what: 'pause', until: instant(at + lasts), resumes: 'timers' }]
      if (what === 1) return [{ ...common, what: 'resign' }]
      if (what === 2) return [{ ...common, what: 'append' }]
      return [
        { ...common, what: 'stop' },
        { ...common, at: instant(at + lasts), what: 'start' },
      ]
    })

/** Small quorums with many faults. */
const worlds: fc.Arbitrary<QuorumWorld> = fc.integer({ min: 1, max: 5 }).chain((voters) =>
  fc
    .record({
      era: fc.constantFrom(...eras),
      fetch: fc.constantFrom(1, 300, 700, 1_000, 2_000),
      request: fc.constantFrom(100, 1_000, 2_000),
      latency: fc.constantFrom(0, 10, 100, 250),
      start: fc.constantFrom('steady' as const, 'elected' as const),
      cuts: fc.array(fc.tuple(node(voters), node(voters), soon, soon), { maxLength: 4 }),
      losses: fc.array(losses(voters), { maxLength: 4 }),
      events: fc.array(events(voters), { maxLength: 2 }),
    })
    .map(({ era, fetch, request, latency, start, cuts, losses: lost, events: done }): QuorumWorld => {
      const plainly = worldWithVoters(voters, { until: instant(UNTIL), eventLimit: 4_000 })
      return {
        ...plainly,
        behavior: quorumBehaviors[era],
        config: { ...plainly.config, fetchTimeout: ms(fetch), requestTimeout: ms(request) },
        latency: ms(latency),
        start,
        cuts: cuts.map(([from, to, at, lasts]) => cut(from, to, at, instant(at + lasts))),
        losses: lost,
        events: done.flat().sort((a, b) => a.at - b.at),
      }
    }),
)

const check = (law: (trace: Trace, world: QuorumWorld) => void, runs = 60): void =>
  fc.assert(
    fc.property(worlds, fc.nat({ max: 99 }), (world, seed) => {
      law(runQuorum(world, seededRandomSource(seed, true)).trace, world)
    }),
    { numRuns: sampledRuns(runs) },
  )

test('a margin is the deadline before minus the arrival of a successful response, and more than 0', () => {
  check((trace) => {
    const deadlines = new Map<number, number>()
    const resets = new Map(quorumHistory(trace).resets.map((reset) => [reset.event, reset]))
    for (let event = 0; event < trace.eventCount; event++) {
      if (kindOf(trace, event) !== FETCH_TIMER) continue
      const reset = resets.get(event)
      if (reset) {
        expect(reset.left).toBe((deadlines.get(subjectOf(trace, event)) ?? Number.NaN) - reset.at)
        expect(reset.left).toBeGreaterThan(0)
      }
      deadlines.set(subjectOf(trace, event), fieldOf(trace, event, 'deadline'))
    }
  })
})

test('each election has its own epoch, an earlier trigger and at most 1 winner', () => {
  check((trace, world) => {
    const elections = electionsOf(trace, world)
    const epochs = elections.map(({ epoch }) => epoch)
    expect(new Set(epochs).size).toBe(epochs.length)
    for (const { trigger, at, won, epoch } of elections) {
      expect(trigger.at).toBeLessThanOrEqual(at)
      if (won) expect([won.epoch, won.role]).toEqual([epoch, 'Leader'])
    }
    const led = leadershipsOf(quorumHistory(trace)).map(({ epoch }) => epoch)
    expect(new Set(led).size).toBe(led.length)
  })
})

test('the times without a leader and with several lie inside the run, and apart', () => {
  check((trace, world) => {
    const { none, several } = leadershipOf(trace)
    const all = [...none, ...several].sort((a, b) => a.from - b.from)
    for (const [i, { from, to }] of all.entries()) {
      expect(from).toBeGreaterThanOrEqual(all[i - 1]?.to ?? 0)
      expect(to).toBeGreaterThan(from)
      expect(to).toBeLessThanOrEqual(trace.until)
    }
    // The time without a working leader includes the time without any leader.
    const idle = listLeaderlessGaps(trace, world)
    for (const { from, to } of none) expect(idle.some((each) => each.from <= from && to <= each.to)).toBe(true)
    expect(leaderlessTime(trace, world)).toBeGreaterThanOrEqual(totalLengthOf(none))
    expect(leaderlessTime(trace, world)).toBeLessThanOrEqual(trace.until)
  })
})

/** Whether a sentence is complete, with no missing values. */
const isWhole = (text: string): boolean =>
  text.length > 1 && !/undefined|NaN|Infinity|\bnode -?\d|\s{2}|\s\./.test(text)

test('each event has a whole sentence, and each cause lies before what it explains', () => {
  check((trace) => {
    for (let event = 0; event < trace.eventCount; event++) {
      expect(sentence(trace, event)).toSatisfy(isWhole)
      if (kindOf(trace, event) !== ROLE && event % 23 > 0) continue
      for (const cause of causesOf(trace, event)) {
        expect(cause.text).toSatisfy(isWhole)
        expect(cause.event).toBeLessThanOrEqual(event)
      }
    }
  }, 15)
})

test('results, elections and conditions are complete, and no timer expires early', () => {
  check((trace, world) => {
    const { headline, event } = quorumResult(trace, world)
    if (headline === undefined) expect(trace.ended).not.toBe('until')
    else expect(headline).toBeGreaterThanOrEqual(0)
    expect(event).toBeLessThan(trace.eventCount)
    for (const { trigger, at } of electionsOf(trace, world)) expect(trigger.at).toBeLessThanOrEqual(at)
    for (const voter of world.voters)
      for (const { spare } of conditionsOf(world, 1, voter)) expect(Number.isFinite(spare)).toBe(true)
    const { periods } = buildLanes(engine.lanes(trace, { quorum: world }).builder)
    expect(
      periods.filter(({ armedAt, deadline, endedAt, end }) => endedAt < (end === 'expired' ? deadline : armedAt)),
    ).toEqual([])
  })
})
