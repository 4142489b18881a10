// Chooses the numbers for the sentence that opens a diagnosis. They all come from one line of the log, so that they fit
// together. For example, "09:16:12 Expiring 14 record(s) for t-3:120001 ms has passed since batch creation" gives 14
// records, an elapsed time of 120001 ms, and a start at 09:14:12.
//
// Durations are in ms.

import type { Log, Occurrence } from '../log/log.ts'
import { formatClock, type LogTimeline } from '../timeline/timeline.ts'
import { USUAL_DELAY_MS } from '../values.ts'

export type LineFigures = {
  readonly line?: number
  /** The limit of the wait, and how long the client had waited. */
  readonly limit?: number | undefined
  readonly elapsed?: number | undefined
  readonly records?: number | undefined
  /** When the wait began. `at` is the line's timestamp minus its duration, and `text` is `at` as a time of day. */
  readonly start?: { readonly at: number; readonly text: string }
  /** `elapsed` counts from the send of a request, whose records can have waited before. */
  readonly isSinceSend?: true | undefined
}

/** What one line states. `at` is its timestamp, and `length` is that of the timer that expired. */
type StatedLine = Occurrence['stated'] & { readonly line: number }

/** Returns the figures of the line whose wait began first, or else of the first line that has a duration. */
export function chooseFigures(occurrence: Occurrence, log: Log, timeline: LogTimeline | undefined): LineFigures {
  // `length` is the length in ms of the timer that expired, if the line states one.
  const linesWithDuration = listLines(occurrence, log).filter(({ length }) => length)
  const [earliest] = linesWithDuration.sort((a, b) => findWaitStart(a) - findWaitStart(b) || a.line - b.line)
  if (!earliest) return { records: occurrence.stated.records }

  const { line, limit, elapsed, records, isSinceSend } = earliest
  const figures = { line, limit, elapsed, records, isSinceSend }
  const startAt = findWaitStart(earliest)
  if (!timeline || !Number.isFinite(startAt)) return figures
  return { ...figures, start: { at: startAt, text: formatStart(startAt, earliest, timeline) } }
}

/** Returns the lines that certainly belong to an occurrence. */
function listLines({ message, line, stated }: Occurrence, log: Log): StatedLine[] {
  const firstLine = { ...stated, line }
  // If the message has several occurrences, its other lines can be about another client or another timer.
  const isOnlyOccurrence = log.occurrences.filter((other) => other.message.id === message.id).length === 1
  if (!isOnlyOccurrence) return [firstLine]
  return [firstLine, ...log.entries.filter((entry) => entry.id === message.id)]
}

/** Returns when a line's wait began, or Infinity if the line has no timestamp. */
const findWaitStart = ({ at = Infinity, length = 0 }: StatedLine): number => at - length

function formatStart(startAt: number, line: StatedLine, timeline: LogTimeline): string {
  // A timestamp without ms can be up to 1 s early, so the nearest second is the best guess.
  const lacksMillis = line.at !== undefined && line.at % 1000 === 0
  const roundedAt = lacksMillis ? 1000 * Math.round(startAt / 1000) : startAt
  // librdkafka logs seconds since 1970, whose time of day a user could take for a local time.
  const zone = timeline.zone === 0 ? ' UTC' : ''
  return formatClock(timeline, roundedAt) + zone
}

/**
 * Returns the value of the message's only setting, if the client that wrote the line has logged its settings. A process
 * can have several clients, so the line must have an elapsed time that agrees with the value, or else one client ID.
 */
export function findLoggedLimitMs(occurrence: Occurrence, elapsedMs: number | undefined): number | undefined {
  const { message, settings, instances: clientIds, role } = occurrence
  // The request of an admin client or of a server can have another limit than the setting.
  if (role !== 'producer' && role !== 'consumer') return undefined
  const loggedMs = Number(settings[message.settings[0]])
  if (Number.isNaN(loggedMs) || loggedMs <= 0) return undefined
  if (elapsedMs === undefined) return clientIds.length === 1 ? loggedMs : undefined
  const agreesWithElapsed = elapsedMs >= loggedMs && elapsedMs < loggedMs + USUAL_DELAY_MS
  return agreesWithElapsed ? loggedMs : undefined
}
