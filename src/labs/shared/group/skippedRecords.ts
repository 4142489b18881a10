// The reading and the lane for the records that a group skips, in any lab.

import { dotsLane } from '../../../base/core/lanes/dotsLane.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { countReading, type Reading } from '../../../base/core/measure.ts'
import { rowsOfKind, type Trace } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { RECORD_SKIPPED } from '../../../simulation/group/trace/events.ts'

export const skippedReadingOf = (trace: Trace): Reading<'skipped'> =>
  countReading(rowsOfKind(trace, RECORD_SKIPPED), 'failure', 'skipped', 'record')

/** Only librdkafka can skip a record, so a run of Java consumers has no such lane. */
export function skippedLanesOf(trace: Trace): Lane[] {
  const about = { id: 'skipped records', name: 'Skipped records', measures: ['skipped'] }
  return usesLibrdkafka(trace, 'consumers')
    ? [dotsLane(trace, about, RECORD_SKIPPED, 'failed', () => 'record skipped')]
    : []
}
