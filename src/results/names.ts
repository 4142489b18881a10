// Names of subjects and instants for use in sentences.

import { formatNumber } from '../core/text/number.ts'
import { fieldOf, type Subject, subjectOf, type Trace, wordAt } from '../core/trace/trace.ts'

/** The subject of a row. */
export const subjectAt = (trace: Trace, row: number): Subject => trace.subjects[subjectOf(trace, row)] as Subject

/** `the start`, `step 4`. */
export const stepName = (step: number): string => (step === 0 ? 'the start' : `step ${step}`)

/** Describes the event that ends a run at one of its limits. */
export const describeLimitReached = (trace: Trace, row: number): string =>
  `The run stops at its limit of ${formatNumber(fieldOf(trace, row, 'limit'))} events${wordAt(trace, row, 'what') === 'rows' ? '' : ' in 1 ms'}.`
