// Looks up the value of a setting or sysctl in a variant.

import type { SettingWithOrigin } from '../../../results/result.ts'
import { settingValue } from '../../../results/settingValue.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { isSysctl, sysctlInForce } from './sysctlValue.ts'

/** The value and origin of a setting or sysctl in a variant. Undefined if the variant has no such key. */
export const settingInForce = (scenario: Scenario, variant: number, key: string): SettingWithOrigin | undefined =>
  isSysctl(key) ? sysctlInForce(scenario, variant, key) : settingValue(scenario, variant, key)
