// What a leader does when its BeginQuorumEpoch timer expires. The trace has a TICK event for that.

import { fieldOf, hasKind, restFieldsOf, subjectOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { TICK } from '../../../simulation/quorum/trace/events.ts'
import { isSent } from '../trace/queries.ts'

/** Returns the ids of the voters that are due for BeginQuorumEpoch. Before Kafka 4.2, all of them are. */
export const dueVotersOf = (trace: Trace, tick: number): readonly number[] => restFieldsOf(trace, tick)

/** Returns the ids of the voters that get the request. One that has an earlier request in flight does not. */
export function recipientsOf(trace: Trace, tick: number): number[] {
  const recipients: number[] = []
  // The SENT events precede the TICK event.
  for (let event = tick - 1; event >= 0 && timeOf(trace, event) === timeOf(trace, tick); event--) {
    if (subjectOf(trace, event) !== subjectOf(trace, tick)) continue
    if (hasKind(trace, event, TICK)) break
    if (isSent(trace, event, 'BeginQuorumEpoch')) recipients.unshift(fieldOf(trace, event, 'to'))
  }
  return recipients
}
