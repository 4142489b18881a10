// What a leader does when its BeginQuorumEpoch timer expires. The trace has a TICK row for that.

import { fieldOf, hasKind, restFieldsOf, subjectOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { TICK } from '../../../simulation/quorum/trace/events.ts'
import { isSent } from '../trace/rows.ts'

/** Returns the ids of the voters that are due for BeginQuorumEpoch. Before Kafka 4.2, all of them are. */
export const dueVotersOf = (trace: Trace, tick: number): readonly number[] => restFieldsOf(trace, tick)

/** Returns the ids of the voters that get the request. One that has an earlier request in flight does not. */
export function recipientsOf(trace: Trace, tick: number): number[] {
  const recipients: number[] = []
  // The SENT rows precede the TICK row.
  for (let row = tick - 1; row >= 0 && timeOfRow(trace, row) === timeOfRow(trace, tick); row--) {
    if (subjectOf(trace, row) !== subjectOf(trace, tick)) continue
    if (hasKind(trace, row, TICK)) break
    if (isSent(trace, row, 'BeginQuorumEpoch')) recipients.unshift(fieldOf(trace, row, 'to'))
  }
  return recipients
}
