// The preset scenarios of the quorum lab. Random draws cannot be scripted here, so seeds and settings are chosen to
// produce the intended outcome. G01, G02, ... are case numbers, as in test/labs/quorum/stories.test.ts.

import { IDLE_INTERVAL_KEY } from '../../../base/kafka/fetchBound.ts'
import type { Preset } from '../../../base/scenario/preset.ts'
import { ELECTION, FETCH, REQUEST } from '../../../simulation/quorum/input/settingKeys.ts'
import { followerPresets } from './followers.ts'
import {
  cutLinks,
  cutOneWay,
  loseMessage,
  quorumPreset,
  release,
  SEED_OF_TWO_TIMEOUTS,
  withFaults,
  withIdleLog,
  withLatency,
  worldWithQuorum,
} from './parts.ts'

export const quorumPresets: readonly Preset[] = [
  quorumPreset({
    id: 'thousand-at-200',
    link: 'enough',
    revision: 2,
    title: 'One lost response',
    question: 'Is a 1000 ms fetch timeout enough?',
    picture: { measure: 'elections', timers: ['fetch', 'request'] },
    inputs: ['nodes', 'latency', FETCH, REQUEST],
    compare: [0, 1],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(3, 200, { faults: [loseMessage('Fetch answer', 0, 1)] }),
    variants: [release('3.9.1', { [FETCH]: 1000 }), release('4.4', { [FETCH]: 1000 })],
  }),
  // G08 and G01, plus the record that a new leader appends. Kafka 4.0 is the first release with Prospective. Kafka 4.4
  // also responds at once to a Fetch with an old high watermark, which delays the timeout by another round trip.
  quorumPreset({
    id: 'kip-1236-readings',
    link: 'kip1236',
    revision: 3,
    title: 'The example of KIP-1236, with an idle log',
    question:
      'KIP-1236 describes a follower that times out at 800 ms although its leader is healthy. Does that happen, and does a 1000 ms fetch timeout prevent it?',
    picture: { measure: 'timeouts', timers: ['fetch'] },
    inputs: [FETCH, 'latency'],
    seed: 1,
    until: 4000,
    world: worldWithQuorum(2, 100, { start: 'elected' }),
    variants: withIdleLog([
      release('4.0', { [FETCH]: 500 }, '500 ms fetch timeout'),
      release('4.0', { [FETCH]: 1000 }, '1000 ms fetch timeout'),
    ]),
    view: { from: 0, to: 1100, tab: 'messages' },
    phrases: ['with a 500 ms fetch timeout', 'with a 1000 ms fetch timeout'],
  }),
  quorumPreset({
    id: 'short-fetch-timeout',
    link: 'short-fetch',
    revision: 4,
    title: 'A healthy quorum and its fetch timeout, with an idle log',
    question: 'Do the followers replace a healthy leader, and does the 1000 ms minimum of KIP-1236 prevent that?',
    picture: { measure: 'elections', timers: ['fetch', 'begin-epoch'] },
    inputs: [FETCH, 'nodes', 'latency'],
    seed: 1,
    until: 4000,
    world: worldWithQuorum(3, 100, { start: 'elected' }),
    variants: withIdleLog([
      release('4.2', { [FETCH]: 500 }, '500 ms timeout'),
      release('4.2', { [FETCH]: 1000 }, '1000 ms timeout'),
    ]),
    phrases: ['with a 500 ms timeout', 'with a 1000 ms timeout'],
  }),
  quorumPreset({
    id: 'half-the-fetch-timeout',
    link: 'half-fetch',
    revision: 3,
    title: 'A healthy quorum and its BeginQuorumEpoch timer, with an idle log',
    question:
      'The leader announces itself again to a voter that has not fetched for half the fetch timeout. Is a fetch timeout of 1000 ms long enough to avoid that?',
    measure: 'repeats',
    picture: { measure: 'repeats', timers: ['begin-epoch', 'fetch'] },
    inputs: [FETCH, 'nodes', 'latency'],
    seed: 1,
    until: 4000,
    world: worldWithQuorum(3, 100, { start: 'elected' }),
    variants: withIdleLog([
      release('4.2', { [FETCH]: 1000 }, '1000 ms timeout'),
      release('4.2', { [FETCH]: 1500 }, '1500 ms timeout'),
    ]),
    view: { range: [0, 4000] },
    phrases: ['with a 1000 ms timeout', 'with a 1500 ms timeout'],
  }),
  quorumPreset({
    id: 'minimum-fetch-timeout',
    link: 'min-fetch',
    revision: 2,
    title: 'Distant voters and the minimum of KIP-1236, with an idle log',
    question:
      'With a fetch timeout of 1000 ms, how high can the latency be before the followers replace a healthy leader?',
    picture: { measure: 'elections', timers: ['fetch'] },
    inputs: [FETCH, 'nodes', 'latency'],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(3, 249),
    variants: withIdleLog([
      release('4.2', { [FETCH]: 1000 }, '249 ms latency'),
      withLatency(release('4.2', { [FETCH]: 1000 }, '250 ms latency'), 250),
    ]),
  }),
  // G02, G03, G07 and G08. From 3.9.1, a voter fetches once before it knows the leader, so its first Fetch as a
  // follower is number 2.
  quorumPreset({
    id: 'kip-1236-pre-vote',
    link: 'kip1236p',
    revision: 2,
    title: 'The example of KIP-1236 and pre-vote, with an idle log',
    question:
      'In Kafka 4.4, a follower asks the other voters before it starts an election. The example of KIP-1236 can be read in four ways. Does any of them lead to an election?',
    inputs: ['latency', FETCH],
    compare: [0, 1],
    seed: 1,
    until: 4000,
    world: worldWithQuorum(2, 100, { start: 'elected', faults: [loseMessage('Fetch', 1, 0, false, 2)] }),
    variants: withIdleLog([
      release('4.4', { [FETCH]: 1000 }, '1000 ms fetch timeout'),
      release('4.4', { [FETCH]: 700 }, '700 ms fetch timeout'),
      release('4.4', { [FETCH]: 500 }, '500 ms fetch timeout'),
      withFaults(release('4.4', { [FETCH]: 1000 }, '1 s timeout and 1 Fetch lost'), [0], 1),
    ]),
    phrases: [
      'with a 1000 ms fetch timeout',
      'with a 700 ms fetch timeout',
      'with a 500 ms fetch timeout',
      'with a 1 s timeout and 1 Fetch lost',
    ],
  }),
  // G15 and G16.
  quorumPreset({
    id: 'one-lost-answer',
    link: 'answer',
    title: 'A Fetch response is lost (request timeout)',
    question: 'One Fetch response is lost without an error. Does that cause an election, and what prevents it?',
    inputs: ['latency', FETCH, REQUEST],
    compare: [1, 2],
    seed: 1,
    until: 5000,
    world: worldWithQuorum(3, 10, { faults: [loseMessage('Fetch answer', 0, 1)] }),
    variants: [
      release('3.7', { [REQUEST]: 1000 }, 'Kafka 3.7, 1 s request timeout'),
      release('3.9.0', undefined, 'Kafka 3.9.0, 2 s request timeout'),
      release('3.9.0', { [REQUEST]: 1000 }, 'Kafka 3.9.0, 1 s request timeout'),
      release('4.4', undefined, 'Kafka 4.4, 2 s request timeout'),
    ],
    phrases: [
      'with Kafka 3.7 (1 s request timeout)',
      'with Kafka 3.9.0 (2 s request timeout)',
      'with Kafka 3.9.0 (1 s request timeout)',
      'with Kafka 4.4 (2 s request timeout)',
    ],
  }),
  quorumPreset({
    id: 'two-request-timeouts',
    link: 'retry-late',
    title: 'A lost Fetch response blocks the connection',
    question:
      'With a request timeout of 1 s, how long must the fetch timeout be to survive one lost Fetch response, if the timing is unlucky?',
    picture: { measure: 'elections', timers: ['fetch', 'request'] },
    inputs: ['latency', FETCH, REQUEST],
    compare: [0, 1],
    seed: SEED_OF_TWO_TIMEOUTS,
    until: 5000,
    world: worldWithQuorum(3, 10, { faults: [loseMessage('Fetch answer', 0, 1)] }),
    variants: [
      release('3.7', { [REQUEST]: 1000 }, '2 s fetch timeout'),
      release('3.7', { [FETCH]: 3000, [REQUEST]: 1000 }, '3 s fetch timeout'),
    ],
    phrases: ['with a 2 s fetch timeout', 'with a 3 s fetch timeout'],
  }),
  // G19, compared with a lost Fetch response.
  quorumPreset({
    id: 'begin-quorum-epoch',
    link: 'beacon',
    title: 'A BeginQuorumEpoch or a Fetch response is lost',
    question:
      'The leader announces itself with BeginQuorumEpoch every second. Does that prevent a fetch timeout, and does a lost announcement matter?',
    expectsIdleFaults: true,
    inputs: ['latency', FETCH, REQUEST],
    compare: [0, 1],
    seed: 1,
    until: 5000,
    world: worldWithQuorum(3, 10, {
      faults: [loseMessage('BeginQuorumEpoch', 0, 1, false), loseMessage('Fetch answer', 0, 1, false)],
    }),
    variants: [
      withFaults(release('3.9.1', undefined, 'Kafka 3.9.1, 1 announcement lost'), [0], 2),
      withFaults(release('3.9.1', undefined, 'Kafka 3.9.1, 1 response lost'), [1], 2),
      withFaults(release('4.4', undefined, 'Kafka 4.4, 1 announcement lost'), [0], 2),
      withFaults(release('4.4', undefined, 'Kafka 4.4, 1 response lost'), [1], 2),
    ],
    phrases: [
      'with Kafka 3.9.1 (1 announcement lost)',
      'with Kafka 3.9.1 (1 response lost)',
      'with Kafka 4.4 (1 announcement lost)',
      'with Kafka 4.4 (1 response lost)',
    ],
  }),
  // G20.
  quorumPreset({
    id: 'begin-quorum-epoch-lost-first',
    link: 'first',
    title: 'A voter misses the new leader’s first BeginQuorumEpoch',
    question:
      'The first BeginQuorumEpoch request of a new leader is lost. How does the voter find the leader in each release?',
    inputs: [REQUEST, ELECTION, 'seed'],
    compare: [1, 2],
    // With this seed, n2's election timer runs until 1519 ms, so a tick at 1000 ms would be in time.
    seed: 2,
    until: 4000,
    world: worldWithQuorum(3, 10, { start: 'elected', faults: [loseMessage('BeginQuorumEpoch', 0, 1)] }),
    variants: [release('3.7'), release('3.9.0'), release('3.9.1'), release('4.4')],
  }),
  // G11 and G12.
  quorumPreset({
    id: 'return-of-a-node',
    link: 'return',
    revision: 2,
    title: 'A voter is cut off, and then returns',
    question:
      'A voter is cut off for 8 s and then returns. Why does the leader step down, and what does pre-vote change?',
    picture: { measure: 'elections', timers: ['fetch', 'election', 'request'] },
    inputs: [FETCH, ELECTION, 'seed'],
    compare: [1, 2],
    seed: 1,
    until: 12_000,
    world: worldWithQuorum(3, 10, { faults: [cutLinks(2, 0, 8000)] }),
    variants: [release('3.7'), release('3.9.1'), release('4.4')],
  }),
  // G13 and G14.
  quorumPreset({
    id: 'leader-cut-off',
    link: 'cutoff',
    revision: 3,
    title: 'The leader is cut off from all voters',
    question: 'All links of the leader are cut. How long is the quorum without a leader?',
    measure: 'leaderless',
    picture: { measure: 'leaderless', timers: ['fetch', 'election', 'check-quorum'] },
    inputs: [FETCH, ELECTION, 'seed'],
    compare: [0, 1],
    seed: 30,
    until: 8000,
    world: worldWithQuorum(3, 10, { faults: [cutLinks(0, 0)] }),
    variants: [release('4.4', undefined, '2 s fetch timeout'), release('4.4', { [FETCH]: 4000 }, '4 s fetch timeout')],
    phrases: ['with a 2 s fetch timeout', 'with a 4 s fetch timeout'],
  }),
  // G10.
  quorumPreset({
    id: 'bound-249-250',
    link: 'edge',
    revision: 2,
    title: 'A healthy quorum and its limit on latency, with an idle log',
    question:
      'The fetch timeout is 1000 ms and nothing fails. What changes when the latency grows from 249 ms to 250 ms?',
    inputs: ['nodes', 'latency', FETCH],
    compare: [0, 1],
    seed: 1,
    until: 10_000,
    world: worldWithQuorum(2, 249),
    variants: withIdleLog([
      release('3.9.1', { [FETCH]: 1000 }, 'Kafka 3.9.1, 249 ms latency'),
      withLatency(release('3.9.1', { [FETCH]: 1000 }, 'Kafka 3.9.1, 250 ms latency'), 250),
      release('4.4', { [FETCH]: 1000 }, 'Kafka 4.4, 249 ms latency'),
      withLatency(release('4.4', { [FETCH]: 1000 }, 'Kafka 4.4, 250 ms latency'), 250),
    ]),
    phrases: [
      'with Kafka 3.9.1 (249 ms latency)',
      'with Kafka 3.9.1 (250 ms latency)',
      'with Kafka 4.4 (249 ms latency)',
      'with Kafka 4.4 (250 ms latency)',
    ],
  }),
  // G09 and G10.
  quorumPreset({
    id: 'below-the-bound',
    link: 'below',
    revision: 2,
    title: 'A quorum on either side of the KIP-1236 minimum, with an idle log',
    question:
      'KIP-1236 proposes a minimum fetch timeout of 1000 ms. Does that minimum separate the stable quorums from the unstable ones?',
    inputs: ['latency', FETCH],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(2, 10, { proposedBound: true }),
    variants: withIdleLog([
      release('4.4', { [FETCH]: 600 }, '600 ms timeout, 10 ms latency'),
      withLatency(release('4.4', { [FETCH]: 1000 }, '1 s timeout, 250 ms latency'), 250),
    ]),
    phrases: ['with a 600 ms timeout (10 ms latency)', 'with a 1 s timeout (250 ms latency)'],
  }),
  // G21.
  quorumPreset({
    id: 'asymmetric-latency',
    link: 'asym',
    revision: 2,
    title: 'The path from the leader to a follower is slow, with an idle log',
    question:
      'A Fetch reaches the leader in 50 ms, but the response takes longer. Does one direction matter, or the round trip?',
    inputs: ['latency', FETCH],
    compare: [0, 1],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(2, 300, { links: [{ from: 1, to: 0, latency: 50 }] }),
    variants: withIdleLog([
      release('3.9.1', { [FETCH]: 1000 }, 'Kafka 3.9.1, 300 ms return path'),
      withLatency(release('3.9.1', { [FETCH]: 1000 }, 'Kafka 3.9.1, 450 ms return path'), 450),
      withLatency(release('4.4', { [FETCH]: 1000 }, 'Kafka 4.4, 450 ms return path'), 450),
    ]),
    phrases: [
      'with Kafka 3.9.1 (300 ms return path)',
      'with Kafka 3.9.1 (450 ms return path)',
      'with Kafka 4.4 (450 ms return path)',
    ],
  }),
  // G22 (a) and (b).
  quorumPreset({
    id: 'leader-pause',
    link: 'pause',
    revision: 3,
    title: 'The leader pauses for about 1.5 s, with an idle log',
    question:
      'Garbage collection pauses the leader. How long can the pause last before the followers elect a new leader?',
    inputs: ['latency', FETCH],
    compare: [0, 1],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(3, 10, {
      faults: [
        { at: 500, until: 1989, kind: 'pause', node: 0, on: false },
        { at: 500, until: 1990, kind: 'pause', node: 0, on: false },
      ],
    }),
    variants: withIdleLog([
      withFaults(release('4.4', undefined, 'Kafka 4.4, 1489 ms pause'), [0], 2),
      withFaults(release('4.4', undefined, 'Kafka 4.4, 1490 ms pause'), [1], 2),
    ]),
    phrases: ['with a 1489 ms pause', 'with a 1490 ms pause'],
  }),
  // G23.
  quorumPreset({
    id: 'clean-resign',
    link: 'resign',
    title: 'The leader resigns',
    question:
      'The leader resigns and names its preferred successors. Which one is elected, and how long is the quorum without a leader?',
    inputs: ['nodes', 'latency'],
    compare: [1, 2],
    seed: 1,
    until: 3000,
    world: worldWithQuorum(3, 10, { faults: [{ at: 100, kind: 'resign', node: 0, on: true }] }),
    variants: [release('3.7'), release('3.9.1'), release('4.4')],
  }),
  // G24 and G25.
  quorumPreset({
    id: 'one-way-cuts',
    link: 'oneway',
    title: 'A link is cut in one direction',
    question:
      'The link between the leader and controller 2 is cut in one direction. Does the leader change, and can there be two leaders?',
    inputs: [FETCH, ELECTION, 'seed'],
    compare: [0, 1],
    seed: 1,
    until: 8000,
    world: worldWithQuorum(3, 10, { faults: [cutOneWay('to broker'), cutOneWay('from broker')] }),
    variants: [
      withFaults(release('3.9.1', undefined, 'Kafka 3.9.1, link to n2 cut'), [0], 2),
      withFaults(release('4.4', undefined, 'Kafka 4.4, link to n2 cut'), [0], 2),
      withFaults(release('3.9.1', undefined, 'Kafka 3.9.1, link from n2 cut'), [1], 2),
      withFaults(release('4.4', undefined, 'Kafka 4.4, link from n2 cut'), [1], 2),
    ],
    phrases: [
      'with Kafka 3.9.1 (link to controller 2 cut)',
      'with Kafka 4.4 (link to controller 2 cut)',
      'with Kafka 3.9.1 (link from controller 2 cut)',
      'with Kafka 4.4 (link from controller 2 cut)',
    ],
  }),
  // G26.
  quorumPreset({
    id: 'five-voters',
    link: 'five',
    revision: 3,
    title: 'Two or three of five voters are cut off',
    question: 'In a quorum of five, either two or three voters are cut off. When does the leader resign?',
    picture: { measure: 'leaderless', timers: ['check-quorum'] },
    inputs: [FETCH],
    compare: [0, 1],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(5, 10, { faults: [cutLinks(2, 0, undefined, false), cutLinks(3, 0), cutLinks(4, 0)] }),
    variants: [
      withFaults(release('4.4', undefined, 'Kafka 4.4, 3 voters cut off'), [0, 1, 2], 3),
      release('4.4', undefined, 'Kafka 4.4, 2 voters cut off'),
    ],
    phrases: ['with 3 controllers cut off', 'with 2 controllers cut off'],
  }),
  // G27.
  quorumPreset({
    id: 'churn-with-pre-vote',
    link: 'churn',
    revision: 2,
    title: 'All voters are far apart, with an idle log (pre-vote)',
    question:
      'Nothing fails, but all followers time out at the same time. Does the leader stay if they must ask each other before an election (pre-vote)?',
    inputs: ['nodes', 'latency', FETCH],
    compare: [0, 2],
    seed: 1,
    until: 10_000,
    world: worldWithQuorum(3, 100),
    variants: withIdleLog([
      release('3.9.1', { [FETCH]: 700 }),
      release('4.0', { [FETCH]: 700 }),
      release('4.4', { [FETCH]: 700 }),
    ]),
  }),
  // G28.
  quorumPreset({
    id: 'one-slow-follower',
    link: 'slow',
    revision: 2,
    title: 'One follower is far from the leader, with an idle log',
    question:
      'One of the three voters has a latency of 100 ms, and the fetch timeout is 700 ms. How does that affect the others?',
    inputs: ['latency', FETCH],
    compare: [0, 2],
    seed: 1,
    until: 8000,
    world: worldWithQuorum(3, 100, {
      links: [
        { from: 0, to: 2, latency: 10 },
        { from: 2, to: 0, latency: 10 },
      ],
    }),
    variants: withIdleLog([
      release('3.9.1', { [FETCH]: 700 }),
      release('4.0', { [FETCH]: 700 }),
      release('4.4', { [FETCH]: 700 }),
    ]),
  }),
  ...followerPresets,
  quorumPreset({
    id: 'fetch-timeout-and-records',
    link: 'records',
    title: 'Healthy controllers and their fetch timeout',
    question: 'Do the followers replace a healthy leader, and does the 1000 ms minimum of KIP-1236 prevent that?',
    picture: { measure: 'elections', timers: ['fetch', 'begin-epoch'] },
    inputs: [FETCH, 'nodes', 'latency'],
    seed: 1,
    until: 1500,
    world: worldWithQuorum(3, 1),
    variants: [
      release('4.2', { [FETCH]: 400 }, '400 ms timeout'),
      release('4.2', { [FETCH]: 1000 }, '1000 ms timeout'),
    ],
    phrases: ['with a 400 ms timeout', 'with a 1000 ms timeout'],
  }),
  quorumPreset({
    id: 'idle-log-or-records',
    link: 'never-idle',
    title: 'Distant controllers with and without the periodic record',
    question:
      'KIP-1236 assumes an idle log. Is its minimum of 1000 ms enough for distant controllers with default settings?',
    picture: { measure: 'elections', timers: ['fetch'] },
    inputs: [FETCH, 'latency', IDLE_INTERVAL_KEY],
    seed: 1,
    until: 8000,
    world: worldWithQuorum(3, 300),
    variants: [
      release('4.4', { [FETCH]: 1000, [IDLE_INTERVAL_KEY]: 0 }, 'an idle log'),
      release('4.4', { [FETCH]: 1000 }, 'the periodic record'),
    ],
  }),
]
