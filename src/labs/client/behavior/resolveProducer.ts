// The rules that a variant's producer follows: its release's row, with what it sets itself.

import { type ProducerBehavior, producerBehaviors } from './producer.ts'
import { producerBehaviorIdOf } from './releases.ts'
import { type BehaviorSelection, producerSwitchName } from './resolveConnections.ts'

/** The rules of a variant's producer above the network layer. */
export function producerBehaviorOf({ kafka, knobs = {} }: BehaviorSelection): ProducerBehavior {
  const own = Object.entries(knobs).flatMap(([knob, value]) => {
    const name = producerSwitchName(knob)
    return name === undefined ? [] : [[name, value] as const]
  })
  return { ...producerBehaviors[producerBehaviorIdOf(kafka)], ...Object.fromEntries(own) }
}
