// The forms of a timestamp: `2025-03-04T09:16:12.345Z`, `9:16:12:345 UTC`, `09:16:12 PM +02:00`.

/** The hours ahead of UTC, for the names that have 1 meaning. CST, IST and BST have several. */
const ZONES: { readonly [name: string]: number } = {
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

const DATE = String.raw`(\d{2,4})[-/](\d\d)[-/](\d\d)[T ]`
/** Of 4 numbers with colons, the first is a year or the line number of `grep -n`, unless the last has 3 digits. */
const TIME_OF_DAY = String.raw`(?<!\d)(\d\d?):(\d\d):(\d\d)(?!:\d\d(?!\d))(?:[.,](\d{1,9})|:(\d{3})(?!\d))?(?: ([AP])M\b)?`
const OFFSET = String.raw`(?: (?:UTC|GMT)?)?[+-][01]\d:?(?:00|30|45)\b|[+-][01]\d(?![\w:])`
const ZONE = String.raw`Z|${OFFSET}| (?:${Object.keys(ZONES).join('|')})(?![\w+-])`

export const TIMESTAMP = new RegExp(`(?:${DATE})?${TIME_OF_DAY}(${ZONE})?`)

/** Times are in ms. `date` has its numbers in the order of the text, and `offset` is that from UTC. */
type Timestamp = {
  readonly date: readonly number[] | undefined
  readonly ofDay: number
  readonly hasMillis: boolean
  readonly offset: number | undefined
}

/** Undefined if the text has no valid time, as in a part of an IPv6 address. */
export function parseTimestamp(text: string): Timestamp | undefined {
  const [, year, month, day, hours, minutes, seconds, afterPoint, afterColon, half, zone] = TIMESTAMP.exec(text) ?? []
  if (!(+hours < 24 && +minutes < 60 && +seconds <= 60)) return undefined
  const hour = half ? (+hours % 12) + (half === 'P' ? 12 : 0) : +hours
  const fraction = (afterPoint ?? afterColon ?? '').slice(0, 3)
  return {
    date: year ? [+year, +month, +day] : undefined,
    ofDay: 1000 * (3600 * hour + 60 * +minutes + +seconds) + +fraction.padEnd(3, '0'),
    hasMillis: fraction.length === 3,
    offset: zone ? offsetOf(zone.trim()) : undefined,
  }
}

function offsetOf(zone: string): number {
  const [, sign, hours, minutes = 0] = /([+-])(\d\d):?(\d\d)?/.exec(zone) ?? []
  return sign ? (sign === '-' ? -60_000 : 60_000) * (60 * +hours + +minutes) : 3_600_000 * (ZONES[zone] ?? 0)
}
