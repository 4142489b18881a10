// Names of steps and limits for use in sentences.

import { formatNumber } from '../../../base/core/text/number.ts'
import { type EventIndex, fieldOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'

/** `the start`, `step 4`. */
export const stepName = (step: number): string => (step === 0 ? 'the start' : `step ${step}`)

/** Describes the event that ends a run at one of its limits. */
export const describeLimitReached = (trace: Trace, event: EventIndex): string =>
  `The run stops at its limit of ${formatNumber(fieldOf(trace, event, 'limit'))} events${wordAt(trace, event, 'what') === 'rows' ? '' : ' in 1 ms'}.`
