// Chooses the event to show first for a client's run.

import { kindOf, type Trace } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { mayExhaustBufferMemory } from '../scenario/bufferMemory.ts'
import { CLOSE, DROPPED, KERNEL_TIMEOUT, REFUSED } from '../trace/events.ts'
import { BATCH } from '../trace/producerEvents.ts'
import { firstSendProblemRow, lastRecordEndRow } from './headlineEvent.ts'

/**
 * Chooses from the last variant, in order of preference: the first lost or closed connection, the first failed or
 * retried batch, the completion of the last record, or the start of the run. If buffer.memory can fill up, the first
 * send() that fails or waits for memory takes priority.
 */
export function firstEvent(
  scenario: Scenario,
  traces: readonly Trace[],
): { readonly variant: number; readonly row: number } {
  const variant = traces.length - 1
  const trace = traces[variant]
  return { variant, row: trace === undefined ? 0 : firstRowToShow(trace, scenario) }
}

/** Only this many rows are searched for a lost connection or a failed batch. */
const MAX_SEARCHED_ROWS = 20_000

/** The row kinds that end a connection attempt. */
const attemptEndKinds: readonly number[] = [CLOSE, KERNEL_TIMEOUT, REFUSED, DROPPED]

/** The states of a batch that does not succeed on its first attempt. */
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

/** The first matching row within MAX_SEARCHED_ROWS, or -1. */
function firstWhere(trace: Trace, isSuch: (row: number) => boolean): number {
  for (let row = 0; row < Math.min(trace.rows, MAX_SEARCHED_ROWS); row++) if (isSuch(row)) return row
  return -1
}
