// Formats durations and instants, which are both numbers of ms. The formats differ in how much they round:
//
//   ms        formatDuration   formatPreciseDuration   formatResultDuration   formatMillis
//   480       480 ms           480 ms                  480 ms                 480 ms
//   9200      9.2 s            9.2 s                   9.2 s                  9200 ms
//   131072    131.1 s          131.072 s               131 s                  131,072 ms

import { formatDecimal, formatNumber, toSignificant } from './number.ts'

const SECOND = 1000
const TEN_SECONDS = 10_000
const HOUR = 3_600_000
const DAY = 86_400_000

/**
 * Formats a time in a suitable unit: `50 ms`, `1.5 s`, `131.1 s`, `1 h 30 min`, `24.9 days`. Below 10 s, it keeps the
 * milliseconds if one decimal would lose some. Infinity becomes `ever`.
 */
export function formatDuration(ms: number): string {
  if (!Number.isFinite(ms)) return 'ever'
  const absoluteMs = Math.abs(ms)
  const needsMillis = absoluteMs < TEN_SECONDS && absoluteMs % 100 !== 0
  if (absoluteMs < SECOND || needsMillis) return formatMillis(ms)
  if (absoluteMs < HOUR) return formatSeconds(ms, 1)
  if (absoluteMs < 2 * DAY) return formatHours(ms)
  return `${trimTrailingZeros(formatNumber(ms / DAY, 1))} days`
}

/** Formats a time to the millisecond, without trailing zeros: `847 ms`, `3.2 s`, `10.047 s`. */
export function formatPreciseDuration(ms: number): string {
  if (ms < TEN_SECONDS || !Number.isFinite(ms)) return formatDuration(ms)
  return formatSeconds(ms, 3)
}

/** Formats like `formatPreciseDuration`, but keeps a fraction of a ms: `0.2 ms`. */
export function formatFractionalDuration(ms: number): string {
  if (Number.isInteger(ms) || ms >= SECOND) return formatPreciseDuration(ms)
  return `${formatDecimal(toSignificant(ms, 3))} ms`
}

/** Formats a time in milliseconds: `10,047 ms`. */
export const formatMillis = (ms: number): string => (Number.isFinite(ms) ? `${formatNumber(ms)} ms` : 'ever')

/** Formats whole seconds like `formatDuration`, and any other time in milliseconds: `60 s`, `10,047 ms`. */
export function formatSecondsOrMillis(ms: number): string {
  const isWholeSeconds = ms >= SECOND && ms % SECOND === 0
  return isWholeSeconds ? formatDuration(ms) : formatMillis(ms)
}

/**
 * Formats a time that a run has measured: `480 ms`, `9.2 s`, `131 s`. With `isExact`, a time below 10 s stays in
 * milliseconds, for a lab in which they matter.
 */
export function formatResultDuration(ms: number, isExact = false): string {
  if (isResultInMillis(ms, isExact)) return formatMillis(ms)
  return formatSeconds(ms, ms < TEN_SECONDS ? 1 : 0)
}

/** Returns the time in ms that `formatResultDuration` shows, such as 9200 for 9234. */
export function roundResultDuration(ms: number, isExact = false): number {
  if (isResultInMillis(ms, isExact)) return Math.round(ms)
  const stepMs = ms < TEN_SECONDS ? 100 : SECOND
  return Math.round(ms / stepMs) * stepMs
}

const isResultInMillis = (ms: number, isExact: boolean): boolean => ms < (isExact ? TEN_SECONDS : SECOND)

function formatSeconds(ms: number, maxDecimals: number): string {
  return `${trimTrailingZeros(formatNumber(ms / SECOND, maxDecimals))} s`
}

/** Formats an hour or more, without the parts that are 0: `2 h`, `1 h 30 min`, `1 h 5 s`. */
function formatHours(ms: number): string {
  const totalSeconds = Math.round(Math.abs(ms) / SECOND)
  const hours = Math.floor(totalSeconds / 3600)
  const minutes = Math.floor(totalSeconds / 60) % 60
  const seconds = totalSeconds % 60
  let text = ms < 0 ? `-${hours} h` : `${hours} h`
  if (minutes > 0) text += ` ${minutes} min`
  if (seconds > 0) text += ` ${seconds} s`
  return text
}

/** Turns `1.50` into `1.5`, and `2.0` into `2`. */
const trimTrailingZeros = (text: string): string => (text.includes('.') ? text.replace(/\.?0+$/, '') : text)
