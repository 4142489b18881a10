// Decides which events of a quorum are milestones. Those are the events that the story, a short list of what happened in
// a run, can tell. All others are routine, such as a successful Fetch.
//
// For example, after the leader is killed, n2's fetch timer expires ("so it asks for pre-votes"), and later "n2 becomes
// the leader." A milestone without a `text` gets the usual sentence of its event.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { HEALED } from '../../../base/core/trace/eventKinds.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  NO_EVENT,
  ruleOf,
  subjectAt,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { listQuorumNodes } from '../../../base/kafka/quorumNames.ts'
import { MISSED, PARKED, REQUEST_TIMEOUT, ROLE } from '../../../simulation/quorum/trace/events.ts'
import {
  AT_START,
  BACKOFF_TIMED_OUT,
  CONNECTION_TIMED_OUT,
  FETCH_TIMED_OUT,
  ROLE_AT_START,
} from '../../../simulation/quorum/trace/rules.ts'
import { losingCandidatesOf } from '../results/elections.ts'
import { quorumHistory, type StateInterval, stateBefore } from '../results/history.ts'
import { isRetransmission, nodeOf, raftNodeName } from '../trace/queries.ts'
import { isSingleLoss } from './faultEffect.ts'
import { findResetBlocker } from './missingReset.ts'

/** Returns how a story can tell an event, or undefined if the event is routine. */
export function milestoneOf(trace: Trace, event: EventIndex): LabMilestone | undefined {
  const kind = kindOf(trace, event)
  if (kind === MISSED) return describeLostMessage(trace, event)
  if (isRetransmission(trace, event)) return { role: 'change', isMinor: true }
  if (kind === PARKED) return describeWaitingFetch(trace, event)
  if (kind === REQUEST_TIMEOUT || hasRule(trace, event, CONNECTION_TIMED_OUT)) return { role: 'expiry', isMinor: true }
  // Under this rule, a candidate's election timer expires and its backoff starts.
  if (hasRule(trace, event, BACKOFF_TIMED_OUT)) return { role: 'expiry', effect: 'it tries again after a backoff' }
  if (kind === ROLE) return describeTransition(trace, event)
  return undefined
}

/**
 * Returns the sentence for a step of an election that no timer causes, or undefined for any other event. A story tells
 * repeated steps together, so the sentences name no epoch.
 */
export function symptomOf(trace: Trace, event: EventIndex): string | undefined {
  if (kindOf(trace, event) !== ROLE) return undefined
  const { name } = subjectAt(trace, event)
  const from = wordAt(trace, event, 'from')
  const to = wordAt(trace, event, 'to')
  if (from === 'Prospective' && to === 'Candidate')
    return `A majority agrees to an election (pre-vote), so ${name} becomes a candidate.`
  if (from === 'Prospective' && to === 'Follower')
    return `${capitalize(name)} stops asking for an election, and is a follower again.`
  const stepsDown = from === 'Leader' && (to === 'Follower' || to === 'Unattached')
  if (stepsDown) return `${capitalize(name)} learns of a newer election, and is no longer the leader.`
  return undefined
}

/** Returns the step at which the second candidate of an epoch appears, or undefined if there is only one. */
export function describeSplitVote(trace: Trace, candidates: readonly StateInterval[]): LabMilestone['companion'] {
  if (candidates.length < 2) return undefined
  const names = listQuorumNodes(candidates.map(({ node }) => raftNodeName(trace, node)).sort())
  return { event: candidates[1].event, text: `${capitalize(names)} each vote for themselves, so the vote is split.` }
}

/** Returns the milestone of a lost message. A Vote request is left out if the vote is split anyway. */
function describeLostMessage(trace: Trace, event: EventIndex): LabMilestone | undefined {
  const isVoteRequest = wordAt(trace, event, 'message') === 'Vote'
  if (isVoteRequest && isVoteSplit(trace, causeOf(trace, event))) return undefined
  return { role: 'change', isMinor: !isSingleLoss(trace, event) }
}

/** Returns the milestone of a Fetch that the leader holds until the fetch timer has expired. Any other wait is routine. */
function describeWaitingFetch(trace: Trace, event: EventIndex): LabMilestone | undefined {
  if (!collectResetBlockers(trace).has(event)) return undefined
  const follower = raftNodeName(trace, fieldOf(trace, event, 'from'))
  return { role: 'change', text: `${capitalize(follower)}’s Fetch waits at the leader for new records.` }
}

/** Returns the events that have kept a fetch timer from its reset, so that it expired. */
const collectResetBlockers = memoize((trace: Trace): ReadonlySet<EventIndex> => {
  const expiryEvents = eventsOfKind(trace, ROLE).filter((event) => hasRule(trace, event, FETCH_TIMED_OUT))
  return new Set(expiryEvents.map((event) => findResetBlocker(trace, event)))
})

/** Returns the milestone of a ROLE event, at which a node goes from one state to another. */
function describeTransition(trace: Trace, event: EventIndex): LabMilestone | undefined {
  const isInitialState = hasRule(trace, event, ROLE_AT_START) || hasRule(trace, event, AT_START)
  if (isInitialState) return undefined

  const from = wordAt(trace, event, 'from')
  const to = wordAt(trace, event, 'to')
  if (to === 'Leader')
    return { role: 'election', text: `${capitalize(subjectAt(trace, event).name)} becomes the leader.` }

  // A rule belongs to a `setting` if a configured value, here a timeout, has decided when the event happens.
  const isCausedByTimeout = ruleOf(trace, event).owner === 'setting'
  if (isCausedByTimeout) {
    // If a candidate times out in an epoch with several candidates and no winner, the story also tells the split vote.
    const earlierCandidates = findLosingCandidates(trace, event).filter((candidate) => candidate.event < event)
    const companion = describeSplitVote(trace, earlierCandidates) ?? describeResetBlocker(trace, event)
    return { role: 'expiry', effect: describeTimeoutEffect(from, to), companion }
  }

  const isRoutine = to === from || to === 'Unattached' || isFirstJoin(trace, event)
  return isRoutine ? undefined : { role: 'change' }
}

/** Returns the lost message or the waiting Fetch because of which a fetch timer expires at this event, if there is one. */
function describeResetBlocker(trace: Trace, expiryEvent: EventIndex): LabMilestone['companion'] {
  if (!hasRule(trace, expiryEvent, FETCH_TIMED_OUT)) return undefined
  const event = findResetBlocker(trace, expiryEvent)
  if (hasKind(trace, event, MISSED)) return { event }
  return hasKind(trace, event, PARKED) ? { event, text: describeWaitingFetch(trace, event)?.text } : undefined
}

/** Returns what a node does when a timeout takes it from one state to another. The clause follows "expires, so". */
function describeTimeoutEffect(from: string, to: string): string {
  if (to === 'Prospective') return 'it asks the others to agree to an election'
  if (to === 'Candidate') return 'it starts an election'
  if (to === 'Resigned') return 'it resigns'
  if (from === 'Prospective') return 'it stops asking for an election'
  return 'it looks for a leader in the next epoch'
}

/** Returns whether a node learns of the first leader without waiting for the end of a fault. That is the routine start of a quorum. */
function isFirstJoin(trace: Trace, event: EventIndex): boolean {
  const learnsOfLeader = wordAt(trace, event, 'from') === 'Unattached' && wordAt(trace, event, 'to') === 'Follower'
  if (!learnsOfLeader || fieldOf(trace, event, 'epoch') !== 1) return false
  return eventsOfKind(trace, HEALED).every((repairEvent) => repairEvent > event)
}

/** Returns all candidates of an epoch that nobody wins, if the node of the event is one of them until this event. */
function findLosingCandidates(trace: Trace, event: EventIndex): StateInterval[] {
  const state = stateBefore(quorumHistory(trace), nodeOf(trace, event), event)
  return state?.role === 'Candidate' ? losingCandidatesOf(trace, state.epoch) : []
}

/** Returns whether the node of an event is one of several candidates in an epoch that nobody wins. */
const isVoteSplit = (trace: Trace, event: EventIndex): boolean =>
  event !== NO_EVENT && findLosingCandidates(trace, event).length > 1
