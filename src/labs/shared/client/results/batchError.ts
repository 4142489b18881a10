// The error with which a broker has answered a batch.

import {
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  kindOf,
  restFieldsOf,
  type Trace,
} from '../../../../base/core/trace/trace.ts'
import { words } from '../../../../base/core/trace/words.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'

/** The error that the broker returned for a batch's attempt, given a BATCH event. Undefined if it returned none. */
export function errorOf(trace: Trace, event: EventIndex): string | undefined {
  const completed = causeOf(trace, event)
  if (!hasKind(trace, completed, kind.COMPLETED)) return undefined
  const errors = restFieldsOf(trace, completed)
  if (errors.length === 0) return undefined
  return words[errors[restFieldsOf(trace, sendEventOf(trace, completed)).indexOf(fieldOf(trace, event, 'batch'))] ?? -1]
}

/** The SEND event of the request that a COMPLETED event ends, or -1. */
export function sendEventOf(trace: Trace, completed: number): EventIndex {
  const correlation = fieldOf(trace, completed, 'request')
  for (let event = completed - 1; event >= 0; event--)
    if (kindOf(trace, event) === kind.SEND && fieldOf(trace, event, 'correlation') === correlation) return event
  return -1
}
