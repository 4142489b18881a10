// Explains a wait by its two moments: when it could have ended, and what made the waiting side act. Both are facts of the
// drawn run, so the sentences need no trials.
//
// For example, a leader freezes at 5 s, and another broker leads from 14 s. The producer's first request timeout has expired
// at 12 s, too early to find that leader. So the text is:
//
//   At 14 s, broker 2 becomes the leader of partition 0. The wait ends only after the second request timeout expires at 20 s.
//
// All times are in ms.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { type Timer, type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import { isExactIn } from '../measures.ts'
import { addNonOverlapping } from '../picture/shownPeriods.ts'
import { type WaitEnding, waitEndingOf } from '../picture/waitEnding.ts'
import type { Milestone } from '../story/milestones.ts'
import { resultMilestonesOf } from '../story/resultMilestones.ts'
import { tell } from '../story/sentences.ts'
import type { ShownRun } from '../view.ts'
import { isTimed, timerOfPart } from '../waits/waitEnds.ts'
import type { WrittenExplanation } from './table.ts'

/** An earlier timeout or a late check is mentioned if it has this share of the wait. */
const NOTABLE_SHARE = 0.1
/** The word before a timeout's name, by the number of its earlier expiries. */
const ORDINALS = ['', 'second ', 'third ', 'fourth ', 'fifth ']

type ExplainedWait = {
  readonly run: ShownRun
  readonly variant: number
  /** All parts of the wait, and the part, the timer and the period that end it. */
  readonly ending: WaitEnding
  /** All periods of the variant's timers. */
  readonly periods: readonly TimerPeriod[]
  /** The repairs and elections since the wait began. After each, it could have ended. */
  readonly changes: readonly Milestone[]
  /** `NOTABLE_SHARE` of the wait's length. */
  readonly notableMs: number
}

/** Returns the explanation, or undefined unless the measure is a single wait that a timer or a repair ends without an error. */
export function waitMomentsOf(run: ShownRun, variant: number, measureId: string): WrittenExplanation | undefined {
  const { periods = [] } = run.variants[variant].group
  const ending = waitEndingOf(run, variant, periods, measureId)
  if (!ending) return undefined

  const startAt = ending.parts[0].from
  // A milestone that is `timed` is also the end of a timer's period, and is left out.
  const changes = resultMilestonesOf(run, variant, measureId).all.filter(
    ({ role, at, timed }) => (role === 'repair' || role === 'election') && !timed && at > startAt,
  )
  const notableMs = NOTABLE_SHARE * totalLengthOf(ending.parts)
  const wait = { run, variant, ending, periods, changes, notableMs }

  // If no timer ends the deciding part, a repair does.
  if (!isTimed(ending.part)) return explainEndByRepair(wait)
  return ending.timer && explainEndByTimer(wait, ending.timer)
}

/** Returns `At 50 s, broker 1 is back online. That ends the wait.`, and how close a running timer was to expiring. */
function explainEndByRepair(wait: ExplainedWait): WrittenExplanation | undefined {
  const { part, timer, period } = wait.ending
  const repair = wait.changes.findLast(({ role, at }) => role === 'repair' && part.from <= at && at <= part.to)
  if (!repair) return undefined
  const start = describeChange(wait, repair)
  const timers = timer ? [timer.id] : []

  // Name the timer only if it started with this part. A later one belongs to a retry, and its margin is chance.
  const hasStartedWithPart = period !== undefined && period.armedAt - part.from < wait.notableMs
  if (!timer || !hasStartedWithPart) return { text: `${start} That ends the wait.`, timers }
  const margin = formatTime(wait, period.deadline - part.to)
  return { text: `${start} That ends the wait, ${margin} before the ${termOf(timer)} would expire.`, timers }
}

/** Returns the sentence about the timer that ends the wait, after one about the last moment at which it could have ended. */
function explainEndByTimer(wait: ExplainedWait, timer: Timer): WrittenExplanation {
  const { ending, changes } = wait
  const endAt = ending.period?.endedAt ?? ending.part.to
  const lastStep = describeLastStep(wait, timer, endAt)
  const lastChange = changes.findLast(({ at }) => at < endAt)

  // The first sentence names the last thing that happens before the end: another timeout, or else a repair or an
  // election.
  const earlierTimeout = findEarlierTimeout(wait, timer, lastChange?.at ?? 0)
  if (earlierTimeout) {
    const start = `At ${formatTime(wait, earlierTimeout.at)}, the ${termOf(earlierTimeout.timer)} expires.`
    return { text: `${start} The wait ends only after ${lastStep}.`, timers: [earlierTimeout.timer.id, timer.id] }
  }

  const timers = [timer.id]
  if (lastChange) return { text: `${describeChange(wait, lastChange)} The wait ends only after ${lastStep}.`, timers }
  // Nothing has changed before the timer expires, so any election follows it.
  const election = changes.find(({ role }) => role === 'election')
  if (election) return { text: `The wait ends after ${lastStep}. Then ${describeMilestone(wait, election)}`, timers }
  return { text: `The wait ends after ${lastStep}.`, timers }
}

/** Returns the other timeout that ends the last long part before the final one, if it expires after `notBeforeAt`. */
function findEarlierTimeout(
  wait: ExplainedWait,
  lastTimer: Timer,
  notBeforeAt: number,
): { timer: Timer; at: number } | undefined {
  const { run, variant, ending, notableMs } = wait
  const earlierParts = ending.parts.filter((part) => part.to <= ending.part.from && lengthOf(part) >= notableMs)
  const earlierPart = earlierParts.findLast((part) => isTimed(part) && part.timerId !== lastTimer.id)
  if (!earlierPart || earlierPart.to <= notBeforeAt) return undefined
  const timer = timerOfPart(run.model.timers?.(run.scenario, variant) ?? [], earlierPart)
  // An interval, such as a backoff, is no timeout.
  if (!timer || timer.isInterval) return undefined
  return { timer, at: earlierPart.to }
}

/** Returns `the second request timeout expires at 20 s`, or `the kernel’s next retransmission at 54 s`. */
function describeLastStep(wait: ExplainedWait, timer: Timer, endAt: number): string {
  const { period } = wait.ending
  const name = nameTimer(wait, timer)
  const time = formatTime(wait, endAt)
  if (timer.isInterval) return `${name} at ${time}`
  // A process can notice an expiry long after the deadline, if it checks only now and then.
  if (period && endAt - period.deadline >= wait.notableMs) {
    return `${name} is detected ${formatTime(wait, endAt - period.deadline)} late, at ${time}`
  }
  return `${name} expires at ${time}`
}

/** Returns `the second request timeout`, `consumer 2’s setup timeout` or `the next heartbeat`. */
function nameTimer(wait: ExplainedWait, timer: Timer): string {
  // `sends` is the message that an interval sends each time. A timer that `isPerNode` runs on several nodes, so its
  // node is named.
  if (timer.sends) return `the next ${timer.sends}`
  if (timer.owner === 'kernel' && timer.isInterval) return 'the kernel’s next retransmission'
  const ordinal = timer.isInterval ? '' : (ORDINALS[countEarlierExpiries(wait)] ?? 'last ')
  const { period } = wait.ending
  if (period && timer.isPerNode) return `${period.node}’s ${ordinal}${timer.termOnNode ?? termOf(timer)}`
  return `the ${ordinal}${termOf(timer)}`
}

/** Returns how often the ending timer has expired on the same node earlier in the wait. Periods that overlap count once. */
function countEarlierExpiries({ ending, periods }: ExplainedWait): number {
  const { parts, period: lastPeriod } = ending
  if (!lastPeriod) return 0
  const earlierPeriods = periods.filter(({ timer, node, end, endedAt }) => {
    const isSameTimer = timer === lastPeriod.timer && node === lastPeriod.node
    const isEarlierInWait = parts[0].from < endedAt && endedAt <= lastPeriod.armedAt
    return isSameTimer && isEarlierInWait && end === 'expired'
  })
  return addNonOverlapping([], earlierPeriods).length
}

/** Returns `At 14 s, broker 2 becomes the leader of partition 0.` */
function describeChange(wait: ExplainedWait, change: Milestone): string {
  return `At ${formatTime(wait, change.at)}, ${describeMilestone(wait, change)}`
}

/** Returns the sentence about an event with a small first letter, so that it can continue another one. */
function describeMilestone({ run, variant }: ExplainedWait, milestone: Milestone): string {
  return lowerFirst(tell(run, variant, milestone).text)
}

function formatTime({ run }: ExplainedWait, ms: number): string {
  return formatResultDuration(ms, isExactIn(run.scenario))
}
