// The preset about records that opens with a sweep.

import type { Preset } from '../../../../base/scenario/preset.ts'
import { variant } from '../../presets/world.ts'
import { DELIVERY, produceWorkload, produceWorld, REQUEST, requestPreset, sendAt } from './parts.ts'

export const sweepPreset: Preset = requestPreset({
  id: 'sweep-delivery-timeout',
  link: 'sweep-retry',
  title: 'A delivery timeout for a broker that is down for 25 s',
  question:
    'With which delivery timeout does a record survive an outage of 25 s, but fail within 1 min if the broker stays down?',
  inputs: [DELIVERY, REQUEST],
  until: 35_000,
  world: produceWorld(
    1,
    produceWorkload([sendAt(2000)]),
    [
      { at: 1000, until: 26_000, kind: 'mute', node: 0, on: true },
      { at: 1000, kind: 'mute', node: 0, on: false },
    ],
    { jitter: true },
  ),
  variants: [variant('Kafka 4.4', '4.4', { [REQUEST]: 10_000 })],
  vary: [`${DELIVERY}=5000..130000`],
  requirements: ['failed = 0 with fault 1', 'slowest <= 60 s with fault 2'],
})
