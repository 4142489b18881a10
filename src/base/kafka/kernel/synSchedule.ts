// When Linux sends the SYNs of a connection attempt that gets no response, and when the attempt times out. Linux
// net/ipv4/tcp_timer.c: tcp_retransmit_timer, tcp_write_timeout. RFC 6298 defines the initial RTO of 1 s.

import { type Ms, ms } from '../../core/time.ts'
import { type TimerExpiry, timersOf } from './timerWheel.ts'
import type { KernelTimers, SynSchedule, SynTimers } from './types.ts'

/**
 * The total time in ms of `retries` retransmissions with exponential backoff, including the wait after the last
 * (tcp_model_timeout).
 */
export function modelTimeout(retries: number, rto: number, rtoMax: number): number {
  let total = 0
  let wait = rto
  for (let n = 0; n <= retries; n++) {
    total += wait
    wait = Math.min(2 * wait, rtoMax)
  }
  return total
}

/**
 * The SYN schedule of a connection attempt, in whole milliseconds from its start.
 * @param startedAt the start of the attempt on the clock that `timers` uses
 */
export function synSchedule(kernel: SynTimers, timers: TimerExpiry, startedAt = 0): SynSchedule {
  const { retries, linear, initialRto, rtoMax, userTimeout } = kernel
  const limit = userTimeout > 0 ? userTimeout : modelTimeout(retries, initialRto, rtoMax)
  const syns = [ms(0)]
  let passed = 0
  let timeout = initialRto
  for (let fired = 0; ; ) {
    const wait = userTimeout > 0 && fired > 0 ? Math.min(timeout, Math.max(userTimeout - passed, 0)) : timeout
    passed = timers(startedAt + passed, wait) - startedAt
    // The attempt fails when the next retransmission would be due, so a full wait follows the last SYN.
    if (fired >= retries + linear || (fired > 0 && passed >= limit)) return { syns, givesUpAfter: roundedMs(passed) }
    syns.push(roundedMs(passed))
    fired += 1
    if (fired > linear) timeout = Math.min(2 * timeout, rtoMax)
  }
}

const roundedMs = (length: number): Ms => ms(Math.round(length))

/** The SYN schedule of a compiled kernel. If only the connect timeout is known, the schedule has a single SYN. */
export function attemptSchedule({ connect, wheel }: KernelTimers, startedAt = 0): SynSchedule {
  if ('givesUpAfter' in connect) return { syns: [ms(0)], givesUpAfter: connect.givesUpAfter }
  return synSchedule(connect, timersOf(wheel), startedAt)
}
