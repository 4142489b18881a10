// Resolves a variant's producer behavior: the switches of its release plus its own overrides.

import { substituteOf } from '../../../base/kafka/versions.ts'
import { producerPatches } from './patches.ts'
import { type ProducerBehavior, producerBehaviors } from './producer.ts'
import { producerBehaviorIdOf } from './releases.ts'
import { type BehaviorSelection, producerSwitchName } from './resolveConnections.ts'

/** The behavior of a variant's producer above the network layer. */
export function producerBehaviorOf({ kafka, knobs = {} }: BehaviorSelection): ProducerBehavior {
  const own = Object.entries(knobs).flatMap(([knob, value]) => {
    const name = producerSwitchName(knob)
    return name === undefined ? [] : [[name, value] as const]
  })
  return {
    ...producerBehaviors[producerBehaviorIdOf(kafka)],
    ...producerPatches[substituteOf(kafka) ?? kafka],
    ...Object.fromEntries(own),
  }
}
