import { formatDecimal, formatNumber, toSignificant } from './number.ts'

const trimTrailingZeros = (text: string): string => (text.includes('.') ? text.replace(/\.?0+$/, '') : text)

/**
 * Formats a duration or an instant in a suitable unit: `50 ms`, `1250 ms`, `1.5 s`, `131.1 s`, `1 h 30 min`, `24.9 days`. Infinity becomes `ever`.
 */
export function formatDuration(ms: number): string {
  if (!Number.isFinite(ms)) return 'ever'
  const size = Math.abs(ms)
  if (size < 1000 || (size < 10_000 && size % 100 !== 0)) return `${formatNumber(ms)} ms`
  if (size < 3_600_000) return `${trimTrailingZeros(formatNumber(ms / 1000, 1))} s`
  if (size >= 172_800_000) return `${trimTrailingZeros(formatNumber(ms / 86_400_000, 1))} days`
  const seconds = Math.round(size / 1000)
  const parts = [`${Math.floor(seconds / 3600)} h`, `${Math.floor(seconds / 60) % 60} min`, `${seconds % 60} s`]
  return (ms < 0 ? '-' : '') + parts.filter((part) => !part.startsWith('0')).join(' ')
}

/**
 * Formats a duration or an instant without trailing zeros, to the millisecond: `847 ms`, `3.2 s`,
 * `10.047 s`.
 */
export function formatPreciseDuration(ms: number): string {
  if (ms < 10_000 || !Number.isFinite(ms)) return formatDuration(ms)
  return `${trimTrailingZeros(formatNumber(ms / 1000, 3))} s`
}

/** Formats a duration or an instant in milliseconds: `10,047 ms`. */
export const formatMillis = (ms: number): string => (Number.isFinite(ms) ? `${formatNumber(ms)} ms` : 'ever')

/** Formats whole seconds like `formatDuration` and any other duration in milliseconds: `60 s`, `10,047 ms`. */
export const formatSecondsOrMillis = (ms: number): string =>
  ms >= 1000 && ms % 1000 === 0 ? formatDuration(ms) : formatMillis(ms)

/**
 * The one rule for measured times: `480 ms`, `9.2 s`, `131 s`. With `isExact`, a time below 10 s stays in
 * milliseconds, for a lab in which they matter.
 */
export const formatResultDuration = (ms: number, isExact = false): string =>
  ms < (isExact ? 10_000 : 1000)
    ? formatMillis(ms)
    : `${trimTrailingZeros(formatNumber(ms / 1000, Number(ms < 10_000)))} s`

/** The time in ms that `formatResultDuration` shows. */
export function roundResultDuration(ms: number, isExact = false): number {
  const step = ms >= 10_000 ? 1000 : isExact || ms < 1000 ? 1 : 100
  return Math.round(ms / step) * step
}

/** Like `formatPreciseDuration`, for an input that can be a fraction of a ms: `0.2 ms`. */
export const formatFractionalDuration = (ms: number): string =>
  Number.isInteger(ms) || ms >= 1000 ? formatPreciseDuration(ms) : `${formatDecimal(toSignificant(ms, 3))} ms`
