// The event that a reader of a client's run should see first.

import { kindOf, type Trace } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../scenario/bufferMemory.ts'
import { CLOSE, DROPPED, KERNEL_TIMEOUT, REFUSED } from '../trace/events.ts'
import { BATCH } from '../trace/producerEvents.ts'
import { firstSendProblemRow, lastRecordEndRow } from './headlineEvent.ts'

/**
 * Of the last variant: where its client first lets a connection go; where it lets none go, where a batch first fails or has to be sent
 * again, else where the last record is done; else how its run begins. Where memory may be full, which send() first fails for it, or waits.
 */
export function firstEvent(
  scenario: Scenario,
  traces: readonly Trace[],
): { readonly variant: number; readonly row: number } {
  const variant = traces.length - 1
  const trace = traces[variant]
  return { variant, row: trace === undefined ? 0 : firstRowToShow(trace, scenario) }
}

/** Later events than these do not open a run. */
const MAX_SEARCHED_ROWS = 20_000

/** The row that ended an attempt, whoever did it. */
const attemptEndKinds: readonly number[] = [CLOSE, KERNEL_TIMEOUT, REFUSED, DROPPED]

/** What a batch comes to that is not done at its first attempt. */
const unsuccessfulStates: readonly unknown[] = ['RETRYING', 'FAILED', 'ABORTED']

function firstRowToShow(trace: Trace, scenario: Scenario): number {
  const ofSend = mayExhaustBufferMemory(scenario) ? firstSendProblemRow(trace) : -1
  if (ofSend >= 0) return ofSend
  const lost = firstWhere(trace, (row) => attemptEndKinds.includes(kindOf(trace, row)))
  if (lost >= 0) return lost
  const setBack = firstWhere(
    trace,
    (row) => kindOf(trace, row) === BATCH && unsuccessfulStates.includes(wordAt(trace, row, 2)),
  )
  return setBack >= 0 ? setBack : Math.max(lastRecordEndRow(trace), 0)
}

/** The first such row of those that may open a run, -1 where none is. */
function firstWhere(trace: Trace, isSuch: (row: number) => boolean): number {
  for (let row = 0; row < Math.min(trace.rows, MAX_SEARCHED_ROWS); row++) if (isSuch(row)) return row
  return -1
}
