// Works with the times of a log's lines, which are texts such as `2025-03-04 09:16:12,345` or only `09:16:12`. It decides
// which of two times is earlier, and which time a line without one has. Time zones are not compared.

import type { Line } from './lines.ts'
import { parseTimestamp } from './timestamp.ts'
import { HANDLED } from './traces.ts'

/** The length of a day in seconds. */
export const DAY_SECONDS = 86_400

/** Without dates, a time is earlier than the one before it by at most 6 hours. Else it is on the next day. */
const MAX_STEP_BACK_MS = 6 * 3_600_000

/** Matches `25-03-04` in `2025-03-04`. */
const SHORT_DATE = /(\d\d)[-/](\d\d)[-/](\d\d)/
/** In `2025-03-04T09:16:12`, this is the index of the `T`. */
const INDEX_AFTER_DATE = 10

/** The earliest and the latest time of some lines. */
type TimeSpan = { readonly first: string | undefined; readonly last: string | undefined }

/** Returns the ms between two times on the log's clock, or NaN if one is not known. */
export const msBetween = (fromAt = Number.NaN, toAt = Number.NaN): number => toAt - fromAt

/** Returns the ms from one time of day to the next one in the text. 23:59 to 00:01 is 2 minutes, and the way back is -2. */
export function stepBetween(fromMs: number, toMs: number): number {
  const dayMs = 1000 * DAY_SECONDS
  return ((toMs - fromMs + MAX_STEP_BACK_MS + dayMs) % dayMs) - MAX_STEP_BACK_MS
}

/** Returns the span that also covers `time`, which is that of a line further down in the text. */
export function widenTimeSpan({ first, last }: TimeSpan, time: string | undefined): TimeSpan {
  if (!time || !first || !last) return { first: first ?? time, last: last ?? time }
  if (!goesBack(last, time)) return { first, last: time }
  if (goesBack(first, time)) return { first: time, last }
  return { first, last }
}

/** Returns whether the time `to` is earlier than the time `from`. */
function goesBack(from: string, to: string): boolean {
  // Most lines are in order and have the same format, so it is enough to compare their texts.
  const startsWithHour = to[2] === ':'
  const hasSameFormat = to.length === from.length && to[INDEX_AFTER_DATE] === from[INDEX_AFTER_DATE]
  if (hasSameFormat && !startsWithHour && to >= from) return false

  const fromDate = readDate(from)
  const toDate = readDate(to)
  const secondsBack = readSecondOfDay(from) - readSecondOfDay(to)
  // Without dates, a step back of more than 6 hours is taken to be a step forward, over midnight.
  if (!fromDate || !toDate) return stepBetween(1000 * secondsBack, 0) < 0
  if (fromDate !== toDate) return toDate < fromDate
  return secondsBack > 0
}

/** Returns the date in a time, such as `250304`. */
const readDate = (time: string): string | undefined => SHORT_DATE.exec(time)?.slice(1).join('')

/** Returns the seconds since midnight, or NaN if the time is not valid. */
const readSecondOfDay = (time: string): number => (parseTimestamp(time)?.ofDay ?? Number.NaN) / 1000

/** Matches a line of a stack trace: any indented line, `Caused by: …`, `Traceback (…` or `at …`. */
const STACK_TRACE_LINE = /^\s+\S|^Caused by: |^Traceback \(|^at /
/** Matches `java.net.ConnectException` or `KafkaTimeoutError`. */
const EXCEPTION_NAME = /^[\w.$]+(?:Exception|Error)\b/
const FAILURE_LEVEL = /\b(?:WARN|ERROR|FATAL|SEVERE)/
/** Matches `ERROR 4711 --- [`. Spring Boot prints an empty line between such a line and its exception. */
const SPRING_BOOT_PREFIX = /\b[A-Z]{4,5} (?:\[[^\]]*\] )?\d+ --- \[/
/** It stands in for the first line of a record whose Python traceback goes on, so that a further exception can follow. */
const CONTINUED_TRACEBACK = 'ERROR'

/**
 * Gives a line without a time that of the line above, but only if both are one record of a logger. A logger prints one
 * exception below a line such as "ERROR Send failed". Below an INFO line or a complete message of Kafka, an exception can
 * as well be from another source, so it gets no time.
 */
export class RecordTime {
  /** The time of the current record. Undefined once the record has ended. */
  private time: string | undefined
  /** The first line of the record, while its exception can still follow. Otherwise it is empty. */
  private firstLine = ''
  /** The time of the record with a Python traceback, which can go on with another one. */
  private tracebackTime: string | undefined

  /** Takes each line in turn, and returns its time. `hasMessage` is true if the line has a known message of Kafka. */
  read({ text, time, place }: Pick<Line, 'text' | 'time' | 'place'>, hasMessage: boolean): string | undefined {
    if (time) {
      this.time = time
      this.firstLine = hasMessage ? '' : text
      this.tracebackTime = undefined
    } else if (this.tracebackTime && HANDLED.test(text)) {
      // The line is such as "During handling of the above exception, another exception occurred".
      this.time = this.tracebackTime
      this.firstLine = CONTINUED_TRACEBACK
    } else if (this.time && place !== 'within') {
      // A line `within` a JSON or CSV record certainly belongs to it, but any other line has to show that.
      this.continueOrEndRecord(text, hasMessage)
    }
    return this.time
  }

  /**
   * Takes a line without a time. It keeps the time of the record for a stack trace or for its exception, and otherwise
   * clears it.
   */
  private continueOrEndRecord(text: string, hasMessage: boolean): void {
    const isPythonFrame = text.startsWith('  File "')
    if (isPythonFrame) this.tracebackTime = this.time

    const isGapBeforeException =
      text === '' && (this.firstLine === CONTINUED_TRACEBACK || SPRING_BOOT_PREFIX.test(this.firstLine))
    if (isGapBeforeException) return
    // An indented line with a known message can be an entry of its own. It only continues the trace as a "Caused by".
    const isInStackTrace = STACK_TRACE_LINE.test(text) && (!hasMessage || text.includes('Caused by: '))
    if (isInStackTrace) return

    const isExceptionOfRecord = EXCEPTION_NAME.test(text.trimStart()) && FAILURE_LEVEL.test(this.firstLine)
    if (!isExceptionOfRecord) this.time = undefined
    this.firstLine = ''
  }
}
