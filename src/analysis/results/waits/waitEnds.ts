// Finds what ended each part of a wait. That tells a user whether another setting would help, and it decides the words
// and the color of the part.
//
// A lab divides a wait into parts, such as 30 s for a response and 1 s of backoff. If the request timeout ends those
// 30 s, a shorter timeout would end them sooner. If the response comes because a fault is over, no setting would. Times
// are in ms.
//
// Two kinds of timer occur. `part.timer` is the running timeout that limits a part, with its start (`armedAt`) and its
// `deadline`. `timers` has the lab's declarations, and `timerOfRule` finds the one that expires with a rule.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { type Timer, timerOfRule } from '../../../base/core/timers.ts'
import { INJECTED_FAULT, rules } from '../../../base/core/trace/rules.ts'
import { withoutCoveredParts } from './coveredParts.ts'
import { endsAtLimit, type Share, sharesOf, type Wait, type WaitPart, withoutOverlaps } from './wait.ts'
import type { WaitContext } from './waitContext.ts'

/** What ends a part. */
export type PartEnd =
  /** A timer of Kafka expires. */
  | 'setting'
  /** A timer of the kernel expires. */
  | 'kernel'
  /** A fault is over. */
  | 'fault'
  /** A broker has rejected the attempts of this part with an error. */
  | 'error'
  /** The work that was ahead is done. */
  | 'backlog'
  /** The part is a backoff that only fills the time until something else changes. */
  | 'attempts'
  /** The network, a step of the protocol, or nothing, because the part is cut off. */
  | 'other'

export type EndedPart = WaitPart & {
  readonly end: PartEnd
  /** The id of the timer that expires at its end. In a wait that is still open, it is the timer that would end it. */
  readonly timerId?: string | undefined
}

/** A part ends with a fault if it goes on after the fault for at most this share of its length. */
const RECOVERY_SHARE = 0.1
/** A timer is checked late if its part is longer by more than this share. Less is not worth a part of its own. */
const LATE_SHARE = 0.02
/** From this many on, backoffs only fill the time until something else changes. */
const MANY_BACKOFFS = 3
/** A single backoff with this share of a wait delays its end noticeably. */
const LONG_BACKOFF_SHARE = 0.1

/** Returns the parts of a wait in order of time, each with what ended it. */
export function findPartEnds(wait: Wait, context: WaitContext): EndedPart[] {
  const { timers, until: runEndAt } = context
  const parts = withoutCoveredParts(withoutOverlaps(wait))
    .flatMap(splitOffLateCheck)
    .map((part, _, allParts) => withKeyOfMaximum(part, allParts, timers))
  const faultEnds = findFaultEnds(wait, context)
  // The end of the fault, if the client only retries until then. The backoffs before it are blamed on that fault.
  const retriedUntil = faultEnds.find((faultEndAt) => isRetriedUntil(parts, faultEndAt))

  /** Returns the part with its end. The first reason that applies wins. The end of a fault can split it in two. */
  function addEnd(part: WaitPart, isLast: boolean): EndedPart[] {
    if (part.error) return [{ ...part, end: 'error' }]
    if (part.isBacklog) return [{ ...part, end: 'backlog' }]
    // A late part is the time between a deadline and the check that notices it. The timer has ended the part before it.
    if (part.isLate) return [{ ...part, end: 'other' }]
    // The limit cuts off the last part, so that part's own timer does not end it.
    if (isLast && endsAtLimit(wait)) return [{ ...part, end: 'other' }]

    const timer = timerOfRule(timers, part.rule)
    const isStillOpen = isLast && part.to >= runEndAt
    if (isStillOpen) return [{ ...part, end: 'other', timerId: timer?.id }]
    const isBackoffDuringFault = isBackoff(part) && retriedUntil !== undefined && part.to <= retriedUntil
    if (isBackoffDuringFault) return [{ ...part, rule: rules[INJECTED_FAULT], end: 'fault' }]
    // A round trip is only the travel time of messages. A part that is cut short ends before its timer does, as when the
    // partition gets another leader.
    if (part.isRoundTrip || part.isCutShort) return [{ ...part, end: 'other' }]
    if (!timer) return addEndWithoutTimer(part, faultEnds)

    const endsBeforeDeadline = part.timer !== undefined && part.to < part.timer.deadline
    if (endsBeforeDeadline) return [{ ...part, end: 'other' }]
    return [{ ...part, end: timer.owner, timerId: timer.id }]
  }
  return parts.flatMap((part, index) => addEnd(part, index === parts.length - 1))
}

/** Returns the instants at which faults end. A wait that ends at its limit gets none: a longer fault would not move it. */
function findFaultEnds(wait: Wait, { faults }: WaitContext): number[] {
  if (endsAtLimit(wait)) return []
  const enabledFaults = faults.filter((fault) => fault.on)
  return enabledFaults.map((fault) => fault.until).filter((endAt) => endAt !== undefined)
}

/**
 * Returns a part that no timer ends. If a fault ends just before the part does, the part is split into the time of the
 * fault and a short recovery.
 */
function addEndWithoutTimer(part: WaitPart, faultEnds: readonly number[]): EndedPart[] {
  const maxRecoveryMs = RECOVERY_SHARE * lengthOf(part)
  const faultEndAt = faultEnds.find((endAt) => endAt <= part.to && part.to - endAt <= maxRecoveryMs)
  if (faultEndAt === undefined) return [{ ...part, end: 'other' }]
  // A part is not split if the lab already blames the fault for all of it, or if it waits for one piece of work, such as a
  // batch.
  const staysWhole = part.rule === rules[INJECTED_FAULT] || part.workFrom !== undefined
  if (staysWhole) return [{ ...part, end: 'fault' }]

  const pieces: EndedPart[] = [{ ...part, to: faultEndAt, end: 'fault' }]
  if (faultEndAt < part.to) pieces.push({ ...part, from: faultEndAt, end: 'other' })
  return pieces
}

/** Returns whether a client mostly backs off until a fault is over, and its wait ends soon after that. */
function isRetriedUntil(parts: readonly WaitPart[], faultEndAt: number): boolean {
  const backoffs = parts.filter((part) => isBackoff(part) && part.to <= faultEndAt)
  if (backoffs.length < MANY_BACKOFFS) return false
  const retriesFrom = backoffs[0].from
  const retriesTo = backoffs[backoffs.length - 1].to
  const isMostlyBackoff = 2 * totalLengthOf(backoffs) > retriesTo - retriesFrom
  const recoveryMs = parts[parts.length - 1].to - faultEndAt
  return isMostlyBackoff && recoveryMs >= 0 && recoveryMs <= RECOVERY_SHARE * (faultEndAt - retriesFrom)
}

/** Splits a part at the deadline of its timer if the process notices the expiry only much later. */
function splitOffLateCheck(part: WaitPart): WaitPart[] {
  const { timer } = part
  if (!timer || timer.deadline <= part.from) return [part]
  const timeoutMs = timer.deadline - timer.armedAt
  if (lengthOf(part) <= (1 + LATE_SHARE) * timeoutMs) return [part]
  return [
    { ...part, to: timer.deadline },
    { ...part, from: timer.deadline, isLate: true, label: 'the timeout check' },
  ]
}

/**
 * Returns the part with the setting that really decides its length. A backoff that has stopped growing depends on
 * `reconnect.backoff.max.ms`, and no longer on `reconnect.backoff.ms`. The same is true for a growing timeout that has
 * reached its maximum before the wait.
 */
function withKeyOfMaximum(part: WaitPart, allParts: readonly WaitPart[], timers: readonly Timer[]): WaitPart {
  const timer = timerOfRule(timers, part.rule)
  if (!timer?.maximum) return part
  const { maximum, jitter = 0 } = timer
  // Each backoff is judged by its own length. A timeout is judged by its first period in the wait: if that is below the
  // maximum, the initial value still matters.
  const decidingPart = isBackoff(part) ? part : findFirstWithSameSetting(part, allParts)
  // `backoff` is the whole length of a backoff, of which the part can be only a piece.
  const periodMs = decidingPart.backoff ?? lengthOf(decidingPart)
  // Kafka's formula can miss the maximum by 1 ms.
  const isAtMaximum = periodMs >= (1 - jitter) * maximum.length - 1
  return isAtMaximum ? { ...part, rule: { ...part.rule, setting: maximum.key } } : part
}

function findFirstWithSameSetting(part: WaitPart, allParts: readonly WaitPart[]): WaitPart {
  return allParts.find((other) => other.rule.setting === part.rule.setting) ?? part
}

/**
 * Returns the parts, in which backoffs whose setting does not move the wait are no longer named after it. A client that
 * tries an old address every second for 2 min waits for its DNS cache. With half the backoff, it makes twice the
 * attempts in the same time.
 */
export function withoutFillingBackoffs(wait: Wait, parts: EndedPart[]): EndedPart[] {
  const isPause = (part: EndedPart): boolean => isBackoff(part) && (part.end === 'setting' || part.end === 'other')
  const pauses = parts.filter(isPause)
  // A wait that fails after a number of attempts does depend on the backoff, because each one adds to it.
  if (wait.exhaustsRetries || pauses.length < MANY_BACKOFFS) return parts

  // A long backoff keeps its name, because it delays the end of the wait. That is not so if a limit ends the wait, or if
  // something else cuts the last backoff short.
  const isEndedFromOutside = endsAtLimit(wait) || pauses.at(-1)?.isCutShort
  const longBackoffMs = isEndedFromOutside ? Infinity : LONG_BACKOFF_SHARE * totalLengthOf(parts)
  return parts.map((part) => {
    const onlyFillsTime = isPause(part) && lengthOf(part) < longBackoffMs
    if (!onlyFillsTime) return part
    return { ...part, end: 'attempts', label: 'the next attempt', timerId: undefined, isLate: false }
  })
}

/** Adds up the parts that end for the same reason, such as three request timeouts. The largest sum comes first. */
export function sumPartsByEnd(parts: readonly EndedPart[]): Share<EndedPart>[] {
  return sharesOf(parts, buildKeyOfEnd)
}

/** Returns a text that is the same for all parts that end for the same reason. */
function buildKeyOfEnd(part: EndedPart): string {
  if (isTimed(part)) return `${part.end} ${part.timerId}`
  if (part.end === 'fault' && part.workFrom === undefined) return 'fault'
  return `${part.end} ${part.error ?? part.label}`
}

/** Returns whether a timer of Kafka or of the kernel ends a part. */
export const isTimed = ({ end }: EndedPart): boolean => end === 'setting' || end === 'kernel'

const isBackoff = ({ tone }: WaitPart): boolean => tone === 'backoff'

export const timerOfPart = (timers: readonly Timer[], { timerId }: EndedPart): Timer | undefined =>
  timers.find(({ id }) => id === timerId)

/** Returns who owns the timer that ends a part, or that would end it. That decides the color of the part. */
export function ownerOfPart({ timerId, rule }: EndedPart): Timer['owner'] | undefined {
  if (timerId === undefined) return undefined
  return rule.owner === 'kernel' ? 'kernel' : 'setting'
}
