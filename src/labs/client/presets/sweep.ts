// The connection preset that opens with a sweep.

import { type Preset, preset } from '../../../base/scenario/preset.ts'
import { SETUP, variant, world } from './world.ts'

export const sweepPreset: Preset = preset({
  lab: 'client',
  id: 'sweep-setup-timeout',
  link: 'sweep-setup',
  title: 'A setup timeout for slow links and offline brokers',
  question:
    'Which setup timeout is long enough for a slow connection, and short enough to skip an offline broker quickly?',
  inputs: [SETUP, 'firstBroker'],
  seed: 1,
  until: 15_000,
  world: world(3, 0, {
    jitter: true,
    firstBroker: 0,
    faults: [
      { at: 0, kind: 'black hole', node: 0, on: true },
      { at: 0, kind: 'slow link', node: 0, slower: 400, on: false },
    ],
  }),
  variants: [variant('Kafka 4.4', '4.4')],
  vary: [`${SETUP}=500..12000`],
  requirements: ['metadata <= 6 s with fault 1', 'attempts = 0 with fault 2'],
})
