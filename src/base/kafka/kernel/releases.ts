// The TCP sysctls that affect connection attempts, and their defaults, by Linux release.
// Sources: ip-sysctl in the kernel documentation; RFC 6298 (initial RTO 1 s, 3 s before Linux 3.1); our own
// measurements on 6.18; tcp(7) (tcp_syn_retries=5 before Linux 3.7).

import { compareVersions } from '../versions.ts'
import type { Kernel, KernelRelease } from './types.ts'

/** The defaults of a release that changed something. Durations are in ms. */
export type KernelDefaults = {
  readonly id: KernelRelease
  /** The name shown in lists. */
  readonly label: string
  /** The initial retransmission timeout. It has no sysctl. */
  readonly initialRto: number
  /** The default of tcp_syn_retries. */
  readonly synRetries: number
  /** The default of tcp_syn_linear_timeouts. Fixed at 0 before 6.5. */
  readonly linearTimeouts: number
  readonly hasLinear: boolean
  /** tcp_rto_max_ms can be set. */
  readonly hasRtoMax: boolean
}

const rows: { readonly [since: KernelRelease]: Omit<KernelDefaults, 'id'> } = {
  '3.0': {
    label: 'Linux before 3.1',
    initialRto: 3000,
    synRetries: 5,
    linearTimeouts: 0,
    hasLinear: false,
    hasRtoMax: false,
  },
  '3.1': {
    label: 'Linux 3.1 to 3.6',
    initialRto: 1000,
    synRetries: 5,
    linearTimeouts: 0,
    hasLinear: false,
    hasRtoMax: false,
  },
  '3.7': {
    label: 'Linux 3.7 to 6.4',
    initialRto: 1000,
    synRetries: 6,
    linearTimeouts: 0,
    hasLinear: false,
    hasRtoMax: false,
  },
  '6.5': {
    label: 'Linux 6.5 to 6.14',
    initialRto: 1000,
    synRetries: 6,
    linearTimeouts: 4,
    hasLinear: true,
    hasRtoMax: false,
  },
  '6.15': {
    label: 'Linux 6.15 and later',
    initialRto: 1000,
    synRetries: 6,
    linearTimeouts: 4,
    hasLinear: true,
    hasRtoMax: true,
  },
}

/** The defaults of all releases, oldest first. */
export const kernels: readonly KernelDefaults[] = Object.entries(rows).map(([id, row]) => ({ id, ...row }))

/** The defaults of the range that a version is in. */
export const kernelDefaults = (release: KernelRelease): KernelDefaults =>
  kernels.findLast(({ id }) => compareVersions(id, release) <= 0) ?? kernels[0]

/** `Linux 3.7 to 6.4` for the id of a range, and `Linux 5.15` for any other version. */
export const kernelName = (release: KernelRelease): string => rows[release]?.label ?? `Linux ${release}`

/** The first and last minor version, by major version. */
const minors: { readonly [major: string]: readonly [number, number] } = {
  2: [6, 6],
  3: [0, 19],
  4: [0, 20],
  5: [0, 19],
  6: [0, 19],
  7: [0, 99],
}

/** The version in a text such as `Linux 5.15` or `4.18.0-553.el8`. Undefined if there is no such version since 2.6. */
export function kernelVersionIn(text: string): KernelRelease | undefined {
  const [, version, major, minor] =
    /^(?:linux[ -]?)?v?((\d)\.(\d\d?)(?:\.\d{1,3}){0,2})(?:[-+_]\S*|\.[a-z]\S*)?$/i.exec(text) ?? []
  const range = minors[major]
  return range && Number(minor) >= range[0] && Number(minor) <= range[1] ? version : undefined
}

/** Defaults shared by all releases: tcp_rto_max_ms, tcp_retries2, and tcp_keepalive_time, _intvl and _probes. */
export const commonKernelDefaults = {
  rtoMax: 120_000,
  dataRetries: 15,
  keepalive: { idle: 7_200_000, interval: 75_000, probes: 9 },
} as const

/** A kernel of a Linux release, with its sysctls. */
export type LinuxKernel = Extract<Kernel, { readonly release: KernelRelease }>

/** A kernel with the release's default sysctls. */
export function defaultKernelOf(release: KernelRelease): LinuxKernel {
  const { synRetries, linearTimeouts } = kernelDefaults(release)
  return { release, synRetries, linearTimeouts }
}
