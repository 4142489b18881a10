// The periods of the BeginQuorumEpoch timer, and whether the leader sends the request again after each.

import type { CheckPeriod, CheckVerdict } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { TimerChecks } from '../../../base/core/timerChecks.ts'
import { periodKnownAt, type TimerPeriod } from '../../../base/core/timers.ts'
import { eventsOfKind, kindOf, ruleNumberOf, subjectOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { HAPPENED, ROLE, TICK } from '../../../simulation/quorum/trace/events.ts'
import { PeriodPass } from '../lanes/periods.ts'
import { nodeNames } from '../trace/queries.ts'
import { checkedFetchesOf } from './fetches.ts'
import { describeRepeat } from './story.ts'
import { dueVotersOf, recipientsOf } from './ticks.ts'

const NOT_NEEDED: CheckVerdict = { texts: ['Not needed'], isRoutine: true }
const SKIPPED: CheckVerdict = { texts: ['Skipped: still in flight', 'Skipped'] }
const SENT_TO_ALL: CheckVerdict = { texts: ['Sent again'], tone: 'leads' }

/** Returns the checks of a run. Up to Kafka 3.8 there are none, because a leader has no such timer. */
export const checksOf = memoize((trace: Trace, world: QuorumWorld): TimerChecks => {
  const all = periodsOf(trace, world).map((period): CheckPeriod => {
    if (period.end !== 'expired') return period
    return { ...period, verdict: verdictOf(trace, world, period.endEvent) }
  })
  const leaderships = latestLeadershipsOf(all)
  const periods = leaderships.flat()
  const repeat = periods.find(({ verdict }) => verdict?.tone)
  return {
    all,
    periods,
    checked: checkedFetchesOf(trace, world, leaderships),
    firstAction: repeat && { event: repeat.endEvent, text: describeRepeat(trace, world, repeat.endEvent) },
  }
})

/** Returns all periods of the timer. A lane group has them too, but leaves out most of those of a long run. */
function periodsOf(trace: Trace, world: QuorumWorld): TimerPeriod[] {
  const pass = new PeriodPass(trace, world)
  for (const event of eventsOfKind(trace, TICK, ROLE, HAPPENED))
    pass.readEvent(
      event,
      timeOf(trace, event),
      subjectOf(trace, event),
      kindOf(trace, event),
      ruleNumberOf(trace, event),
    )
  return pass.finish().filter(({ timer, armedAt }) => timer === 'begin-epoch' && armedAt < trace.until)
}

function verdictOf(trace: Trace, { voters }: QuorumWorld, tick: number): CheckVerdict {
  if (dueVotersOf(trace, tick).length === 0) return NOT_NEEDED
  const recipients = recipientsOf(trace, tick)
  if (recipients.length === 0) return SKIPPED
  if (recipients.length === voters.length - 1) return SENT_TO_ALL
  return { ...SENT_TO_ALL, texts: [`Sent again to ${nodeNames(trace, recipients)}`, ...SENT_TO_ALL.texts] }
}

/** Returns the periods of each leader until the next one is elected. A leader that is cut off goes on for a while after that. */
function latestLeadershipsOf(periods: readonly CheckPeriod[]): CheckPeriod[][] {
  const leaderships: CheckPeriod[][] = []
  const expiryEvents = new Set(periods.filter(({ verdict }) => verdict).map(({ endEvent }) => endEvent))
  for (const period of periods) {
    const latest = leaderships.at(-1) ?? []
    const previous = latest.at(-1)
    if (previous?.endEvent === period.armedEvent) latest.push(period)
    if (expiryEvents.has(period.armedEvent)) continue

    if (previous && previous.endedAt > period.armedAt) latest[latest.length - 1] = cutAt(previous, period.armedAt)
    leaderships.push([period])
  }
  return leaderships
}

const cutAt = (period: CheckPeriod, at: number): CheckPeriod => ({
  ...period,
  ...periodKnownAt(period, at),
  verdict: undefined,
})
