import { describe, expect, it } from 'vitest'
import { NEVER } from '../../../src/base/core/time.ts'
import { kinds, NONE } from '../../../src/base/core/trace/eventKinds.ts'
import { type Word, word } from '../../../src/base/core/trace/words.ts'
import { fullText } from '../../../src/labs/quorum/events/sentences.ts'
import { nodeFaults, type QuorumFaultKind } from '../../../src/labs/quorum/faults.ts'
import * as kind from '../../../src/simulation/quorum/trace/events.ts'
import * as rule from '../../../src/simulation/quorum/trace/rules.ts'
import { addStableLeader, QuorumTraceBuilder } from '../../support/quorum/traceBuilder.ts'
import { sentence } from '../../support/results.ts'

/** A sentence with ordinary spaces. */
const plainly = (text: string): string => text.replace(/[\u00a0\u2009\u202f]/g, ' ')

/** The sentence for the last event of a story. */
function said(tell: (story: QuorumTraceBuilder) => number): string {
  const story = new QuorumTraceBuilder(3)
  const event = tell(story)
  return plainly(fullText(story.finish(), event))
}

describe('every kind of event that only a quorum has', () => {
  it('has a sentence of its own', () => {
    const own = Object.values(kind)
    for (const what of own) {
      const fields = kinds[what]?.fields.map(([, type]) => (type === 'word' ? word('Fetch') : 1)) ?? []
      const text = said((story) => story.writeEvent(1, what, fields))
      expect(text, kinds[what]?.name).toMatch(/^[A-Zn].*\.$/)
    }
  })
})

describe('a fault of a node', () => {
  const ofLinks: readonly string[] = ['cut link', 'slow link', 'lose message']

  it.each((Object.keys(nodeFaults) as QuorumFaultKind[]).filter((what) => !ofLinks.includes(what)))(
    'of the kind %s has a sentence of its own',
    (what) => {
      const text = said((story) => story.fault(1, what, 0))
      expect(text).toMatch(/^Controller 1 (is|freezes|stops)\b.*\.$/)
    },
  )

  const [both, out, back] = [0, 1, 2]

  it.each<[what: Word, until: number, hits: (number | Word)[], begins: string, ends: string]>([
    [
      'cut link',
      NEVER,
      [2, out, NONE, 1],
      'The link from controller 1 to controller 2 is cut. Messages do not arrive, and the sender gets no error.',
      'The link from controller 1 to controller 2 works again.',
    ],
    [
      'cut link',
      800,
      [2, back, NONE, 1],
      'The link from controller 2 to controller 1 is cut until 800 ms. Messages do not arrive, and the sender gets no error.',
      'The link from controller 2 to controller 1 works again.',
    ],
    [
      'cut link',
      NEVER,
      [3, both, NONE, 1],
      'Both links between controller 1 and controller 3 are cut. Messages do not arrive, and the sender gets no error.',
      'Controller 1 can reach controller 3 again.',
    ],
    [
      'cut link',
      NEVER,
      [NONE, both, NONE, 1],
      'All links to and from controller 1 are cut. Messages do not arrive, and the sender gets no error.',
      'Controller 1 can reach the other controllers again.',
    ],
    [
      'slow link',
      NEVER,
      [2, out, NONE, 1],
      'The link from controller 1 to controller 2 is slow.',
      'The link from controller 1 to controller 2 is fast again.',
    ],
    [
      'slow link',
      NEVER,
      [NONE, back, NONE, 1],
      'All links to controller 1 are slow.',
      'All links to controller 1 are fast again.',
    ],
    [
      'lose message',
      NEVER,
      [2, out, 'Fetch answer', 1],
      'The next Fetch response from controller 1 to controller 2 will be lost.',
      'The fault no longer drops any Fetch response from controller 1 to controller 2.',
    ],
    [
      'lose message',
      NEVER,
      [NONE, out, 'Vote', 3],
      'The 3rd Vote from controller 1 to each other node will be lost. The count begins when the fault starts.',
      'The fault no longer drops any Vote from controller 1 to each other node.',
    ],
  ])('%s (until %s, %j) names the links or the message that it hits', (what, until, hits, begins, ends) => {
    expect(said((story) => story.fault(1, what, until, ...hits))).toBe(begins)
    expect(said((story) => story.healed(1, what, story.fault(1, what, until, ...hits)))).toBe(ends)
  })
})

describe('a change of state', () => {
  it('by the fetch timer says how long there was no successful response, and by which setting', () => {
    const text = said((story) => {
      const timers = addStableLeader(story, 3)
      story.at = 2000
      return story.role(2, 'Follower', 'Candidate', 2, NONE, { armedBy: timers[2] as number })
    })
    expect(text).toBe(
      'Controller 2 has not had a successful Fetch for 2000 ms and becomes a candidate in epoch 2. The limit is controller.quorum.fetch.timeout.ms.',
    )
  })

  it('by a fetch timer that EndQuorumEpoch had set says so', () => {
    const text = said((story) => {
      addStableLeader(story, 3)
      const told = story.arrived(3, 'EndQuorumEpoch', 1)
      const timer = story.fetchTimer(3, 500, 1900, told, rule.FETCH_TIMER_SHORTENED)
      story.at = 500
      return story.role(3, 'Follower', 'Candidate', 2, NONE, { armedBy: timer })
    })
    expect(text).toBe(
      'Controller 3 becomes a candidate in epoch 2 because the leader’s resignation (EndQuorumEpoch) shortened its fetch timer.',
    )
  })

  it('by check-quorum says that no majority has fetched', () => {
    const text = said((story) => {
      addStableLeader(story, 3)
      const timer = story.writeEvent(1, kind.QUORUM_TIMER, [3000])
      story.at = 3000
      return story.role(1, 'Leader', 'Resigned', 1, 1, { armedBy: timer })
    })
    expect(text).toBe(
      'Controller 1 resigns because it has not had Fetch requests from a majority for 3000 ms (check-quorum). It becomes Resigned in epoch 1. The limit is 1.5 × controller.quorum.fetch.timeout.ms.',
    )
  })

  it.each([
    [
      'Vote answer',
      'Candidate',
      'Leader',
      2,
      2,
      'Controller 2 wins a majority of votes and becomes the leader in epoch 2.',
    ],
    [
      'PreVote answer',
      'Prospective',
      'Candidate',
      2,
      NONE,
      'Controller 2 wins the pre-vote and becomes a candidate in epoch 2.',
    ],
    [
      'PreVote answer',
      'Prospective',
      'Follower',
      1,
      1,
      'Controller 2 loses the pre-vote and becomes a follower of controller 1 in epoch 1. A pre-vote only asks whether the others would vote for this node. If it fails, there is no election.',
    ],
    [
      'BeginQuorumEpoch',
      'Unattached',
      'Follower',
      1,
      1,
      'Controller 2 becomes a follower of controller 1 in epoch 1. Controller 1’s BeginQuorumEpoch names the leader.',
    ],
    [
      'Vote',
      'Leader',
      'Unattached',
      3,
      NONE,
      'Controller 2 steps down because controller 1’s Vote is from a newer election (epoch 3). It becomes Unattached.',
    ],
  ] as const)('by a %s: %s → %s', (message, from, to, epoch, leader, text) => {
    const description = said((story) => {
      const cause = story.arrived(2, message, 1)
      return story.role(2, from, to, epoch, leader, { cause })
    })
    expect(description).toBe(text)
  })

  it('distinguishes a vote from a new epoch', () => {
    const story = new QuorumTraceBuilder(3)
    const cause = story.arrived(2, 'Vote', 3)
    const first = story.role(2, 'Follower', 'Unattached', 2, NONE, { cause })
    const second = story.role(2, 'Unattached', 'Unattached', 2, NONE, { cause })
    const trace = story.finish()
    expect(sentence(trace, first)).toBe(
      'Controller 2 learns of epoch 2 from controller 3’s Vote and becomes Unattached.',
    )
    expect(sentence(trace, second)).toBe('Controller 2 votes for controller 3 in epoch 2. Its state is Unattached.')
  })
})

describe('a message', () => {
  it('says that BeginQuorumEpoch does not affect a follower', () => {
    expect(said((story) => story.arrived(2, 'BeginQuorumEpoch', 1))).toBe(
      'Controller 2 receives BeginQuorumEpoch 1 from controller 1. The receiver stays in its state, and does not restart its fetch timer.',
    )
  })

  it('that makes its receiver a follower is not described as having no effect', () => {
    const text = said((story) => {
      const event = story.arrived(2, 'BeginQuorumEpoch', 1)
      story.role(2, 'Unattached', 'Follower', 1, 1, { cause: event })
      return event
    })
    expect(text).toBe('Controller 2 receives BeginQuorumEpoch 1 from controller 1.')
  })

  it('gives the offset and arrival time of a Fetch', () => {
    expect(said((story) => story.sent(2, 'Fetch', 1, [7, 1, 7]))).toBe(
      'Controller 2 sends Fetch 1 to controller 1 (arrives at 10 ms). It fetches from offset 7 in epoch 1.',
    )
  })

  it('gives the content of a response', () => {
    const answer = (rest: readonly number[], message: 'Fetch answer' | 'Vote answer' = 'Fetch answer') =>
      said((story) => story.sent(1, message, 2, rest))
    expect(answer([1, 0, 5])).toBe(
      'Controller 1 responds to controller 2’s Fetch (arrives at 10 ms). The response has no records.',
    )
    expect(answer([1, 2, 5])).toBe(
      'Controller 1 responds to controller 2’s Fetch (arrives at 10 ms). The response has 2 records.',
    )
    expect(answer([1, 0, 5, 1, 3])).toBe(
      'Controller 1 responds to controller 2’s Fetch (arrives at 10 ms). The follower’s log differs from the leader’s, in which epoch 1 ends at offset 3.',
    )
    expect(answer([NONE, 1], 'Vote answer')).toBe('Controller 1 grants controller 2’s Vote (arrives at 10 ms).')
  })

  it('with an error names it and the leader', () => {
    const text = said((story) =>
      story.writeEvent(1, kind.SENT, [word('Fetch answer'), 2, 1, 2, word('NOT_LEADER_OR_FOLLOWER'), 30, 3, 0, NONE]),
    )
    expect(text).toBe(
      'Controller 1 rejects controller 2’s Fetch with NOT_LEADER_OR_FOLLOWER (arrives at 30 ms). The leader of epoch 2 is controller 3.',
    )
  })
})

describe('leader events', () => {
  it('say whom a tick was for, and who was skipped as its slot was busy', () => {
    const text = said((story) => {
      story.sent(1, 'BeginQuorumEpoch', 2)
      return story.writeEvent(1, kind.TICK, [1000, 2, 3])
    })
    expect(text).toBe(
      'It is time for controller 1 to announce itself to controllers 2 and 3 with BeginQuorumEpoch. It skips controller 3 because an earlier request is still unanswered. The timer expires again at 1000 ms.',
    )
  })

  it('say that no voter needs BeginQuorumEpoch', () => {
    expect(said((story) => story.writeEvent(1, kind.TICK, [1000]))).toMatch(
      /does not need to send BeginQuorumEpoch. Every controller has fetched/,
    )
  })

  it('say how long a Fetch waits and why it completes', () => {
    const story = new QuorumTraceBuilder(3)
    const parked = story.writeEvent(1, kind.PARKED, [2, 4, 500])
    story.at = 500
    const answered = story.writeEvent(1, kind.UNPARKED, [2, 4], { armedBy: parked })
    const trace = story.finish()
    expect(plainly(sentence(trace, parked))).toBe(
      'Controller 2’s Fetch 4 waits at controller 1 for new records (long poll). The wait ends by 500 ms.',
    )
    expect(plainly(sentence(trace, answered))).toBe(
      'Controller 1 answers controller 2’s Fetch 4 after the maximum wait of 500 ms.',
    )
  })
})

describe('a timer', () => {
  it('that is reset says how much was left', () => {
    const text = said((story) => {
      story.at = 520
      return story.fetchTimer(2, 2000, 1480, story.arrived(2, 'Fetch answer', 1))
    })
    expect(text).toBe('Controller 2’s fetch timer is reset with 1480 ms left. It runs until 2520 ms.')
  })

  it('of a request says when it times out', () => {
    const text = said((story) => {
      const armedBy = story.sent(2, 'Fetch', 1)
      story.at = 1000
      return story.writeEvent(2, kind.REQUEST_TIMEOUT, [word('Fetch'), 1, 1], { armedBy })
    })
    expect(text).toBe(
      'Controller 2’s Fetch 1 to controller 1 times out after 1000 ms. The Raft thread can try again. The limit is controller.quorum.request.timeout.ms.',
    )
  })

  it('that the loop waits for is named by its rule', () => {
    expect(said((story) => story.writeEvent(2, kind.WAIT, [2000], { rule: rule.WAIT_FETCH_TIMER }))).toBe(
      'Controller 2’s Raft thread waits for a message until 2000 ms. A follower’s thread wakes up when its fetch timer expires.',
    )
  })
})
