// Puts ranges of a sweep's axis into words, either exactly or in round values that lie inside them. In round values,
// 13,002 ms to 27,480 ms is `13.5 s to 27 s`.

import { formatList } from '../../base/core/text/grammar.ts'
import { readableDuration, readableValue } from '../../base/scenario/inputs/readableValue.ts'
import { ceilToStep, floorToStep } from '../trials/round.ts'
import { formatPosition, nameOfAxis, type SweepAxis } from './axis.ts'
import type { Span } from './findRanges.ts'

/** From this length on, a number of seconds is hard to picture. */
const SHORTEST_IN_MINUTES_MS = 600_000

/** Formats a tested time without rounding it: `500 ms`, `10.5 s`, `20 min`, `20 min 50 s`, `1 h 30 min`. */
export function formatTestedTime(ms: number): string {
  if (ms < SHORTEST_IN_MINUTES_MS || ms % 1000 !== 0) return readableDuration(ms)
  const totalSeconds = ms / 1000
  const parts = [
    [Math.floor(totalSeconds / 3600), 'h'],
    [Math.floor(totalSeconds / 60) % 60, 'min'],
    [totalSeconds % 60, 's'],
  ] as const
  const shownParts = parts.filter(([amount]) => amount > 0)
  return shownParts.map(([amount, unit]) => `${amount} ${unit}`).join(' ')
}

/** Rounds both ends inward, except at an end of the axis. A range that is too narrow, or not in ms, stays as it is. */
export function roundedInward(axis: SweepAxis, span: Span): Span {
  const from = span.from > axis.from ? ceilToStep(span.from) : span.from
  const to = span.to < axis.to ? floorToStep(span.to) : span.to
  return from <= to && axis.input.bounds?.unit === 'ms' ? { from, to } : span
}

/** `13.5 s to 27 s`. A range that reaches one end of the axis is `27 s or less`, or `13.5 s or more`. */
export function formatRoundRange(axis: SweepAxis, span: Span): string {
  const { from, to } = roundedInward(axis, span)
  const isTime = axis.input.bounds?.unit === 'ms'
  const [first, last] = [from, to].map((at) => (isTime ? formatTestedTime(at) : readableValue(axis.input, at)))
  if (from === to) return first
  if ((from === axis.from) === (to === axis.to)) return `${first} to ${last}`
  return from === axis.from ? `${last} or less` : `${first} or more`
}

/** Returns `from 1381 ms` or `for acks=all`. A range that reaches an end of the axis is left open there, unless `isClosed`. */
export function formatSpans(axis: SweepAxis, spans: readonly Span[], { isClosed = false } = {}): string {
  if (spans.length === 0) return 'for none of the tested values'
  const { list } = axis
  if (!list) return formatList(spans.map((span) => formatNumericSpan(axis, span, isClosed)))

  const values = spans.flatMap(({ from, to }) => {
    // Four or more choices in a row, such as releases, are written as a range.
    if (axis.isWhole && to - from > 2) return [`${list[from]} to ${list[to]}`]
    return list.slice(from, to + 1)
  })
  // The value of a setting gets its key, because `for all` would not read as `acks=all`.
  const isSetting = axis.input.keyIn !== undefined
  return `for ${formatList(isSetting ? values.map((value) => `${nameOfAxis(axis)}=${value}`) : values)}`
}

function formatNumericSpan(axis: SweepAxis, { from, to }: Span, isClosed: boolean): string {
  const first = formatPosition(axis, from)
  const last = formatPosition(axis, to)
  if (from === to) return `at ${first}`
  const reachesStart = from === axis.from
  const reachesEnd = to === axis.to
  if (isClosed || reachesStart === reachesEnd) return `from ${first} to ${last}`
  return reachesStart ? `up to ${last}` : `from ${first}`
}
