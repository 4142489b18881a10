// Finds the timer periods that contribute to a result, so that the picture can draw and highlight them. A measured wait
// is divided into parts, and a timer can end each part.
//
// For example, a zone fails with consumer 1 in it. The consumer's session timeout ends the first part of the wait, so
// that period is `deciding`. The session of the zone's broker expires meanwhile. That expiry is one of the events of the
// wait, so its period is `involved`. A request of consumer 1 also times out, but delays nothing, so it is neither.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import { type Run, waitsIn } from '../run.ts'
import { collectCauseEvents, findKeyEvent } from '../view.ts'
import { type EndedPart, isTimed } from '../waits/waitEnds.ts'
import { type ResultMarks, resultMarksOf } from './resultMarks.ts'
import { shorterWaitsOf } from './shorterWaits.ts'

export type Involvement = {
  /** The periods that end the parts of the drawn waits, or would end them. */
  readonly deciding: ReadonlySet<TimerPeriod>
  /** The deciding periods, and each period whose end is an event of this measure's waits or a cause of the result. */
  readonly involved: ReadonlySet<TimerPeriod>
}

/** If a result counts events, the causes of this many are looked up. Later ones mostly repeat them. */
export const MAX_TRACED_EVENTS = 4

/** Returns the cache for a list of periods, by the id of the measure. Playback needs the same result in each frame. */
const getCache = memoize((_: readonly TimerPeriod[]) => new Map<string, Involvement>())

/** Returns the periods that contribute to a measure. `periods` are those of all timers of the variant. */
export function involvementOf(
  run: Run,
  variant: number,
  periods: readonly TimerPeriod[],
  measureId: string,
): Involvement {
  const cache = getCache(periods)
  const involvement = cache.get(measureId) ?? findInvolvement(run, variant, periods, measureId)
  cache.set(measureId, involvement)
  return involvement
}

function findInvolvement(run: Run, variant: number, periods: readonly TimerPeriod[], measureId: string): Involvement {
  const result = resultMarksOf(run, variant, measureId)
  if (result.marks.length === 0 || periods.length === 0) return { deciding: new Set(), involved: new Set() }

  // The result is the longest wait of its measure, but its lane also draws the others, as in a rolling restart.
  const shorterWaits = shorterWaitsOf(run, variant, measureId, result.parts)
  const drawnParts = [...result.parts, ...shorterWaits.flatMap((wait) => wait.parts)]
  const deciding = findDecidingPeriods(drawnParts, periods)

  const resultEvents = collectResultEvents(run, variant, measureId, result)
  const endedByResultEvent = periods.filter(({ endEvent }) => endEvent !== NO_EVENT && resultEvents.has(endEvent))
  return { deciding, involved: new Set([...deciding, ...endedByResultEvent]) }
}

function findDecidingPeriods(parts: readonly EndedPart[], periods: readonly TimerPeriod[]): Set<TimerPeriod> {
  const periodsByTimer = groupBy(periods, (period) => period.timer)
  const deciding = new Set<TimerPeriod>()
  for (const part of parts) {
    if (part.timerId === undefined) continue
    const period = findPeriodThatEnds(part, periodsByTimer.get(part.timerId) ?? [])
    if (period) deciding.add(period)
  }
  return deciding
}

/** Returns the events that a result's lane marks, those that end the parts of its waits, and the result's causes. */
function collectResultEvents(run: Run, variant: number, measureId: string, result: ResultMarks): Set<EventIndex> {
  const { form, marks } = result
  const events = new Set(marks.map((mark) => mark.event))
  for (const wait of waitsIn(run, variant)) {
    if (wait.measure !== measureId) continue
    for (const part of wait.parts) events.add(part.event)
  }

  // Causes are looked up only for the first events of a count, for the end of a wait, and for the key event, which is
  // the one that best explains the result.
  const tracedMarks = form === 'count' ? marks.slice(0, MAX_TRACED_EVENTS) : marks.slice(-1)
  const tracedEvents = [findKeyEvent(run, variant, measureId), ...tracedMarks.map((mark) => mark.event)]
  for (const event of tracedEvents) {
    if (event < 0) continue
    for (const cause of collectCauseEvents(run, { variant, event }).events) events.add(cause)
  }
  return events
}

/** Returns the period that ends a part of a wait, or would end it. `periods` are those of the part's timer. */
export function findPeriodThatEnds(part: EndedPart, periods: readonly TimerPeriod[]): TimerPeriod | undefined {
  const candidates = periods.filter((period) => canEndPart(period, part))
  if (candidates.length > 0) return chooseBestMatch(candidates, part)

  // The part of a retransmission lasts until the response to that packet, so its period has expired earlier.
  if (part.end !== 'kernel') return undefined
  return periods.findLast(({ end, endedAt }) => end === 'expired' && part.from < endedAt && endedAt <= part.to)
}

/** Returns whether a period runs at the end of a part, and expires there or is still running when the run ends. */
function canEndPart({ armedAt, deadline, endedAt, end }: TimerPeriod, part: EndedPart): boolean {
  const coversEndOfPart = armedAt < part.to && part.to <= endedAt
  if (!coversEndOfPart) return false
  // `isTimed` says that a timer ends the part.
  if (isTimed(part)) return end === 'expired' && deadline <= part.to
  // The wait is still open when the run ends.
  return end === 'running'
}

/** Several nodes can have a timeout at the same time. The part's event, deadline or end tells them apart. */
function chooseBestMatch(candidates: readonly TimerPeriod[], part: EndedPart): TimerPeriod {
  const withSameEvent = candidates.find(
    ({ endEvent, armedEvent }) => endEvent === part.event || armedEvent === part.event,
  )
  if (withSameEvent) return withSameEvent
  const withSameDeadline = candidates.find(({ deadline }) => deadline === part.timer?.deadline)
  if (withSameDeadline) return withSameDeadline
  return candidates.find(({ endedAt }) => endedAt === part.to) ?? candidates[0]
}
