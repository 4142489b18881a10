// Explains why a node rejected a vote (canGrantVote of each state).

import { formatMillis } from '../../../core/text/duration.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { causeOf, fieldOf, kindOf, restFieldsOf, subjectOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { subjectAt, wordAt } from '../../../results/names.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import * as kind from '../trace/events.ts'
import { nodeOf, raftNodeName } from './events.ts'

/** Whether a SENT row is a response that rejects a vote or pre-vote. */
const isRejection = (trace: Trace, sent: number): boolean =>
  sent >= 0 &&
  kindOf(trace, sent) === kind.SENT &&
  (wordAt(trace, sent, 0) === 'Vote answer' || wordAt(trace, sent, 0) === 'PreVote answer') &&
  restFieldsOf(trace, sent)[1] !== 1

/** The reason as a clause, derived from the voter's state when it responded. */
export function rejectionReason(trace: Trace, sent: number): string {
  const run = quorumHistory(trace)
  const node = nodeOf(trace, sent)
  const stay = stateBefore(run, node, sent)
  if (!stay) return 'it is in no state to vote'
  const isPre = wordAt(trace, sent, 0) === 'PreVote answer'
  const asker = fieldOf(trace, sent, 1)
  const leader = stay.leader === NONE ? '' : raftNodeName(trace, stay.leader)
  switch (stay.role) {
    case 'Leader':
      return `it leads epoch ${stay.epoch}`
    case 'Follower': {
      const heard = run.resets.findLast((reset) => reset.node === node && reset.row < sent && reset.row > stay.row)
      if (!isPre) return `it follows ${leader}`
      if (heard) return `it hears ${leader}, which last answered at ${formatMillis(heard.at)}`
      return hasFetched(trace, sent, stay.row) ? `it hears ${leader}` : longerLog
    }
    case 'Candidate':
      return isPre ? longerLog : 'it stands itself'
    case 'Resigned':
      return isPre ? longerLog : 'it has resigned'
    default: {
      if (isPre) return longerLog
      if (leader !== '') return `it knows ${leader} as leader`
      const other = votedFor(trace, sent)
      return other !== undefined && other !== asker ? `it has voted for ${raftNodeName(trace, other)}` : longerLog
    }
  }
}

const longerLog = 'its own log reaches further'

/** A node that starts the run as a follower counts as having fetched. */
const hasFetched = (trace: Trace, sent: number, began: number): boolean =>
  timeOfRow(trace, began) === 0 && subjectOf(trace, began) === subjectOf(trace, sent)

/** The candidate that the node voted for in the epoch of this response, if any. */
function votedFor(trace: Trace, sent: number): number | undefined {
  for (let row = sent - 1; row >= 0; row--) {
    if (kindOf(trace, row) !== kind.SENT || subjectOf(trace, row) !== subjectOf(trace, sent)) continue
    if (wordAt(trace, row, 0) !== 'Vote answer' || restFieldsOf(trace, row)[1] !== 1) continue
    return fieldOf(trace, row, 3) === fieldOf(trace, sent, 3) ? fieldOf(trace, row, 1) : undefined
  }
  return undefined
}

/**
 * The rejections of a node's pre-vote, such as `n1: it leads epoch 1`. `left` is the row at which the node left
 * Prospective.
 */
export function preVoteRejections(trace: Trace, left: number): string[] {
  const stay = stateBefore(quorumHistory(trace), nodeOf(trace, left), left)
  const texts: string[] = []
  for (let row = left - 1; stay && row > stay.row; row--) {
    const what = kindOf(trace, row)
    if (what !== kind.ARRIVED || subjectOf(trace, row) !== subjectOf(trace, left)) continue
    const sent = causeOf(trace, row)
    if (isRejection(trace, sent)) texts.unshift(`${subjectAt(trace, sent).name}: ${rejectionReason(trace, sent)}`)
  }
  return texts
}
