// Names of variants, subjects and instants for use in sentences.

import { formatMillis } from '../core/text/duration.ts'
import { letterOf } from '../core/text/letter.ts'
import { formatNumber } from '../core/text/number.ts'
import { fieldOf, type Subject, subjectOf, type Trace, wordAt } from '../core/trace/trace.ts'
import { labOf } from '../labs/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'

/** A variant's name, followed by its letter if another variant has the same name. */
export function variantName({ variants }: Pick<Scenario, 'variants'>, index: number): string {
  const name = variants[index]?.name ?? ''
  const same = variants.filter((other) => other.name === name).length
  return same > 1 ? `${name} (${letterOf(index)})` : name
}

/** The subject of a row. */
export const subjectAt = (trace: Trace, row: number): Subject => trace.subjects[subjectOf(trace, row)] as Subject

/** Formats an instant: `10,047 ms`, or `step 4` in the replication lab. */
export const formatTraceInstant = (trace: Trace, at: number): string =>
  labOf(trace).events.steps?.nameOf(at) ?? formatMillis(at)

/** Describes the event that ends a run at one of its limits. */
export const describeLimitReached = (trace: Trace, row: number): string =>
  `The run stops at its limit of ${formatNumber(fieldOf(trace, row, 'limit'))} events${wordAt(trace, row, 'what') === 'rows' ? '' : ' in 1 ms'}.`

/** What happened at an event, in the words of the trace's lab. */
export const sentenceOf = (trace: Trace, row: number): string => labOf(trace).events.sentence(trace, row)
