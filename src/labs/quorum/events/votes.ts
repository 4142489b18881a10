// Explains why a node rejected a vote or a pre-vote: "n3 rejected the request because it has a more recent log."
//
// A response says only whether the vote is granted. So the reason is derived from the state that the voter was in when
// it responded, by the rules of Kafka's canGrantVote in each state. If the state is no obstacle, it must be the log.

import { formatMillis } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  subjectAt,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isVoteResponse } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, type StateInterval, stateBefore } from '../results/history.ts'
import { isFirstSend, isSent, nodeOf, raftNodeName } from '../trace/queries.ts'

const NEWER_LOG = 'has a more recent log'

/** Returns a sentence for each rejection of a node's pre-vote. At `endEvent`, the node left the state Prospective. */
export function preVoteRejections(trace: Trace, endEvent: EventIndex): string[] {
  const preVote = stateBefore(quorumHistory(trace), nodeOf(trace, endEvent), endEvent)
  if (!preVote) return []
  const sentences: string[] = []
  for (let event = preVote.event + 1; event < endEvent; event++) {
    if (kindOf(trace, event) !== kind.ARRIVED || !isAtSameNode(trace, event, endEvent)) continue
    // The cause of a message's arrival is the event that has sent it.
    const sentEvent = causeOf(trace, event)
    if (!isRejection(trace, sentEvent)) continue
    const voterName = subjectAt(trace, sentEvent).name
    sentences.push(`${capitalize(voterName)} rejected the request because it ${rejectionReason(trace, sentEvent)}.`)
  }
  return sentences
}

/** Returns why a voter rejects a vote or a pre-vote with this response, as words that follow the voter's name. */
export function rejectionReason(trace: Trace, sentEvent: EventIndex): string {
  const state = stateBefore(quorumHistory(trace), nodeOf(trace, sentEvent), sentEvent)
  if (!state) return 'cannot vote in its state'
  if (state.role === 'Leader') return `is the leader in epoch ${state.epoch}`
  const isPreVote = wordAt(trace, sentEvent, 'message') === 'PreVote answer'
  return isPreVote ? explainRejectedPreVote(trace, sentEvent, state) : explainRejectedVote(trace, sentEvent, state)
}

/** Returns whether a response to a Vote or PreVote request grants the vote. */
export function isGranted(trace: Trace, sentEvent: EventIndex): boolean {
  // The extra fields of such a response are the leader that the voter knows, and 1 or 0 for its decision.
  const [_leader, granted] = restFieldsOf(trace, sentEvent)
  return granted === 1
}

/**
 * Returns why a pre-vote is rejected. A follower rejects it if it has fetched successfully since it began to follow its
 * leader. Any other node rejects it only because of its log.
 */
function explainRejectedPreVote(trace: Trace, sentEvent: EventIndex, state: StateInterval): string {
  if (state.role !== 'Follower') return NEWER_LOG
  const leaderName = nameKnownLeader(trace, state)
  // Each successful Fetch resets the fetch timer.
  const lastFetch = quorumHistory(trace).resets.findLast(
    (reset) => reset.node === state.node && state.event < reset.event && reset.event < sentEvent,
  )
  if (lastFetch) return `fetched from ${leaderName} at ${formatMillis(lastFetch.at)}`
  // A node that starts the run as a follower counts as having fetched.
  if (state.at === 0) return `has fetched from ${leaderName}`
  return NEWER_LOG
}

/** Returns why a real vote is rejected: the voter's role, a known leader, an earlier vote, or else its log. */
function explainRejectedVote(trace: Trace, sentEvent: EventIndex, state: StateInterval): string {
  const leaderName = nameKnownLeader(trace, state)
  if (state.role === 'Follower') return `follows ${leaderName}`
  if (state.role === 'Candidate') return 'is a candidate itself'
  if (state.role === 'Resigned') return 'has resigned'
  if (leaderName !== '') return `knows that ${leaderName} is the leader`

  const askingCandidate = fieldOf(trace, sentEvent, 'to')
  const chosenCandidate = findChosenCandidate(trace, sentEvent)
  const hasVotedForRival = chosenCandidate !== undefined && chosenCandidate !== askingCandidate
  return hasVotedForRival ? `has voted for ${raftNodeName(trace, chosenCandidate)}` : NEWER_LOG
}

/** Returns the name of the leader that a node knows in this state, or '' if it knows none. */
const nameKnownLeader = (trace: Trace, { leader }: StateInterval): string =>
  leader === NONE ? '' : raftNodeName(trace, leader)

/** Returns the candidate that the voter has already voted for in the epoch of this response, if any. */
function findChosenCandidate(trace: Trace, sentEvent: EventIndex): number | undefined {
  for (let event = sentEvent - 1; event >= 0; event--) {
    const isVoteOfVoter = isSent(trace, event, 'Vote answer') && isAtSameNode(trace, event, sentEvent)
    if (!isVoteOfVoter || !isGranted(trace, event)) continue
    const isSameEpoch = fieldOf(trace, event, 'epoch') === fieldOf(trace, sentEvent, 'epoch')
    return isSameEpoch ? fieldOf(trace, event, 'to') : undefined
  }
  return undefined
}

/** Returns whether an event sends a response that rejects a vote or a pre-vote. */
const isRejection = (trace: Trace, event: EventIndex): boolean =>
  isFirstSend(trace, event) && isVoteResponse(wordAt(trace, event, 'message')) && !isGranted(trace, event)

const isAtSameNode = (trace: Trace, event: EventIndex, otherEvent: EventIndex): boolean =>
  subjectOf(trace, event) === subjectOf(trace, otherEvent)
