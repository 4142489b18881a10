// The count of records that are processed twice is a sum over batches, often of several consumers. A story shows only the
// first of those batches, so its last step must say which part of the count that is.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { eventsOfKind, fieldOf, subjectAt, type Trace } from '../../../base/core/trace/trace.ts'
import { REPEATED } from '../../../simulation/group/trace/events.ts'

/** Returns the explanation with a last step such as "Consumer 3 gets 34 of the 46 records that are processed twice." */
export function withShareOfRepeats(
  trace: Trace,
  total: number,
  explanation: WrittenExplanation | undefined,
): WrittenExplanation | undefined {
  const event = eventsOfKind(trace, REPEATED).at(0)
  if (!explanation || event === undefined) return explanation
  const records = fieldOf(trace, event, 'records')
  if (records >= total) return explanation
  const consumer = capitalize(subjectAt(trace, event).name)
  const text = `${consumer} gets ${formatNumber(records)} of the ${formatNumber(total)} records that are processed twice.`
  return { ...explanation, ending: { event, text } }
}
