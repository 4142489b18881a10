// Finds the timer periods that contribute to a result.
//
// For example, a zone fails with consumer 1 in it. The consumer's session timeout ends the first part of the wait, so
// that period is `deciding`. The session of the zone's broker expires meanwhile. That expiry is one of the events of the
// wait, so its period is `involved`. A request of consumer 1 also times out, but delays nothing, so it is neither.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { type Run, waitsIn } from '../run.ts'
import { chainOf, keyRowOf } from '../view.ts'
import { type EndedPart, isTimed } from '../waits/waitEnds.ts'
import { resultMarksOf } from './resultMarks.ts'
import { shorterWaitsOf } from './shorterWaits.ts'

export type Involvement = {
  /** The periods that end the parts of the drawn waits, or would end them. */
  readonly deciding: ReadonlySet<TimerPeriod>
  /** The deciding periods, and each period whose end is an event of this measure's waits or a cause of the result. */
  readonly involved: ReadonlySet<TimerPeriod>
}

/** The causes of this many counted events are looked up. Later ones mostly repeat them. */
export const MAX_TRACED = 4

/** A cache, because playback needs the same result in each frame. */
const byMeasure = memoize((_: readonly TimerPeriod[]) => new Map<string, Involvement>())

/** `periods` are those of all timers of the variant, and `id` is that of the measure. */
export function involvementOf(run: Run, variant: number, periods: readonly TimerPeriod[], id: string): Involvement {
  const found = byMeasure(periods).get(id) ?? findInvolvement(run, variant, periods, id)
  byMeasure(periods).set(id, found)
  return found
}

function findInvolvement(run: Run, variant: number, periods: readonly TimerPeriod[], id: string): Involvement {
  const { form, marks, parts } = resultMarksOf(run, variant, id)
  if (marks.length === 0 || periods.length === 0) return { deciding: new Set(), involved: new Set() }
  const events = form === 'count' ? marks.slice(0, MAX_TRACED) : marks.slice(-1)
  const causes = [keyRowOf(run, variant, id), ...events.map(({ row }) => row)].flatMap((row) =>
    row < 0 ? [] : [...chainOf(run, { variant, row }).rows],
  )
  const steps = waitsIn(run, variant).flatMap((wait) => (wait.measure === id ? wait.parts : []))
  const rows = new Set([...causes, ...[...marks, ...steps].map(({ row }) => row)])
  const byTimer = groupBy(periods, ({ timer }) => timer)
  const drawn = [...parts, ...shorterWaitsOf(run, variant, id, parts).flatMap((wait) => wait.parts)]
  const deciding = drawn.flatMap((part) => periodEnding(part, byTimer.get(part.timerId ?? '') ?? []) ?? [])
  const passed = periods.filter(({ endRow }) => endRow >= 0 && rows.has(endRow))
  return { deciding: new Set(deciding), involved: new Set([...deciding, ...passed]) }
}

/** Several nodes can have a timeout at the same time. The part's event or its own timer tells them apart. */
export function periodEnding(part: EndedPart, periods: readonly TimerPeriod[]): TimerPeriod | undefined {
  const { to, row, timer } = part
  const current = periods.filter(({ armedAt, endedAt }) => armedAt < to && to <= endedAt)
  const candidates = current.filter(({ end, deadline }) =>
    isTimed(part) ? end === 'expired' && deadline <= to : end === 'running',
  )
  return (
    candidates.find(({ endRow, armedRow }) => endRow === row || armedRow === row) ??
    candidates.find(({ deadline }) => deadline === timer?.deadline) ??
    candidates.find(({ endedAt }) => endedAt === to) ??
    candidates.at(0) ??
    // The part of a retransmission lasts until the response to that packet.
    periods.findLast(
      ({ end, endedAt }) => part.end === 'kernel' && end === 'expired' && part.from < endedAt && endedAt <= to,
    )
  )
}
