// What a setting is in a variant, and where its value comes from.

import { formatNumber } from '../core/text/number.ts'
import { formerNames } from '../kafka/settings/settings.ts'
import type { Value } from '../kafka/settings/types.ts'
import { effectiveValueOf } from '../kafka/settings/validation.ts'
import { componentOf } from '../labs/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { SettingWithOrigin } from './result.ts'

/** A setting of a variant with its value and where that comes from; undefined where the variant has none of that name. */
export function settingValue(scenario: Scenario, variant: number, key: string): SettingWithOrigin | undefined {
  const asked = scenario.variants[variant]
  const component = componentOf(scenario.world.workload)
  const find = (name: string | undefined) => (name && asked ? effectiveValueOf(asked, name, component) : undefined)
  const found = find(key) ?? find(formerNames[key])
  return found && { key: found.key, value: formatSettingValue(found.value), origin: found.origin }
}

/** A setting's value in a sentence. */
const formatSettingValue = (value: Value): string => (typeof value === 'number' ? formatNumber(value) : String(value))
