import { formatNumber } from './number.ts'

const trimTrailingZeros = (text: string): string => (text.includes('.') ? text.replace(/\.?0+$/, '') : text)

/** A length or an instant as it is said, in the unit that fits it: `50 ms`, `20.3 s`, `131.1 s`, `90 min`; `ever` where nothing bounds it. */
export function formatDuration(ms: number): string {
  if (!Number.isFinite(ms)) return 'ever'
  const size = Math.abs(ms)
  if (size < 1000) return `${formatNumber(ms)} ms`
  if (size < 3_600_000) return `${trimTrailingZeros(formatNumber(ms / 1000, 2))} s`
  return `${trimTrailingZeros(formatNumber(ms / 60_000, 2))} min`
}

/** A length or an instant to the millisecond below an hour, with no more digits than it needs: `847 ms`, `3.2 s`, `10.047 s`, `90 min`. */
export function formatPreciseDuration(ms: number): string {
  if (ms < 1000 || ms >= 3_600_000) return formatDuration(ms)
  return `${trimTrailingZeros(formatNumber(ms / 1000, 3))} s`
}

/** A length or an instant to the millisecond: `10 047 ms`. */
export const formatMillis = (ms: number): string => (Number.isFinite(ms) ? `${formatNumber(ms)} ms` : 'ever')

/** A length as a person says it where it is a round one, to the millisecond elsewhere: `60 s`, `10 047 ms`. */
export const formatSecondsOrMillis = (ms: number): string =>
  ms >= 1000 && ms % 1000 === 0 ? formatDuration(ms) : formatMillis(ms)
