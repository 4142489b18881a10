// How long the requests that wait at a broker keep it busy.

import { type EventIndex, eventsOfKind, fieldOf, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import { QUEUED } from '../../../../simulation/client/trace/events.ts'

/**
 * The latest time at which a broker reads a request that was queued before `event`, apart from pauses. 0 if there is
 * none. `service` and the result are in ms.
 */
export const lastQueuedReadAt = (trace: Trace, service: number, event: EventIndex = trace.eventCount): number =>
  eventsOfKind(trace, QUEUED)
    .filter((queued) => queued < event)
    .reduce((last, queued) => Math.max(last, timeOf(trace, queued) + fieldOf(trace, queued, 'ahead') * service), 0)
