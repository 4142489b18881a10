import { describe, expect, it } from 'vitest'
import { totalLengthOf } from '../../../../src/base/core/range.ts'
import { instant } from '../../../../src/base/core/time.ts'
import type { Word } from '../../../../src/base/core/trace/words.ts'
import { electionsOf, failedPreVotes } from '../../../../src/labs/quorum/results/elections.ts'
import type { QuorumWorld } from '../../../../src/simulation/quorum/input/world.ts'
import { QUORUM_TIMER } from '../../../../src/simulation/quorum/trace/events.ts'
import { FETCH_TIMER_SHORTENED } from '../../../../src/simulation/quorum/trace/rules.ts'
import { addStableLeader, QuorumTraceBuilder } from '../../../support/quorum/traceBuilder.ts'
import { leadershipOf } from '../../../support/quorum/traceQueries.ts'
import { cut, worldWithVoters } from '../../../support/quorum/worlds.ts'

/** n2's fetch timer expires at 2000 ms and n2 wins the election. `done` is a fault of n1 at 500 ms. */
function deposed(voters: number, done?: Word, back?: { at: number; what: Word }) {
  const story = new QuorumTraceBuilder(voters)
  const timers = addStableLeader(story, voters)
  story.at = 500
  if (done) story.happened(1, done)
  if (back) {
    story.at = back.at
    story.happened(1, back.what)
  }
  story.at = 2000
  story.role(2, 'Follower', 'Candidate', 2, undefined, { armedBy: timers[2] as number })
  story.at = 2020
  story.role(2, 'Candidate', 'Leader', 2, 2)
  if (!done || back) story.role(1, 'Leader', 'Follower', 2, 2)
  return story.finish()
}

const needs = (trace: ReturnType<typeof deposed>, world: QuorumWorld) =>
  electionsOf(trace, world).map(({ need }) => need)

describe('an election is unnecessary if a running leader is connected to a majority', () => {
  it('applies if only a message was lost', () => {
    expect(needs(deposed(3), worldWithVoters(3))).toEqual(['unnecessary'])
  })

  it.each<[string, Word, Word | undefined, string]>([
    ['is not while the leader is paused', 'pause', undefined, 'paused'],
    ['is not while the leader is stopped', 'stop', undefined, 'stopped'],
    ['is not once the leader has shut down', 'left', undefined, 'stopped'],
    ['is so where the leader went on just before', 'pause', 'resume', 'unnecessary'],
  ])('%s', (_, done, back, need) => {
    const trace = deposed(3, done, back && { at: 1990, what: back })
    expect(needs(trace, worldWithVoters(3))).toEqual([need])
  })

  it.each<[string, QuorumWorld['cuts'], string]>([
    ['one follower cut off leaves a majority', [cut(1, 2), cut(2, 1)], 'unnecessary'],
    ['both followers cut off leave none', [cut(1, 2), cut(2, 1), cut(1, 3), cut(3, 1)], 'cut off'],
    ['one direction to each is enough: the leader cannot be heard', [cut(1, 2), cut(1, 3)], 'cut off'],
    ['or it cannot hear', [cut(2, 1), cut(3, 1)], 'cut off'],
    ['one direction of either kind is a cut', [cut(1, 2), cut(3, 1)], 'cut off'],
    [
      'a cut that is over when the timer fires is none',
      [cut(1, 2, 0, instant(2000)), cut(1, 3, 0, instant(2000))],
      'unnecessary',
    ],
    ['one that begins then is one', [cut(1, 2, 2000), cut(1, 3, 2000)], 'cut off'],
    ['links between followers do not matter', [cut(2, 3), cut(3, 2)], 'unnecessary'],
  ])('with links cut: %s', (_, cuts, need) => {
    expect(needs(deposed(3), worldWithVoters(3, { cuts }))).toEqual([need])
  })

  it('takes three of five for a majority', () => {
    const two = [cut(1, 4), cut(1, 5)]
    expect(needs(deposed(5), worldWithVoters(5, { cuts: two }))).toEqual(['unnecessary'])
    expect(needs(deposed(5), worldWithVoters(5, { cuts: [...two, cut(3, 1)] }))).toEqual(['cut off'])
  })

  it('does not count an observer as a voter', () => {
    const cuts = [cut(1, 2), cut(1, 3)]
    expect(needs(deposed(3), { ...worldWithVoters(3, { cuts }), observers: [4] })).toEqual(['cut off'])
  })

  it('does not apply after a resignation, on request or by check-quorum', () => {
    const resigns = (asked: boolean) => {
      const story = new QuorumTraceBuilder(3)
      addStableLeader(story, 3)
      const armedBy = story.writeEvent(1, QUORUM_TIMER, [3000])
      story.at = 1000
      const cause = asked ? story.happened(1, 'resign') : -1
      story.role(1, 'Leader', 'Resigned', 1, 1, asked ? { cause } : { armedBy })
      const ends = story.sent(1, 'EndQuorumEpoch', 2, [2, 3], 10)
      story.at = 1010
      const told = story.arrived(2, 'EndQuorumEpoch', 1, ends)
      const timer = story.fetchTimer(2, 0, 1000, told, FETCH_TIMER_SHORTENED)
      story.role(2, 'Follower', 'Candidate', 2, undefined, { armedBy: timer })
      story.at = 1030
      story.role(2, 'Candidate', 'Leader', 2, 2)
      return story.finish()
    }
    expect(electionsOf(resigns(true), worldWithVoters(3))).toMatchObject([
      { need: 'resigned', trigger: { by: 'resignation', node: 1, at: 1000 }, won: { node: 2, at: 1030 } },
    ])
    expect(electionsOf(resigns(false), worldWithVoters(3))).toMatchObject([
      { need: 'check-quorum', trigger: { by: 'check-quorum', node: 1, at: 1000 } },
    ])
  })
})

describe('elections', () => {
  it('are counted by epoch, with whose timer fired first, who won and when', () => {
    const story = new QuorumTraceBuilder(3)
    const timers = addStableLeader(story, 3)
    story.at = 2000
    story.role(2, 'Follower', 'Candidate', 2, undefined, { armedBy: timers[2] as number })
    story.role(3, 'Follower', 'Candidate', 2, undefined, { armedBy: timers[3] as number })
    story.at = 2020
    story.role(2, 'Candidate', 'Leader', 2, 2)
    const trace = story.finish()
    expect(electionsOf(trace, worldWithVoters(3))).toMatchObject([
      {
        epoch: 2,
        node: 2,
        at: 2000,
        trigger: { by: 'fetch timer', node: 2, at: 2000 },
        won: { node: 2, at: 2020, epoch: 2 },
      },
    ])
  })

  it('start with the timer before the pre-vote, and exclude failed pre-votes', () => {
    const story = new QuorumTraceBuilder(3)
    const timers = addStableLeader(story, 3)
    story.at = 2000
    story.role(2, 'Follower', 'Prospective', 1, 1, { armedBy: timers[2] as number })
    story.role(3, 'Follower', 'Prospective', 1, 1, { armedBy: timers[3] as number })
    story.at = 2020
    const no = story.arrived(2, 'PreVote answer', 1)
    story.role(2, 'Prospective', 'Follower', 1, 1, { cause: no })
    const yes = story.arrived(3, 'PreVote answer', 2)
    story.role(3, 'Prospective', 'Candidate', 2, undefined, { cause: yes })
    const trace = story.finish()
    expect(electionsOf(trace, worldWithVoters(3))).toMatchObject([
      { epoch: 2, node: 3, at: 2020, trigger: { by: 'fetch timer', node: 3, at: 2000 }, won: undefined },
    ])
    expect(failedPreVotes(trace).map(({ node }) => node)).toEqual([2])
  })
})

describe('leadership', () => {
  it('tells the time without a leader, and with two at once', () => {
    const story = new QuorumTraceBuilder(3)
    addStableLeader(story, 3)
    story.at = 1000
    story.role(1, 'Leader', 'Unattached', 2)
    story.at = 1030
    story.role(2, 'Follower', 'Leader', 2, 2)
    story.at = 3000
    story.role(3, 'Follower', 'Leader', 3, 3)
    story.at = 3400
    story.role(2, 'Leader', 'Follower', 3, 3)
    const { none, several } = leadershipOf(story.finish())
    expect(none).toMatchObject([{ from: 1000, to: 1030 }])
    expect(several).toMatchObject([{ from: 3000, to: 3400 }])
    expect(totalLengthOf(none)).toBe(30)
  })

  it('counts from the start, and to the end of the run', () => {
    const story = new QuorumTraceBuilder(1)
    story.at = 100
    story.role(1, 'ABSENT', 'Leader', 1, 1)
    story.at = 700
    story.happened(1, 'stop')
    expect(leadershipOf(story.finish(1000)).none).toMatchObject([
      { from: 0, to: 100, event: -1 },
      { from: 700, to: 1000 },
    ])
  })

  it('is missing for the whole run if no node becomes Leader', () => {
    const story = new QuorumTraceBuilder(1)
    expect(leadershipOf(story.finish(1000)).none).toMatchObject([{ from: 0, to: 1000 }])
  })

  it('does not break where one leader follows another in the same ms', () => {
    const story = new QuorumTraceBuilder(2)
    addStableLeader(story, 2)
    story.at = 500
    story.role(1, 'Leader', 'Unattached', 2)
    story.role(2, 'Follower', 'Leader', 2, 2)
    expect(leadershipOf(story.finish(1000))).toEqual({ none: [], several: [] })
  })
})
