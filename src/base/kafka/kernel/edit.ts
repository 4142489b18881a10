// Edits of the kernel configuration, including which sysctls carry over to another release.

import { defaultKernelOf, kernelDefaults, type LinuxKernel } from './releases.ts'
import { formatSysctl, kernelWith, type Sysctl, sysctlNames, sysctls, sysctlsOf } from './sysctls.ts'
import { synScheduleOf } from './timers.ts'
import type { Kernel, KernelRelease } from './types.ts'

/** Whether a release has a sysctl. tcp_syn_linear_timeouts exists since 6.5, tcp_rto_max_ms since 6.15. */
export function hasSysctl(release: KernelRelease, sysctl: Sysctl): boolean {
  const { hasLinear, hasRtoMax } = kernelDefaults(release)
  return sysctl === 'linearTimeouts' ? hasLinear : sysctl === 'rtoMax' ? hasRtoMax : true
}

/** Sets the timer wheel. With undefined, timers fire on time. */
export const setWheel = (kernel: Kernel, wheel: LinuxKernel['wheel']): Kernel =>
  'release' in kernel ? kernelWith(kernel.release, sysctlsOf(kernel), wheel) : kernel

/** The sysctls that differ from another kernel or, if none is given, from the release's defaults. */
export function changedSysctls(kernel: LinuxKernel, from: LinuxKernel = defaultKernelOf(kernel.release)): Sysctl[] {
  const [numbers, others] = [sysctlsOf(kernel), sysctlsOf(from)]
  return sysctls.filter((sysctl) => numbers[sysctl] !== others[sysctl])
}

/** Changes the release. Keeps the non-default sysctls that the new release supports. */
export function withKernelRelease(kernel: Kernel, release: KernelRelease): LinuxKernel {
  if (!('release' in kernel)) return defaultKernelOf(release)
  const numbers = sysctlsOf(kernel)
  const kept = changedSysctls(kernel).filter((sysctl) => hasSysctl(release, sysctl))
  const set = Object.fromEntries(kept.map((sysctl) => [sysctl, numbers[sysctl]]))
  return kernelWith(release, { ...sysctlsOf(defaultKernelOf(release)), ...set }, kernel.wheel)
}

/** Converts a kernel to one that is defined only by its connect timeout. An infinite timeout becomes 127 s. */
export function toFixedTimeoutKernel(kernel: Kernel): Kernel {
  const { givesUpAfter } = synScheduleOf(kernel)
  return { giveUpAfter: Number.isFinite(givesUpAfter) ? givesUpAfter : 127_000 }
}

/** The non-default values of `before` that `after` does not support, such as `tcp_rto_max_ms=4000`. */
export function lostSysctls(before: Kernel, after: Kernel): string[] {
  if (!('release' in before)) return []
  const numbers = sysctlsOf(before)
  const lost = changedSysctls(before).filter((sysctl) => !('release' in after) || !hasSysctl(after.release, sysctl))
  const texts = lost.map((sysctl) => `${sysctlNames[sysctl]}=${formatSysctl(sysctl, numbers[sysctl])}`)
  return before.wheel && !('release' in after) ? [...texts, `HZ=${before.wheel.hz}`] : texts
}
