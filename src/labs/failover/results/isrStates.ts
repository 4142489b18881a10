// The in-sync replicas of a partition over time, as the controller knows them.

import type { Range } from '../../../base/core/range.ts'
import { fieldOf, rowsOfKind, timeOfRow } from '../../../base/core/trace/trace.ts'
import { fromBits, PARTITION } from '../../../simulation/cluster/trace/events.ts'
import type { FailoverRun } from './failoverRun.ts'

type IsrState = Range & { readonly isr: readonly number[]; readonly row: number }

/** Returns adjacent states from the start of the run to its end. */
export function isrStatesOf({ trace, input }: FailoverRun, partition: number): IsrState[] {
  const changes = rowsOfKind(trace, PARTITION)
    .filter((row) => fieldOf(trace, row, 'partition') === partition && fieldOf(trace, row, 'changed') !== 0)
    .map((row) => ({ from: timeOfRow(trace, row), isr: fromBits(fieldOf(trace, row, 'isr')), row }))
  const starts = [{ from: 0, isr: input.assignments[partition], row: 0 }, ...changes]
  return starts
    .map((start, n) => ({ ...start, to: starts[n + 1]?.from ?? trace.until }))
    .filter(({ from, to }) => from < to)
}
