// When Linux retransmits unacknowledged data, and when it times out the connection. Linux net/ipv4/tcp_timer.c:
// tcp_write_timeout, retransmits_timed_out; tcp_output.c: tcp_send_loss_probe; tcp_input.c: tcp_rtt_estimator.

import { type Ms, ms, NEVER } from '../../core/time.ts'
import { modelTimeout } from './synSchedule.ts'
import { type TimerExpiry, timersOf, USUAL_JIFFY_MS, usualDelayOf, type Wheel } from './timerWheel.ts'
import type { DataTimers, KernelTimers } from './types.ts'

/** TCP_RTO_MIN: the minimum retransmission timeout for data, in ms. */
const RTO_MIN = 200

/**
 * Returns the retransmission timeout of a connection with a constant round trip, in ms. It is the round trip plus a margin
 * (__tcp_set_rto), rounded up to whole jiffies. `samples` counts the round trips that the kernel has measured since the
 * handshake. By default, the connection has long been in use.
 *
 * With a round trip of 300 ms, a new connection has 900 ms. After 5 requests it has 650 ms, and in the end 500 ms.
 */
export function retransmissionTimeout(roundTrip: number, wheel?: Wheel, samples = Infinity): number {
  const timeout = roundTrip + findMarginMs(roundTrip, samples)
  return wheel === undefined ? timeout : (Math.ceil((timeout * wheel.hz) / 1000) * 1000) / wheel.hz
}

/**
 * Returns rttvar_us of tcp_rtt_estimator, in ms. It starts at two round trips, as the deviation (mdev_us) does. Each sample
 * takes a quarter off the deviation. From the second sample on, the margin moves a quarter of the way to the deviation, or
 * to TCP_RTO_MIN if that is larger.
 */
function findMarginMs(roundTrip: number, samples: number): number {
  let marginMs = Math.max(RTO_MIN, 2 * roundTrip)
  let deviationMs = 0.75 * 2 * roundTrip
  for (let sample = 2; sample <= samples && Math.round(marginMs) > RTO_MIN; sample++) {
    deviationMs *= 0.75
    marginMs -= (marginMs - Math.max(RTO_MIN, deviationMs)) / 4
  }
  return Math.round(marginMs)
}

/** The retransmission timer of unacknowledged data. `at` and `first` are instants in ms, not rounded. */
export type DataTimer = {
  /** When it fires next. */
  at: number
  rto: number
  /** How many times it has fired. */
  fired: number
  /** When the first retransmission after the loss probe was sent. The connection timeout counts from then. */
  first: number
  /** By how many ms real timers would have fallen behind since `first`. It stays 0 with the timer wheel, which delays them. */
  omittedDelay: number
  /** The share by which a real kernel's first timeout is longer, because it has whole jiffies. Doubling keeps that share. */
  readonly roundingShare: number
}

/** Starts the retransmission timer for data sent at `sentAt`. */
export function dataTimer(sentAt: number, timeout: number, { rtoMax }: DataTimers, timers: TimerExpiry): DataTimer {
  const rto = Math.min(timeout, rtoMax)
  const roundingShare = (Math.ceil(rto / USUAL_JIFFY_MS) * USUAL_JIFFY_MS) / rto - 1
  return { at: timers(sentAt, rto), rto, fired: 0, first: Number.POSITIVE_INFINITY, omittedDelay: 0, roundingShare }
}

/**
 * Whether the kernel times out the connection the next time the timer fires.
 *
 * Linux does not count retransmissions. tcp_model_timeout turns tcp_retries2 into a time, such as 12.6 s for 5. When the
 * timer fires, retransmits_timed_out compares that with the time since retrans_stamp (`>=`). tcp_retransmit_skb sets the
 * stamp, and the loss probe bypasses that function.
 */
export const timesOutNext = ({ at, first }: DataTimer, kernel: DataTimers): boolean =>
  at > first && at - first >= limitOf(kernel)

const limitOf = ({ retries, rtoMax, userTimeout }: DataTimers): number =>
  userTimeout > 0 ? userTimeout : modelTimeout(retries, RTO_MIN, rtoMax)

/**
 * Fires the timer for a retransmission and restarts it. The first one is a loss probe, which does not double the
 * timeout.
 * @param errorAt when the kernel learns that this retransmission is undeliverable, if ever. An error before the timer
 * fires again reverts the doubling (tcp_ld_RTO_revert).
 */
export function fireDataTimer(timer: DataTimer, kernel: DataTimers, timers: TimerExpiry, errorAt?: number): void {
  const { rtoMax, userTimeout } = kernel
  const { at } = timer
  timer.fired += 1
  if (timer.fired === 2) timer.first = at
  const wait = timer.fired < 2 ? timer.rto : backOffRto(timer, rtoMax, errorAt)
  const left = userTimeout > 0 ? timer.first + userTimeout - at : wait
  timer.at = timers(at, Math.min(wait, left))
  const isExact = timer.at <= at + wait
  if (isExact && userTimeout === 0 && timer.fired >= 2) reachLimitIfLate(timer, kernel, wait)
}

/**
 * Lets an exact timer fire at the limit of tcp_retries2, if a real one would be late enough to pass that limit.
 *
 * Missing the limit by a few ms costs a whole further interval, which can double the result. With tcp_retries2=5 and a
 * first timeout of 202 ms, exact timers have used 12.524 s of the 12.6 s at 13 s, and would go on until 26 s. No kernel
 * has such timers. Whole jiffies add 124 ms, and the timer wheel 304 ms on average, so Linux gives up at 13 s. Only this
 * last timer moves, and by less than its own interval, so that all retransmissions keep their nominal times.
 */
function reachLimitIfLate(timer: DataTimer, kernel: DataTimers, wait: number): void {
  const rounding = wait < kernel.rtoMax ? wait * timer.roundingShare : 0
  timer.omittedDelay += rounding + usualDelayOf(wait)
  const missing = timer.first + limitOf(kernel) - timer.at
  if (missing > 0 && missing <= timer.omittedDelay && missing < wait) timer.at += missing
}

/** Doubles the timeout unless an error reverts that. Returns the time until the timer fires again. */
function backOffRto(timer: DataTimer, rtoMax: number, errorAt: number | undefined): number {
  const doubled = Math.min(2 * timer.rto, rtoMax)
  if (errorAt !== undefined && errorAt < timer.at + doubled) return Math.max(timer.rto, errorAt - timer.at)
  timer.rto = doubled
  return doubled
}

/** The retransmission times and the connection timeout, relative to the write. `rto` is the initial timeout in ms. */
export function dataSchedule(
  kernel: DataTimers,
  rto: number,
  timers: TimerExpiry = timersOf(undefined),
): { readonly sends: readonly Ms[]; readonly givesUpAfter: Ms } {
  const timer = dataTimer(0, rto, kernel, timers)
  const sends: Ms[] = []
  for (; !timesOutNext(timer, kernel); fireDataTimer(timer, kernel, timers)) sends.push(ms(Math.round(timer.at)))
  return { sends, givesUpAfter: ms(Math.round(timer.at)) }
}

/**
 * Returns the instant of the first retransmission that gets through, for data that was sent at `sentAt` and lost. Returns
 * NEVER if the kernel gives up first. `roundTrip` is that of the connection, which has long been in use. All times are in ms.
 */
export function findRetransmission(
  { data, wheel }: KernelTimers,
  sentAt: number,
  roundTrip: number,
  getsThrough: (at: number) => boolean,
): number {
  const timers = timersOf(wheel)
  const timer = dataTimer(sentAt, retransmissionTimeout(roundTrip, wheel), data, timers)
  for (; !timesOutNext(timer, data); fireDataTimer(timer, data, timers)) {
    const at = Math.round(timer.at)
    if (getsThrough(at)) return at
  }
  return NEVER
}
