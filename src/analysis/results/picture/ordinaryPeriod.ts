// The period that a nested picture draws for a timer that plays no part in the result. For example, a leader is killed
// at 5 s. The replica lag time then has the next Fetch at the new leader, which shows how little of its time is used.

import type { Range } from '../../../base/core/range.ts'
import { listedWithin } from '../../../base/core/routineTimes.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { hasExpired, hasFailedConnection, type ShownTimer, usesVisibleTime } from './shownPeriods.ts'

/** A stretch can begin with periods that are armed before the fault, and still run. */
const MAX_LISTED = 4

/** Whether a period expires, fails, loses packets, or uses some of its time during the wait. */
export const mattersDuringWait = (period: TimerPeriod, wait: Range | undefined): boolean =>
  hasExpired(period) ||
  hasFailedConnection(period) ||
  Boolean(period.losses?.length) ||
  (usesVisibleTime(period) && (!wait || (period.armedAt <= wait.to && period.endedAt >= wait.from)))

/** The attempt that ends the wait, if the timer limits attempts. Otherwise, the first period from `from` ms on. */
export function ordinaryPeriodOf(
  { timer, all }: ShownTimer,
  from: number,
  wait: Range | undefined,
): TimerPeriod | undefined {
  const end = all.some((period) => period.end === 'reset') ? 'reset' : 'stopped'
  const stretchOf = ({ routine, armedAt, node, peer, purpose }: TimerPeriod): TimerPeriod[] =>
    (routine ? listedWithin(routine.times, { from, to: armedAt }, MAX_LISTED) : []).map((listed) => ({
      ...listed,
      ...{ timer: timer.id, node, peer, purpose, end, armedEvent: -1, endEvent: -1 },
    }))
  const later = all
    .filter(({ armedAt }) => armedAt >= from)
    .flatMap((entry) => [...stretchOf(entry), entry])
    .filter((period) => period.armedAt >= from && !hasExpired(period))
    .sort((a, b) => a.armedAt - b.armedAt)
  return later.findLast(({ endedAt }) => timer.within && endedAt === wait?.to) ?? later.at(0)
}
