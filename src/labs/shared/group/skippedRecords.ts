// The reading for the records that a group skips, in any lab.

import { countReading, type Reading } from '../../../base/core/measure.ts'
import { eventsOfKind, type Trace } from '../../../base/core/trace/trace.ts'
import { RECORD_SKIPPED } from '../../../simulation/group/trace/events.ts'

export const skippedReadingOf = (trace: Trace): Reading<'skipped'> =>
  countReading(eventsOfKind(trace, RECORD_SKIPPED), 'failure', 'skipped', 'record')
