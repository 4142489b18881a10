// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'far-apart': [
    {
      when: ['v1.elections > 0'],
      text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} is too short. It must cover a pause of the leader, a Fetch that waits 500 ms, and a round trip.',
    },
    { when: [], text: 'A fetch timeout of {v1.controller.quorum.fetch.timeout.ms} avoids elections here.' },
  ],
  'thousand-at-200': [
    {
      when: [
        'v2.timeouts > 0',
        'v2.elections = 0',
        'v1.elections > 0',
        'v1.controller.quorum.fetch.timeout.ms = v2.controller.quorum.fetch.timeout.ms',
      ],
      text: 'The fetch timeout is too short if a response is lost. Pre-vote then prevents the election.',
      fitsAnySize: true,
    },
    {
      when: ['v2.timeouts > 0', 'v2.elections > 0'],
      text: 'A fetch timeout of {v2.controller.quorum.fetch.timeout.ms} is not enough. There is an election even with pre-vote.',
      fitsAnySize: true,
    },
    {
      when: [
        'v1.timeouts = 0',
        'v2.timeouts = 0',
        'v1.controller.quorum.fetch.timeout.ms = v2.controller.quorum.fetch.timeout.ms',
      ],
      text: 'In this run, no follower reaches its fetch timeout of {v1.controller.quorum.fetch.timeout.ms}.',
      fitsAnySize: true,
    },
  ],
  'leader-cut-off': [
    {
      when: [
        'v1.elections > 1',
        'v2.elections > 1',
        'v1.leaderless > v1.controller.quorum.fetch.timeout.ms + v1.controller.quorum.election.timeout.ms',
      ],
      text: 'The followers start an election after their fetch timeout. Here the vote is split, so an election timeout follows.',
    },
    {
      when: ['v1.elections > 0', 'v2.elections > 0'],
      text: 'The followers elect a new leader after their fetch timeout.',
    },
  ],
  'leader-pause': [
    {
      when: ['v2.elections > 0', 'v2.timeouts > 0', 'v2.fault.2.length < v2.controller.quorum.fetch.timeout.ms'],
      text: 'A pause of {v2.fault.2.length} is too long for a fetch timeout of {v2.controller.quorum.fetch.timeout.ms}, because the timers are already running.',
    },
  ],
  'return-of-a-node': [
    {
      when: ['v2.elections > 0', 'v2.leaderless > 0', 'v3.timeouts > 0', 'v3.elections = 0'],
      text: 'The voter returns with a higher epoch, so the leader steps down. With pre-vote, its epoch stays the same.',
    },
  ],
  'five-voters': [
    {
      when: ['resigns > 0', 'v2.leaderless = 0'],
      moments: { resigns: 'v1, ROLE, n1, Resigned' },
      text: 'The leader resigns at {resigns} if it reaches no majority. If it still reaches 2 of the other 4, it stays the leader.',
    },
  ],
  'one-slow-follower': [
    {
      when: ['v1.elections > 0', 'v1.leaderless > 0', 'v3.timeouts > 0', 'v3.elections = 0'],
      text: 'Without pre-vote, 1 slow follower makes the leader step down. With pre-vote, the others refuse to vote for it.',
    },
  ],
  'one-lost-answer': [
    {
      when: ['v2.elections > 0', 'v3.timeouts = 0', 'v4.timeouts > 0', 'v4.elections = 0'],
      text: 'The lost response causes an election, unless the Fetch is retried in time or pre-vote keeps the leader.',
    },
  ],
  'begin-quorum-epoch': [
    {
      when: ['v1.timeouts = 0', 'v1.elections = 0', 'v2.timeouts > 0'],
      text: 'An announcement prevents no timeout, because it does not reset the fetch timer. Losing one does no harm.',
    },
  ],
  'asymmetric-latency': [
    {
      when: [
        'v1.timeouts = 0',
        'v2.timeouts > 0',
        'v1.controller.quorum.fetch.timeout.ms = v2.controller.quorum.fetch.timeout.ms',
      ],
      text: 'The round trip matters. Both directions and the wait at the leader must fit into the fetch timeout.',
    },
  ],
  'clean-resign': [
    {
      when: ['v2.elections = 1', 'v2.timeouts = 0', 'v3.elections = 1', 'v3.timeouts = 0'],
      text: 'The first preferred successor starts an election at once, so no fetch timeout has to expire.',
    },
  ],
  'one-way-cuts': [
    {
      when: ['first > 0', 'replaced > elected', 'v2.elections = 0', 'v4.elections = 0'],
      moments: {
        first: 'v1, ROLE, n2, Leader',
        elected: 'v3, ROLE, n2, Leader',
        replaced: 'v3, ROLE, n1, Leader, after elected',
      },
      text: 'Without pre-vote, either cut replaces the leader, and there can be 2 leaders for {replaced - elected}. Pre-vote prevents both.',
    },
  ],
  'churn-with-pre-vote': [
    {
      when: ['v3.elections > 0', 'v3.timeouts > v3.elections'],
      text: 'Pre-vote does not keep the leader, because followers that time out together grant each other’s requests.',
    },
  ],
  'below-the-bound': [
    {
      when: [
        'v1.timeouts = 0',
        'v2.elections > 0',
        'v1.controller.quorum.fetch.timeout.ms < v2.controller.quorum.fetch.timeout.ms',
      ],
      text: 'A fixed minimum ignores the latency: {v1.controller.quorum.fetch.timeout.ms} is stable at {v1.latency}, and {v2.controller.quorum.fetch.timeout.ms} is unstable at {v2.latency}.',
    },
  ],
  'short-fetch-timeout': [
    {
      when: ['v1.timeouts > 0', 'v2.timeouts = 0'],
      text: 'A healthy leader without new records holds each Fetch for 500 ms. With the round trip, that is longer than the first timeout.',
    },
  ],
  'half-the-fetch-timeout': ['v1.repeats > 0', 'v2.repeats > 0'].map((condition) => ({
    when: [condition],
    text: 'After half the fetch timeout, the leader announces itself again to each voter that has not fetched in that time.',
  })),
  'kip-1236-readings': [
    {
      when: ['v1.timeouts > 0', 'v1.elections = 0', 'v2.timeouts = 0', 'reset < expires'],
      moments: { expires: 'v1, ROLE, n2, Prospective', reset: 'v1, FETCH_TIMER, n2, #2' },
      text: 'n2 becomes Prospective at {expires} under a healthy leader. Unlike in the KIP, a response first resets its timer at {reset}.',
    },
    {
      when: ['v1.timeouts > 0', 'v1.elections = 0', 'v2.timeouts = 0'],
      moments: { expires: 'v1, ROLE, n2, Prospective' },
      text: 'The KIP’s problem is real: n2 becomes Prospective at {expires}, although its leader is healthy.',
    },
    {
      when: ['v2.timeouts > 0'],
      text: 'A fetch timeout of {v2.controller.quorum.fetch.timeout.ms} is not enough here. It must exceed a round trip plus the wait at the leader.',
    },
    {
      when: ['v1.timeouts = 0', 'v2.timeouts = 0'],
      text: 'No follower times out, because a round trip and the wait at the leader fit into both fetch timeouts.',
    },
  ],
  'kip-1236-pre-vote': [
    {
      when: ['v2.timeouts > 0', 'v1.elections = 0', 'v2.elections = 0', 'v3.elections = 0', 'v4.elections = 0'],
      text: 'None of the 4 causes an election. The follower can still time out, but the leader refuses its pre-vote.',
    },
  ],
  'bound-249-250': [
    {
      when: [
        'v1.timeouts = 0',
        'v2.timeouts > 0',
        'v1.controller.quorum.fetch.timeout.ms = v2.controller.quorum.fetch.timeout.ms',
      ],
      text: 'The last {v1.margin} of margin are gone: a round trip and the wait at the leader now take the whole fetch timeout.',
    },
  ],
  'begin-quorum-epoch-lost-first': [
    {
      when: ['v2.elections > 0', 'v3.elections = 0'],
      text: 'Since Kafka 3.9.1, the voter finds the leader with a Fetch. Before that, it times out and starts an election.',
    },
  ],
  'update-raft-voter': [
    {
      when: ['sent > 0', 'v3.timeouts = 0', 'v3.margin = v1.margin'],
      moments: { sent: 'v3, SENT, UpdateRaftVoter' },
      text: 'UpdateRaftVoter delays 1 Fetch. Its response also resets the fetch timer, so the margin stays the same.',
    },
  ],
}
