// The BeginQuorumEpoch requests that a healthy leader repeats, because it takes a waiting voter for a silent one.

import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { firstRowFrom, restFieldsOf, rowsOfKind, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { HAPPENED, TICK } from '../../../simulation/quorum/trace/events.ts'
import { isSent } from '../trace/rows.ts'
import { fetchTimeouts } from './elections.ts'

/** The expiries of the leader's timer. Empty if anything fails, or if the release repeats the request in any case. */
export function healthyTicksOf(trace: Trace): readonly number[] {
  const ticks = rowsOfKind(trace, TICK).filter((row) => timeOfRow(trace, row) > 0)
  const isHealthy = rowsOfKind(trace, FAULT, HAPPENED).length === 0 && fetchTimeouts(trace).length === 0
  return isHealthy && ticks.some((row) => restFieldsOf(trace, row).length === 0) ? ticks : []
}

/** A voter that has a request in flight gets no further one. */
export function isRepeat(trace: Trace, tick: number): boolean {
  const at = timeOfRow(trace, tick)
  for (let row = firstRowFrom(trace, at); row < trace.rows && timeOfRow(trace, row) === at; row++)
    if (isSent(trace, row, 'BeginQuorumEpoch')) return true
  return false
}
