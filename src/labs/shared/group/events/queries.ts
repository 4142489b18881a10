// Basic queries about the events of a consumer group run.

import { capitalize } from '../../../../base/core/text/grammar.ts'
import { causeOf, type EventIndex, subjectAt, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'

/** The text of an event. A chain of causes shows `brief`, and the event list adds `more`. */
export type EventText = readonly [brief: string, more?: string | undefined]
export type EventDescriber = (trace: Trace, event: EventIndex) => EventText

/** `consumer 2`. */
export const nameAt = (trace: Trace, event: EventIndex): string => subjectAt(trace, event).name

/** A sentence about the subject of an event: `Consumer 2 crashes.` */
export const subjectDoes = (trace: Trace, event: EventIndex, action: string): string =>
  `${capitalize(nameAt(trace, event))} ${action}.`

/** The time between an event's cause and the event, in ms. 0 if it has no cause. */
export function waitBefore(trace: Trace, event: EventIndex): number {
  const cause = causeOf(trace, event)
  return cause < 0 ? 0 : timeOf(trace, event) - timeOf(trace, cause)
}
