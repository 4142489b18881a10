// The next timeout of a running system: the one that the page announces, and where Skip stops. Times are in ms.
//
// The page knows no future, so it announces the deadlines of the timers that the variants wait for. Skip goes to the
// first of those. But a client that cannot reach its broker times out again and again. After 2 expiries, the page says
// so and announces nothing. Skip then goes to the next timer that expires for the first time since a fault or a repair.
// With Kafka 4.4, it stops at the request, setup and delivery timeouts. The next stop is the kernel
// of Kafka 0.8.2, 13 minutes later.

import type { Expiry, Milestones } from '../../../analysis/results/story/milestones.ts'
import type { RunningTimer } from '../card.ts'
import type { Activity, PresentWait } from '../cluster.ts'
import type { TimerInRun } from '../periods.ts'

export type RunningVariant = { readonly activities: readonly Activity[]; readonly milestones: Milestones }

/** `index` is the place of its variant among the given ones. `row` is the event of the expiry, or -1. */
export type Stop = { readonly index: number; readonly at: number; readonly row: number }

const MAX_ANNOUNCED_EXPIRIES = 2
/** A process notices an expiry at its next poll. Skip includes a delay up to this, so that the expiry shows. */
const MAX_DELAY = 1000
/** After an expiry, a client backs off for up to 1.2 s by default. Only then does its next timeout start. */
const RECENT = 1500

const waitAt = ({ activities }: RunningVariant, at: number): PresentWait | undefined =>
  activities.map((activity) => activity.stateAt(at).wait).find(Boolean)

/** Whether the timer that a variant waits for has expired repeatedly since the last fault or repair. */
export function keepsExpiring(variant: RunningVariant, at: number): boolean {
  const { milestones } = variant
  const [id, since] = [waitAt(variant, at)?.timer?.id, milestones.lastChangeAt(at)]
  const past = milestones.expiries.filter((each) => since <= each.at && each.at <= at && each.timed.timer.id === id)
  return past.length >= MAX_ANNOUNCED_EXPIRIES
}

/** The timeout that has just expired in a variant. */
export const recentExpiryOf = ({ milestones }: RunningVariant, at: number): Expiry | undefined =>
  milestones.expiries.findLast((each) => each.at <= at && at < each.at + RECENT)

/** For each variant, the timeout that the page announces, if any. It does so while 2 variants wait. */
export function announcedAt(variants: readonly RunningVariant[], at: number): (RunningTimer | undefined)[] {
  const waits = variants.map((variant) => waitAt(variant, at))
  if (waits.filter(Boolean).length < 2 || variants.some((variant) => keepsExpiring(variant, at))) return []
  // A variant in a short backoff is about to start a timeout, which can come before that of the other.
  // Nobody knows when a timer that is overdue will be checked.
  if (
    waits.some((wait) => wait?.timer && (wait.timer.isInterval || wait.timer.deadline + MAX_DELAY <= at)) ||
    variants.some((variant) => recentExpiryOf(variant, at))
  )
    return []
  return waits.map((wait) => wait?.timer)
}

/** Where Skip goes from an instant. An awaited deadline can be after the end of the run. Undefined if nothing follows. */
export function nextStop(variants: readonly RunningVariant[], after: number): Stop | undefined {
  const stopsOf = (timers: readonly (RunningTimer | undefined)[]): Stop[] =>
    timers.flatMap((timer, index) => (timer ? { index, ...endOf(timer, variants[index].milestones, after) } : []))
  const firstOf = (stops: readonly Stop[]): Stop | undefined =>
    stops.filter(({ at }) => at > after).sort((a, b) => a.at - b.at)[0]
  // After a repair, the kernel's next retransmission ends the wait, although no timeout expires.
  const retransmissions = variants
    .map((variant) => waitAt(variant, after)?.timer)
    .map((timer) => (timer?.owner === 'kernel' && timer.isInterval ? timer : undefined))
  const expiries = variants.flatMap(({ milestones }, index) =>
    milestones.newExpiries().map(({ at, row }) => ({ index, at, row })),
  )
  return firstOf(stopsOf(announcedAt(variants, after))) ?? firstOf([...expiries, ...stopsOf(retransmissions)])
}

function endOf({ id, node, deadline }: RunningTimer, { expiries }: Milestones, after: number): Omit<Stop, 'index'> {
  const expiry = expiries.find(
    ({ timed: { period } }) => period.timer === id && period.node === node && period.deadline === deadline,
  )
  return expiry && expiry.at - deadline <= MAX_DELAY
    ? { at: expiry.at, row: expiry.row }
    : { at: deadline > after ? deadline : deadline + MAX_DELAY, row: -1 }
}

const MINUTE = 60_000

/** The length of a run that goes on for at least a minute after an instant, in whole minutes. */
export const lengthBeyond = (at: number): number => MINUTE * (Math.ceil(at / MINUTE) + 1)

/**
 * The length that a run needs for the stops after its last fault or repair. Each timer that runs at its end gets time to
 * expire once, and a minute more, because it can start after the fault. 0 if there is no such timer.
 */
export function lengthForTimeouts({ faults, expiries }: Milestones, timers: readonly TimerInRun[]): number {
  const edge = faults.at(-1)?.at
  if (edge === undefined) return 0
  const lengths = timers
    .filter(
      ({ id, isInterval }) => !isInterval && !expiries.some(({ at, timed }) => at >= edge && timed.timer.id === id),
    )
    .flatMap(({ periods }) => periods.filter(({ end, deadline }) => end === 'running' && Number.isFinite(deadline)))
    .map(({ armedAt, deadline }) => lengthBeyond(edge + deadline - armedAt))
  return Math.max(0, ...lengths)
}
