// A batch without a known leader can wait for two things. Its partition may have no leader, or the client may only lack
// the metadata that names it, as a new librdkafka producer does. The client cannot tell, so its events are the same.

import type { Range } from '../../../../base/core/range.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import { eventsOfKind, fieldOf, type Trace, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'

/** Returns whether a fault leaves partitions without a leader at any instant of this time. */
export function lacksLeaderIn(trace: Trace, { from, to }: Range): boolean {
  return eventsOfKind(trace, FAULT).some(
    (event) =>
      wordAt(trace, event, 'what') === 'no leader' &&
      timeOf(trace, event) <= to &&
      from < fieldOf(trace, event, 'until'),
  )
}
