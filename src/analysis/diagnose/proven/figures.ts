// The numbers that 1 line of a message states. Times are in ms.

import type { Log, Occurrence } from '../log/log.ts'
import { formatClock, type LogTimeline } from '../timeline/timeline.ts'

export type LineFigures = {
  readonly line?: number
  readonly limit?: number | undefined
  readonly elapsed?: number | undefined
  readonly records?: number | undefined
  /** When the wait began. `at` is the line's timestamp minus its duration, and `text` is `at` as a time of day. */
  readonly start?: { readonly at: number; readonly text: string }
  readonly isSinceSend?: true | undefined
}

/** A client usually notices an expired timer within this time. */
export const USUAL_DELAY = 1000

type Moment = Occurrence['stated'] & { readonly line: number }

const startOf = ({ at = Infinity, length = 0 }: Moment): number => at - length

/** The figures of the line whose wait began first, or else of the first line that has any. */
export function figuresOf(
  { message: { id }, line, stated }: Occurrence,
  log: Log,
  timeline?: LogTimeline,
): LineFigures {
  // The other lines with this id can be about another client or another timer.
  const isOnly = log.occurrences.filter(({ message }) => message.id === id).length === 1
  const moments: Moment[] = [{ ...stated, line }, ...log.entries.filter((each) => isOnly && each.id === id)]
  const [earliest] = moments.filter(({ length }) => length).sort((a, b) => startOf(a) - startOf(b) || a.line - b.line)
  if (!earliest) return { records: stated.records }
  const { limit, elapsed, records, isSinceSend } = earliest
  const at = startOf(earliest)
  // librdkafka logs seconds since 1970, whose time of day a user could take for a local time.
  const zone = timeline?.zone === 0 ? ' UTC' : ''
  // A timestamp without ms can be up to 1 s early, so the nearest second is the best guess.
  const shownAt = Number(earliest.at) % 1000 === 0 ? 1000 * Math.round(at / 1000) : at
  const start = timeline && Number.isFinite(at) && { at, text: formatClock(timeline, shownAt) + zone }
  return { line: earliest.line, limit, elapsed, records, isSinceSend, ...(start && { start }) }
}

/**
 * The value of the message's only setting, if the client that wrote the line has logged it. A process can have several
 * clients, so the line must have a client ID, or an elapsed time that agrees with the value. The request of an admin
 * client or of a server can have another limit than the setting.
 */
export function loggedLimitOf(occurrence: Occurrence, elapsed: number | undefined): number | undefined {
  const { message, settings, instances, role } = occurrence
  const value = Number(settings[message.settings[0]])
  const isOwn = elapsed === undefined ? instances.length === 1 : elapsed >= value && elapsed < value + USUAL_DELAY
  return isOwn && (role === 'producer' || role === 'consumer') && value > 0 ? value : undefined
}
