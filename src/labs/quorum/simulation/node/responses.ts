// What a node does with an answer.
//
// Kafka       raft/KafkaRaftClient (handleResponse, maybeHandleCommonResponse, handleFetchResponse, handleVoteResponse, ...).
// Leaves out  snapshots; answers that no release here sends.

import { IGNORED } from '../../trace/events.ts'
import * as rule from '../../trace/rules.ts'
import {
  BEGIN_EPOCH,
  CANDIDATE,
  END_EPOCH,
  FENCED_EPOCH,
  FETCH,
  FOLLOWER,
  LEADER,
  NO_ERROR,
  NOT_AVAILABLE,
  NOT_LEADER,
  PRE_VOTE,
  PROSPECTIVE,
  RESIGNED,
  RESPONSE,
  UNKNOWN_EPOCH,
  UNSET,
  UPDATE_VOTER,
  VOTE,
} from '../codes.ts'
import type { Message } from '../messages.ts'
import { backOff, giveUpPreVote } from './polls.ts'
import type { RaftNode } from './raftNode.ts'
import { maybeTransition, maybeTransitionForward, toFollower } from './transitions.ts'

/** handleResponse: an answer that its slot does not wait for is dropped. */
export function handleResponse(node: RaftNode, message: Message): void {
  const { slots, context } = node
  const { messages } = context
  const { from, correlation } = message
  const slot = slots.of(from)
  if (!slot.expects(correlation)) node.messageRow(IGNORED, rule.RESPONSE_NOT_EXPECTED, message, from, node.cause)
  else {
    const isGood = dispatchResponse(node, message)
    // A transition on the way has forgotten all slots.
    if (slot.expects(correlation)) {
      if (isGood) slots.reset(slot)
      else slots.failed(slot, node.now, node.cause)
    }
  }
  messages.release(message)
}

/** True where the answer was of use, so that no backoff follows. */
function dispatchResponse(node: RaftNode, message: Message): boolean {
  // The channel answers in place of the node: there is nothing else in it.
  if (message.epoch === UNSET) return false
  const common = handleCommonResponse(node, message)
  if (common !== undefined) return common
  const error = message.error
  const kind = message.kind - RESPONSE
  if (error !== NO_ERROR) return false
  switch (kind) {
    case FETCH:
      handleFetchResponse(node, message)
      break
    case VOTE:
    case PRE_VOTE:
      handleVoteResponse(node, message, kind)
      break
    case BEGIN_EPOCH:
      if (node.role === LEADER) node.leaderState.acknowledged[message.from] = 1
      break
    case END_EPOCH:
      if (node.role === RESIGNED) node.endAcknowledged[message.from] = 1
      break
    case UPDATE_VOTER:
      node.hasUpdatedLeader = true
      node.hasFetched = true
      node.setFetchTimer(node.now + node.context.config.fetchTimeout, rule.FETCH_TIMER_VOTER_UPDATED)
      break
  }
  return true
}

/** maybeHandleCommonResponse: undefined where the answer itself is still to be looked at. */
function handleCommonResponse(node: RaftNode, message: Message): boolean | undefined {
  const epoch = message.epoch
  const leader = message.a
  const error = message.error
  if (epoch < node.epoch || error === UNKNOWN_EPOCH) return true
  if (epoch > node.epoch || error === FENCED_EPOCH || error === NOT_LEADER) {
    maybeTransition(node, leader, epoch)
    return true
  }
  if (leader !== UNSET && node.leader === UNSET) {
    toFollower(node, epoch, leader, rule.LEADER_DISCOVERED)
    return error === NO_ERROR ? undefined : true
  }
  return error === NOT_AVAILABLE ? false : undefined
}

/** handleFetchResponse: records, a divergence, or nothing new; each sets the fetch timer anew. */
function handleFetchResponse(node: RaftNode, message: Message): void {
  const { config } = node.context
  const { log, now } = node
  if (node.role !== FOLLOWER) return
  const diverging = message.d
  if (diverging !== UNSET) {
    log.truncate(diverging, message.e)
    node.logChanged(rule.LOG_TRUNCATED)
  } else {
    const records = message.b
    if (records > 0) {
      log.appendAsFollower(message.records, log.end + records)
      node.logChanged(rule.RECORDS_FETCHED)
    }
    const mark = Math.min(message.c, log.end)
    if (mark > node.highWatermark) node.setHighWatermark(mark, rule.HIGH_WATERMARK_FETCHED)
  }
  node.hasFetched = true
  node.setFetchTimer(now + config.fetchTimeout, rule.FETCH_TIMER_RESET)
}

/** handleVoteResponse: a majority either way ends the election. */
function handleVoteResponse(node: RaftNode, message: Message, kind: number): void {
  const { behaviour } = node.context
  const { tally, role } = node
  if (role !== (kind === PRE_VOTE ? PROSPECTIVE : CANDIDATE)) return
  tally.record(message.from, message.b === 1)
  node.votesChanged(rule.VOTE_COUNTED)
  if (tally.isWon) return maybeTransitionForward(node)
  if (!tally.isLost) return
  if (role === PROSPECTIVE) giveUpPreVote(node, rule.PRE_VOTES_REJECTED)
  else if (behaviour.candidateBackoff !== 'none' && node.backoffUntil === UNSET) backOff(node, rule.BACKOFF_LOST)
}
