// Finds and parses the timestamp in a line of a log. Loggers have many forms, such as `2025-03-04T09:16:12.345Z`,
// `9:16:12:345 UTC` and `09:16:12 PM +02:00`. Only the time of day is required.

import { HOUR_MS, MINUTE_MS } from '../../../base/core/time.ts'

/** The hours ahead of UTC, for the names that have one meaning. CST, IST and BST have several. */
const ZONE_HOURS: { readonly [name: string]: number } = {
  UTC: 0,
  GMT: 0,
  CET: 1,
  CEST: 2,
  EET: 2,
  EEST: 3,
  JST: 9,
  EST: -5,
  EDT: -4,
  PST: -8,
  PDT: -7,
}

/** Matches `2025-03-04T` or `25/03/04 `. */
const DATE = String.raw`(\d{2,4})[-/](\d\d)[-/](\d\d)[T ]`
/** Matches `9:16:12`. Of 4 numbers with colons, the first is a year or the line number of `grep -n`, unless the last has 3 digits. */
const TIME_OF_DAY = String.raw`(?<!\d)(\d\d?):(\d\d):(\d\d)(?!:\d\d(?!\d))`
/** Matches `.345678`, `,345` or `:345`. */
const FRACTION = String.raw`[.,](\d{1,9})|:(\d{3})(?!\d)`
const AM_OR_PM = String.raw` ([AP])M\b`
/** Matches `+02:00`, ` GMT+0200` or `+02`. */
const OFFSET = String.raw`(?: (?:UTC|GMT)?)?[+-][01]\d:?(?:00|30|45)\b|[+-][01]\d(?![\w:])`
/** Matches `Z`, an offset, or a name such as ` CET`. */
const ZONE = String.raw`Z|${OFFSET}| (?:${Object.keys(ZONE_HOURS).join('|')})(?![\w+-])`

export const TIMESTAMP = new RegExp(`(?:${DATE})?${TIME_OF_DAY}(?:${FRACTION})?(?:${AM_OR_PM})?(${ZONE})?`)

/** Captures the sign, the hours and the minutes of `+02:00`. */
const OFFSET_PARTS = /([+-])(\d\d):?(\d\d)?/

type Timestamp = {
  /** The three numbers of the date, in the order of the text. */
  readonly date: readonly number[] | undefined
  /** The ms since midnight. */
  readonly ofDay: number
  readonly hasMillis: boolean
  /** The ms by which the time zone is ahead of UTC. */
  readonly offset: number | undefined
}

/** Returns the first timestamp in a text. Returns undefined if that is no valid time, as in a part of an IPv6 address. */
export function parseTimestamp(text: string): Timestamp | undefined {
  const match = TIMESTAMP.exec(text)
  if (!match) return undefined
  const [, year, month, day, hours, minutes, seconds, fractionAfterPoint, fractionAfterColon, amOrPm, zone] = match
  const isValid = Number(hours) < 24 && Number(minutes) < 60 && Number(seconds) <= 60
  if (!isValid) return undefined

  const secondOfDay = 3600 * toHourOfDay(Number(hours), amOrPm) + 60 * Number(minutes) + Number(seconds)
  const millisDigits = (fractionAfterPoint ?? fractionAfterColon ?? '').slice(0, 3)
  return {
    date: year ? [Number(year), Number(month), Number(day)] : undefined,
    ofDay: 1000 * secondOfDay + Number(millisDigits.padEnd(3, '0')),
    hasMillis: millisDigits.length === 3,
    offset: zone ? parseOffsetMs(zone.trim()) : undefined,
  }
}

/** Returns the hour from 0 to 23. `amOrPm` is `A`, `P` or undefined. */
function toHourOfDay(hour: number, amOrPm: string | undefined): number {
  if (!amOrPm) return hour
  return amOrPm === 'P' ? (hour % 12) + 12 : hour % 12
}

/** Returns the ms by which a zone such as `+02:00`, `CET` or `Z` is ahead of UTC. */
function parseOffsetMs(zone: string): number {
  const match = OFFSET_PARTS.exec(zone)
  if (!match) return HOUR_MS * (ZONE_HOURS[zone] ?? 0)
  const [, sign, hours, minutes = '0'] = match
  const offsetMs = MINUTE_MS * (60 * Number(hours) + Number(minutes))
  return sign === '-' ? -offsetMs : offsetMs
}
