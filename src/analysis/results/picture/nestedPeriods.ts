// Chooses the periods that a timer's lane draws in the nested picture, which shows how timeouts run inside each other.
//
// A timer's "usual lane", in the main picture, has only the periods that decide the result. The nested picture also
// explains the timers that decide nothing. So a lane has those that run during the measured wait, or else one ordinary
// period. For example, a send() that does not block gets a period of no length in the lane of max.block.ms.

import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { Run } from '../run.ts'
import type { FailedNode } from './failedNode.ts'
import { mattersDuringWait, ordinaryPeriodOf } from './ordinaryPeriod.ts'
import { choosePeriodsDuringWait, type DrawnWait } from './periodsDuringWait.ts'
import { listPeriodsKnownAt, periodsSoFar } from './periodsSoFar.ts'
import { hasExpired, listDrawnPeriods, type ShownTimer } from './shownPeriods.ts'

/** What all lanes of one nested picture share. */
export type NestedPicture = {
  readonly run: Run
  readonly variant: number
  readonly allTimers: readonly Timer[]
  readonly allPeriods: readonly TimerPeriod[]
  /** The timers that get a lane. */
  readonly chosenTimers: readonly Timer[]
  /** By the id of a timer: the node that the first fault hits, if the timer's lane follows that node. */
  readonly failedNodes: ReadonlyMap<string, FailedNode | undefined>
  /** Undefined if the result is no wait, but a count, for example. */
  readonly wait: DrawnWait | undefined
  /** A record fails while its call is still blocked, so it starts no other timer. */
  readonly isRecordRejected: boolean
  /** Nothing after this time is drawn. It is Infinity for the whole run. */
  readonly shownUntilMs: number
}

type LaneContent = {
  /** The timer with the periods to draw. */
  readonly nested: ShownTimer
  /** The lane's only period takes no time. */
  readonly isAtOnce: boolean
  /** The node that runs the timer has been killed. */
  readonly isKilled: boolean
}

/**
 * Returns what a timer's lane draws. `usual` has the periods of its usual lane, and in `all` every period of the timer.
 * `lengthMs` is the timer's length, if a setting gives it.
 */
export function chooseNestedPeriods(
  picture: NestedPicture,
  usual: ShownTimer,
  lengthMs: number | undefined,
): LaneContent {
  const { failedNodes, allPeriods, shownUntilMs } = picture
  const { timer, all } = usual
  const killedAt = failedNodes.get(timer.id)?.killedAt ?? Infinity
  const isKilled = killedAt < shownUntilMs
  // On a node that is killed, the lane draws only the last period that has started by then.
  const recordedPeriods = isKilled ? keepLastArmedBy(all, killedAt) : chooseOnLiveNode(picture, usual)

  const instantPeriod = recordedPeriods.length === 0 ? makeInstantPeriod(picture, timer, lengthMs) : undefined
  const wholePeriods = instantPeriod ? [instantPeriod] : dropRepeatedLosses(picture, timer, recordedPeriods)
  const periods = cutOffAt(wholePeriods, all, shownUntilMs)

  // `failure` is a connection that fails at once, which explains why the timer hardly runs. It belongs to the usual
  // lane's first period, so it applies only if this lane starts with that too, and shows the whole run.
  const keepsFailure = shownUntilMs === Infinity && recordedPeriods[0] === usual.periods[0]
  const failure = keepsFailure ? usual.failure : undefined
  return {
    nested: { timer, all, variantPeriods: allPeriods, periods, failure },
    isAtOnce: instantPeriod !== undefined,
    isKilled,
  }
}

function keepLastArmedBy(periods: readonly TimerPeriod[], timeMs: number): TimerPeriod[] {
  return periods.filter(({ armedAt }) => armedAt <= timeMs).slice(-1)
}

/** Returns the periods to draw for a timer whose node is alive. If none matters, an ordinary one stands for them. */
function chooseOnLiveNode({ run, wait }: NestedPicture, usual: ShownTimer): TimerPeriod[] {
  const { timer } = usual
  const periods = wait ? choosePeriodsDuringWait(usual, wait) : listDrawnPeriods(usual)
  if (periods.length === 0) return periods
  const startsWithFailure = usual.failure !== undefined && periods[0] === usual.periods[0]
  const countsRetries = timer.count !== undefined
  // Even short periods tell something if they show a failed connection, or if each of them is a retry.
  if (startsWithFailure || countsRetries) return periods

  // A period matters if it expires, fails, loses packets, or uses a visible part of its time during the wait.
  const mattersForResult = periods.some((period) => mattersDuringWait(period, wait))
  if (!mattersForResult) {
    const firstFaultAt = run.scenario.world.faults.at(0)?.at ?? 0
    const waitStartAt = wait?.from ?? 0
    const ordinaryPeriod = ordinaryPeriodOf(usual, Math.max(firstFaultAt, waitStartAt), wait)
    return ordinaryPeriod ? [ordinaryPeriod] : periods
  }

  // If several nodes run a timer, its lane has one caption. Without an expiry, that says what ends the first period.
  const showsOnlyFirst = timer.isPerNode && !periods.some(hasExpired)
  return showsOnlyFirst ? periods.slice(0, 1) : periods
}

/**
 * Returns a period of no length at the start of the wait, such as that of a send() that does not block. A run does not
 * list those, because each healthy record would have some. Returns undefined if the timer has no such period.
 */
function makeInstantPeriod(
  picture: NestedPicture,
  timer: Timer,
  lengthMs: number | undefined,
): TimerPeriod | undefined {
  const { wait, isRecordRejected } = picture
  if (!wait || isRecordRejected) return undefined
  if (lengthMs === undefined || !canTakeNoTime(timer, lengthMs)) return undefined
  return {
    timer: timer.id,
    node: timer.runBy,
    waitsFor: 'nothing',
    armedAt: wait.from,
    deadline: wait.from + lengthMs,
    endedAt: wait.from,
    end: 'stopped',
    armedEvent: NO_EVENT,
    endEvent: NO_EVENT,
  }
}

/** Returns whether a record can pass a timer at once. An interval, such as linger, allows that only if it is 0. */
function canTakeNoTime(timer: Timer, lengthMs: number): boolean {
  // Only a timer that a record can skip has a text for that case, such as `send() returns at once`.
  if (timer.withoutWait === undefined) return false
  return !timer.isInterval || lengthMs === 0
}

/** Returns the periods without their lost packets, if a lane of the kernel already draws those. */
function dropRepeatedLosses({ chosenTimers }: NestedPicture, timer: Timer, periods: TimerPeriod[]): TimerPeriod[] {
  const hasKernelLane = chosenTimers.some(({ owner }) => owner === 'kernel')
  if (timer.owner === 'kernel' || !hasKernelLane) return periods
  return periods.map((period) => ({ ...period, losses: undefined }))
}

/** Returns the periods as far as they are known at a time. If none has begun, the lane draws what a usual lane would. */
function cutOffAt(periods: TimerPeriod[], allOfTimer: readonly TimerPeriod[], timeMs: number): readonly TimerPeriod[] {
  const knownPeriods = listPeriodsKnownAt(periods, timeMs)
  if (knownPeriods.length > 0) return knownPeriods
  return periodsSoFar({ periods }, allOfTimer, timeMs).periods
}
