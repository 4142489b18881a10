// Reads and sets individual sysctls, and fills in their defaults.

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

/** All sysctls of a kernel, with defaults filled in. */
export function sysctlsOf(kernel: LinuxKernel): SysctlValues {
  const { synRetries, linearTimeouts, rtoMax, dataRetries, userTimeout, keepalive } = kernel
  const { idle, interval, probes } = keepalive ?? commonKernelDefaults.keepalive
  return {
    synRetries,
    linearTimeouts,
    rtoMax: rtoMax ?? commonKernelDefaults.rtoMax,
    dataRetries: dataRetries ?? commonKernelDefaults.dataRetries,
    userTimeout: userTimeout ?? 0,
    keepaliveIdle: idle,
    keepaliveInterval: interval,
    keepaliveProbes: probes,
  }
}

/**
 * Builds a kernel from sysctl values. Optional fields at their defaults are omitted, so that equal kernels serialize
 * identically.
 */
export function kernelWith(release: KernelRelease, numbers: SysctlValues, wheel: LinuxKernel['wheel']): LinuxKernel {
  const { synRetries, linearTimeouts, rtoMax, dataRetries, userTimeout } = numbers
  const keepalive = {
    idle: numbers.keepaliveIdle,
    interval: numbers.keepaliveInterval,
    probes: numbers.keepaliveProbes,
  }
  const usual = commonKernelDefaults.keepalive
  const hasDefaultKeepalive =
    keepalive.idle === usual.idle && keepalive.interval === usual.interval && keepalive.probes === usual.probes
  return {
    release,
    synRetries,
    linearTimeouts,
    ...(rtoMax !== commonKernelDefaults.rtoMax && { rtoMax }),
    ...(dataRetries !== commonKernelDefaults.dataRetries && { dataRetries }),
    ...(userTimeout !== 0 && { userTimeout }),
    ...(!hasDefaultKeepalive && { keepalive }),
    ...(wheel && { wheel }),
  }
}

/** Sets a sysctl. A kernel that is defined only by its connect timeout is returned unchanged. */
export const setSysctl = (kernel: Kernel, sysctl: Sysctl, value: number): Kernel =>
  'release' in kernel ? kernelWith(kernel.release, { ...sysctlsOf(kernel), [sysctl]: value }, kernel.wheel) : kernel

/** Linux takes the keepalive times in seconds. A scenario has them in ms. */
export const formatSysctl = (sysctl: Sysctl, value: number): string =>
  sysctl === 'keepaliveIdle' || sysctl === 'keepaliveInterval' ? `${value / 1000} s` : String(value)
