// Finds the origin of an epoch that a node learned from a response. The sender either was a candidate in that epoch or
// learned it from another node.

import { causeOf, type EventIndex, fieldOf, kindOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { isResponse } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import { isReceivedMessage, nodeOf } from '../trace/queries.ts'

/** The event of the message that raised a node's epoch with a ROLE event, or -1 if no message did. */
function epochRaisedBy(trace: Trace, event: EventIndex): number {
  const cause = kindOf(trace, event) === kind.ROLE ? causeOf(trace, event) : -1
  if (cause < 0 || !isReceivedMessage(trace, cause)) return -1
  const before = stateBefore(quorumHistory(trace), nodeOf(trace, event), event)
  return before !== undefined && before.epoch < fieldOf(trace, event, 'epoch') ? cause : -1
}

/** The event at which the sender of the response entered the epoch, or -1 if no response raised the epoch. */
export function epochOriginOf(trace: Trace, event: EventIndex): number {
  const cause = epochRaisedBy(trace, event)
  if (cause < 0 || !isResponse(wordAt(trace, cause, 'message'))) return -1
  const epoch = fieldOf(trace, event, 'epoch')
  const { states } = quorumHistory(trace).of(fieldOf(trace, cause, 'from'))
  return states.find((interval) => interval.epoch === epoch && interval.event < event)?.event ?? -1
}
