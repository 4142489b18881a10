// Resolves a variant's network behavior: the switches of its release plus its own overrides.

import { substituteOf } from '../../../base/kafka/versions.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { type ClientBehavior, type LegacyBehavior, networkBehaviors } from './connections.ts'
import { networkPatches } from './patches.ts'
import { behaviorIdOf } from './releases.ts'

/** The fields of a variant that determine its behavior. */
export type BehaviorSelection = Pick<Variant, 'kafka' | 'knobs'>

const PRODUCER_PREFIX = 'producer.'

/**
 * Strips the prefix of a producer switch: `producer.batchExpiry` becomes `batchExpiry`. Returns undefined for a network
 * layer switch.
 */
export const producerSwitchName = (knob: string): string | undefined =>
  knob.startsWith(PRODUCER_PREFIX) ? knob.slice(PRODUCER_PREFIX.length) : undefined

/** The behavior of a variant's network layer. */
export function clientBehaviorOf({ kafka, knobs = {} }: BehaviorSelection): ClientBehavior | LegacyBehavior {
  const own = Object.entries(knobs).filter(([knob]) => producerSwitchName(knob) === undefined)
  // The cast is safe: `parse` rejects switches of the other poll implementation.
  return {
    ...networkBehaviors[behaviorIdOf(kafka)],
    ...networkPatches[substituteOf(kafka) ?? kafka],
    ...Object.fromEntries(own),
  } as ClientBehavior | LegacyBehavior
}
