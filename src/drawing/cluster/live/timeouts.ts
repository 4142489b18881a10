// While the user watches a system run, the page announces the next timeout, and the button Skip jumps to it. This file
// chooses that timeout. Times are in ms.
//
// The whole run is already computed, but the page must not give its future away. So it announces only the deadlines of the
// timers that the variants are waiting for. Skip goes to the first of those.
//
// But a client that cannot reach its broker times out again and again. After 2 expiries, the page says so and announces
// nothing. Skip then goes to the next timer that expires for the first time since a fault or a repair. For example, with
// Kafka 4.4 it stops at the request, setup and delivery timeouts. The next stop is 13 minutes later, when the kernel gives up
// in the variant with Kafka 0.8.2.
//
// A timer's "deadline" is when its time is up. Its "expiry" is when its process notices that, which can be later.

import type { Expiry, Milestones } from '../../../analysis/results/story/milestones.ts'
import { MINUTE_MS } from '../../../base/core/time.ts'
import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { RunningTimer } from '../card.ts'
import type { Activity, PresentWait } from '../cluster.ts'
import type { TimerInRun } from '../periods.ts'

export type RunningVariant = {
  /** What the system does for its users, such as writes and reads. Each can have to wait. */
  readonly activities: readonly Activity[]
  /** The notable events of the run, such as faults, repairs and expired timeouts. */
  readonly milestones: Milestones
}

/** An instant at which Skip can stop. */
export type Stop = {
  /** The position of its variant among the given ones. */
  readonly index: number
  readonly at: number
  /** The event of the expiry, or `NO_EVENT`. */
  readonly event: EventIndex
}

const MAX_ANNOUNCED_EXPIRIES = 2
/** A process notices an expiry at its next poll. Skip includes a delay up to this, so that the expiry shows. */
const MAX_NOTICE_DELAY_MS = 1000
/** After an expiry, a client backs off for up to 1.2 s by default. Only then does its next timeout start. */
const RECENT_EXPIRY_MS = 1500

/**
 * Returns where Skip goes from the instant `after`, or undefined if nothing follows. An announced deadline can be after
 * the end of the run.
 */
export function nextStop(variants: readonly RunningVariant[], after: number): Stop | undefined {
  const announcedStops = listStopsOfTimers(listAnnouncedTimeouts(variants, after), variants, after)
  const firstAnnounced = findFirstStop(announcedStops, after)
  if (firstAnnounced) return firstAnnounced

  // Nothing is announced. `newExpiries` has the first expiry of each timer after each fault or repair.
  const expiryStops = variants.flatMap(({ milestones }, index) =>
    milestones.newExpiries().map(({ at, event }) => ({ index, at, event })),
  )
  // After a repair, the kernel's next retransmission ends the wait, although no timeout expires.
  const retransmissionTimers = variants.map((variant) => findAwaitedRetransmission(variant, after))
  const retransmissionStops = listStopsOfTimers(retransmissionTimers, variants, after)
  return findFirstStop([...expiryStops, ...retransmissionStops], after)
}

function findFirstStop(stops: readonly Stop[], after: number): Stop | undefined {
  const laterStops = stops.filter((stop) => stop.at > after)
  return laterStops.sort((a, b) => a.at - b.at).at(0)
}

/** Returns the timer that a variant waits for, if it is the kernel's interval until it sends a packet again. */
function findAwaitedRetransmission(variant: RunningVariant, at: number): RunningTimer | undefined {
  const timer = findWait(variant, at)?.timer
  return timer?.owner === 'kernel' && timer.isInterval ? timer : undefined
}

/** Returns a stop at the end of each timer. `timers` has one entry for each variant. */
function listStopsOfTimers(
  timers: readonly (RunningTimer | undefined)[],
  variants: readonly RunningVariant[],
  after: number,
): Stop[] {
  const stops: Stop[] = []
  for (const [index, timer] of timers.entries()) {
    if (timer) stops.push({ index, ...findEndOfTimer(timer, variants[index].milestones, after) })
  }
  return stops
}

/**
 * Returns where Skip stops for a timer. That is its expiry, if the process notices that soon after the deadline. Otherwise it
 * is the deadline. If that is not later than `after`, the stop is a second after the deadline, so that Skip can still move
 * on.
 */
function findEndOfTimer(timer: RunningTimer, { expiries }: Milestones, after: number): Omit<Stop, 'index'> {
  const { id, node, deadline } = timer
  // `timed` has the timer and the period that have expired.
  const expiry = expiries.find(({ timed }) => {
    const { period } = timed
    return period.timer === id && period.node === node && period.deadline === deadline
  })
  if (expiry && expiry.at - deadline <= MAX_NOTICE_DELAY_MS) return { at: expiry.at, event: expiry.event }
  return { at: deadline > after ? deadline : deadline + MAX_NOTICE_DELAY_MS, event: NO_EVENT }
}

/** Returns the timeout that the page announces for each variant, or an empty list. It announces them only while two variants wait. */
export function listAnnouncedTimeouts(variants: readonly RunningVariant[], at: number): (RunningTimer | undefined)[] {
  const waits = variants.map((variant) => findWait(variant, at))
  const waitingCount = waits.filter((wait) => wait !== undefined).length
  if (waitingCount < 2) return []
  if (variants.some((variant) => keepsExpiring(variant, at))) return []

  const timers = waits.map((wait) => wait?.timer)
  // A variant in a short backoff is about to start a timeout, which can come before that of the other.
  if (timers.some((timer) => timer?.isInterval)) return []
  // Right after an expiry, the page reports that expiry instead.
  if (variants.some((variant) => findRecentExpiry(variant, at))) return []
  // Nobody knows when a timer that is overdue will be checked.
  if (timers.some((timer) => timer && timer.deadline + MAX_NOTICE_DELAY_MS <= at)) return []
  return timers
}

/** Returns whether the timer that a variant waits for has expired repeatedly since the last fault or repair. */
export function keepsExpiring(variant: RunningVariant, at: number): boolean {
  const { milestones } = variant
  const timerId = findWait(variant, at)?.timer?.id
  const lastChangeAt = milestones.lastChangeAt(at)
  const pastExpiries = milestones.expiries.filter(
    (expiry) => expiry.timed.timer.id === timerId && lastChangeAt <= expiry.at && expiry.at <= at,
  )
  return pastExpiries.length >= MAX_ANNOUNCED_EXPIRIES
}

/** Returns the timeout that has just expired in a variant, if there is one. */
export function findRecentExpiry({ milestones }: RunningVariant, at: number): Expiry | undefined {
  return milestones.expiries.findLast((expiry) => expiry.at <= at && at < expiry.at + RECENT_EXPIRY_MS)
}

/** Returns the wait of the first activity that waits. */
function findWait({ activities }: RunningVariant, at: number): PresentWait | undefined {
  return activities.map((activity) => activity.stateAt(at).wait).find((wait) => wait !== undefined)
}

/** Returns the length of a run that goes on for at least a minute after an instant, in whole minutes. */
export const lengthBeyond = (at: number): number => MINUTE_MS * (Math.ceil(at / MINUTE_MS) + 1)

/**
 * Returns the length that a run needs for the stops after its last fault or repair. Each timeout that runs at its end
 * gets time to expire once, and a minute more, because it can start after the fault. Returns 0 if there is no such timeout.
 */
export function lengthForTimeouts({ faults, expiries }: Milestones, timers: readonly TimerInRun[]): number {
  const lastChangeAt = faults.at(-1)?.at
  if (lastChangeAt === undefined) return 0

  let neededMs = 0
  for (const timer of timers) {
    if (timer.isInterval) continue
    const hasExpiredSince = expiries.some((expiry) => expiry.at >= lastChangeAt && expiry.timed.timer.id === timer.id)
    if (hasExpiredSince) continue
    for (const { end, armedAt, deadline } of timer.periods) {
      // The end `running` means that the period still runs when the run ends.
      const willExpire = end === 'running' && Number.isFinite(deadline)
      if (willExpire) neededMs = Math.max(neededMs, lengthBeyond(lastChangeAt + deadline - armedAt))
    }
  }
  return neededMs
}
