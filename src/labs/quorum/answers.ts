// The sentences that answer a preset's question, or that compare more than two variants. explanations/table.ts has the mechanisms.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'far-apart': [
    {
      when: ['v1.elections > 0'],
      text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} is too short. It must cover the leader’s freeze, a round trip, and the wait for the leader’s next record, which is up to 500 ms.',
    },
    { when: [], text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} avoids elections here.' },
  ],
  'one-way-cuts': [
    {
      when: ['first > 0', 'replaced > elected', 'v2.elections = 0', 'v4.elections = 0'],
      moments: {
        first: 'v1, ROLE, n2, Leader',
        elected: 'v3, ROLE, n2, Leader',
        replaced: 'v3, ROLE, n1, Leader, after elected',
      },
      text: 'If controllers do not ask each other before an election (no pre-vote), a cut in either direction changes the leader, and two controllers can both act as the leader for {replaced - elected}. With pre-vote, the leader stays in both cases.',
    },
    {
      when: ['v1.elections > 1', 'v3.elections > 1', 'v2.elections = 0', 'v4.elections = 0'],
      text: 'If controllers do not ask each other before an election (no pre-vote), a cut in either direction makes the healthy leader step down again and again. With pre-vote, the leader stays in both cases.',
    },
  ],
  'kip-1236-pre-vote': [
    {
      when: ['v2.timeouts > 0', 'v1.elections = 0', 'v2.elections = 0', 'v3.elections = 0', 'v4.elections = 0'],
      text: 'None of the four variants has an election. The follower can still time out, but it then asks for an election first (pre-vote), and too few controllers agree.',
    },
  ],
  'update-raft-voter': [
    {
      when: ['sent > 0', 'v3.timeouts = 0', 'v3.margin = v1.margin'],
      moments: { sent: 'v3, SENT, UpdateRaftVoter' },
      text: 'The follower’s UpdateRaftVoter request delays one Fetch. But its response also restarts the fetch timer, so the margin is the same as in Kafka 4.0.',
    },
  ],
  'kip-1236-readings': [
    {
      when: ['v1.timeouts > 0', 'v1.elections = 0', 'v2.timeouts = 0', 'reset < expires'],
      moments: { expires: 'v1, ROLE, n2, Prospective', reset: 'v1, FETCH_TIMER, n2, #2' },
      text: 'The KIP’s problem is real: controller 2 times out at {expires}, although its leader is healthy. One detail differs from the KIP: a Fetch response restarts controller 2’s timer at {reset}.',
    },
  ],
}
