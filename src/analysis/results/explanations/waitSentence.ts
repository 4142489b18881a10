// Tells the 2 moments of a wait: when it could have ended, and what made the waiting side act. Both are facts of the drawn
// run, so the sentence needs no trials.
//
// For example, a leader freezes at 5 s, and another broker leads from 14 s. The producer's first request timeout has expired
// at 12 s, too early to find that leader. So the wait ends only after its second one, at 20 s.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { type Timer, type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import { isExactIn } from '../measures.ts'
import { withThoseBetween } from '../picture/shownPeriods.ts'
import { type WaitEnding, waitEndingOf } from '../picture/waitEnding.ts'
import type { Milestone } from '../story/milestones.ts'
import { resultMilestonesOf } from '../story/resultMilestones.ts'
import { tell } from '../story/sentences.ts'
import type { ShownRun } from '../view.ts'
import { isTimed, timerOfPart } from '../waits/waitEnds.ts'
import type { WrittenExplanation } from './table.ts'

/** An earlier timeout or a late check is told if it has this share of the wait. */
const NOTABLE_SHARE = 0.1
const ORDINALS = ['', 'second ', 'third ', 'fourth ', 'fifth ']

/** Undefined unless the measure is a single wait that a timer or a repair ends without an error. */
export function waitMomentsOf(run: ShownRun, variant: number, measure: string): WrittenExplanation | undefined {
  const { periods = [] } = run.variants[variant].group
  const ending = waitEndingOf(run, variant, periods, measure)
  if (!ending) return undefined
  const { parts, part, timer, period } = ending
  const format = (ms: number): string => formatResultDuration(ms, isExactIn(run.scenario))
  const notableMs = NOTABLE_SHARE * totalLengthOf(parts)
  const changes = resultMilestonesOf(run, variant, measure).all.filter(
    ({ role, at, timed }) => (role === 'repair' || role === 'election') && !timed && at > parts[0].from,
  )
  const describeChange = (change: Milestone): string =>
    `At ${format(change.at)}, ${lowerFirst(tell(run, variant, change).text)}`

  if (!isTimed(part)) {
    const repair = changes.findLast(({ role, at }) => role === 'repair' && part.from <= at && at <= part.to)
    // Name the timer only if it started with this part. A later one belongs to a retry, and its margin is chance.
    const spared =
      timer && period && period.armedAt - part.from < notableMs
        ? `, ${format(period.deadline - part.to)} before the ${termOf(timer)} would expire`
        : ''
    return repair && { text: `${describeChange(repair)} That ends the wait${spared}.`, timers: timer ? [timer.id] : [] }
  }
  if (!timer) return undefined

  const at = period?.endedAt ?? part.to
  const verb =
    period && at - period.deadline >= notableMs ? `is detected ${format(at - period.deadline)} late, ` : 'expires '
  const lastStep = `${nameOf(timer, period, expiriesBefore(ending, periods))} ${timer.isInterval ? '' : verb}at ${format(at)}`
  const change = changes.findLast((each) => each.at < at)
  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const earlier = parts.findLast(
    (each) => isTimed(each) && each.to <= part.from && each.timerId !== timer.id && lengthOf(each) >= notableMs,
  )
  const earlierTimer = earlier && earlier.to > (change?.at ?? 0) ? timerOfPart(timers, earlier) : undefined
  if (earlier && earlierTimer && !earlierTimer.isInterval) {
    const first = `At ${format(earlier.to)}, the ${termOf(earlierTimer)} expires.`
    return { text: `${first} The wait ends only after ${lastStep}.`, timers: [earlierTimer.id, timer.id] }
  }
  if (change) return { text: `${describeChange(change)} The wait ends only after ${lastStep}.`, timers: [timer.id] }
  const election = changes.find(({ role }) => role === 'election')
  const next = election ? ` Then ${lowerFirst(tell(run, variant, election).text)}` : ''
  return { text: `The wait ends after ${lastStep}.${next}`, timers: [timer.id] }
}

/** How often the ending timer has expired on the same node earlier in the wait, one period after another. */
function expiriesBefore({ parts, period }: WaitEnding, periods: readonly TimerPeriod[]): number {
  if (!period) return 0
  const earlier = periods.filter(
    ({ timer, node, end, endedAt }) =>
      timer === period.timer &&
      node === period.node &&
      end === 'expired' &&
      parts[0].from < endedAt &&
      endedAt <= period.armedAt,
  )
  return withThoseBetween([], earlier).length
}

/** `the second request timeout`, `consumer 2’s setup timeout`, `the next heartbeat`. */
function nameOf(timer: Timer, period: TimerPeriod | undefined, earlierExpiries = 0): string {
  if (timer.sends) return `the next ${timer.sends}`
  if (timer.owner === 'kernel' && timer.isInterval) return 'the kernel’s next retransmission'
  const ordinal = timer.isInterval ? '' : (ORDINALS[earlierExpiries] ?? 'last ')
  return period && timer.isPerNode
    ? `${period.node}’s ${ordinal}${timer.termOnNode ?? termOf(timer)}`
    : `the ${ordinal}${termOf(timer)}`
}
