// The drop of an idle connection has no event, because nobody notices it. It is only the cause of a later one.

import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import { causeOf, type EventIndex, hasKind, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'

export function followsIdleDrop(trace: Trace, event: EventIndex): boolean {
  const cause = causeOf(trace, event)
  return hasKind(trace, cause, FAULT) && wordAt(trace, cause, 'what') === 'drop idle'
}
