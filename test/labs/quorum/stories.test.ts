// Runs the scenarios of the KRaft specification and checks that the results match it. Unspecified
// random draws are 0.

import { describe, expect, it } from 'vitest'
import type { RandomSource } from '../../../src/base/core/engine/randomSource.ts'
import { totalLengthOf } from '../../../src/base/core/range.ts'
import { instant, ms, NEVER } from '../../../src/base/core/time.ts'
import { causeOf, fieldOf, kindOf, subjectOf, type Trace, timeOf } from '../../../src/base/core/trace/trace.ts'
import { words } from '../../../src/base/core/trace/words.ts'
import { electionsOf, failedPreVotes, fetchTimeouts } from '../../../src/labs/quorum/results/elections.ts'
import { quorumHistory } from '../../../src/labs/quorum/results/history.ts'
import { quorumMetric } from '../../../src/labs/quorum/results/metric.ts'
import { quorumResult } from '../../../src/labs/quorum/results/result.ts'
import { waitsOf } from '../../../src/labs/quorum/results/waits.ts'
import { type QuorumBehaviorId, quorumBehaviors } from '../../../src/simulation/quorum/input/behavior.ts'
import type { Latency, QuorumConfig, QuorumWorld, RaftMessageLoss } from '../../../src/simulation/quorum/input/world.ts'
import { FETCH_TIMER } from '../../../src/simulation/quorum/trace/events.ts'
import { runQuorum } from '../../support/quorum/run.ts'
import { leadershipOf } from '../../support/quorum/traceQueries.ts'
import { cut, worldWithVoters } from '../../support/quorum/worlds.ts'

/** The first value of each named random draw, keyed by `node name`. */
type Rolls = { readonly [who: string]: number }

function scripted(rolls: Rolls): RandomSource {
  const seen = new Set<string>()
  return {
    draw(_at, name, node) {
      const key = `${node} ${words[name]}`
      if (seen.has(key)) return 0
      seen.add(key)
      return rolls[key] ?? 0
    },
    order: (_at, _name, keys) => [...keys],
  }
}

type Asked = Partial<Omit<QuorumWorld, 'config' | 'behavior'>> & {
  readonly voters?: readonly number[]
  readonly F?: number
  readonly Q?: number
  readonly rolls?: Rolls
}

type Story = { readonly trace: Trace; readonly world: QuorumWorld }

function play(era: QuorumBehaviorId, voters: number, { F = 2000, Q = 2000, rolls = {}, ...change }: Asked): Story {
  const plainly = worldWithVoters(voters)
  const config: QuorumConfig = { ...plainly.config, fetchTimeout: ms(F), requestTimeout: ms(Q) }
  const world: QuorumWorld = { ...plainly, ...change, config, behavior: quorumBehaviors[era] }
  return { trace: runQuorum(world, scripted(rolls)).trace, world }
}

const headline = ({ trace, world }: Story) => quorumMetric(trace, world)
const elections = ({ trace, world }: Story) => electionsOf(trace, world)

/** The first Fetch response to n2, sent at 510 ms, is lost. */
const lostAnswer: RaftMessageLoss = {
  from: 1,
  to: 2,
  message: 'Fetch answer',
  nth: 1,
  since: instant(0),
  until: NEVER,
  toldAfter: undefined,
  fault: 0,
}

const way = (from: number, to: number, latency: number): Latency => ({ from, to, at: instant(0), latency: ms(latency) })

/** Pauses the leader for `length` ms. */
const pause = (at: number, length: number): QuorumWorld['events'] => [
  { at: instant(at), node: 1, fault: 0, what: 'pause', until: instant(at + length), resumes: 'timers' },
]

/** Isolates these nodes from all others in a quorum of 5. */
const cutOff = (...nodes: number[]) =>
  [1, 2, 3, 4, 5].flatMap((from) =>
    [1, 2, 3, 4, 5].flatMap((to) =>
      from !== to && (nodes.includes(from) || nodes.includes(to)) ? [cut(from, to)] : [],
    ),
  )

describe('G10: F = 1000 and a slow network', () => {
  it('is stable at 249 ms, with 2 ms to spare', () => {
    const story = play('kraft-3.9', 2, { F: 1000, latency: ms(249), until: instant(2900) })
    expect(headline(story)).toMatchObject({ of: 'margin', ms: 2, reset: { node: 2, at: 998 } })
    expect(elections(story)).toEqual([])
  })

  it('has an unnecessary election at 250 ms', () => {
    const story = play('kraft-3.9', 2, { F: 1000, latency: ms(250), until: instant(1600) })
    expect(elections(story)).toMatchObject([
      { epoch: 2, need: 'unnecessary', trigger: { by: 'fetch timer', node: 2, at: 1000 }, won: { node: 2, at: 1500 } },
    ])
    expect(headline(story)).toEqual({ of: 'without a working leader', ms: 250 })
  })

  it('ends in 4.2 with a leader that resigns by check-quorum, all links open', () => {
    const story = play('kraft-4.2', 2, { F: 1000, latency: ms(250), until: instant(4000) })
    expect(elections(story)[0]).toMatchObject({
      need: 'check-quorum',
      trigger: { by: 'check-quorum', node: 1, at: 1750 },
    })
    expect(fetchTimeouts(story.trace)[0]).toMatchObject({ node: 2, at: 1000, role: 'Prospective' })
  })
})

describe('G15: one lost response where Q = F = 2000', () => {
  it.each(['kraft-3.7', 'kraft-3.9.0'] as const)('costs an unnecessary election in %s', (era) => {
    const story = play(era, 3, { losses: [lostAnswer], until: instant(2500) })
    expect(elections(story)).toMatchObject([
      { need: 'unnecessary', trigger: { by: 'fetch timer', node: 2, at: 2000 }, won: { node: 2, at: 2020 } },
    ])
  })

  it('costs no epoch in 4.2, and its result says so', () => {
    const story = play('kraft-4.2', 3, { losses: [lostAnswer], until: instant(2500) })
    expect(elections(story)).toEqual([])
    expect(failedPreVotes(story.trace)).toMatchObject([{ node: 2, at: 2020, role: 'Follower', epoch: 1 }])
    const { headline: ms, of } = quorumResult(story.trace, story.world)
    expect([ms, of]).toEqual([0, 'without a working leader'])
  })
})

describe('G16: the same loss where Q = 1000', () => {
  it.each([
    ['kraft-3.9.0', {}, 480, 1520],
    ['kraft-4.2', { '2 bootstrap': 2 }, 460, 1540],
  ] as const)('leaves time in %s', (era, rolls, left, at) => {
    const story = play(era, 3, { Q: 1000, losses: [lostAnswer], rolls, until: instant(2500) })
    expect(headline(story)).toMatchObject({ of: 'margin', ms: left, reset: { node: 2, at } })
  })

  it('does not wake the follower in 3.7', () => {
    const story = play('kraft-3.7', 3, { Q: 1000, losses: [lostAnswer], until: instant(2500) })
    expect(elections(story)).toMatchObject([{ trigger: { by: 'fetch timer', node: 2, at: 2000 } }])
  })
})

describe('G21: asymmetric latency', () => {
  it('leaves 150 ms at 50 and 300 ms', () => {
    const story = play('kraft-3.9', 2, { F: 1000, latencies: [way(2, 1, 50), way(1, 2, 300)], until: instant(2600) })
    expect(headline(story)).toMatchObject({ of: 'margin', ms: 150, reset: { node: 2, at: 850 } })
  })

  it('ends in an election at 50 and 450 ms', () => {
    const story = play('kraft-3.9', 2, { F: 1000, latencies: [way(2, 1, 50), way(1, 2, 450)], until: instant(1600) })
    expect(elections(story)).toMatchObject([{ trigger: { node: 2, at: 1000 }, won: { node: 2, at: 1500 } }])
  })
})

describe('G22: the leader pauses', () => {
  const rolls = { '3 election': 500, '1 election': 500 }

  it('is survived for 1489 ms, with 1 ms to spare', () => {
    const story = play('kraft-3.9', 3, { events: pause(500, 1489), rolls, until: instant(2500) })
    expect(headline(story)).toMatchObject({ of: 'margin', ms: 1, reset: { at: 1999 } })
  })

  it('causes 2 elections after 1490 ms in 3.9', () => {
    const story = play('kraft-3.9.0', 3, { events: pause(500, 1490), rolls, until: instant(2500) })
    expect(elections(story)).toMatchObject([
      { epoch: 2, need: 'unnecessary', trigger: { node: 2, at: 2000 }, won: { node: 2, at: 2020 } },
      { epoch: 3, node: 3, trigger: { by: 'backoff', node: 3 }, won: { node: 3, at: 2040 } },
    ])
  })

  it('causes 1 election in 4.2, because all followers time out', () => {
    const story = play('kraft-4.2', 3, { events: pause(500, 1490), rolls, until: instant(2500) })
    expect(elections(story)).toMatchObject([
      { epoch: 2, need: 'unnecessary', trigger: { by: 'fetch timer', at: 2000 }, won: { node: 2, at: 2040 } },
    ])
  })

  it('needs an election where it is still paused when the timers fire', () => {
    const story = play('kraft-3.9.0', 3, { F: 1000, events: pause(400, 1300), rolls, until: instant(1720) })
    expect(elections(story)[0]).toMatchObject({ need: 'paused', trigger: { at: 1000 }, won: { node: 2, at: 1710 } })
  })
})

describe('G24: the link from the leader to n2 is cut', () => {
  it('replaces a reachable leader in 3.9', () => {
    const story = play('kraft-3.9.0', 3, {
      cuts: [cut(1, 2)],
      rolls: { '3 election': 500, '1 election': 700 },
      until: instant(4000),
    })
    expect(elections(story)).toMatchObject([
      { need: 'unnecessary', trigger: { by: 'fetch timer', node: 2, at: 2000 }, won: { node: 2, at: 2020 } },
    ])
  })

  it('leaves the leader where it is in 4.2', () => {
    const story = play('kraft-4.2', 3, { cuts: [cut(1, 2)], until: instant(5500) })
    expect(elections(story)).toEqual([])
    expect(totalLengthOf(leadershipOf(story.trace).none)).toBe(0)
    expect(fetchTimeouts(story.trace).map(({ at }) => at)).toEqual([2000, 5000])
  })
})

describe('G26: five voters', () => {
  it('lose their leader at 1500 where three are cut off, and no election is unnecessary', () => {
    const story = play('kraft-3.9.0', 5, { F: 1000, cuts: cutOff(3, 4, 5), until: instant(1600) })
    expect(quorumHistory(story.trace).states.find(({ role }) => role === 'Resigned')).toMatchObject({
      node: 1,
      at: 1500,
    })
    expect(new Set(elections(story).map(({ need }) => need))).toEqual(new Set(['cut off']))
  })

  it('keep it where two are', () => {
    const story = play('kraft-3.9.0', 5, { F: 1000, cuts: cutOff(4, 5), until: instant(2500) })
    expect(totalLengthOf(leadershipOf(story.trace).none)).toBe(0)
    expect(elections(story).every(({ need, won }) => need === 'unnecessary' && won === undefined)).toBe(true)
  })
})

describe('a margin', () => {
  const stories = [
    play('kraft-3.9', 2, { F: 1000, latency: ms(249) }),
    play('kraft-4.2', 3, { losses: [lostAnswer], Q: 1000 }),
    play('kraft-4.4', 3, { events: pause(500, 1489) }),
  ]

  it.each(stories)(
    'is the deadline before minus the arrival of a successful response, and never less than 1',
    ({ trace }) => {
      const deadline = new Map<number, number>()
      const left = new Map<number, number>()
      for (let event = 0; event < trace.eventCount; event++) {
        if (kindOf(trace, event) !== FETCH_TIMER) continue
        const subject = subjectOf(trace, event)
        left.set(event, (deadline.get(subject) ?? Number.NaN) - timeOf(trace, event))
        deadline.set(subject, fieldOf(trace, event, 'deadline'))
      }
      const { resets } = quorumHistory(trace)
      expect(resets.length).toBeGreaterThan(3)
      for (const reset of resets) {
        expect(reset.left).toBe(left.get(reset.event))
        expect(reset.left).toBeGreaterThan(0)
        expect(timeOf(trace, causeOf(trace, reset.event))).toBe(reset.at)
      }
    },
  )

  it('is F - W - 2L in a steady quorum, at every fetch', () => {
    const { trace } = play('kraft-3.9', 3, { F: 1500, latency: ms(100) })
    for (const follower of [2, 3]) {
      const resets = quorumHistory(trace).resets.filter(({ node }) => node === follower)
      expect(new Set(resets.map(({ left }) => left))).toEqual(new Set([800]))
    }
  })
})

describe('a single voter', () => {
  it.each(['shutdown', 'stop'] as const)('is waited for when it does not run: %s', (what) => {
    const { trace, world } = play('kraft-4.2', 1, { events: [{ at: instant(100), node: 1, fault: 0, what }] })
    expect(waitsOf(trace, world)[0].parts).toMatchObject([{ label: 'a majority', from: 100, to: trace.until }])
  })
})
