// Snap targets for a dragged fault edge: events, the edges of other faults, and the start and end of the run.

import type { LabEvents } from '../../analysis/results/labModel.ts'
import { firstEventFrom, type Trace, timeOf } from '../../base/core/trace/trace.ts'
import { nameFaultSubject } from '../../base/scenario/faultFields.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { FindSnapTargets, SnapTarget } from '../../drawing/timeline/axis/snap.ts'
import type { StoredRun } from '../state/state.ts'

/** The maximum number of events scanned per variant in one lookup. */
const MAX_SCANNED_EVENTS = 2000

function eventsNear({ snapText }: LabEvents, trace: Trace, from: number, to: number): SnapTarget[] {
  const first = firstEventFrom(trace, from)
  const found: SnapTarget[] = []
  for (
    let event = first;
    event < Math.min(trace.eventCount, first + MAX_SCANNED_EVENTS) && timeOf(trace, event) <= to;
    event++
  ) {
    const text = snapText?.(trace, event)
    if (text !== undefined) found.push({ at: timeOf(trace, event), text })
  }
  return found
}

/** The start and end of the run and of every fault except `besides`. */
function endsOf({ lab, world }: Scenario, until: number, besides: readonly number[]): SnapTarget[] {
  const ends = world.faults.flatMap((fault, index) => {
    if (besides.includes(index)) return []
    const text = (what: string) => `Fault on ${nameFaultSubject(fault, world.nodes, lab)} ${what}`
    const start = { at: fault.at, text: text('starts') }
    return fault.until === undefined ? [start] : [start, { at: fault.until, text: text('ends') }]
  })
  return [{ at: 0, text: 'Start of the run' }, { at: until, text: 'End of the run' }, ...ends]
}

/**
 * Returns a lookup of the snap targets in a time range. It keeps using this run while the drag changes the scenario.
 */
export function snapTargetsOf(run: StoredRun, scenario: Scenario, besides: readonly number[]): FindSnapTargets {
  const ends = endsOf(scenario, run.until, besides)
  const traces = run.traces
  return (from, to) => [
    ...ends.filter(({ at }) => at >= from && at <= to),
    ...traces.flatMap((trace) => eventsNear(run.model.events, trace, from, to)),
  ]
}
