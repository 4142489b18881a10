// The quorum presets that open with a sweep.

import type { Preset } from '../../../base/scenario/preset.ts'
import { FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import { quorumPreset, release, withIdleLog, worldWithQuorum } from './parts.ts'

export const sweepPresets: readonly Preset[] = [
  quorumPreset({
    id: 'sweep-kip-1236',
    link: 'sweep-bound',
    revision: 2,
    title: 'Fetch timeout against latency, with an idle log',
    question: 'Is the 1000 ms minimum of KIP-1236 enough?',
    inputs: ['latency', FETCH],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(3, 150),
    variants: withIdleLog([release('3.9.1', { [FETCH]: 1000 })]),
    vary: ['latency=0..500', `${FETCH}=500..2000`],
    requirements: ['elections = 0'],
  }),
  quorumPreset({
    id: 'sweep-fetch-timeout',
    link: 'sweep-fetch',
    title: 'A fetch timeout for pauses and crashes',
    question: 'Which fetch timeout lets the leader survive a pause, and still gets a crashed leader replaced in time?',
    inputs: ['nodes', 'latency', FETCH],
    seed: 1,
    until: 6000,
    world: worldWithQuorum(3, 40, {
      faults: [
        { at: 2000, until: 2800, kind: 'pause', node: 0, on: true },
        { at: 2000, kind: 'stop', node: 0, on: false },
      ],
    }),
    variants: [release('3.9.1')],
    vary: [`${FETCH}=600..3000`, 'fault.1.length=100..2000'],
    requirements: ['elections = 0 with fault 1', 'leaderless <= 7 s with fault 2'],
  }),
]
