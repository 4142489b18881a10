// A range of simulated time, such as the visible range or the marked range. It is not specific to Kafka.

export type Range = { readonly from: number; readonly to: number }

/** The shortest range that can be marked, in ms. This is the resolution of the clock. */
const MIN_LENGTH = 1

/**
 * The range between two instants in either order. It is rounded to whole milliseconds, clamped to the run and never
 * empty.
 */
export function rangeBetween(a: number, b: number, until: number): Range {
  const whole = (at: number) => Math.min(Math.max(Math.round(at), 0), until)
  const from = whole(Math.min(a, b))
  const to = whole(Math.max(a, b))
  if (to - from >= MIN_LENGTH) return { from, to }
  return from + MIN_LENGTH <= until
    ? { from, to: from + MIN_LENGTH }
    : { from: Math.max(until - MIN_LENGTH, 0), to: until }
}

/** The part of a range that is within the run, or undefined if there is none. */
export function clipRange(range: Range, until: number): Range | undefined {
  const { from, to } = range
  if (from >= until || to <= 0) return undefined
  return from >= 0 && to <= until ? range : { from: Math.max(from, 0), to: Math.min(to, until) }
}

export const sameRange = (a: Range | undefined, b: Range | undefined): boolean =>
  a === b || (a !== undefined && b !== undefined && a.from === b.from && a.to === b.to)

export const lengthOf = ({ from, to }: Range): number => to - from

export const totalLengthOf = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, { from, to }) => sum + to - from, 0)

/** Joins the ranges that are at most `gap` apart. They must be in the order of their starts. */
export function joinRanges(ranges: readonly Range[], gap = 0): Range[] {
  const joined: { from: number; to: number }[] = []
  for (const { from, to } of ranges) {
    const last = joined.at(-1)
    if (last && from - last.to <= gap) last.to = Math.max(last.to, to)
    else joined.push({ from, to })
  }
  return joined
}

/** The shortest range that covers all of these. There must be at least one. */
export const spanning = (ranges: readonly Range[]): Range => ({
  from: Math.min(...ranges.map(({ from }) => from)),
  to: Math.max(...ranges.map(({ to }) => to)),
})
