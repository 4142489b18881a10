// Handles Fetch requests at the leader. A Fetch completes immediately or waits for new data (long poll).
//
// Kafka       raft/KafkaRaftClient (handleFetchRequest, tryCompleteFetchRequest), internals/ThresholdPurgatory.
// Leaves out  snapshots and size limits: a response contains all available records.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { FENCED_EPOCH, LEADER, NO_ERROR, NOT_AVAILABLE, NOT_LEADER, UNKNOWN_EPOCH, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import { PARKED, UNPARKED } from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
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
  const { behavior, config, network } = node.context
  tryFetch(node, message)
  const isNews =
    fetchResult.error !== NO_ERROR ||
    fetchResult.records > 0 ||
    fetchResult.divergingEpoch !== UNSET ||
    (behavior.earlyAnswer === 'records or mark' && message.c < node.highWatermark)
  if (isNews || config.maxFetchWait === 0) {
    buildFetchResponse(node, message)
    network.send(message, node.cause, rule.FETCH_COMPLETED_IMMEDIATELY)
  } else startFetchWait(node, message)
}

/** The result of the last `tryFetch`. One object is enough, since each result is used immediately. */
const fetchResult = { error: NO_ERROR, records: 0, divergingEpoch: UNSET, divergingEnd: UNSET }

/** tryCompleteFetchRequest: computes the response. If the offset is valid, it also records the fetch. */
function tryFetch(node: RaftNode, message: Message): void {
  const { log } = node
  const error = leaderOnlyError(node, message.epoch)
  const offset = message.a
  const isValid = error !== NO_ERROR || log.isValidOffset(offset, message.b)
  const { foundEpoch, foundEnd } = log
  if (error === NO_ERROR && isValid) updateReplicaState(node, message.from, offset)
  // Write the result last. If the high watermark advanced, other Fetches have completed and overwritten `fetchResult`.
  fetchResult.error = error
  fetchResult.divergingEpoch = isValid ? UNSET : foundEpoch
  fetchResult.divergingEnd = foundEnd
  fetchResult.records = error === NO_ERROR && isValid ? log.end - offset : 0
}

/** Turns a Fetch into its response, using `fetchResult`. */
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

/**
 * maybeUpdateHighWatermark, onUpdateLeaderHighWatermark. From 4.1, a new high watermark completes all waiting Fetches.
 */
export function advanceHighWatermark(node: RaftNode): void {
  const mark = node.leaderState.nextHighWatermark(node.highWatermark)
  if (mark === node.highWatermark) return
  if (node.highWatermark === UNSET) node.periodicRecords?.activate()
  node.setHighWatermark(mark, rule.HIGH_WATERMARK_ADVANCED)
  if (node.context.behavior.earlyAnswer !== 'records or mark') return
  completeWaitingFetches(node, Number.POSITIVE_INFINITY, rule.FETCH_WAIT_HIGH_WATERMARK_MOVED)
}

/** ThresholdPurgatory.maybeComplete: completes the waiting Fetches whose offset is < `end`. */
export function completeWaitingFetches(node: RaftNode, end: number, why: number): void {
  const { leaderState } = node
  for (const message of [...leaderState.waitingFetches])
    if (message.a < end) completeWaitingFetch(node, message, NO_ERROR, why)
}

function startFetchWait(node: RaftNode, message: Message): void {
  const { context, now, leaderState } = node
  const { config } = context
  const until = now + config.maxFetchWait
  const from = context.ids[message.from]
  const nth = message.nth
  const event = context.writer.startEventWithThreeFields(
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
  message.event = event
  message.until = until
  message.d = node.epoch
  message.e = node.highWatermark
  leaderState.addWaitingFetch(message)
  context.clock.scheduleFetchExpiry(until, node.index, message)
}

/** Completes a waiting Fetch early. Without an error, it is evaluated again and counts as a new fetch. */
export function completeWaitingFetch(node: RaftNode, message: Message, error: number, why: number): void {
  const { context, leaderState } = node
  if (!leaderState.removeWaitingFetch(message)) return
  const event = traceFetchCompleted(node, message, why, node.cause)
  if (error === NO_ERROR) {
    tryFetch(node, message)
    buildFetchResponse(node, message)
  } else buildEmptyFetchResponse(node, message, error)
  context.network.send(message, event, why)
}

/** After the maximum wait, sends the response that was computed when the Fetch arrived. */
export function expireWaitingFetch(node: RaftNode, message: Message): void {
  const { context, leaderState, index } = node
  if (!leaderState.removeWaitingFetch(message)) return
  const event = traceFetchCompleted(node, message, rule.FETCH_WAIT_EXPIRED, message.event)
  const { d: epoch, e: mark } = message
  buildEmptyFetchResponse(node, message, NO_ERROR)
  message.epoch = epoch
  message.a = index
  message.c = mark
  context.network.send(message, event, rule.FETCH_WAIT_EXPIRED)
}

function traceFetchCompleted(node: RaftNode, message: Message, why: number, cause: EventIndex): number {
  const { writer, ids } = node.context
  const event = writer.startEvent(node.now, node.subject, UNPARKED, why, cause, message.event)
  writer.twoFields(ids[message.from], message.nth)
  return event
}
