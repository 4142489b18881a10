// Describes any event of a consumer group run.

import { FAULT, HEALED, LIMIT, RUN } from '../../../core/trace/eventKinds.ts'
import { kindOf, type Trace } from '../../../core/trace/trace.ts'
import { describeLimitReached } from '../../../results/names.ts'
import { consumerDescribers } from './consumerSentences.ts'
import { coordinatorDescribers } from './coordinatorSentences.ts'
import { describeFault, describeFaultEnd } from './faultSentences.ts'
import type { EventDescriber } from './rows.ts'

const describers = new Map<number, EventDescriber>([
  [RUN, () => ['The run starts.']],
  [LIMIT, (trace, row) => [describeLimitReached(trace, row)]],
  [FAULT, describeFault],
  [HEALED, describeFaultEnd],
  ...consumerDescribers,
  ...coordinatorDescribers,
])

export const eventText: EventDescriber = (trace, row) => describers.get(kindOf(trace, row))?.(trace, row) ?? ['']

/** Describes an event without its time. */
export const sentence = (trace: Trace, row: number): string => eventText(trace, row).filter(Boolean).join(' ')
