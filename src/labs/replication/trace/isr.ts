import { type EventIndex, restFieldsOf, type Trace } from '../../../base/core/trace/trace.ts'
import { BROKERS } from '../../../simulation/replication/brokerSet.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { lastEventOfKind } from '../results/history.ts'

/** The brokers in the ISR just before an event. */
export function isrBefore(trace: Trace, event: EventIndex): readonly number[] {
  const change = lastEventOfKind(trace, kind.IN_SYNC, event)
  return change < 0 ? BROKERS : restFieldsOf(trace, change)
}
