// The time interval of a fault: how dragging changes it, and which part of it is under the pointer.

/** From `at` to `until`, in ms. If `until` is undefined, the fault never ends. */
export type FaultInterval = { readonly at: number; readonly until: number | undefined }

/** The part of a fault that is dragged: the whole fault or one edge. */
export type BandPart = 'whole' | 'start' | 'end'

/** The instant of a part. For `whole` it is the start. `end` is the end of the run. */
export const edgeOf = ({ at, until }: FaultInterval, part: BandPart, end: number): number =>
  part === 'end' ? Math.min(until ?? end, end) : at

/**
 * Moves a part of a fault to `to`. For `whole`, `to` is the new start. The start stays at or after 0 and before the end
 * of the run. A fault whose end is dragged to the end of the run never ends.
 */
export function moveBandPart({ at, until }: FaultInterval, part: BandPart, to: number, end: number): FaultInterval {
  if (part === 'end') return { at, until: to >= end ? undefined : Math.max(to, at + 1) }
  const latest = part === 'start' && until !== undefined ? Math.min(until, end) : end
  const start = Math.max(0, Math.min(to, latest - 1))
  return { at: start, until: part === 'whole' && until !== undefined ? until + start - at : until }
}

/** A fault's band in plot pixels. An edge that is out of view cannot be dragged. */
export type BandBox = {
  readonly left: number
  readonly right: number
  readonly start: boolean
  readonly end: boolean
  /** Whether the band can be dragged as a whole. */
  readonly whole: boolean
}

/** The width of the draggable area around an edge, in pixels. */
const HANDLE_WIDTH = 24
/** Each edge takes at most this fraction of a band, so that a narrow band can still be dragged as a whole. */
const MAX_HANDLE_FRACTION = 0.25

/** The part of a band at `x` and the distance to its edge, or undefined if `x` misses the band. */
function partOf({ left, right, start, end, whole }: BandBox, x: number): { part: BandPart; away: number } | undefined {
  const inner = Math.min(HANDLE_WIDTH / 2, (right - left) * MAX_HANDLE_FRACTION)
  const outer = HANDLE_WIDTH - inner
  if (start && x >= left - outer && x <= left + inner) return { part: 'start', away: Math.abs(x - left) }
  if (end && x >= right - inner && x <= right + outer) return { part: 'end', away: Math.abs(x - right) }
  return whole && x >= left && x <= right ? { part: 'whole', away: HANDLE_WIDTH + (right - left) } : undefined
}

/**
 * The band and the part at `x`, among the bands of one lane. The nearest edge wins, then the narrowest band, then the
 * first.
 */
export function bandPartAt(
  boxes: readonly BandBox[],
  x: number,
): { readonly index: number; readonly part: BandPart } | undefined {
  let best: { index: number; part: BandPart } | undefined
  let least = Number.POSITIVE_INFINITY
  for (const [index, box] of boxes.entries()) {
    const found = partOf(box, x)
    if (!found || found.away >= least) continue
    least = found.away
    best = { index, part: found.part }
  }
  return best
}
