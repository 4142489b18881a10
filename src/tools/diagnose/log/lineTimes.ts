// Finds the time at which the application wrote a line.
//
// A log collector puts its own time around the application's record, and can be minutes late:
//
//   Mar  4 09:21:40 host app[12]: 2025-03-04 09:16:12,000 ERROR … 120001 ms has passed since batch creation
//
// The duration counts back from 09:16:12, so the inner time wins. A message can also mention a time, such as the end of
// a token. So a second time counts only if it starts a record, directly after a collector's header or in its field.

import { parseTimestamp, TIMESTAMP } from './timestamp.ts'

/** The time of a plain line is within this many characters of its start. */
const MAX_TIME_COLUMN = 160
/** A collector reads the lines of a stack trace within this time. */
const SAME_RECORD_MS = 1000

/** Captures the ms since 1970 in `"timeMillis":1741080012530`, in a field of journald, or at the start of a line. */
const EPOCH_MILLIS = /(?:"(?:timeMillis|timestamp|ts|time)": ?|"__REALTIME_TIMESTAMP" ?: ?"|^)(\d{13})(?:\d{3})?\b/
/** Captures the seconds and their fraction in `%3|1741080012.530`, or the seconds and the ns in `"epochSecond":…,"nanoOfSecond":…`. */
const EPOCH_SECONDS =
  /(?:"(?:epochSecond|timestamp|ts|time)": ?|^%\d\|)(\d{10})\b(?:\.(\d{1,3})|, ?"nanoOfSecond": ?(\d{1,9}))?/
const EPOCH = new RegExp(`${EPOCH_MILLIS.source}|${EPOCH_SECONDS.source}`)
/** Captures the time in `"@timestamp":"2025-03-04T09:16:12.345Z"`. */
const TIME_FIELD = new RegExp(`"(?:@t|@?timestamp|ts|time|asctime)": ?"(${TIMESTAMP.source})`)

const LEVEL = '(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|SEVERE)'
/** What a logger can put before its time: `ERROR [`, `[sarama] `, `time="` or `level=info ts=`, and a date such as `04-Mar-2025`. */
const BEFORE_TIME = String.raw`(?:(?:${LEVEL} +)?\[|\[[\w-]+\] |(?:level=\w+ )?(?:time|ts)="?)?(?:[IWEF]?\d[\w./-]{3,10} |[A-Z][a-z]{2} +\d\d?(?:, \d{4})? )?`
/** A record starts with a JSON object, with the prefix of librdkafka, or with a time that further text follows. */
const RECORD = String.raw`(?=\{ ?\\?"|%\d\|\d{10}|${BEFORE_TIME}${TIMESTAMP.source}"?[\s\]|])`

/** What stands between the time of a collector and the application's record. */
const HEADERS = [
  // Docker and kubectl, and with the stream, containerd.
  String.raw`\]?\s+(?:std(?:out|err) [FP] )?`,
  // Syslog, as ` host app[12]: ` and as ` host app 12 - - `.
  String.raw` (?!${LEVEL})[\w.-]+ [\w./-]+(?:\[\d+\]:|:| \S+ \S+ -) `,
  // The name of a stream, such as ` ecs/orders/3f9c2b `.
  String.raw` [\w.-]+/\S+ `,
  // The columns of a CSV export.
  '"?,(?:[^,]{0,80},){0,4}?"?',
]
const BEHIND_HEADER = new RegExp(`^(?:${HEADERS.join('|')})${RECORD}`)
/** Matches the `"log":"` of a collector's JSON object, if a record follows. */
const IN_FIELD = new RegExp(`"(?:log|line|message|MESSAGE|textPayload)" ?: ?"${RECORD}`)
const LEADING_MILLIS = /^\d{13}\b/

/** A line with two times. `source` is the container that wrote it. */
type CollectedLine = { readonly source: string; readonly collectorTime: string; readonly recordTime: string }

export class LineTimes {
  /** The latest line with two times, for as long as the next lines can belong to its record. */
  private collected: CollectedLine | undefined

  /** Takes each line in turn, and returns its time. `source` is its container. */
  read(line: string, isJson: boolean, source: string): string | undefined {
    const firstTime = findFirstTime(line, isJson)
    if (!firstTime) return undefined
    const recordTime = findRecordTime(line, firstTime, isJson)
    if (recordTime) {
      this.collected = { source, collectorTime: firstTime, recordTime }
      return recordTime
    }

    // The lines of a stack trace have only the collector's time, so they take the time of their record.
    if (this.collected?.source !== source) return firstTime
    if (areClose(this.collected.collectorTime, firstTime)) return this.collected.recordTime
    this.collected = undefined
    return firstTime
  }
}

/** Returns the first time of a plain line, the time before a JSON object, or else that of the object's field. */
function findFirstTime(line: string, isJson: boolean): string | undefined {
  if (isJson) {
    const beforeObject = line.slice(0, Math.min(line.indexOf('{'), MAX_TIME_COLUMN))
    return findTimestamp(beforeObject) ?? TIME_FIELD.exec(line)?.[1] ?? findEpochTime(line) ?? findTimestamp(line)
  }
  // A time since 1970 starts with 1, or follows the `%3|` of librdkafka.
  const canHaveEpochTime = line[0] === '%' || line[0] === '1'
  const epochTime = canHaveEpochTime ? findEpochTime(line) : undefined
  return epochTime ?? findTimestamp(line.slice(0, MAX_TIME_COLUMN))
}

function findTimestamp(text: string): string | undefined {
  return TIMESTAMP.exec(text)?.[0]
}

/** Returns the first time since 1970 in a line, in the form `2025-03-04T09:20:12.530Z`. */
function findEpochTime(line: string): string | undefined {
  const match = EPOCH.exec(line)
  if (!match) return undefined
  const [, epochMs, epochSeconds, fraction = '', nanos] = match
  const msDigits = nanos ? nanos.padStart(9, '0').slice(0, 3) : fraction.padEnd(3, '0')
  // biome-ignore lint/style/noRestrictedGlobals: this formats a given time, and reads no clock.
  return new Date(Number(epochMs ?? `${epochSeconds}${msDigits}`)).toISOString()
}

/** Returns the time of the application's record within a collector's line. Undefined if the line has no such record. */
function findRecordTime(line: string, collectorTime: string, isJson: boolean): string | undefined {
  let record = findRecordBehindHeader(line, collectorTime)
  if (isJson) record ??= findRecordInField(line)
  if (record === undefined) return undefined
  const isObject = record.startsWith('{')
  // In a field, the quotes of an object are escaped.
  return findFirstTime(isObject ? record.replaceAll('\\"', '"') : record, isObject)
}

function findRecordBehindHeader(line: string, collectorTime: string): string | undefined {
  // A time since 1970 has been converted, so the line has it in another form.
  const printedTime = LEADING_MILLIS.exec(line)?.[0] ?? collectorTime
  const index = line.indexOf(printedTime)
  const isInObject = line.lastIndexOf('{', index) >= 0
  if (index < 0 || isInObject) return undefined
  const afterTime = line.slice(index + printedTime.length)
  const header = BEHIND_HEADER.exec(afterTime)
  return header ? afterTime.slice(header[0].length) : undefined
}

function findRecordInField(line: string): string | undefined {
  const field = IN_FIELD.exec(line)
  return field ? line.slice(field.index + field[0].length) : undefined
}

function areClose(time: string, otherTime: string): boolean {
  const ms = parseTimestamp(time)?.ofDay
  const otherMs = parseTimestamp(otherTime)?.ofDay
  if (ms === undefined || otherMs === undefined) return false
  return Math.abs(ms - otherMs) <= SAME_RECORD_MS
}
