// How much of a run its pictures show. A lesson or a presentation hides the rest, so that a class can predict it.

import { type EventIndex, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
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
export const keepEventIfKnownAt = (trace: Trace, event: EventIndex, at: number): number =>
  at === Infinity || (event >= 0 && event < trace.eventCount && timeOf(trace, event) <= at) ? event : -1
