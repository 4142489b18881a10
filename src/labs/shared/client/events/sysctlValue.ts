// Looks up the sysctl values and the connection setup timeout rule of a variant.

import type { SettingWithOrigin } from '../../../../analysis/results/result.ts'
import { rules } from '../../../../base/core/trace/rules.ts'
import { keepaliveTimeout } from '../../../../base/kafka/kernel/keepalive.ts'
import { defaultKernelOf, type LinuxKernel } from '../../../../base/kafka/kernel/releases.ts'
import {
  formatSysctl,
  type Sysctl,
  setSysctl,
  sysctlNames,
  sysctls,
  sysctlsOf,
} from '../../../../base/kafka/kernel/sysctls.ts'
import { compileKernel, synScheduleOf } from '../../../../base/kafka/kernel/timers.ts'
import type { Kernel } from '../../../../base/kafka/kernel/types.ts'
import { settingOf } from '../../../../base/kafka/settings/settings.ts'
import { componentOf } from '../../../../base/scenario/labs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../../base/scenario/variantWorld.ts'
import { SETUP_TIMED_OUT, SETUP_TIMED_OUT_LAZY } from '../../../../simulation/client/trace/rules.ts'

/**
 * The rule by which a setup timeout ends an attempt. Undefined if the timeout is never checked: the draft checks it
 * only when it needs metadata.
 */
export function setupTimeoutRule(scenario: Scenario, variant: number): number | undefined {
  const { workload } = scenario.world
  const key = rules[SETUP_TIMED_OUT_LAZY]?.setting ?? ''
  const isDraft = settingOf(variantOf(scenario, variant).kafka, key, componentOf(workload)) !== undefined
  if (!isDraft) return SETUP_TIMED_OUT
  return workload.kind === 'leader' ? undefined : SETUP_TIMED_OUT_LAZY
}

/** Whether a key names a Linux sysctl. */
export const isSysctl = (key: string): boolean => key.startsWith('tcp_')

/** The value and origin of a sysctl in a variant, given its Linux name. */
export function sysctlInForce(scenario: Scenario, variant: number, key: string): SettingWithOrigin | undefined {
  const { kernel } = worldOf(scenario, variant)
  const name = sysctls.find((each) => sysctlNames[each] === key)
  if (!('release' in kernel) || name === undefined) return undefined
  const decides = isOverriddenByUserTimeout(kernel, name) ? 'userTimeout' : name
  const value = sysctlsOf(kernel)[decides]
  const usual = sysctlsOf(defaultKernelOf(kernel.release))[decides]
  const origin = value === usual ? 'the default of Linux' : `changed from ${formatSysctl(decides, usual)}`
  return { key: sysctlNames[decides], value: formatSysctl(decides, value), origin }
}

/**
 * Whether TCP_USER_TIMEOUT overrides a sysctl. If set, it always does for data. For connection attempts and idle
 * connections, it does only if it changes the timeout.
 */
function isOverriddenByUserTimeout(kernel: LinuxKernel, name: Sysctl): boolean {
  const { userTimeout } = sysctlsOf(kernel)
  if (userTimeout === 0) return false
  const without = setSysctl(kernel, 'userTimeout', 0)
  switch (name) {
    case 'synRetries':
      return synScheduleOf(kernel).givesUpAfter < synScheduleOf(without).givesUpAfter
    case 'keepaliveIdle':
      return keepaliveTimeoutOf(kernel) !== keepaliveTimeoutOf(without)
    default:
      return name === 'dataRetries'
  }
}

function keepaliveTimeoutOf(kernel: Kernel): number {
  const { data, keepalive } = compileKernel(kernel)
  return keepaliveTimeout(keepalive, data.userTimeout)
}
