// The things to try of the presets about the KRaft quorum.

import {
  all,
  behavior,
  breakFirst,
  changeFault,
  release,
  seed,
  set,
  type ThingsToTry,
  untilKnown,
} from '../../analysis/learn/thingToTry.ts'
import { addFault, setVariantFault } from '../../base/scenario/edit/edit.ts'
import { setFaultInAllVariants } from '../../base/scenario/edit/variantOverrides.ts'
import { FETCH, REQUEST } from '../../simulation/quorum/input/settingKeys.ts'

export const thingsToTry: ThingsToTry = {
  'thousand-at-200': [
    {
      action: 'Set the fetch timeout to 2 s',
      apply: set(FETCH, 2000),
      outcome:
        'Kafka 3.9.1 still has an election, because the request timeout is also 2 s, so the follower retries too late.',
      expected: ['v1.elections > 0', 'v1.controller.quorum.request.timeout.ms = 2 s'],
    },
  ],
  'fetch-timeout-and-records': [
    {
      action: 'Raise the latency to 100 ms',
      apply: set('latency', 100),
      outcome:
        'The slower network has no election. The leader also answers when a record is committed, one round trip after it was written, and that divides the wait in two.',
      expected: ['v1.elections = 0', 'v1.timeouts = 0'],
    },
  ],
  'idle-log-or-records': [
    {
      action: 'Raise the latency to 500 ms',
      apply: all(set('latency', 500), untilKnown),
      outcome: 'The round trip alone now takes the whole fetch timeout, so the periodic record no longer helps.',
      expected: ['v2.timeouts > 0'],
    },
  ],
  'short-fetch-timeout': [
    {
      action: 'Use two controllers',
      apply: all(set('nodes', 2), untilKnown),
      outcome:
        'The follower still times out. But an election now needs the leader’s agreement (pre-vote), and the leader refuses.',
      expected: ['v1.elections = 0', 'v1.timeouts > 0'],
    },
  ],
  'half-the-fetch-timeout': [
    {
      action: 'Raise the latency to 200 ms',
      apply: set('latency', 200),
      outcome: 'The leader now repeats BeginQuorumEpoch with the longer timeout too.',
      expected: ['v2.repeats > 0'],
    },
  ],
  'minimum-fetch-timeout': [
    {
      action: 'Use the default fetch timeout of 2000 ms',
      apply: set(FETCH, 2000),
      outcome: 'Both quorums are stable, with a margin of at least {v2.margin}.',
      expected: ['v2.timeouts = 0'],
    },
  ],
  'kip-1236-lost-messages': [
    {
      action: 'Use a fetch timeout of 6000 ms',
      apply: set(FETCH, 6000),
      outcome: 'The follower repeats its lost Fetch after one or two request timeouts, before its fetch timer expires.',
      expected: ['v2.timeouts = 0'],
    },
  ],
  'kip-1236-readings': [
    {
      action: 'Raise the 500 ms timeout to 701 ms',
      apply: all(set(FETCH, 701, [1]), untilKnown),
      outcome: 'The quorum is stable, with a margin of {v1.margin}.',
      expected: ['v1.elections = 0', 'v1.timeouts = 0'],
    },
    {
      action: 'Raise the latency to 250 ms',
      apply: all(set('latency', 250), untilKnown),
      outcome: 'The follower also times out with the proposed minimum of 1000 ms.',
      expected: ['v2.timeouts > 0'],
    },
  ],
  'kip-1236-pre-vote': [
    {
      action: 'Turn off pre-vote where a Fetch is lost',
      apply: all(behavior('preVote', 'none', 4), untilKnown),
      outcome: 'The follower no longer asks the leader first, and it causes {v4.elections} elections.',
      expected: ['v4.elections > 1'],
    },
  ],
  'one-lost-answer': [
    {
      action: 'Raise the short request timeout to 1900 ms',
      apply: all(set(REQUEST, 1900, [3]), untilKnown),
      outcome: 'The retry completes just too late, so Kafka 3.9.0 has an election again.',
      expected: ['v3.elections > 0'],
    },
  ],
  'two-request-timeouts': [
    {
      action: 'Lower the request timeout to 650 ms',
      apply: set(REQUEST, 650),
      outcome: 'Two request timeouts and the retry now fit into 2 s, with a margin of only {v1.margin}.',
      expected: ['v1.elections = 0'],
    },
  ],
  'begin-quorum-epoch': [
    {
      action: 'Turn off both faults',
      apply: (scenario) => setFaultInAllVariants(setFaultInAllVariants(scenario, 0, false), 1, false),
      outcome: 'In Kafka 3.9.1, the smallest margin is {v1.margin}, the same as with a lost announcement.',
      expected: ['v1.margin = 1500 ms', 'v2.margin = v1.margin', 'v4.margin = v3.margin'],
    },
  ],
  'begin-quorum-epoch-lost-first': [
    {
      action: 'Set the request timeout to 600 ms',
      apply: set(REQUEST, 600),
      outcome: 'The older releases retry BeginQuorumEpoch in time, and have no election.',
      expected: ['v1.elections = 0', 'v2.elections = 0'],
    },
  ],
  'return-of-a-node': [
    {
      action: 'Turn on pre-vote in Kafka 3.9.1',
      apply: behavior('preVote', 'asked', 2),
      outcome: 'With this change alone, the controller does not start an election, and the leader stays.',
      expected: ['v2.elections = 0', 'v2.leaderless = 0'],
    },
  ],
  'leader-cut-off': [
    {
      action: 'Lower the 2 s timeout to 1 s',
      apply: all(set(FETCH, 1000, [1]), untilKnown),
      outcome: 'The followers start their election sooner. The quorum has no leader for {v1.leaderless}.',
      expected: ['v1.leaderless < 3 s'],
    },
  ],
  'bound-249-250': [
    {
      action: 'Set the fetch timeout to 1001 ms',
      apply: set(FETCH, 1001),
      outcome: 'All variants are stable. At a latency of 250 ms, the minimum of KIP-1236 is 1 ms too short.',
      expected: ['v1.timeouts = 0', 'v2.timeouts = 0', 'v3.timeouts = 0', 'v4.timeouts = 0'],
    },
  ],
  'below-the-bound': [
    {
      action: 'Try a 501 ms timeout without latency',
      apply: all(set(FETCH, 501, [1]), set('latency', 0, [1]), untilKnown),
      outcome: 'This is the smallest timeout that works. Its margin is {v1.margin}.',
      expected: ['v1.timeouts = 0', 'v1.margin = 1 ms'],
    },
  ],
  'asymmetric-latency': [
    {
      action: 'Swap the directions: 450 ms out, 50 ms back',
      apply: all(set('latency.n2-to-n1', 450), set('latency', 50), untilKnown),
      outcome: 'Only the round trip matters, so the follower still times out.',
      expected: ['v2.timeouts > 0', 'v3.timeouts > 0'],
    },
  ],
  'leader-pause': [
    {
      action: 'Pause from 540 ms to 2500 ms',
      apply: all(...[1, 2].map((fault) => changeFault(fault, { at: 540, until: 2500 }))),
      outcome: 'The followers have just restarted their fetch timers, so this longer pause does not cause an election.',
      expected: ['v1.elections = 0', 'v2.elections = 0'],
    },
  ],
  'clean-resign': [
    {
      action: 'Add two controllers',
      apply: set('nodes', 5),
      outcome:
        'In Kafka 4.4, the followers reject the successor’s first pre-vote. The quorum has no leader for {v3.leaderless}.',
      expected: ['v3.elections = 1', 'v3.leaderless = 175 ms'],
    },
  ],
  'one-way-cuts': [
    {
      action: 'End the cuts at 5 s',
      apply: all(set('fault.1.end', 5000), set('fault.2.end', 5000)),
      outcome: 'Kafka 3.9.1 still loses its leader in both cases. Kafka 4.4 has no election.',
      expected: ['v1.leaderless > 0', 'v3.leaderless > 0', 'v2.elections = 0', 'v4.elections = 0'],
    },
  ],
  'five-voters': [
    {
      action: 'Reconnect controller 3',
      apply: all((scenario) => setVariantFault(scenario, 0, 0, undefined), untilKnown),
      outcome: 'With one more follower, the leader keeps its majority and does not resign.',
      expected: ['v1.leaderless = 0'],
    },
  ],
  'churn-with-pre-vote': [
    {
      action: 'Set the fetch timeout to 701 ms',
      apply: set(FETCH, 701),
      outcome: 'Every release becomes stable, with a margin of {v3.margin}.',
      expected: ['v1.timeouts = 0', 'v2.timeouts = 0', 'v3.timeouts = 0'],
    },
  ],
  'one-slow-follower': [
    {
      action: 'Set the fetch timeout to 701 ms',
      apply: set(FETCH, 701),
      outcome: 'The distant follower gets its responses in time, with a margin of {v1.margin}.',
      expected: ['v1.timeouts = 0', 'v2.timeouts = 0', 'v3.timeouts = 0'],
    },
  ],
  observer: [
    {
      action: 'Use random seed 8',
      apply: all(seed(8), untilKnown),
      outcome:
        'In Kafka 3.9.1, the search takes {v2.observer}. Each time that the observer asks the node that is cut off, it waits for the request timeout.',
      expected: ['v2.observer > 6 s'],
    },
  ],
  'update-raft-voter': [
    {
      action: 'Turn off UpdateRaftVoter in Kafka 4.2',
      apply: behavior('updateVoter', 'timer only', 3),
      outcome: 'The follower sends its next Fetch without delay: at {fetch} instead of {delayed}.',
      moments: { fetch: 'v3, SENT, Fetch, #3', delayed: 'v2, SENT, Fetch, #3' },
      expected: ['fetch < delayed'],
    },
  ],
  'spinning-follower': [
    {
      action: 'Set the fetch timeout to 600 ms',
      apply: set(FETCH, 600),
      outcome: 'The busy loop of Kafka 4.1 starts sooner, and takes {v2.busyLoop}.',
      moments: { spin: 'v2, SPIN' },
      expected: ['v2.busyLoop > 400 ms', 'spin < 1 s'],
    },
  ],
  'sweep-kip-1236': [
    {
      action: 'Pause the leader for 500 ms',
      apply: (scenario) => addFault(scenario, { at: 2000, until: 2500, kind: 'pause', node: 0, on: true }),
      outcome:
        'The fetch timeout must also cover the pause. The current value is too short for that, so the quorum holds an election.',
      expected: ['v1.elections > 0'],
    },
  ],
  'sweep-fetch-timeout': [
    {
      action: 'Change the release to 4.4',
      apply: release('4.4', 1),
      outcome: 'The sweep now runs with pre-vote. The current pause leaves a margin of {v1.margin}.',
      expected: ['v1.elections = 0', 'v1.margin > 0'],
    },
  ],
  'far-apart': [
    {
      action: 'Set the fetch timeout to 3 s',
      apply: set(FETCH, 3000),
      outcome: 'The timeout now covers the pause, with a margin of {v1.margin}.',
      expected: ['v1.elections = 0', 'v1.margin > 0'],
    },
  ],
  'break-quorum': [
    {
      action: 'Freeze the leader for 10 s',
      apply: breakFirst('pause', 20_000),
      outcome: 'The other two controllers elect a new leader.',
      expected: ['v1.elections > 0'],
    },
  ],
}
