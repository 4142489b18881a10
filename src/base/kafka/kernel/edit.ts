// Edits the kernel of a scenario, and decides which of the user's sysctls carry over to another release.
//
// A kernel has one of two forms. A `LinuxKernel` has a `release` and its sysctls, which are TCP settings such as
// tcp_syn_retries. The other form has only `giveUpAfter`, the ms after which an attempt to connect fails. For example, a
// user has set tcp_syn_retries=3 and tcp_rto_max_ms=4000 on Linux 6.15, and chooses 6.5. The first value stays. The second
// is lost, because 6.5 has no such sysctl.

import { defaultKernelOf, kernelDefaults, type LinuxKernel } from './releases.ts'
import { buildKernel, formatSysctl, type Sysctl, sysctlNames, sysctls, sysctlsOf } from './sysctls.ts'
import { synScheduleOf } from './timers.ts'
import type { Kernel, KernelRelease } from './types.ts'

/** The timeout that replaces an infinite one in a kernel that has only `giveUpAfter`. */
const FALLBACK_CONNECT_TIMEOUT_MS = 127_000

const isLinux = (kernel: Kernel): kernel is LinuxKernel => 'release' in kernel

/** Changes the release. Keeps the sysctls that the user has changed, if the new release has them. */
export function withKernelRelease(kernel: Kernel, release: KernelRelease): LinuxKernel {
  if (!isLinux(kernel)) return defaultKernelOf(release)
  const oldValues = sysctlsOf(kernel)
  const newValues = { ...sysctlsOf(defaultKernelOf(release)) }
  for (const sysctl of changedSysctls(kernel)) {
    if (hasSysctl(release, sysctl)) newValues[sysctl] = oldValues[sysctl]
  }
  return buildKernel(release, newValues, kernel.wheel)
}

/** Returns whether a release has a sysctl. tcp_syn_linear_timeouts exists since 6.5, and tcp_rto_max_ms since 6.15. */
export function hasSysctl(release: KernelRelease, sysctl: Sysctl): boolean {
  const { hasLinear, hasRtoMax } = kernelDefaults(release)
  if (sysctl === 'linearTimeouts') return hasLinear
  if (sysctl === 'rtoMax') return hasRtoMax
  return true
}

/** Returns the sysctls that differ from another kernel or, if none is given, from the release's defaults. */
export function changedSysctls(kernel: LinuxKernel, other: LinuxKernel = defaultKernelOf(kernel.release)): Sysctl[] {
  const values = sysctlsOf(kernel)
  const otherValues = sysctlsOf(other)
  return sysctls.filter((sysctl) => values[sysctl] !== otherValues[sysctl])
}

/** Sets the timer wheel, which makes the kernel's timers fire a little late. With undefined, they fire on time. */
export function setWheel(kernel: Kernel, wheel: LinuxKernel['wheel']): Kernel {
  if (!isLinux(kernel)) return kernel
  return buildKernel(kernel.release, sysctlsOf(kernel), wheel)
}

/** Converts a kernel to the form that has only its connect timeout. */
export function toFixedTimeoutKernel(kernel: Kernel): Kernel {
  const { givesUpAfter } = synScheduleOf(kernel)
  return { giveUpAfter: Number.isFinite(givesUpAfter) ? givesUpAfter : FALLBACK_CONNECT_TIMEOUT_MS }
}

/** Returns the user's values in `before` that `after` does not support, such as `tcp_rto_max_ms=4000`. */
export function lostSysctls(before: Kernel, after: Kernel): string[] {
  if (!isLinux(before)) return []
  const values = sysctlsOf(before)
  const lost: string[] = []
  for (const sysctl of changedSysctls(before)) {
    const isKept = isLinux(after) && hasSysctl(after.release, sysctl)
    if (!isKept) lost.push(`${sysctlNames[sysctl]}=${formatSysctl(sysctl, values[sysctl])}`)
  }
  if (before.wheel && !isLinux(after)) lost.push(`HZ=${before.wheel.hz}`)
  return lost
}
