// The in-sync replicas of a partition over time, as the controller knows them.

import type { Range } from '../../../base/core/range.ts'
import { type EventIndex, eventsOfKind, fieldOf, timeOf } from '../../../base/core/trace/trace.ts'
import { fromBits, PARTITION } from '../../../simulation/cluster/trace/events.ts'
import type { FailoverRun } from './failoverRun.ts'

type IsrState = Range & { readonly isr: readonly number[]; readonly event: EventIndex }

/** Returns adjacent states from the start of the run to its end. */
export function isrStatesOf({ trace, input }: FailoverRun, partition: number): IsrState[] {
  const changes = eventsOfKind(trace, PARTITION)
    .filter((event) => fieldOf(trace, event, 'partition') === partition && fieldOf(trace, event, 'changed') !== 0)
    .map((event) => ({ from: timeOf(trace, event), isr: fromBits(fieldOf(trace, event, 'isr')), event }))
  const starts = [{ from: 0, isr: input.assignments[partition], event: 0 }, ...changes]
  return starts
    .map((start, n) => ({ ...start, to: starts[n + 1]?.from ?? trace.until }))
    .filter(({ from, to }) => from < to)
}
