// The error with which a broker has answered a batch.

import { causeOf, fieldOf, hasKind, kindOf, restFieldsOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { words } from '../../../../base/core/trace/words.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'

/** The error that the broker returned for a batch's attempt, given a BATCH row. Undefined if it returned none. */
export function errorOf(trace: Trace, row: number): string | undefined {
  const completed = causeOf(trace, row)
  if (!hasKind(trace, completed, kind.COMPLETED)) return undefined
  const errors = restFieldsOf(trace, completed)
  if (errors.length === 0) return undefined
  return words[errors[restFieldsOf(trace, sendRowOf(trace, completed)).indexOf(fieldOf(trace, row, 'batch'))] ?? -1]
}

/** The SEND row of the request that a COMPLETED row ends, or -1. */
export function sendRowOf(trace: Trace, completed: number): number {
  const correlation = fieldOf(trace, completed, 'request')
  for (let row = completed - 1; row >= 0; row--)
    if (kindOf(trace, row) === kind.SEND && fieldOf(trace, row, 'correlation') === correlation) return row
  return -1
}
