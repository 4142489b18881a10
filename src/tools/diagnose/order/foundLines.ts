// The rows of `causeLines` that a text has.

import { type CauseLine, causeLines } from '../causeLines.ts'
import type { Log, Occurrence } from '../log/log.ts'

export type FoundLine = CauseLine & { readonly line: number; readonly isOfKafka: boolean }

export const foundLinesOf = (log: Log): FoundLine[] =>
  log.causeLines.map(([row, line, isOfKafka]) => ({ ...causeLines[row], line, isOfKafka }))

/** Whether a line is before the first one of a message that it must precede. */
export const isInPlace = ({ precedes, line }: FoundLine, occurrences: readonly Occurrence[]): boolean =>
  !precedes || occurrences.some((each) => each.line > line && precedes.includes(each.message.event))
