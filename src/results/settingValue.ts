import { formatNumber } from '../core/text/number.ts'
import { formerNames } from '../kafka/settings/settings.ts'
import type { Value } from '../kafka/settings/types.ts'
import { effectiveValueOf } from '../kafka/settings/validation.ts'
import { componentOf } from '../labs/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { SettingWithOrigin } from './result.ts'

/** A setting's effective value in a variant and its origin. Undefined if the variant has no such setting. */
export function settingValue(scenario: Scenario, variant: number, key: string): SettingWithOrigin | undefined {
  const spec = scenario.variants[variant]
  const component = componentOf(scenario.world.workload)
  const find = (name: string | undefined) => (name && spec ? effectiveValueOf(spec, name, component) : undefined)
  const found = find(key) ?? find(formerNames[key])
  return found && { key: found.key, value: formatSettingValue(found.value), origin: found.origin }
}

/** Formats a setting's value for use in a sentence. */
const formatSettingValue = (value: Value): string => (typeof value === 'number' ? formatNumber(value) : String(value))
