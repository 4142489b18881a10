// How much of a run its pictures show. A lesson or a presentation hides the rest, so that a class can predict it.

import { type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import type { Run } from '../run.ts'

/** The time in ms up to which a variant is shown. Infinity if that is its whole run. */
export function shownUntilOf(
  { until }: Pick<Run, 'until'>,
  shownUntil: readonly number[] | undefined,
  variant: number,
): number {
  const at = shownUntil?.[variant] ?? Infinity
  return at < until ? Math.floor(at) : Infinity
}

/** The event, or -1 if it comes after `at` ms. */
export const keepEventIfKnownAt = (trace: Trace, row: number, at: number): number =>
  at === Infinity || (row >= 0 && row < trace.rows && timeOfRow(trace, row) <= at) ? row : -1
