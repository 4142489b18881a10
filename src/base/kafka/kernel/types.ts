// The kernel that a client runs on: its release and the sysctls that affect connections.

import type { Ms } from '../../core/time.ts'
import type { Wheel } from './timerWheel.ts'

/**
 * The client's kernel, in one of two forms. With `release`, it is a Linux release and its sysctls, and omitted sysctls
 * have their defaults (releases.ts). With `giveUpAfter`, only the connect timeout is known, and null means no timeout.
 */
export type Kernel =
  | {
      readonly release: KernelRelease
      /** tcp_syn_retries. */
      readonly synRetries: number
      /** tcp_syn_linear_timeouts, 0 before 6.5. */
      readonly linearTimeouts: number
      /** tcp_rto_max_ms, since 6.15. */
      readonly rtoMax?: number
      /** tcp_retries2: retransmissions on an established connection. */
      readonly dataRetries?: number
      /** The socket's TCP_USER_TIMEOUT in ms. Absent or 0 disables it. Kafka clients do not set it. */
      readonly userTimeout?: number
      /** tcp_keepalive_time, _intvl (both here in ms) and _probes. */
      readonly keepalive?: Keepalive
      /** The timer wheel: its HZ and the jiffy count at time 0. If absent, timers fire on time. */
      readonly wheel?: { readonly hz: WheelHz; readonly phase: number }
    }
  | { readonly giveUpAfter: number | null }

export type Keepalive = { readonly idle: number; readonly interval: number; readonly probes: number }

/** A Linux version without the suffix of a distribution, such as `5.15` or `4.18.0`. */
export type KernelRelease = string

export const wheelHz = [100, 250, 300, 1000] as const
export type WheelHz = (typeof wheelHz)[number]

/** The kernel of a new scenario: Linux 6.5 with its defaults. */
export const defaultKernel = { release: '6.5', synRetries: 6, linearTimeouts: 4 } as const satisfies Kernel

/** The client's kernel with all defaults filled in. Durations are in ms. */
export type KernelTimers = {
  /** What limits a connection attempt that gets no response: the SYN timers or a fixed timeout. */
  readonly connect: SynTimers | { readonly givesUpAfter: Ms }
  readonly data: DataTimers
  readonly keepalive: Keepalive
  /** If undefined, timers fire on time. */
  readonly wheel: Wheel | undefined
}

/** tcp_syn_retries, tcp_syn_linear_timeouts, the first RTO, tcp_rto_max_ms, TCP_USER_TIMEOUT (0: none). */
export type SynTimers = {
  readonly retries: number
  readonly linear: number
  readonly initialRto: number
  readonly rtoMax: number
  readonly userTimeout: number
}

/** tcp_retries2, tcp_rto_max_ms, TCP_USER_TIMEOUT (0: none). */
export type DataTimers = { readonly retries: number; readonly rtoMax: number; readonly userTimeout: number }

/** When the kernel sends SYNs and when it times out, relative to the start of the attempt. */
export type SynSchedule = { readonly syns: readonly Ms[]; readonly givesUpAfter: Ms }
