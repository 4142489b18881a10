// Fetch at a leader: answered at once, or parked.
//
// Kafka       raft/KafkaRaftClient (handleFetchRequest, tryCompleteFetchRequest), internals/ThresholdPurgatory.
// Leaves out  snapshots, sizes: an answer brings all records there are.

import { PARKED, UNPARKED } from '../../trace/events.ts'
import * as rule from '../../trace/rules.ts'
import { FENCED_EPOCH, LEADER, NO_ERROR, NOT_AVAILABLE, NOT_LEADER, UNKNOWN_EPOCH, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import type { RaftNode } from './raftNode.ts'

/** validateLeaderOnlyRequest. */
export function leaderOnlyError(node: RaftNode, epoch: number): number {
  if (node.epoch > epoch) return FENCED_EPOCH
  if (node.epoch < epoch) return UNKNOWN_EPOCH
  if (node.role !== LEADER) return NOT_LEADER
  return node.isShuttingDown ? NOT_AVAILABLE : NO_ERROR
}

/** handleFetchRequest. */
export function handleFetch(node: RaftNode, message: Message): void {
  const { behaviour, config, network } = node.context
  tryFetch(node, message)
  const isNews =
    fetchResult.error !== NO_ERROR ||
    fetchResult.records > 0 ||
    fetchResult.divergingEpoch !== UNSET ||
    (behaviour.earlyAnswer === 'records or mark' && message.c < node.highWatermark)
  if (isNews || config.maxFetchWait === 0) {
    buildFetchResponse(node, message)
    network.send(message, node.cause, rule.FETCH_COMPLETED_IMMEDIATELY)
  } else startFetchWait(node, message)
}

/** What the last look at a Fetch found; one object for all, since each look is used at once. */
const fetchResult = { error: NO_ERROR, records: 0, divergingEpoch: UNSET, divergingEnd: UNSET }

/** tryCompleteFetchRequest: what a Fetch would be answered now, which counts as a fetch where its offset is valid. */
function tryFetch(node: RaftNode, message: Message): void {
  const { log } = node
  const error = leaderOnlyError(node, message.epoch)
  const offset = message.a
  const isValid = error !== NO_ERROR || log.isValidOffset(offset, message.b)
  const { foundEpoch, foundEnd } = log
  if (error === NO_ERROR && isValid) updateReplicaState(node, message.from, offset)
  // A mark that moved has answered others meanwhile: this look's findings come last.
  fetchResult.error = error
  fetchResult.divergingEpoch = isValid ? UNSET : foundEpoch
  fetchResult.divergingEnd = foundEnd
  fetchResult.records = error === NO_ERROR && isValid ? log.end - offset : 0
}

/** A Fetch becomes its answer, as the last look found it. */
function buildFetchResponse(node: RaftNode, message: Message): void {
  const offset = message.a
  buildEmptyFetchResponse(node, message, fetchResult.error)
  if (fetchResult.error !== NO_ERROR) return
  message.c = node.highWatermark
  message.d = fetchResult.divergingEpoch
  message.e = fetchResult.divergingEnd
  if (fetchResult.records === 0) return
  message.b = fetchResult.records
  message.records = node.log.epochsFrom(offset)
}

/** buildEmptyFetchResponse. */
function buildEmptyFetchResponse(node: RaftNode, message: Message, error: number): void {
  message.becomeResponse(node.epoch, error)
  message.a = node.leader
  message.b = 0
  message.c = UNSET
  message.d = UNSET
}

/** updateReplicaState. */
function updateReplicaState(node: RaftNode, replica: number, end: number): void {
  const { leaderState, now } = node
  leaderState.updateFollowerState(replica, end, now)
  updateCheckQuorum(node, replica)
  if (end > node.highWatermark) advanceHighWatermark(node)
}

/** updateCheckQuorumForFollowingVoter. */
export function updateCheckQuorum(node: RaftNode, replica: number): void {
  const { leaderState, now, context } = node
  if (leaderState.countForCheckQuorum(replica))
    node.setQuorumTimer(now + context.checkQuorum, rule.CHECK_QUORUM_RESTARTED)
}

/** maybeUpdateHighWatermark, onUpdateLeaderHighWatermark: from 4.1 on it completes every parked Fetch. */
export function advanceHighWatermark(node: RaftNode): void {
  const mark = node.leaderState.nextHighWatermark(node.highWatermark)
  if (mark === node.highWatermark) return
  node.setHighWatermark(mark, rule.HIGH_WATERMARK_ADVANCED)
  if (node.context.behaviour.earlyAnswer !== 'records or mark') return
  completeWaitingFetches(node, Number.POSITIVE_INFINITY, rule.FETCH_WAIT_HIGH_WATERMARK_MOVED)
}

/** ThresholdPurgatory.maybeComplete: those that wait for something past an offset below `end`. */
export function completeWaitingFetches(node: RaftNode, end: number, why: number): void {
  const { leaderState } = node
  for (const message of [...leaderState.waitingFetches])
    if (message.a < end) completeWaitingFetch(node, message, NO_ERROR, why)
}

function startFetchWait(node: RaftNode, message: Message): void {
  const { context, now, leaderState } = node
  const { config } = context
  const until = now + config.maxFetchWait
  const from = context.ids[message.from] as number
  const nth = message.nth
  const row = context.writer.rowWithThreeFields(
    now,
    node.subject,
    PARKED,
    rule.FETCH_WAIT_STARTED,
    node.cause,
    -1,
    from,
    nth,
    until,
  )
  node.hasActed = true
  message.row = row
  message.until = until
  message.d = node.epoch
  message.e = node.highWatermark
  leaderState.addWaitingFetch(message)
  context.clock.scheduleFetchExpiry(until, node.index, message)
}

/** A parked Fetch is answered early: with an error, or by a new look that counts as a new fetch. */
export function completeWaitingFetch(node: RaftNode, message: Message, error: number, why: number): void {
  const { context, leaderState } = node
  if (!leaderState.removeWaitingFetch(message)) return
  const row = traceFetchCompleted(node, message, why, node.cause)
  if (error === NO_ERROR) {
    tryFetch(node, message)
    buildFetchResponse(node, message)
  } else buildEmptyFetchResponse(node, message, error)
  context.network.send(message, row, why)
}

/** The maximum wait is over: the reply that was made when the Fetch arrived. */
export function expireWaitingFetch(node: RaftNode, message: Message): void {
  const { context, leaderState, index } = node
  if (!leaderState.removeWaitingFetch(message)) return
  const row = traceFetchCompleted(node, message, rule.FETCH_WAIT_EXPIRED, message.row)
  const { d: epoch, e: mark } = message
  buildEmptyFetchResponse(node, message, NO_ERROR)
  message.epoch = epoch
  message.a = index
  message.c = mark
  context.network.send(message, row, rule.FETCH_WAIT_EXPIRED)
}

function traceFetchCompleted(node: RaftNode, message: Message, why: number, cause: number): number {
  const { writer, ids } = node.context
  const row = writer.row(node.now, node.subject, UNPARKED, why, cause, message.row)
  writer.twoFields(ids[message.from] as number, message.nth)
  return row
}
