// Kafka changes some settings to fit others. For example, with request.timeout.ms=130000 and linger.ms=5, an unset
// delivery.timeout.ms is 130005 in place of its default. And socket.connection.setup.timeout.max.ms caps the setup timeout.

import { hasConsumerPrefix, withoutPrefix } from '../../kafka/settings/consumerKeys.ts'
import { groupSettingsIn, settingKeysIn } from '../../kafka/settings/form.ts'
import { validateWithMessages } from '../../kafka/settings/messages.ts'
import type { Value } from '../../kafka/settings/types.ts'
import { type EffectiveValue, effectiveValueOf, propertiesOf } from '../../kafka/settings/validation.ts'
import { componentOf } from '../labs.ts'
import type { Scenario } from '../scenario.ts'
import type { Input } from './input.ts'

/** A setting that limits another one, and its value in ms. */
export type Cap = { readonly key: string; readonly limitMs: number }

/** Returns the value that a rule of Kafka puts in place of the input's. It is undefined if the input's value applies. */
export function adjustedValueOf(scenario: Scenario, variant: number, input: Input): EffectiveValue | undefined {
  const given = input.get(scenario, variant)
  if (given === undefined || !settingKeysIn(scenario).includes(input.id)) return undefined
  const effective = readEffectiveValue(scenario, variant, input.keyIn?.(scenario, variant) ?? input.id)
  return effective?.rule && spell(effective.value) !== spell(given) ? effective : undefined
}

/** Kafka reports acks=all as -1. */
const spell = (value: Value): string => (value === 'all' ? '-1' : String(value))

/** The value in force and a sentence on its cause. Undefined unless Kafka uses a higher value than the input has. */
export function raisedValueOf(
  scenario: Scenario,
  variant: number,
  input: Input,
): { readonly value: number; readonly says: string } | undefined {
  const { value, origin } = adjustedValueOf(scenario, variant, input) ?? {}
  const isRaised = typeof value === 'number' && value > Number(input.get(scenario, variant))
  return isRaised ? { value, says: `Kafka does not allow a lower value, so this setting is ${origin}.` } : undefined
}

/**
 * Returns the setting that would cap `wantedMs` as the value of an input, or undefined if none would. Before Kafka 3.7, a
 * value above its maximum raises that maximum instead (ExponentialBackoff), so nothing is capped.
 */
export function findCap(scenario: Scenario, variant: number, input: Input, wantedMs: number): Cap | undefined {
  const key = input.id.replace(/\.ms$/, '.max.ms')
  if (key === input.id || !settingKeysIn(scenario).includes(key)) return undefined
  const isCurrent = wantedMs === input.get(scenario, variant)
  const withWanted = isCurrent ? scenario : input.set(scenario, [variant], wantedMs)
  const limitMs = Number(readEffectiveValue(withWanted, variant, key)?.value)
  return wantedMs > limitMs ? { key, limitMs } : undefined
}

/** Returns a sentence if Kafka accepts the value of `key` in a variant, but it does not mean what users expect, as a timeout of -1. */
export function warnAboutValue({ variants, world }: Scenario, index: number, key: string): string | undefined {
  const variant = variants[index]
  const component = componentOf(world.workload)
  const { fields } = hasConsumerPrefix(key)
    ? validateWithMessages(variant, groupSettingsIn(variant.config), 'consumer')
    : validateWithMessages(variant, propertiesOf(variant.config, component), component)
  return fields.find((field) => field.key === withoutPrefix(key) && field.rule === 'X8')?.says
}

/** In a cluster, the rules apply to the consumers' own settings as they do to the producer's. */
function readEffectiveValue({ variants, world }: Scenario, index: number, key: string): EffectiveValue | undefined {
  const variant = variants[index]
  if (!hasConsumerPrefix(key)) return effectiveValueOf(variant, key, componentOf(world.workload))
  const asConsumer = { ...variant, config: { consumer: groupSettingsIn(variant.config) } }
  return effectiveValueOf(asConsumer, withoutPrefix(key), 'consumer')
}
