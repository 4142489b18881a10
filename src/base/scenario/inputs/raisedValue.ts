// Kafka raises some settings to fit others. For example, with request.timeout.ms=130000 and linger.ms=5, an unset
// delivery.timeout.ms is 130005 in place of its default.

import { settingKeysIn } from '../../kafka/settings/form.ts'
import { effectiveValueOf } from '../../kafka/settings/validation.ts'
import { componentOf } from '../labs.ts'
import type { Scenario } from '../scenario.ts'
import type { Input } from './input.ts'

/** The value in force and a sentence on its cause. Undefined unless Kafka uses a higher value than the input has. */
export function raisedValueOf(
  scenario: Scenario,
  variant: number,
  input: Input,
): { readonly value: number; readonly says: string } | undefined {
  const given = input.get(scenario, variant)
  if (typeof given !== 'number' || !settingKeysIn(scenario).includes(input.id)) return undefined
  const key = input.keyIn?.(scenario, variant) ?? input.id
  const { value, origin, rule } =
    effectiveValueOf(scenario.variants[variant], key, componentOf(scenario.world.workload)) ?? {}
  return rule && typeof value === 'number' && value > given
    ? { value, says: `Kafka does not allow a lower value, so this setting is ${origin}.` }
    : undefined
}
