// The lab's questions, and the order of its presets.

import { type Preset, type PresetGroups, questionPreset } from '../../../base/scenario/preset.ts'
import { SETUP, world } from './world.ts'

export const connectionQuestion: Preset = questionPreset({
  lab: 'client',
  id: 'unreachable',
  place: 5,
  title: 'A bootstrap server is offline',
  question: 'How long does a client wait to connect?',
  picture: { measure: 'metadata', timers: ['max-block', 'setup'] },
  inputs: ['nodes', SETUP, 'max.block.ms', 'firstBroker'],
  world: world(3, 1, { jitter: true, firstBroker: 0 }),
})

export const connectionGroups: PresetGroups = {
  examples: ['refused-or-silent', 'three-addresses', 'client-limit-kernel-limit', 'dead-leader'],
  common: [
    'offline-servers',
    'two-dead-of-three',
    'refused-unreachable-black-hole',
    'three-addresses',
    'rolling-restart',
    'backoff-growth',
    'tls-stall',
  ],
  proposal: {
    name: 'KIP-601',
    ids: [
      'offline-servers',
      'claim-127-times-m',
      'two-dead-of-three',
      'all-dead',
      'dead-leader',
      'stale-connecting-node',
      'draft-against-shipped',
      'old-kernel-new-kernel',
      'setup-or-request-timeout',
    ],
  },
  old: ['old-kernel-new-kernel', 'syn-retries', 'tick', 'starved', 'fan-out'],
}
