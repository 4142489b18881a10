// Finds the time at which the application wrote a line.
//
// A log collector puts its own time around the application's record, and can be minutes late:
//
//   Mar  4 09:21:40 host app[12]: 2025-03-04 09:16:12,000 ERROR … 120001 ms has passed since batch creation
//
// The duration counts back from 09:16:12, so the inner time wins. A message can also mention a time, such as the end of
// a token. So a second time counts only if it starts a record, directly after a collector's header or in its field.

import { parseTimestamp, TIMESTAMP } from './timestamp.ts'

/** The time of a plain line is within this many characters. */
const START = 160

/** It captures ms, or else seconds with their fraction or their ns. */
const EPOCH =
  /(?:"(?:timeMillis|timestamp|ts|time)": ?|"__REALTIME_TIMESTAMP" ?: ?"|^)(\d{13})(?:\d{3})?\b|(?:"(?:epochSecond|timestamp|ts|time)": ?|^%\d\|)(\d{10})\b(?:\.(\d{1,3})|, ?"nanoOfSecond": ?(\d{1,9}))?/
const TIME_FIELD = new RegExp(`"(?:@t|@?timestamp|ts|time|asctime)": ?"(${TIMESTAMP.source})`)

const LEVEL = '(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|SEVERE)'
/** What a logger can put before its time: `ERROR [`, `[sarama] `, `time="` or `level=info ts=`, and a date such as `04-Mar-2025`. */
const BEFORE_TIME = String.raw`(?:(?:${LEVEL} +)?\[|\[[\w-]+\] |(?:level=\w+ )?(?:time|ts)="?)?(?:[IWEF]?\d[\w./-]{3,10} |[A-Z][a-z]{2} +\d\d?(?:, \d{4})? )?`
/** A record starts with a JSON object, with the prefix of librdkafka, or with a time that further text follows. */
const RECORD = String.raw`(?=\{ ?\\?"|%\d\|\d{10}|${BEFORE_TIME}${TIMESTAMP.source}"?[\s\]|])`

/** What follows the time of a collector. */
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
const IN_FIELD = new RegExp(`"(?:log|line|message|MESSAGE|textPayload)" ?: ?"${RECORD}`)
const LEADING_MILLIS = /^\d{13}\b/
/** A collector reads the lines of a stack trace within this time. */
const SAME_RECORD_MS = 1000

export class LineTimes {
  /** The latest line with two times, while the next lines can belong to its record. */
  private collected: { readonly source: string; readonly outer: string; readonly inner: string } | undefined

  /** Takes each line in turn, and returns its time. `source` is its container. */
  read(line: string, isJson: boolean, source: string): string | undefined {
    const outer = outerTimeIn(line, isJson)
    if (!outer) return undefined
    const inner = innerTimeIn(line, outer, isJson)
    if (inner) {
      this.collected = { source, outer, inner }
      return inner
    }
    // The lines of a stack trace have only the collector's time.
    if (this.collected?.source !== source) return outer
    if (areClose(this.collected.outer, outer)) return this.collected.inner
    this.collected = undefined
    return outer
  }
}

const areClose = (a: string, b: string): boolean =>
  Math.abs(Number(parseTimestamp(a)?.ofDay) - Number(parseTimestamp(b)?.ofDay)) <= SAME_RECORD_MS

/** Returns the first time of a plain line, the time before a JSON object, or else that of the object's field. */
function outerTimeIn(line: string, isJson: boolean): string | undefined {
  const own =
    isJson && (TIMESTAMP.exec(line.slice(0, Math.min(line.indexOf('{'), START)))?.[0] ?? TIME_FIELD.exec(line)?.[1])
  if (own) return own
  const [, ms, seconds, digits = '', nanos] = ((isJson || line[0] === '%' || line[0] === '1') && EPOCH.exec(line)) || []
  const fraction = nanos ? nanos.padStart(9, '0').slice(0, 3) : digits.padEnd(3, '0')
  // biome-ignore lint/style/noRestrictedGlobals: this formats a given time, and reads no clock.
  if (ms || seconds) return new Date(Number(ms ?? `${seconds}${fraction}`)).toISOString()
  return TIMESTAMP.exec(isJson ? line : line.slice(0, START))?.[0]
}

/** Returns the time of the application's record within a collector's line. Undefined if the line has no such record. */
function innerTimeIn(line: string, outer: string, isJson: boolean): string | undefined {
  const record = recordBehindHeader(line, outer) ?? (isJson ? recordInField(line) : undefined)
  if (record === undefined) return undefined
  const isObject = record.startsWith('{')
  // In a field, the quotes of an object are escaped.
  return outerTimeIn(isObject ? record.replaceAll('\\"', '"') : record, isObject)
}

function recordBehindHeader(line: string, outer: string): string | undefined {
  const printed = LEADING_MILLIS.exec(line)?.[0] ?? outer
  const index = line.indexOf(printed)
  const isInObject = line.lastIndexOf('{', index) >= 0
  if (index < 0 || isInObject) return undefined
  const rest = line.slice(index + printed.length)
  const header = BEHIND_HEADER.exec(rest)
  return header ? rest.slice(header[0].length) : undefined
}

function recordInField(line: string): string | undefined {
  const field = IN_FIELD.exec(line)
  return field ? line.slice(field.index + field[0].length) : undefined
}
