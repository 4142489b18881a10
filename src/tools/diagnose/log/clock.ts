// Turns the timestamps of a log into ms on one clock, which is continuous over midnight.
//
// A log can have several kinds of timestamps. A Python application writes "2025-03-04 10:20:12,530" in local time, and
// its librdkafka writes "1741080012.530", which is 09:20:12 UTC. The text does not give the time zone. So each kind is
// a clock of its own, and 2 clocks are joined only if they show about the same time in neighboring lines. The lines on
// a clock that is not joined get no time. Timestamps of one kind from hosts in different zones cannot be told apart.

import type { Line } from './lines.ts'
import { DAY_SECONDS, stepBetween } from './times.ts'
import { parseTimestamp } from './timestamp.ts'

/**
 * `zoned` has a date and a time zone, and `dated` only a date. `counted` has no certain date, as in `09:20:12` or `Mar
 * 4 09:20:12`, so its days are counted from the first such timestamp.
 */
export type ClockKind = 'zoned' | 'dated' | 'counted'

/** `at` is in ms. With a date, it is the time since 1970 if the printed time were UTC. */
export type Stamp = { readonly kind: ClockKind; readonly at: number }

export const DAY_MS = 1000 * DAY_SECONDS
export const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')

/** The year can be missing, or have only 2 digits. In `03/04/2025`, the month and the day may be swapped. */
type CalendarDay = {
  readonly year: number | undefined
  readonly month: number
  readonly day: number
  readonly mayBeSwapped?: boolean
}

/** A timestamp such as `2025-03-04 09:20:12,345Z`, taken apart so that the next ones of its minute need no parsing. */
type KnownMinute = {
  readonly kind: ClockKind
  readonly startAt: number
  readonly textLength: number
  readonly textBeforeSeconds: string
  readonly textAfterMillis: string
}

/** Where the seconds start in a timestamp with a full date, and where its ms end. */
const SECONDS_INDEX = '2025-03-04 09:20:'.length
const MILLIS_END_INDEX = '2025-03-04 09:20:12,345'.length
const CHAR_CODE_OF_ZERO = 48
/** Matches a text that ends in the name of a field for the time, such as `ts=`. */
const TIME_KEY = /\b(?:time|timestamp|ts)="?$/

/** Converts the timestamps of a log. It gets each line, but converts most only on demand. */
export class LogTimeReader {
  /** The offset from UTC in ms of the first timestamp with a zone. All later ones are shown in that zone. */
  zone: number | undefined
  /** The latest line with a timestamp, until that is converted to `stamp`. */
  private pendingLine: Pick<Line, 'text' | 'time'> | undefined
  private stamp: Stamp | undefined
  private lastMinute: KnownMinute | undefined
  /** The latest timestamp without a certain date. */
  private lastCounted:
    | { readonly at: number; readonly date: CalendarDay | undefined; readonly time: string }
    | undefined

  /** Takes each line in turn. `messageIndex` is where its first known message starts. */
  read(line: Line, messageIndex = Infinity): void {
    const { time } = line
    if (time === undefined) return
    this.pendingLine = isTimeInMessage(line, time, messageIndex) ? undefined : line
    this.stamp = undefined

    // A timestamp with a full date can be converted later, if it is needed at all. Without dates, midnight is only
    // noticed by following the times, so one timestamp of each minute is converted at once.
    const startsWithFullYear = time[4] === '-' || time[4] === '/'
    if (startsWithFullYear) return
    const isSameMinute = this.lastCounted?.time.startsWith(time.slice(0, '09:20'.length))
    if (!isSameMinute) this.now()
  }

  /** Returns the latest timestamp. Returns undefined if it is no time, but for example a part of an IPv6 address. */
  now(): Stamp | undefined {
    const line = this.pendingLine
    if (line?.time) this.stamp = this.convertInSameMinute(line.time) ?? this.convert(line.time, line.text)
    this.pendingLine = undefined
    return this.stamp
  }

  /** This is a shortcut. Most lines are in the same minute as the one before, and have only other seconds and ms. */
  private convertInSameMinute(time: string): Stamp | undefined {
    const minute = this.lastMinute
    if (!minute || time.length !== minute.textLength) return undefined
    if (!time.startsWith(minute.textBeforeSeconds) || !time.endsWith(minute.textAfterMillis)) return undefined
    return { kind: minute.kind, at: minute.startAt + readMsOfMinute(time) }
  }

  /** Parses a timestamp in full. If the timestamp has no date, one can stand before it in the line. */
  private convert(time: string, lineText: string): Stamp | undefined {
    const parsed = parseTimestamp(time)
    if (!parsed) return undefined
    const date = parsed.date ? toCalendarDay(parsed.date, time) : findDateBefore(time, lineText)
    if (!isCertainDate(date)) return this.convertWithoutDate(parsed.ofDay, date, time)

    const printedAt = DAY_MS * countDaysSince1970(date.year, date) + parsed.ofDay
    const stamp = this.toZoneOfLog(printedAt, parsed.offset)
    const hasUsualForm = parsed.date && parsed.hasMillis && time[SECONDS_INDEX - 1] === ':'
    if (hasUsualForm) this.lastMinute = toKnownMinute(time, stamp)
    return stamp
  }

  private toZoneOfLog(printedAt: number, offsetMs: number | undefined): Stamp {
    if (offsetMs === undefined) return { kind: 'dated', at: printedAt }
    this.zone ??= offsetMs
    return { kind: 'zoned', at: printedAt - offsetMs + this.zone }
  }

  /** Counts on from the last such timestamp: by the days between the two dates, or else by the times of day alone. */
  private convertWithoutDate(msOfDay: number, date: CalendarDay | undefined, time: string): Stamp {
    const lastAt = this.lastCounted?.at ?? msOfDay
    const lastDate = this.lastCounted?.date
    const midnightAt = DAY_MS * Math.floor(lastAt / DAY_MS)
    const days = date && lastDate ? countDaysBetween(lastDate, date) : undefined
    let at: number
    if (days === undefined) at = lastAt + stepBetween(lastAt - midnightAt, msOfDay)
    else at = midnightAt + DAY_MS * days + msOfDay
    this.lastCounted = { at, date, time }
    return { kind: 'counted', at }
  }
}

/**
 * Returns whether a time is only mentioned within a message, such as the time at which a token expires. That is assumed
 * if it comes after the start of the message in a line that is no JSON or CSV, and is not the value of a field such as
 * `time=`.
 */
function isTimeInMessage({ text, place }: Line, time: string, messageIndex: number): boolean {
  if (place !== 'plain' || messageIndex >= text.length) return false
  const timeIndex = text.indexOf(time)
  return timeIndex > messageIndex && !TIME_KEY.test(text.slice(0, timeIndex))
}

function toKnownMinute(time: string, { kind, at }: Stamp): KnownMinute {
  return {
    kind,
    startAt: at - readMsOfMinute(time),
    textLength: time.length,
    textBeforeSeconds: time.slice(0, SECONDS_INDEX),
    textAfterMillis: time.slice(MILLIS_END_INDEX),
  }
}

/** Returns 12345 for `2025-03-04 09:20:12,345`. */
function readMsOfMinute(time: string): number {
  const seconds = 10 * readDigit(time, 0) + readDigit(time, 1)
  const ms = 100 * readDigit(time, 3) + 10 * readDigit(time, 4) + readDigit(time, 5)
  return 1000 * seconds + ms
}

function readDigit(time: string, indexFromSeconds: number): number {
  return time.charCodeAt(SECONDS_INDEX + indexFromSeconds) - CHAR_CODE_OF_ZERO
}

const MONTH = `(?<name>${MONTHS.join('|')})[a-z]*`
/** The dates that can stand directly before a time. */
const DATE_PATTERNS = [
  // `04-Mar-2025 `, from Tomcat.
  new RegExp(`\\b(?<day>\\d\\d?)[-/ ]${MONTH}[-/ ](?<year>\\d{4})[ :]$`),
  // `Mar 04, 2025 ` from java.util.logging, or `Mar  4 ` from syslog.
  new RegExp(`\\b${MONTH} +(?<day>\\d\\d?)(?:,? (?<year>\\d{4}))?(?:,| @)? $`),
  // `20250304 ` or `2025.03.04 `.
  /\b(?<year>20\d\d)\.?(?<month>[01]\d)\.?(?<day>[0-3]\d)[T -]$/,
  // `4.3.2025 `.
  /\b(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>20\d\d),? $/,
  // `03/04/2025 ` or `3-4-25 `.
  /\b(?<month>\d\d?)(?<slash>[-/])(?<day>\d\d?)[-/](?<year>(?:20)?\d\d),? $/,
  // `I0304 `, from glog.
  /(?:^|\b[IWEF])(?<month>[01]\d)-?(?<day>[0-3]\d) $/,
]
const MAX_DATE_LENGTH = 24
const MIN_FULL_YEAR = 1000
/** A date with a short year is read as year, month and day. In another order, the next day would be a month or a year later. */
const MAX_DAY_GAP = 27
const LEAP_YEAR = 2004
/** Neither this year nor its neighbors have a February 29. */
const COMMON_YEAR = 2002

/** Returns the date for the three numbers in a timestamp. Most loggers write the year first, as in Spark's `25/03/04`. */
function toCalendarDay([first, second, third]: readonly number[], time: string): CalendarDay {
  // WebSphere has the year last, and is known by the colon before its ms.
  const isWebSphere = first < MIN_FULL_YEAR && /:\d{3}\b/.test(time)
  if (isWebSphere) return { year: third, month: first, day: second, mayBeSwapped: true }
  return { year: first, month: second, day: third }
}

function findDateBefore(time: string, lineText: string): CalendarDay | undefined {
  const timeIndex = Math.max(lineText.indexOf(time), 0)
  const textBefore = lineText.slice(Math.max(timeIndex - MAX_DATE_LENGTH, 0), timeIndex)
  for (const pattern of DATE_PATTERNS) {
    const groups = pattern.exec(textBefore)?.groups
    if (!groups) continue
    return {
      year: groups.year ? Number(groups.year) : undefined,
      month: groups.name ? MONTHS.indexOf(groups.name) + 1 : Number(groups.month),
      day: Number(groups.day),
      mayBeSwapped: groups.slash !== undefined,
    }
  }
  return undefined
}

function isCertainDate(date: CalendarDay | undefined): date is CalendarDay & { readonly year: number } {
  if (date?.year === undefined) return false
  return date.year >= MIN_FULL_YEAR && date.month <= 12 && !date.mayBeSwapped
}

function countDaysSince1970(year: number, { month, day }: CalendarDay): number {
  // biome-ignore lint/style/noRestrictedGlobals: this converts a given date, and reads no clock.
  return Date.UTC(year, month - 1, day) / DAY_MS
}

/** Returns the days between two dates that are not certain, or undefined if the order of their parts stays in doubt. */
function countDaysBetween(from: CalendarDay, to: CalendarDay): number | undefined {
  // `03/04/2025` can be in March or in April, so both orders are tried.
  if (from.mayBeSwapped && to.mayBeSwapped) {
    const asWritten = countDaysIfValid(from, to)
    const ifSwapped = countDaysIfValid(swapMonthAndDay(from), swapMonthAndDay(to))
    if (asWritten === undefined || ifSwapped === undefined) return asWritten ?? ifSwapped
    // The lines of a log are more likely days apart than months.
    return Math.abs(ifSwapped) < Math.abs(asWritten) ? ifSwapped : asWritten
  }
  // Both years have only 2 digits, as in `25/03/04`.
  if (from.year !== undefined && to.year !== undefined) {
    const days = countDaysSince1970(2000 + to.year, to) - countDaysSince1970(2000 + from.year, from)
    return Math.abs(days) <= MAX_DAY_GAP ? days : undefined
  }
  // Without years, the dates are taken to be at most half a year apart. So January follows December.
  const fromYear = isLeapDay(from) || isLeapDay(to) ? LEAP_YEAR : COMMON_YEAR
  const toYear = fromYear + Math.round((from.month - to.month) / 12)
  return countDaysSince1970(toYear, to) - countDaysSince1970(fromYear, from)
}

function countDaysIfValid(from: CalendarDay, to: CalendarDay): number | undefined {
  if (from.month > 12 || to.month > 12) return undefined
  return countDaysSince1970(toFullYear(to), to) - countDaysSince1970(toFullYear(from), from)
}

const toFullYear = ({ year = 0 }: CalendarDay): number => 2000 + (year % 100)
const swapMonthAndDay = ({ year, month, day }: CalendarDay): CalendarDay => ({ year, month: day, day: month })
const isLeapDay = ({ month, day }: CalendarDay): boolean => month === 2 && day === 29

/** Two clocks that differ by at most this show the same time, because time zones differ by at least 15 minutes. */
const SAME_TIME_MS = 14 * 60_000

/**
 * Returns the ms to add to the times of each clock to get those of `main`. A clock that cannot be joined is missing.
 * `stamps` are in the order of the text.
 */
export function offsetsTo(main: ClockKind, stamps: readonly Stamp[]): Map<ClockKind, number> {
  const offsets = new Map([[main, 0]])
  function joinIfSameTime(mainStamp: Stamp | undefined, other: Stamp | undefined): void {
    if (mainStamp?.kind !== main || !other || offsets.has(other.kind)) return
    const differenceMs = mainStamp.at - other.at
    // A clock without dates can be off by whole days.
    const lacksDate = main === 'counted' || other.kind === 'counted'
    const offsetMs = lacksDate ? DAY_MS * Math.round(differenceMs / DAY_MS) : 0
    if (Math.abs(differenceMs - offsetMs) <= SAME_TIME_MS) offsets.set(other.kind, offsetMs)
  }

  // First, each timestamp is compared with its two neighbors in the text.
  for (const [index, stamp] of stamps.entries()) {
    joinIfSameTime(stamps[index - 1], stamp)
    joinIfSameTime(stamps[index + 1], stamp)
  }
  // The logs of two processes are often pasted one after the other, so their starts or their ends agree.
  for (const ordered of [stamps, stamps.toReversed()]) {
    const findFirst = (kind: ClockKind): Stamp | undefined => ordered.find((stamp) => stamp.kind === kind)
    const kinds = new Set(ordered.map((stamp) => stamp.kind))
    for (const kind of kinds) joinIfSameTime(findFirst(main), findFirst(kind))
  }
  return offsets
}
