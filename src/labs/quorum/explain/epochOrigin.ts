// Where an epoch came from that a raft node learned of by an answer to its own request: who sent that had stood for it, or heard of it.

import { causeOf, fieldOf, kindOf, type Trace } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import * as kind from '../trace/events.ts'
import { isReceivedMessage, nodeOf } from './events.ts'

/** A message by which a node came to a higher epoch, -1: it did not, or by no message. `row`: at which its state was replaced. */
export function epochRaisedBy(trace: Trace, row: number): number {
  const cause = kindOf(trace, row) === kind.ROLE ? causeOf(trace, row) : -1
  if (cause < 0 || !isReceivedMessage(trace, cause)) return -1
  const before = stateBefore(quorumHistory(trace), nodeOf(trace, row), row)
  return before !== undefined && before.epoch < fieldOf(trace, row, 2) ? cause : -1
}

/** The row at which the sender of such an answer came to its epoch, -1: no answer raised it. */
export function epochOriginOf(trace: Trace, row: number): number {
  const cause = epochRaisedBy(trace, row)
  if (cause < 0 || !wordAt(trace, cause, 0).endsWith(' answer')) return -1
  const epoch = fieldOf(trace, row, 2)
  const { stays } = quorumHistory(trace).of(fieldOf(trace, cause, 1))
  return stays.find((stay) => stay.epoch === epoch && stay.row < row)?.row ?? -1
}
