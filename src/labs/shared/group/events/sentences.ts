// Describes any event of a consumer group run.

import { describeLimitReached } from '../../../../analysis/results/text/names.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { FAULT, HEALED, LIMIT, RUN } from '../../../../base/core/trace/eventKinds.ts'
import { type EventIndex, fieldOf, kindOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { consumerDescribers } from './consumerSentences.ts'
import { coordinatorDescribers } from './coordinatorSentences.ts'
import { describeFault, describeFaultEnd } from './faultSentences.ts'
import type { EventDescriber } from './queries.ts'

const describeLimit: EventDescriber = (trace, event) =>
  trace.ended === 'steps'
    ? [
        `The run stops at its limit of ${formatNumber(fieldOf(trace, event, 'limit'))} steps.`,
        'Each poll, request and response counts as a step, even if it is not listed as an event.',
      ]
    : [describeLimitReached(trace, event)]

const describers = new Map<number, EventDescriber>([
  [RUN, () => ['The run starts.']],
  [LIMIT, describeLimit],
  [FAULT, describeFault],
  [HEALED, describeFaultEnd],
  ...consumerDescribers,
  ...coordinatorDescribers,
])

export const eventText: EventDescriber = (trace, event) => describers.get(kindOf(trace, event))?.(trace, event) ?? ['']

/** Describes an event without its time. */
export const sentence = (trace: Trace, event: EventIndex): string => eventText(trace, event).filter(Boolean).join(' ')
