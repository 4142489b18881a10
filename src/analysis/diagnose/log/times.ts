// The times of messages, as the log has them. Time zones are not compared.

import type { Line } from './lines.ts'
import { parseTimestamp } from './timestamp.ts'
import { HANDLED } from './traces.ts'

/** In seconds. */
export const DAY = 86_400

/** The time of day in seconds. NaN if there is none. */
const secondsOf = (time = ''): number => (parseTimestamp(time)?.ofDay ?? Number.NaN) / 1000

/** Returns the ms between two times on the log's clock. NaN if one is not known. */
export const msBetween = (fromAt = Number.NaN, toAt = Number.NaN): number => toAt - fromAt

const dateOf = (time: string): string | undefined => /(\d\d)[-/](\d\d)[-/](\d\d)/.exec(time)?.slice(1).join('')

/** Without dates, a time is earlier than the one before it by at most this many ms. Else it is on the next day. */
const MAX_STEP_BACK = 6 * 3_600_000

/** The ms from one time of day to the next one in the text. 23:59 to 00:01 is 2 minutes, and so is the way back. */
export const stepBetween = (from: number, to: number): number =>
  ((to - from + MAX_STEP_BACK + 1000 * DAY) % (1000 * DAY)) - MAX_STEP_BACK

function goesBack(from: string, to: string): boolean {
  // Most lines are in order and have the same format.
  if (to >= from && to[2] !== ':' && to.length === from.length && to[10] === from[10]) return false
  const [before, after, back] = [dateOf(from), dateOf(to), secondsOf(from) - secondsOf(to)]
  if (before && after) return before === after ? back > 0 : after < before
  return stepBetween(1000 * back, 0) < 0
}

type Span = { readonly first: string | undefined; readonly last: string | undefined }

/** The span that also covers the time of a later line. */
export function widened({ first, last }: Span, time: string | undefined): Span {
  if (!time || !first || !last) return { first: first ?? time, last: last ?? time }
  if (!goesBack(last, time)) return { first, last: time }
  return { first: goesBack(first, time) ? time : first, last }
}

const IN_TRACE = /^\s+\S|^Caused by: |^Traceback \(|^at /
const EXCEPTION = /^[\w.$]+(?:Exception|Error)\b/
const REPORTS_FAILURE = /\b(?:WARN|ERROR|FATAL|SEVERE)/
/** Spring Boot prints an empty line between a record and its exception. */
const SPRING_BOOT = /\b[A-Z]{4,5} (?:\[[^\]]*\] )?\d+ --- \[/
/** In place of the first line of a record whose traceback goes on. */
const CONTINUED = 'ERROR'

/**
 * A line without a time has that of the line above only if both are 1 record of a logger. A logger prints 1 exception
 * below a line such as "ERROR Send failed". Below an INFO line or a complete message of Kafka, an exception can as well
 * be from another source, so it gets no time.
 */
export class RecordTime {
  private time: string | undefined
  /** The first line of the record, while its exception can still follow. */
  private head = ''
  /** The time of the record with a Python traceback, which can go on with another one. */
  private ofTraceback: string | undefined

  /** Takes each line in turn, and returns its time. */
  read({ text, time, place }: Pick<Line, 'text' | 'time' | 'place'>, hasMessage: boolean): string | undefined {
    if (time) {
      this.time = time
      this.head = hasMessage ? '' : text
      this.ofTraceback = undefined
    } else if (this.ofTraceback && HANDLED.test(text)) {
      this.time = this.ofTraceback
      this.head = CONTINUED
    } else if (this.time && place !== 'within') {
      if (text.startsWith('  File "')) this.ofTraceback = this.time
      if (text === '' && (this.head === CONTINUED || SPRING_BOOT.test(this.head))) return this.time
      const isInTrace = IN_TRACE.test(text) && (!hasMessage || text.includes('Caused by: '))
      if (isInTrace) return this.time
      if (!EXCEPTION.test(text.trimStart()) || !REPORTS_FAILURE.test(this.head)) this.time = undefined
      this.head = ''
    }
    return this.time
  }
}
