// Says in a few words where the time of a wait goes, for the caption of a result's lane. For example, "254 s" is followed
// by ", spent on 2 kernel timeouts".
//
// A wait is divided into parts, each of which a timer or something else ends. A share adds up the parts that end in the
// same way: two kernel timeouts of 127 s are one share with a `total` of 254 s and a `count` of 2. A caption has room for
// the largest one or two shares, and for the timeout that ends the wait.
//
// `isTimed` says that a timer ends a part or a share. A timer is either a timeout or an interval, such as a backoff.

import { totalLengthOf } from '../../../base/core/range.ts'
import { sum } from '../../../base/core/sum.ts'
import { formatResultDuration, roundResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { type Timer, termOf, termWithArticle, timerWithKey } from '../../../base/core/timers.ts'
import { LATENCY, ruleByNumber } from '../../../base/core/trace/rules.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { isInMillis } from '../measures.ts'
import type { Run } from '../run.ts'
import { endingPartOf } from '../waits/endingPart.ts'
import { measuredWaitOf } from '../waits/measuredParts.ts'
import type { Share } from '../waits/wait.ts'
import { type WaitContext, waitContextOf } from '../waits/waitContext.ts'
import { type EndedPart, isTimed, sumPartsByEnd, timerOfPart } from '../waits/waitEnds.ts'
import { nameOfShare } from '../waits/waitSummary.ts'

export type WaitCauses = {
  /** The words after the figure, from long to short: `, spent on 2 kernel timeouts`, `: 9 s session timeout + 3 s backoff`. */
  readonly details: readonly string[]
  /** The timeout whose only expiry ends the wait. */
  readonly endingTimeout?: Timer | undefined
  /** Other parts take a noticeable time too, so the wait is longer than that timeout. */
  readonly hasOtherParts?: true
}

/** The wait that a caption is about. */
type CaptionedWait = {
  /** The largest share comes first. */
  readonly shares: readonly Share<EndedPart>[]
  readonly lengthMs: number
  /** Whether times are shown in milliseconds. */
  readonly isExact: boolean
  readonly context: WaitContext
}

/** A share with this fraction of a wait is the only one that is named. */
export const DOMINANT_FRACTION = 0.85
/** A shorter wait is only a few round trips, unless a timer fills it. */
const MIN_NOTABLE_MS = 100

/** Returns the causes of a wait of a measure, given the parts of that wait. */
export function describeWaitCauses(
  run: Run,
  variant: number,
  measureId: string,
  parts: readonly EndedPart[],
): WaitCauses {
  const context = waitContextOf(run, variant)
  // `deadline` is the key of a limit at which the whole wait fails, such as delivery.timeout.ms. Its parts then do not
  // matter.
  const limitKey = measuredWaitOf(run, variant, measureId)?.deadline
  if (limitKey !== undefined) return { details: [], endingTimeout: findOnlyTimerWithKey(context.timers, limitKey) }

  const shares = sumPartsByEnd(parts)
  if (shares.length === 0) return { details: [] }
  const wait = { shares, lengthMs: totalLengthOf(parts), isExact: isInMillis(run, measureId), context }
  const [largest] = shares
  const isFilledByTimer = isTimed(largest) && hasDominantShare(wait)
  if (wait.lengthMs < MIN_NOTABLE_MS && !isFilledByTimer) return { details: [] }
  // One share stands for the whole wait only if both show the same time after rounding.
  if (hasDominantShare(wait) && addsUpToWait([largest], wait)) return describeOnlyShare(largest, context)
  // In a healthy system, it does not matter which messages took how long. With a fault, a part with this rule can also be
  // the wait for a frozen broker.
  const isHealthy = worldOf(run.scenario, variant).faults.every(({ on }) => !on)
  const isOnlyLatency = parts.every(({ rule }) => rule === ruleByNumber(LATENCY))
  if (isHealthy && isOnlyLatency) return { details: [', spent on network round trips'] }

  // `atLeast` says that the run ends before the wait does, so no timeout has ended it.
  const isStillWaiting = run.readings[variant][measureId]?.atLeast
  const endingTimeout = isStillWaiting ? undefined : findEndingTimeout(parts, context.timers)
  return describeSeveralShares(wait, endingTimeout)
}

/** A key of several timers does not say which has expired: request.timeout.ms can also be the batch expiry. */
function findOnlyTimerWithKey(timers: readonly Timer[], key: string): Timer | undefined {
  const timersWithKey = timers.filter(({ input, absence }) => input === key && !absence)
  return timersWithKey.length > 1 ? undefined : timerWithKey(timers, key)
}

const hasDominantShare = ({ shares, lengthMs }: CaptionedWait): boolean =>
  shares[0].total >= DOMINANT_FRACTION * lengthMs

/** Returns whether the times of some shares add up to that of the wait, as the user sees them after rounding. */
function addsUpToWait(shares: readonly Share<EndedPart>[], { lengthMs, isExact }: CaptionedWait): boolean {
  const roundedTotals = shares.map((share) => roundResultDuration(share.total, isExact))
  return sum(roundedTotals) === roundResultDuration(lengthMs, isExact)
}

/** Returns the timeout whose expiry lets the wait end. An interval, such as a backoff, is no timeout. */
function findEndingTimeout(parts: readonly EndedPart[], timers: readonly Timer[]): Timer | undefined {
  const endingPart = endingPartOf(parts, timers)
  if (!endingPart || !isTimed(endingPart)) return undefined
  const timer = timerOfPart(timers, endingPart)
  return timer?.isInterval ? undefined : timer
}

/** Returns the cause of a wait that consists of one share. */
function describeOnlyShare(share: Share<EndedPart>, context: WaitContext): WaitCauses {
  const timer = isTimed(share) ? timerOfPart(context.timers, share) : undefined
  if (timer && !timer.isInterval) {
    if (share.count > 1) return { details: [writeSpentOn(timer, share.count)] }
    return { details: [], endingTimeout: timer }
  }
  // The name of a backoff has no preposition, so it cannot follow the figure as other names do.
  const isBackoff = timer !== undefined && !timer.sends && timer.owner !== 'kernel'
  if (isBackoff) return { details: [writeSpentOn(timer, share.count)] }
  return { details: [` ${nameOfShare(share, context)}`] }
}

function writeSpentOn(timer: Timer, count: number): string {
  if (count > 1) return `, spent on ${formatCount(count, termOf(timer))}`
  return `, spent on ${termWithArticle(timer)}`
}

/** Returns the causes of a wait with several shares. If a timeout ends the wait, each form names that timeout. */
function describeSeveralShares(wait: CaptionedWait, endingTimeout: Timer | undefined): WaitCauses {
  const [largest] = wait.shares
  const largestTwo = wait.shares.slice(0, 2).sort((a, b) => a.from - b.from)
  const pairForms = describePair(largestTwo, wait)
  if (!endingTimeout) return { details: [...pairForms, `, including ${describeShareAlone(largest, wait)}`] }

  const isOfEndingTimeout = (share: Share<EndedPart>): boolean => isTimed(share) && share.timerId === endingTimeout.id
  // The timeout that ends the wait also takes the largest share, in one expiry or in several.
  if (isOfEndingTimeout(largest)) {
    if (largest.count === 1) return { details: pairForms, endingTimeout, hasOtherParts: true }
    return { details: [...pairForms, `, including ${formatCount(largest.count, termOf(endingTimeout))}`] }
  }

  // Something else takes the largest share. The form with two shares is used only if one of them is the ending timeout.
  const sequenceForm = `: ${describeShare(largest, wait)}, then ${termWithArticle(endingTimeout)}`
  const details = largestTwo.some(isOfEndingTimeout) ? [...pairForms, sequenceForm] : [sequenceForm]
  return { details, endingTimeout, hasOtherParts: true }
}

/** Returns the form that names the two largest shares. The list is empty if one dominates, or if both do not add up to the wait. */
function describePair(pair: readonly Share<EndedPart>[], wait: CaptionedWait): string[] {
  if (hasDominantShare(wait) || !addsUpToWait(pair, wait)) return []
  const [earlier, later] = pair
  return [`: ${describeShare(earlier, wait)} + ${describeShare(later, wait)}`]
}

/** Returns the time of a share with its name, such as `9 s session timeout`. */
function describeShare(share: Share<EndedPart>, { isExact, context }: CaptionedWait): string {
  return `${formatResultDuration(share.total, isExact)} ${nameOfShare(share, context)}`
}

/** Returns the same for a share without the ones before it. "2 s until the fault ends" would seem to start with the wait. */
function describeShareAlone(share: Share<EndedPart>, wait: CaptionedWait): string {
  const waitsForFault = share.end === 'fault' && share.workFrom === undefined
  const startsLater = wait.shares.some(({ from }) => from < share.from)
  if (!waitsForFault || !startsLater) return describeShare(share, wait)
  return `${formatResultDuration(share.total, wait.isExact)} of waiting for the fault to end`
}
