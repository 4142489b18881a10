// The lab's questions, and the order of its presets.

import { livePreset, type Preset, type PresetGroups, questionPreset } from '../../../base/scenario/preset.ts'
import { FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import { worldWithQuorum } from './parts.ts'

export const quorumQuestion: Preset = questionPreset({
  lab: 'quorum',
  id: 'far-apart',
  place: 7,
  title: 'My controllers are far apart, and the leader pauses',
  question: 'Which fetch timeout avoids elections?',
  picture: { measure: 'elections', timers: ['fetch', 'election'] },
  inputs: ['nodes', 'latency', 'fault.1.length', FETCH],
  world: worldWithQuorum(3, 70, { faults: [{ at: 2000, until: 4000, kind: 'pause', node: 0, on: true }] }),
})

export const quorumGroups: PresetGroups = {
  examples: ['leader-cut-off', 'thousand-at-200', 'five-voters', 'return-of-a-node'],
  common: ['thousand-at-200', 'leader-cut-off', 'clean-resign', 'return-of-a-node', 'five-voters', 'one-way-cuts'],
  proposal: {
    name: 'KIP-1236',
    ids: [
      'fetch-timeout-and-records',
      'idle-log-or-records',
      'short-fetch-timeout',
      'half-the-fetch-timeout',
      'minimum-fetch-timeout',
      'kip-1236-readings',
      'bound-249-250',
      'below-the-bound',
      'kip-1236-pre-vote',
      'kip-1236-lost-messages',
      'sweep-kip-1236',
    ],
  },
  old: ['begin-quorum-epoch-lost-first', 'update-raft-voter', 'spinning-follower'],
}

export const liveQuorum: Preset = livePreset({
  lab: 'quorum',
  id: 'break-quorum',
  link: 'break-kraft',
  system: 'A quorum of # controllers',
  question: 'Which failures lead to an election?',
  invitation: 'Click a controller or a link to break it',
  picture: { measure: 'margin', timers: ['fetch'], isProvisional: true },
  inputs: [FETCH, 'nodes', 'latency'],
  until: 600_000,
  world: worldWithQuorum(3, 100),
  variants: [{ name: 'Kafka 4.4', kafka: '4.4', config: {} }],
})
