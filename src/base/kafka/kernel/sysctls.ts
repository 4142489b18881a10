// Converts between a kernel as a scenario stores it and a flat list of its sysctls, which are Linux's TCP settings.
//
// A stored kernel leaves out most values that are at their defaults, and nests those for keepalive. For example,
// `{ release: '6.5', synRetries: 6, linearTimeouts: 4 }` is a complete one. The form and the inputs need a number for each
// of the eight sysctls, so they read them with `sysctlsOf`, and write one with `setSysctl`.

import { commonKernelDefaults, type LinuxKernel } from './releases.ts'
import type { Kernel, KernelRelease } from './types.ts'

/** The Linux name of each sysctl. */
export const sysctlNames = {
  synRetries: 'tcp_syn_retries',
  linearTimeouts: 'tcp_syn_linear_timeouts',
  rtoMax: 'tcp_rto_max_ms',
  dataRetries: 'tcp_retries2',
  userTimeout: 'TCP_USER_TIMEOUT',
  keepaliveIdle: 'tcp_keepalive_time',
  keepaliveInterval: 'tcp_keepalive_intvl',
  keepaliveProbes: 'tcp_keepalive_probes',
} as const

export type Sysctl = keyof typeof sysctlNames
export const sysctls = Object.keys(sysctlNames) as readonly Sysctl[]

type SysctlValues = { readonly [sysctl in Sysctl]: number }

/** TCP_USER_TIMEOUT is off at this value. */
const NO_USER_TIMEOUT = 0

/** Returns all sysctls of a kernel, with the defaults filled in. */
export function sysctlsOf(kernel: LinuxKernel): SysctlValues {
  const keepalive = kernel.keepalive ?? commonKernelDefaults.keepalive
  return {
    synRetries: kernel.synRetries,
    linearTimeouts: kernel.linearTimeouts,
    rtoMax: kernel.rtoMax ?? commonKernelDefaults.rtoMax,
    dataRetries: kernel.dataRetries ?? commonKernelDefaults.dataRetries,
    userTimeout: kernel.userTimeout ?? NO_USER_TIMEOUT,
    keepaliveIdle: keepalive.idle,
    keepaliveInterval: keepalive.interval,
    keepaliveProbes: keepalive.probes,
  }
}

/** Sets a sysctl. A kernel without a release has only a connect timeout and no sysctls, so it is returned unchanged. */
export function setSysctl(kernel: Kernel, sysctl: Sysctl, value: number): Kernel {
  if (!('release' in kernel)) return kernel
  return buildKernel(kernel.release, { ...sysctlsOf(kernel), [sysctl]: value }, kernel.wheel)
}

/**
 * Returns the kernel to store. Optional fields at their defaults are left out, so that equal kernels give the same JSON.
 * `wheel` describes how late the kernel's timers fire. Without it, they fire on time.
 */
export function buildKernel(release: KernelRelease, values: SysctlValues, wheel: LinuxKernel['wheel']): LinuxKernel {
  const { synRetries, linearTimeouts, rtoMax, dataRetries, userTimeout } = values
  const keepalive = { idle: values.keepaliveIdle, interval: values.keepaliveInterval, probes: values.keepaliveProbes }

  let kernel: LinuxKernel = { release, synRetries, linearTimeouts }
  if (rtoMax !== commonKernelDefaults.rtoMax) kernel = { ...kernel, rtoMax }
  if (dataRetries !== commonKernelDefaults.dataRetries) kernel = { ...kernel, dataRetries }
  if (userTimeout !== NO_USER_TIMEOUT) kernel = { ...kernel, userTimeout }
  if (!isDefaultKeepalive(keepalive)) kernel = { ...kernel, keepalive }
  if (wheel) kernel = { ...kernel, wheel }
  return kernel
}

function isDefaultKeepalive({ idle, interval, probes }: NonNullable<LinuxKernel['keepalive']>): boolean {
  const defaults = commonKernelDefaults.keepalive
  return idle === defaults.idle && interval === defaults.interval && probes === defaults.probes
}

/** Formats a value in the unit that Linux uses. It takes the keepalive times in seconds, but a scenario has them in ms. */
export function formatSysctl(sysctl: Sysctl, value: number): string {
  const isInSeconds = sysctl === 'keepaliveIdle' || sysctl === 'keepaliveInterval'
  return isInSeconds ? `${value / 1000} s` : String(value)
}
