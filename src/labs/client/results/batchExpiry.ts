// What bounds the age of a producer's batches.

import { effectiveValueOf } from '../../../kafka/settings/validation.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { ProducerBehavior } from '../behavior/producer.ts'
import { producerBehaviorOf } from '../behavior/resolveProducer.ts'

/** The setting that a batch grows too old by; undefined: none does. */
export type BatchExpirySetting = 'delivery.timeout.ms' | 'request.timeout.ms' | undefined

const settingByExpiry: { readonly [expiry in ProducerBehavior['batchExpiry']]: BatchExpirySetting } = {
  none: undefined,
  'from last attempt': 'request.timeout.ms',
  'from last append': 'request.timeout.ms',
  'delivery timeout': 'delivery.timeout.ms',
}

/**
 * The setting that a variant's batches grow too old by: wherever they are, or in the accumulator (to 2.0). None where its release has no
 * such setting, whatever its rules are.
 */
export function batchExpirySetting(scenario: Scenario, variant: number): BatchExpirySetting {
  const asked = scenario.variants[variant]
  const key = asked && settingByExpiry[producerBehaviorOf(asked).batchExpiry]
  return asked && key && effectiveValueOf(asked, key) ? key : undefined
}
