// Conclusions drawn from a run for the timeline: unnecessary elections, unavailable leaders and the initial view.

import type { Trace } from '../../../core/trace/trace.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { electionsOf } from './elections.ts'
import { openingViewOf, type QuorumOpeningView } from './openingView.ts'
import { type UnavailableLeader, unavailableLeaders } from './workingLeader.ts'

/** `row` is the event that the span links to. */
type TimelineSpan = { readonly from: number; readonly to: number; readonly row: number }

/** An unnecessary election spans from its trigger to the win, or to the first candidacy if no node won. */
export function analyzeRun(
  trace: Trace,
  world: QuorumWorld,
): {
  readonly unnecessary: readonly TimelineSpan[]
  readonly inNameOnly: readonly UnavailableLeader[]
  readonly opens: QuorumOpeningView
} {
  const unnecessary = electionsOf(trace, world)
    .filter(({ need }) => need === 'unnecessary')
    .map(({ trigger, at, won, row }) => ({ from: trigger.at, to: won?.at ?? at, row }))
  return { unnecessary, inNameOnly: unavailableLeaders(trace, world), opens: openingViewOf(trace, world) }
}
