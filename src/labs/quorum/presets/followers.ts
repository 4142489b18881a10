// The presets about observers, UpdateRaftVoter and a follower's lost messages. See quorum.ts for the case numbers.

import type { Preset } from '../../../base/scenario/preset.ts'
import { FETCH, REQUEST } from '../../../simulation/quorum/input/settingKeys.ts'
import { cutLinks, loseMessage, quorumPreset, release, withFaults, withIdleLog, worldWithQuorum } from './parts.ts'

export const followerPresets: readonly Preset[] = [
  // G29.
  quorumPreset({
    id: 'observer',
    link: 'observer',
    title: 'The leader is cut off while an observer follows it',
    question:
      'The leader is cut off, and the new leader does not notify observers. How does an observer find the new leader?',
    measure: 'observer',
    inputs: [FETCH, REQUEST, 'seed'],
    compare: [1, 2],
    seed: 1,
    until: 10_000,
    world: worldWithQuorum(3, 10, { observers: 1, faults: [cutLinks(0, 600)] }),
    variants: [release('3.8'), release('3.9.1'), release('4.4')],
  }),
  // G02, as recorded.
  quorumPreset({
    id: 'update-raft-voter',
    link: 'update',
    revision: 3,
    title: 'A healthy quorum and UpdateRaftVoter, with an idle log',
    question:
      'Since Kafka 4.1, a follower sends UpdateRaftVoter once to each leader. How does that affect its next Fetch?',
    measure: 'margin',
    inputs: ['latency', FETCH],
    compare: [0, 2],
    seed: 1,
    until: 4000,
    world: worldWithQuorum(2, 100),
    variants: withIdleLog([
      release('4.0', { [FETCH]: 1000 }),
      release('4.1', { [FETCH]: 1000 }),
      release('4.2', { [FETCH]: 1000 }),
    ]),
  }),
  quorumPreset({
    id: 'spinning-follower',
    link: 'spin',
    revision: 3,
    title: 'A follower and its poll loop (Kafka 4.1)',
    question:
      'The log is idle. The follower must send UpdateRaftVoter, but its Fetch is still unanswered. What does its Raft thread do until the response arrives?',
    measure: 'busyLoop',
    inputs: ['latency', FETCH],
    compare: [1, 2],
    seed: 1,
    until: 3000,
    world: worldWithQuorum(2, 10),
    variants: withIdleLog([release('4.0'), release('4.1'), release('4.2')]),
  }),
  quorumPreset({
    id: 'kip-1236-lost-messages',
    link: 'lost-each',
    revision: 2,
    title: 'A Fetch or a repeated BeginQuorumEpoch is lost, with an idle log',
    question:
      'Followers send Fetch, and the leader announces itself with BeginQuorumEpoch. Which loss makes a follower time out (KIP-1236)?',
    measure: 'timeouts',
    picture: { measure: 'timeouts', timers: ['fetch'] },
    expectsIdleFaults: true,
    inputs: [FETCH, 'latency', REQUEST],
    seed: 1,
    until: 'auto',
    // The fourth Fetch of n2 is the first that the leader would hold.
    world: worldWithQuorum(3, 100, {
      start: 'elected',
      faults: [loseMessage('BeginQuorumEpoch', 0, 1, false, 2), loseMessage('Fetch', 1, 0, false, 4)],
    }),
    variants: withIdleLog([
      withFaults(release('4.2', { [FETCH]: 1000 }, '1 BeginQuorumEpoch lost'), [0], 2),
      withFaults(release('4.2', { [FETCH]: 1000 }, '1 Fetch lost'), [1], 2),
    ]),
  }),
]
