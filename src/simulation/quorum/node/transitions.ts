// State transitions, and the timers and votes that each one keeps or resets.
//
// Kafka       raft/QuorumState (transitionTo...), KafkaRaftClient (transitionTo..., onBecome...).
// Leaves out  listener notifications.

import { CANDIDATE, FOLLOWER, LEADER, NOT_LEADER, PROSPECTIVE, RESIGNED, UNATTACHED, UNSET, VOTED } from '../codes.ts'
import * as rule from '../trace/rules.ts'
import { completeWaitingFetch } from './fetches.ts'
import type { RaftNode } from './raftNode.ts'

const NEVER = Number.POSITIVE_INFINITY

/** transitionToUnattached: most states pass on their running election timer. */
export function toUnattached(node: RaftNode, epoch: number, why: number): void {
  const { role, electionDeadline, context } = node
  const later = context.behavior.preVote === 'asked'
  const inherits =
    role === CANDIDATE ||
    role === UNATTACHED ||
    role === VOTED ||
    (later && role === RESIGNED) ||
    (role === PROSPECTIVE && !node.tally.isLost)
  const voted = epoch === node.epoch ? node.voted : UNSET
  const left = Math.max(0, electionDeadline - node.now)
  // An observer has an election timer only in its initial state.
  let timeout: number = NEVER
  if (node.isVoter) timeout = inherits ? left : node.drawElectionTimeout()
  node.become(UNATTACHED, epoch, UNSET, voted, why)
  const voterRule = inherits ? rule.ELECTION_INHERITED : rule.ELECTION_DRAWN
  node.setElectionTimer(node.now + timeout, node.isVoter ? voterRule : rule.ELECTION_NEVER)
  node.slots.resetAll()
}

/** Persists a granted vote before the response is sent, and restarts the election timer. */
export function storeVote(node: RaftNode, candidate: number): void {
  const { votedState } = node.context.behavior
  const { role, epoch, leader } = node
  const timeout = node.drawElectionTimeout()
  const votedRole = votedState === 'its own' ? VOTED : UNATTACHED
  node.become(role === PROSPECTIVE ? PROSPECTIVE : votedRole, epoch, leader, candidate, rule.VOTE_STORED)
  node.setElectionTimer(node.now + timeout, rule.ELECTION_DRAWN)
  if (role === PROSPECTIVE) {
    node.store()
    node.tally.begin(node.index)
    node.votesChanged(rule.VOTES_BEGUN)
  }
  if (votedState === 'its own') node.slots.resetAll()
}

/** transitionToFollower, onBecomeFollower. */
export function toFollower(node: RaftNode, epoch: number, leader: number, why: number): void {
  const { config, behavior } = node.context
  node.become(FOLLOWER, epoch, leader, behavior.preVote === 'asked' && epoch === node.epoch ? node.voted : UNSET, why)
  node.hasFetched = false
  node.hasUpdatedLeader = false
  node.setFetchTimer(node.now + config.fetchTimeout, rule.FETCH_TIMER_BEGUN)
  node.updateVoterAt = node.now + updateVoterPeriod(node)
  node.slots.resetAll()
  failWaitingFetches(node)
}

/** The time from becoming a follower until UpdateRaftVoter is due. */
export function updateVoterPeriod(node: RaftNode): number {
  const { config, behavior } = node.context
  if (behavior.updateVoter === 'none') return NEVER
  return behavior.updateVoter === 'timer only' ? 3 * config.fetchTimeout : config.fetchTimeout
}

/** transitionToProspective: keeps the epoch and any known leader. */
export function toProspective(node: RaftNode, why: number): void {
  const { epoch, leader, voted, role } = node
  const retries = role === CANDIDATE ? node.retries + 1 : 1
  const timeout = node.drawElectionTimeout()
  node.become(PROSPECTIVE, epoch, role === CANDIDATE ? UNSET : leader, voted, why)
  node.retries = retries
  startVoteRound(node, timeout)
  maybeTransitionForward(node)
}

/** transitionToCandidate, in the next epoch. */
export function toCandidate(node: RaftNode, why: number): void {
  const { epoch, role } = node
  let retries = 1
  if (role === CANDIDATE) retries = node.retries + 1
  else if (role === PROSPECTIVE) retries = node.retries
  const timeout = node.drawElectionTimeout()
  node.become(CANDIDATE, epoch + 1, UNSET, node.index, why)
  node.retries = retries
  startVoteRound(node, timeout)
  maybeTransitionForward(node)
}

function startVoteRound(node: RaftNode, timeout: number): void {
  node.tally.begin(node.index)
  node.votesChanged(rule.VOTES_BEGUN)
  node.setElectionTimer(node.now + timeout, rule.ELECTION_DRAWN)
  node.slots.resetAll()
}

/** maybeTransitionForward, maybeTransitionToLeader. A single voter wins with its own vote. */
export function maybeTransitionForward(node: RaftNode): void {
  if (!node.tally.isWon) return
  if (node.role === PROSPECTIVE) toCandidate(node, rule.PRE_VOTES_GRANTED)
  else toLeader(node)
}

/** onBecomeLeader: the next poll appends the leader change record. */
function toLeader(node: RaftNode): void {
  const { leaderState, log, epoch } = node
  node.become(LEADER, epoch, node.index, UNSET, rule.MAJORITY_GRANTED)
  leaderState.begin(log.end, node.now, node.context.checkQuorum)
  node.setHighWatermark(UNSET, rule.HIGH_WATERMARK_UNKNOWN)
  node.setQuorumTimer(leaderState.quorumDeadline, rule.CHECK_QUORUM_BEGUN)
  log.beginEpoch(epoch)
  node.logChanged(rule.LEADER_CHANGE_APPENDED)
  node.slots.resetAll()
}

/** transitionToResigned: waiting Fetches fail first, so their responses still name this node as leader. */
export function toResigned(node: RaftNode, why: number): void {
  failWaitingFetches(node)
  const { epoch, leaderState } = node
  node.successors = leaderState.successors()
  const timeout = node.drawElectionTimeout()
  node.become(RESIGNED, epoch, node.index, UNSET, why)
  node.endAcknowledged.fill(0)
  node.setHighWatermark(UNSET, rule.HIGH_WATERMARK_UNKNOWN)
  node.setElectionTimer(node.now + timeout, rule.ELECTION_DRAWN)
  node.slots.resetAll()
}

function failWaitingFetches(node: RaftNode): void {
  const { leaderState } = node
  for (const message of [...leaderState.waitingFetches])
    completeWaitingFetch(node, message, NOT_LEADER, rule.FETCH_WAIT_FAILED)
}

/** Applies the epoch of a message, and its leader if it names one. */
export function maybeTransition(node: RaftNode, leader: number, epoch: number): void {
  if (epoch > node.epoch) {
    if (leader === UNSET) toUnattached(node, epoch, rule.HIGHER_EPOCH)
    else toFollower(node, epoch, leader, rule.HIGHER_EPOCH)
  } else if (leader !== UNSET && node.leader === UNSET) toFollower(node, epoch, leader, rule.LEADER_DISCOVERED)
}
