// The lane of a real run. Times are in ms.

import type { RealRun } from '../../../analysis/results/picture/realRun.ts'

export type RealGap = { readonly from: number; readonly to: number }

/** Any real request can take this long. */
const SHORTEST_DRAWN = 250

export const longestGap = (gaps: readonly RealGap[]): number =>
  gaps.reduce((most, { from, to }) => Math.max(most, to - from), 0)

/** Gaps that overlap become 1 span. */
export function spansOfGaps(
  gaps: readonly RealGap[],
  until: number,
  healthy: string,
  failed: string,
): RealRun['spans'] {
  const edges = [0]
  for (const { from, to } of gaps
    .filter((gap) => gap.to - gap.from >= SHORTEST_DRAWN)
    .sort((a, b) => a.from - b.from)) {
    const last = edges.length - 1
    if (last > 0 && from <= edges[last]) edges[last] = Math.max(edges[last], to)
    else edges.push(from, to)
  }
  return edges
    .map((from, n) => [from, edges[n + 1] ?? until, n % 2 ? 'failed' : 'healthy', n % 2 ? failed : healthy] as const)
    .filter(([from, to]) => from < to)
}
