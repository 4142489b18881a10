// What a Raft thread does in a poll in each state, and how long it waits afterward.
//
// Kafka       raft/KafkaRaftClient (pollCurrentState, pollLeader, pollFollower, pollCandidate, ...).
// Leaves out  the snapshot cleaner, listeners, UpdateRaftVoter in a dynamic quorum.

import {
  BEGIN_EPOCH,
  CANDIDATE,
  END_EPOCH,
  FOLLOWER,
  LEADER,
  PRE_VOTE,
  PROSPECTIVE,
  RESIGNED,
  UNATTACHED,
  UNSET,
  UPDATE_VOTER,
  VOTE,
  VOTED,
} from '../codes.ts'
import * as rule from '../trace/rules.ts'
import { advanceHighWatermark, completeWaitingFetches } from './fetches.ts'
import type { RaftNode } from './raftNode.ts'
import {
  fetchFromAnyVoter,
  fetchFromBestNode,
  fetchFromBootstrap,
  fetchFromLeader,
  isReady,
  sendRequest,
} from './sendRequests.ts'
import { toCandidate, toFollower, toProspective, toResigned, toUnattached, updateVoterPeriod } from './transitions.ts'

/** pollCurrentState. */
export function poll(node: RaftNode): void {
  switch (node.role) {
    case LEADER:
      return pollLeader(node)
    case FOLLOWER:
      return node.isVoter ? pollFollowerAsVoter(node) : pollFollowerAsObserver(node)
    case CANDIDATE:
      return pollCandidate(node)
    case PROSPECTIVE:
      return pollProspective(node)
    case UNATTACHED:
    case VOTED:
      return node.isVoter ? pollUnattachedAsVoter(node) : pollUnattachedAsObserver(node)
    case RESIGNED:
      return pollResigned(node)
  }
}

// Followers.

function pollFollowerAsVoter(node: RaftNode): void {
  const { context, now } = node
  const { behavior } = context
  if (node.isShuttingDown) return node.pollAgain()
  if (now >= node.fetchDeadline) {
    node.armedBy = node.timerEvent
    if (behavior.preVote === 'asked') toProspective(node, rule.FETCH_TIMED_OUT)
    else toCandidate(node, rule.FETCH_TIMED_OUT)
    return node.pollAgain()
  }
  const sends = behavior.updateVoter === 'sent' || behavior.updateVoter === 'sent, bounds the wait'
  if (now >= node.updateVoterAt && sends && !node.hasUpdatedLeader) updateVoter(node)
  else {
    if (behavior.voterFetches === 'best node') fetchFromBestNode(node)
    else fetchFromLeader(node)
    // There is no update to send, so restart the timer.
    if (now >= node.updateVoterAt) node.updateVoterAt = now + updateVoterPeriod(node)
  }
  node.wait(node.fetchDeadline, rule.WAIT_FETCH_TIMER)
  if (behavior.updateVoter !== 'sent') node.wait(node.updateVoterAt, rule.WAIT_UPDATE_VOTER, node.roleEvent)
}

/** maybeSendUpdateVoterRequest: the timer restarts only if the request is sent. */
function updateVoter(node: RaftNode): void {
  const { leader, context } = node
  if (!isReady(node, leader)) return
  const message = context.messages.make(UPDATE_VOTER, node.index, leader, node.epoch)
  sendRequest(node, message, rule.UPDATE_VOTER_SENT)
  node.updateVoterAt = node.now + updateVoterPeriod(node)
}

function pollFollowerAsObserver(node: RaftNode): void {
  const { behavior } = node.context
  const isOver = node.now >= node.fetchDeadline
  if (isOver && behavior.requestSlots === 'by id') return fetchFromAnyVoter(node)
  if (isOver && behavior.observerFetches === 'bootstrap once timed out') fetchFromBootstrap(node)
  else fetchFromBestNode(node)
  node.wait(node.fetchDeadline, rule.WAIT_FETCH_TIMER)
}

// Nodes without a leader.

function pollUnattachedAsVoter(node: RaftNode): void {
  const { context, now } = node
  if (node.isShuttingDown) return waitForShutdown(node)
  if (now >= node.electionDeadline) {
    node.armedBy = node.timerEvent
    if (context.behavior.preVote === 'asked') toProspective(node, rule.ELECTION_TIMED_OUT)
    else toCandidate(node, rule.ELECTION_TIMED_OUT)
    return node.pollAgain()
  }
  if (context.behavior.voterFetches === 'best node') fetchFromBootstrap(node)
  waitForElection(node)
}

function pollUnattachedAsObserver(node: RaftNode): void {
  fetchFromBootstrap(node)
  waitForElection(node)
}

const waitForElection = (node: RaftNode): void => node.wait(node.electionDeadline, rule.WAIT_ELECTION)

const waitForShutdown = (node: RaftNode): void =>
  node.wait(node.shutdownDeadline, rule.WAIT_SHUTDOWN, node.leaderState.resignEvent)

function pollProspective(node: RaftNode): void {
  if (node.isShuttingDown) {
    waitForShutdown(node)
    return sendVoteRequests(node, PRE_VOTE)
  }
  if (node.now >= node.electionDeadline) {
    node.armedBy = node.timerEvent
    giveUpPreVote(node, rule.ELECTION_TIMED_OUT)
    return node.pollAgain()
  }
  sendVoteRequests(node, PRE_VOTE)
  waitForElection(node)
}

/** Returns to Follower if the leader is known, and to Unattached otherwise. */
export function giveUpPreVote(node: RaftNode, why: number): void {
  if (node.leader === UNSET) toUnattached(node, node.epoch, why)
  else toFollower(node, node.epoch, node.leader, why)
}

function pollCandidate(node: RaftNode): void {
  const { now, context } = node
  const { preVote } = context.behavior
  if (node.isShuttingDown) {
    waitForShutdown(node)
    return sendVoteRequests(node, VOTE)
  }
  if (node.backoffUntil !== UNSET) {
    if (now < node.backoffUntil) return node.wait(node.backoffUntil, rule.WAIT_CANDIDATE_BACKOFF)
    node.armedBy = node.backoffEvent
    if (preVote === 'asked') toProspective(node, rule.BACKED_OFF)
    else toCandidate(node, rule.BACKED_OFF)
    return node.pollAgain()
  }
  if (now >= node.electionDeadline) {
    node.armedBy = node.timerEvent
    if (preVote === 'none') {
      backOff(node, rule.BACKOFF_TIMED_OUT)
      return node.wait(node.backoffUntil, rule.WAIT_CANDIDATE_BACKOFF)
    }
    toProspective(node, rule.ELECTION_TIMED_OUT)
    return node.pollAgain()
  }
  sendVoteRequests(node, VOTE)
  waitForElection(node)
}

/** maybeSendVoteRequests: sends only while the node can still win. */
function sendVoteRequests(node: RaftNode, kind: number): void {
  const { tally, context, log } = node
  if (tally.isLost) return
  const { messages } = context
  const { cause } = node
  for (const voter of context.voters) {
    if (!tally.isUnrecorded(voter) || !isReady(node, voter)) continue
    const message = messages.make(kind, node.index, voter, node.epoch)
    message.a = log.end
    message.b = log.lastEpoch
    sendRequest(node, message, rule.VOTE_SENT)
    node.cause = cause
  }
}

/** binaryExponentialElectionBackoffMs: starts a random backoff. */
export function backOff(node: RaftNode, why: number): void {
  const { context, retries } = node
  const { candidateBackoff } = context.behavior
  const max = context.config.electionBackoffMax
  const power = 1 << Math.min(candidateBackoff === 'hundreds' ? 21 : 11, retries)
  let length: number
  if (candidateBackoff === 'hundreds') length = Math.min(100 * node.drawBackoff(power), max)
  else {
    const bound = candidateBackoff === 'fifties' ? power : power - 1
    const grown = 50 * (1 + node.drawBackoff(bound))
    length = Math.min(grown, max + node.drawBackoff(50))
  }
  node.setBackoff(node.now + length, why)
}

// Leaders and resigned leaders.

function pollLeader(node: RaftNode): void {
  const { leaderState, now, context } = node
  const isAlone = context.voters.length === 1
  const isOver = !isAlone && now >= leaderState.quorumDeadline
  if (node.isShuttingDown || leaderState.resignRequested || isOver) {
    const isRequested = node.isShuttingDown || leaderState.resignRequested
    node.armedBy = isRequested ? -1 : leaderState.quorumEvent
    if (isRequested && leaderState.resignEvent >= 0) node.cause = leaderState.resignEvent
    toResigned(node, isRequested ? rule.RESIGN_REQUESTED : rule.CHECK_QUORUM_EXPIRED)
    return node.pollAgain()
  }
  drain(node)
  if (context.behavior.beginQuorumEpoch === 'until acknowledged') notifyUnacknowledgedVoters(node)
  else if (now < leaderState.tickAt) node.wait(leaderState.tickAt, rule.WAIT_TICK)
  else tick(node)
  if (!isAlone) node.wait(leaderState.quorumDeadline, rule.WAIT_CHECK_QUORUM)
}

/** maybeAppendBatches, flushLeaderLog. */
function drain(node: RaftNode): void {
  const { leaderState, log, now, context } = node
  if (!leaderState.isLeaderChangeWaiting && now < leaderState.lingerUntil)
    return node.wait(leaderState.lingerUntil, rule.WAIT_LINGER_APPEND, leaderState.appendEvent)
  log.end += leaderState.pendingRecords + (leaderState.isLeaderChangeWaiting ? 1 : 0)
  node.logChanged(leaderState.isLeaderChangeWaiting ? rule.LEADER_CHANGE_APPENDED : rule.RECORDS_APPENDED)
  leaderState.isLeaderChangeWaiting = false
  leaderState.pendingRecords = 0
  leaderState.lingerUntil = Number.POSITIVE_INFINITY
  leaderState.endOffsets[node.index] = log.end
  if (context.voters.length === 1 || log.end > node.highWatermark) advanceHighWatermark(node)
  completeWaitingFetches(node, log.end, rule.FETCH_WAIT_LOG_GREW)
  // Up to 3.8, the poll timeout is computed before the drain, so it is 0.
  if (context.behavior.beginQuorumEpoch === 'until acknowledged') node.pollAgain()
}

/** Up to 3.8, each poll sends BeginQuorumEpoch to the voters that have neither acknowledged it nor fetched. */
function notifyUnacknowledgedVoters(node: RaftNode): void {
  const { leaderState, context } = node
  for (const voter of context.voters)
    if (leaderState.acknowledged[voter] === 0 && isReady(node, voter))
      sendBeginQuorumEpoch(node, voter, rule.BEGIN_UNACKNOWLEDGED)
}

/** maybeSendBeginQuorumEpochRequests: the timer restarts from now, even if no slot was free. */
function tick(node: RaftNode): void {
  const { leaderState, context, now } = node
  const half = Math.trunc(context.config.fetchTimeout / 2)
  const staleOnly = context.behavior.beginQuorumEpoch === 'stale voters'
  const { cause } = node
  node.armedBy = leaderState.tickEvent
  leaderState.tickTargets.length = 0
  for (const voter of context.voters) {
    if (voter === node.index) continue
    const last = leaderState.lastFetch[voter]
    if (staleOnly && last !== UNSET && now - last < half) continue
    leaderState.tickTargets.push(voter)
    if (isReady(node, voter)) sendBeginQuorumEpoch(node, voter, rule.BEGIN_TICK)
    node.cause = cause
  }
  leaderState.tickAt = now + half
  node.ticked()
}

function sendBeginQuorumEpoch(node: RaftNode, voter: number, why: number): void {
  const message = node.context.messages.make(BEGIN_EPOCH, node.index, voter, node.epoch)
  sendRequest(node, message, why)
}

function pollResigned(node: RaftNode): void {
  const { context, now, successors } = node
  const { messages, behavior } = context
  const { cause } = node
  for (const voter of context.voters) {
    if (voter === node.index || node.endAcknowledged[voter] === 1 || !isReady(node, voter)) continue
    const message = messages.make(END_EPOCH, node.index, voter, node.epoch)
    message.successors = successors
    sendRequest(node, message, rule.END_SENT)
    node.cause = cause
  }
  if (node.isShuttingDown) return waitForShutdown(node)
  if (now < node.electionDeadline) return waitForElection(node)
  node.armedBy = node.timerEvent
  if (behavior.afterResigned === 'Candidate' && node.isVoter) toCandidate(node, rule.RESIGNED_TIMED_OUT)
  else toUnattached(node, node.epoch + 1, rule.RESIGNED_TIMED_OUT)
  node.pollAgain()
}
