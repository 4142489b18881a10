// The sentences that state the results of a quorum. results/readings.ts chooses among them.

import { say, shortWording, type Wordings } from '../../base/core/wording.ts'

export const quorumWordings = {
  elections: {
    clause: ({ amount }) => say`the quorum holds ${amount}`,
    clauseIfGrowing: 'the elections never end',
    pair: (a, b) => say`the quorum holds ${a.amount} ${a.variant}, and ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) => say`the quorum holds ${a.amount} ${a.variant}, but ${b.amount} ${b.variant}`,
  },
  'fetch timeouts': {
    clause: ({ times }) => say`a follower’s fetch timeout expires ${times}`,
    clauseIfGrowing: 'a follower’s fetch timeout expires again and again',
    clauseIfZero: ({ mark }) => say`the fetch timeout ${mark('never expires')}`,
    pair: (a, b) => say`a follower’s fetch timeout expires ${a.times} ${a.variant}, and ${b.times} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`a follower’s fetch timeout expires ${a.times} ${a.variant}, but ${b.mark('never')} ${b.variant}`,
  },

  'always a leader': {
    clause: ({ mark }) => say`the quorum ${mark('always has a leader')}`,
    figure: () => say`leader kept`,
  },
  'leader unavailable': {
    clause: ({ amount }) => say`the quorum keeps its leader, which is unavailable for ${amount}`,
    figure: ({ amount }) => say`leader unavailable for ${amount}`,
    pair: (a, b) =>
      say`the quorum keeps its leader, which is unavailable for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
  },
  'no leader': {
    clause: ({ amount }) => say`the quorum has no leader for ${amount}`,
    figure: ({ amount }) => say`${amount} without a leader`,
    pair: (a, b) => say`the quorum has no leader for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
    pairWith: {
      'always a leader': (a, b) =>
        say`the quorum has no leader for ${a.amount} ${a.variant}, and ${b.mark('always has a leader')} ${b.variant}`,
      'leader unavailable': (a, b) =>
        say`the quorum has no leader for ${a.amount} ${a.variant}, and an unavailable leader for ${b.amount} ${b.variant}`,
    },
  },
  'never a leader': shortWording(({ mark }) => say`the quorum ${mark('never has a leader again')}`, {
    'always a leader': (a, b) =>
      say`the quorum ${a.mark('never has a leader again')} ${a.variant}, and ${b.mark('always has a leader')} ${b.variant}`,
    'no leader': (a, b) =>
      say`the quorum ${a.mark('never has a leader again')} ${a.variant}, and has no leader for ${b.amount} ${b.variant}`,
  }),

  'stable margin': {
    clause: ({ amount }) => say`the quorum is stable, and its fetch timeout has a margin of ${amount}`,
    figure: ({ amount }) => say`${amount} margin`,
    pair: (a, b) =>
      say`the quorum is stable, and its fetch timeout has a margin of ${a.amount} ${a.variant}, and of ${b.amount} ${b.variant}`,
    pairWith: {
      'no margin': (a, b) =>
        say`the quorum is stable, and its fetch timeout has a margin of ${a.amount} ${a.variant}, but ${b.mark('has no margin')} ${b.variant}`,
    },
  },
  margin: {
    clause: ({ amount }) => say`the fetch timeout has a margin of ${amount}`,
    figure: ({ amount }) => say`${amount} margin`,
    pair: (a, b) => say`the fetch timeout has a margin of ${a.amount} ${a.variant}, and of ${b.amount} ${b.variant}`,
  },
  'no margin': { clause: ({ mark }) => say`the quorum ${mark('has no margin')}`, figure: () => say`no margin` },

  'busy loop': {
    clause: ({ amount }) => say`a Raft thread runs a busy loop for ${amount}`,
    figure: ({ amount }) => say`${amount} busy loop`,
    pair: (a, b) => say`a Raft thread runs a busy loop for ${a.amount} ${a.variant}, and for ${b.amount} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`a Raft thread runs a busy loop for ${a.amount} ${a.variant}, but ${b.mark('not')} ${b.variant}`,
  },
  'no busy loop': {
    clause: ({ mark }) => say`the Raft threads ${mark('do not run a busy loop')}`,
    figure: () => say`no busy loop`,
  },
  repeats: {
    clause: ({ times }) => say`the leader repeats BeginQuorumEpoch ${times}`,
    clauseIfZero: ({ mark }) => say`the leader ${mark('does not repeat')} BeginQuorumEpoch`,
    pair: (a, b) => say`the leader repeats BeginQuorumEpoch ${a.times} ${a.variant}, and ${b.times} ${b.variant}`,
    pairWithZero: (a, b) =>
      say`the leader repeats BeginQuorumEpoch ${a.times} ${a.variant}, and ${b.mark('never')} ${b.variant}`,
  },
  'observer follows': {
    clause: ({ amount }) => say`an observer finds the new leader at ${amount}`,
    figure: ({ amount }) => say`observer follows at ${amount}`,
    pair: (a, b) => say`an observer finds the new leader at ${a.amount} ${a.variant}, and at ${b.amount} ${b.variant}`,
  },
} as const satisfies Wordings

export type QuorumWordingId = keyof typeof quorumWordings
