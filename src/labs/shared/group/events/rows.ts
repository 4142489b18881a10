// Basic queries about the events of a consumer group run.

import { capitalize } from '../../../../base/core/text/grammar.ts'
import { causeOf, subjectAt, type Trace, timeOfRow } from '../../../../base/core/trace/trace.ts'

/** The text of an event. A chain of causes shows `brief`, and the event list adds `more`. */
export type EventText = readonly [brief: string, more?: string | undefined]
export type EventDescriber = (trace: Trace, row: number) => EventText

/** `consumer 2`. */
export const nameAt = (trace: Trace, row: number): string => subjectAt(trace, row).name

/** A sentence about the subject of an event: `Consumer 2 crashes.` */
export const subjectDoes = (trace: Trace, row: number, action: string): string =>
  `${capitalize(nameAt(trace, row))} ${action}.`

/** The time between an event's cause and the event, in ms. 0 if it has no cause. */
export function waitBefore(trace: Trace, row: number): number {
  const cause = causeOf(trace, row)
  return cause < 0 ? 0 : timeOfRow(trace, row) - timeOfRow(trace, cause)
}
