// The sentences that answer a preset's question, or that compare more than two variants. explanations/table.ts has the mechanisms.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'far-apart': [
    {
      when: ['v1.elections > 0'],
      text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} is too short. It must cover a freeze of the leader, a Fetch that waits 500 ms, and a round trip.',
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
      text: 'Without pre-vote, the leader changes whichever direction is cut, and there can be two leaders for {replaced - elected}. With pre-vote, the leader stays in both cases.',
    },
  ],
  'kip-1236-pre-vote': [
    {
      when: ['v2.timeouts > 0', 'v1.elections = 0', 'v2.elections = 0', 'v3.elections = 0', 'v4.elections = 0'],
      text: 'None of the four interpretations causes an election. The follower can still time out, but the leader refuses its pre-vote.',
    },
  ],
  'update-raft-voter': [
    {
      when: ['sent > 0', 'v3.timeouts = 0', 'v3.margin = v1.margin'],
      moments: { sent: 'v3, SENT, UpdateRaftVoter' },
      text: 'UpdateRaftVoter delays one Fetch. Its response also resets the fetch timer, so the margin is the same as in Kafka 4.0.',
    },
  ],
  'kip-1236-readings': [
    {
      when: ['v1.timeouts > 0', 'v1.elections = 0', 'v2.timeouts = 0', 'reset < expires'],
      moments: { expires: 'v1, ROLE, n2, Prospective', reset: 'v1, FETCH_TIMER, n2, #2' },
      text: 'The KIP’s problem is real: n2 times out at {expires}, although its leader is healthy. Unlike in the KIP, a response first resets its timer at {reset}.',
    },
  ],
}
