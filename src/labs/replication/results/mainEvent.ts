// Chooses the most informative event to select when the user moves to a step.

import type { EventRef } from '../../../analysis/results/result.ts'
import { type EventIndex, firstEventFrom, kindOf, type Trace } from '../../../base/core/trace/trace.ts'
import { STEP_MS } from '../../../simulation/replication/input/world.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { stepAt } from './recordOutcomes.ts'

/** The importance of each event kind within a step. Other kinds have weight 1. */
const weights = new Map<number, number>([
  [kind.ACKED_LOST, 9],
  [kind.VISIBLE_LOST, 8],
  [kind.WRITE_REFUSED, 7],
  [kind.WRITES_BLOCKED, 7],
  [kind.FAILED_AFTER_APPEND, 6],
  [kind.LOG_CUT, 6],
  [kind.LOG_LOST, 6],
  [kind.LOST_NO_MORE, 6],
  [kind.STAYS_OUT, 5],
  [kind.ELECTED, 5],
  [kind.OFFLINE, 5],
  [kind.ACKNOWLEDGED, 4],
  [kind.UNANSWERED, 4],
  [kind.WRITES_GO_ON, 4],
  [kind.IN_SYNC, 3],
  [kind.ELIGIBLE, 3],
  [kind.STEP, 0],
  [kind.SKIPPED, 0],
])

export const weightOf = (trace: Trace, event: EventIndex): number => weights.get(kindOf(trace, event)) ?? 1

/** The event with the highest weight in a step, the first one on a tie. Undefined if the run has no such step. */
function mainEventAt(trace: Trace, step: number): EventIndex | undefined {
  let best: number | undefined
  for (
    let event = firstEventFrom(trace, step * STEP_MS);
    event < trace.eventCount && stepAt(trace, event) === step;
    event++
  )
    if (best === undefined || weightOf(trace, event) > weightOf(trace, best)) best = event
  return best
}

/**
 * The event to select for a step. Prefers the first variant if the step has any effect there, otherwise the variant
 * with the most important event.
 */
export function mainEventOfStep(traces: readonly Trace[], step: number): EventRef | undefined {
  const found = traces.map((trace) => mainEventAt(trace, step))
  const weigh = (which: number): number => {
    const [trace, event] = [traces[which], found[which]]
    return trace === undefined || event === undefined ? -1 : weightOf(trace, event)
  }
  const most = traces.reduce((best, _, which) => (weigh(which) > weigh(best) ? which : best), 0)
  const chosen = weigh(0) > 0 ? 0 : most
  const event = found[chosen]
  return event === undefined ? undefined : { variant: chosen, event }
}
