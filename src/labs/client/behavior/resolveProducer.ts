// The rules that a variant's producer follows: its release's row, with what it sets itself.

import { type ProducerBehaviour, producerBehaviours } from './producer.ts'
import { producerBehaviourIdOf } from './releases.ts'
import { type Asked, nameInProducer } from './resolveConnections.ts'

/** The rules of a variant's producer above the network layer. */
export function producerBehaviourOf({ kafka, knobs = {} }: Asked): ProducerBehaviour {
  const own = Object.entries(knobs).flatMap(([knob, value]) => {
    const name = nameInProducer(knob)
    return name === undefined ? [] : [[name, value] as const]
  })
  return { ...producerBehaviours[producerBehaviourIdOf(kafka)], ...Object.fromEntries(own) }
}
