// The rules that a variant follows: its release's rows, with what it sets itself.

import type { Variant } from '../../../scenario/scenario.ts'
import { type ClientBehavior, type LegacyBehavior, networkBehaviors } from './connections.ts'
import { behaviorIdOf } from './releases.ts'

/** What of a variant says so. */
export type BehaviorSelection = Pick<Variant, 'kafka' | 'knobs'>

const PRODUCER_PREFIX = 'producer.'

/** The name of a producer's knob in its row: `batchExpiry` of `producer.batchExpiry`; undefined: it is one of the network layer. */
export const producerSwitchName = (knob: string): string | undefined =>
  knob.startsWith(PRODUCER_PREFIX) ? knob.slice(PRODUCER_PREFIX.length) : undefined

/** The rules of a variant's network layer. */
export function clientBehaviorOf({ kafka, knobs = {} }: BehaviorSelection): ClientBehavior | LegacyBehavior {
  const own = Object.entries(knobs).filter(([knob]) => producerSwitchName(knob) === undefined)
  // `parse` takes no knob of another procedure.
  return { ...networkBehaviors[behaviorIdOf(kafka)], ...Object.fromEntries(own) } as ClientBehavior | LegacyBehavior
}
