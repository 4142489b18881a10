// A range of simulated time in ms, such as the part of a run that is visible.
// A run lasts from 0 to `until`.

export type Range = { readonly from: number; readonly to: number }

/** The shortest range that can be marked. This is the resolution of the clock. */
const MIN_LENGTH_MS = 1

/**
 * Returns the range between two instants in either order. It has whole milliseconds, lies within the run, and is never
 * empty. For example, a drag from 70.4 back to -5 gives 0 to 70, and a click at 70 gives 70 to 71.
 */
export function rangeBetween(a: number, b: number, until: number): Range {
  const roundIntoRun = (at: number): number => Math.min(Math.max(Math.round(at), 0), until)
  const from = roundIntoRun(Math.min(a, b))
  const to = roundIntoRun(Math.max(a, b))
  if (to - from >= MIN_LENGTH_MS) return { from, to }

  const hasRoomAfter = from + MIN_LENGTH_MS <= until
  if (hasRoomAfter) return { from, to: from + MIN_LENGTH_MS }
  return { from: Math.max(until - MIN_LENGTH_MS, 0), to: until }
}

/** Returns the part of a range that is within the run, or undefined if there is none. */
export function clipRange(range: Range, until: number): Range | undefined {
  const { from, to } = range
  const isOutside = from >= until || to <= 0
  if (isOutside) return undefined
  const isInside = from >= 0 && to <= until
  if (isInside) return range
  return { from: Math.max(from, 0), to: Math.min(to, until) }
}

export function sameRange(a: Range | undefined, b: Range | undefined): boolean {
  if (a === b) return true
  if (a === undefined || b === undefined) return false
  return a.from === b.from && a.to === b.to
}

export const lengthOf = ({ from, to }: Range): number => to - from

export const totalLengthOf = (ranges: readonly Range[]): number =>
  ranges.reduce((totalMs, { from, to }) => totalMs + to - from, 0)

/** Joins the ranges that overlap or are at most `maxGapMs` apart. They must be in the order of their starts. */
export function joinRanges(ranges: readonly Range[], maxGapMs = 0): Range[] {
  const joined: { from: number; to: number }[] = []
  for (const { from, to } of ranges) {
    const last = joined.at(-1)
    if (last && from - last.to <= maxGapMs) last.to = Math.max(last.to, to)
    else joined.push({ from, to })
  }
  return joined
}

/** Returns the shortest range that covers all of these. There must be at least one. */
export const findCoveringRange = (ranges: readonly Range[]): Range => ({
  from: Math.min(...ranges.map(({ from }) => from)),
  to: Math.max(...ranges.map(({ to }) => to)),
})
