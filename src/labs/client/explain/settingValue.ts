// What a setting or sysctl is in a variant.

import type { SettingWithOrigin } from '../../../results/result.ts'
import { settingValue } from '../../../results/settingValue.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { isSysctl, sysctlInForce } from './sysctlValue.ts'

/** A setting or sysctl of a variant, with its value and where that comes from; undefined where the variant has none of that name. */
export const settingInForce = (scenario: Scenario, variant: number, key: string): SettingWithOrigin | undefined =>
  isSysctl(key) ? sysctlInForce(scenario, variant, key) : settingValue(scenario, variant, key)
