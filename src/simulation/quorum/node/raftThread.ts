// The loop of a Raft thread. Each step handles at most one message, polls the current state and computes the next wait.
//
// Kafka       raft/KafkaRaftClient.poll, maybeCompleteShutdown; KafkaRaftClientDriver.
// Leaves out  processing time.

import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { LATENCY } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { ABSENT, NOT_AVAILABLE, RESPONSE, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import { ARRIVED, DISCONNECTED, HANDLED, HAPPENED, SPIN, WAIT } from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import { poll } from './polls.ts'
import type { RaftNode } from './raftNode.ts'
import { AWAITING } from './requestSlots.ts'
import { handleRequest } from './requests.ts'
import { handleResponse } from './responses.ts'

const LEFT = word('left')

/** Steps take no simulated time, so after this many the loop continues in the next millisecond. */
const MAX_STEPS_PER_INSTANT = 16

/** Handles a message immediately, or queues it if the node is paused. */
export function receiveMessage(node: RaftNode, message: Message): void {
  const sent = message.event
  if (message.kind >= RESPONSE) node.networkClient?.complete(message.from, message.correlation)
  const event = node.messageEvent(ARRIVED, LATENCY, message, message.from, sent)
  deliver(node, message, event)
}

function deliver(node: RaftNode, message: Message, event: EventIndex): void {
  if (node.pausedUntil !== UNSET) {
    message.event = event
    node.inbox.push(message)
    return
  }
  // A thread in a busy loop has already polled at this instant, before the message arrived.
  if (node.isSpinning) node.spunAt = node.now
  beginStep(node, event, -1)
  handle(node, message)
  run(node)
}

/** The channel completes an undeliverable request with BROKER_NOT_AVAILABLE. */
export function failRequest(node: RaftNode, message: Message): void {
  const event = node.messageEvent(DISCONNECTED, rule.FAILED_NOT_AVAILABLE, message, message.to, message.event)
  node.networkClient?.complete(message.to, message.correlation)
  message.becomeResponse(UNSET, NOT_AVAILABLE)
  deliver(node, message, event)
}

/** The network client has closed the connection to a node, which fails the request that the thread awaits from it. */
export function failAwaitedRequest(node: RaftNode, to: number, event: EventIndex): void {
  const slot = node.slots.of(to)
  if (slot.state !== AWAITING) return wake(node, event)
  const message = node.context.messages.make(slot.kind, node.index, to, UNSET)
  message.correlation = slot.correlation
  message.becomeResponse(UNSET, NOT_AVAILABLE)
  deliver(node, message, event)
}

/** Runs the loop after a timeout or an explicit wake-up. */
export function wake(node: RaftNode, cause: EventIndex): void {
  beginStep(node, cause, -1)
  run(node)
}

/** Handles the next message that was queued during a pause. */
function handleNextQueued(node: RaftNode): void {
  const message = node.inbox.shift() as Message
  const from = message.from
  beginStep(node, node.messageEvent(HANDLED, rule.TAKEN_AFTER_PAUSE, message, from, message.event), -1)
  handle(node, message)
}

/** After a pause, handles a queued message before checking timers. */
export function drainInbox(node: RaftNode): void {
  if (node.inbox.length === 0) return
  handleNextQueued(node)
  run(node)
}

function beginStep(node: RaftNode, cause: EventIndex, armedBy: EventIndex): void {
  node.cause = cause
  node.armedBy = armedBy
}

function handle(node: RaftNode, message: Message): void {
  if (message.kind < RESPONSE) handleRequest(node, message)
  else handleResponse(node, message)
}

/** Polls until the inbox is empty and the thread has to wait. */
function run(node: RaftNode): void {
  const { now } = node
  for (let steps = 1; ; steps++) {
    if (node.isShuttingDown && completeShutdown(node)) return
    node.hasActed = false
    node.wakesAt = Number.POSITIVE_INFINITY
    node.waitRule = rule.WAIT_MESSAGE
    node.waitEvent = -1
    poll(node)
    node.traceChanges()
    if (node.inbox.length > 0) handleNextQueued(node)
    else if (node.wakesAt > now) break
    else if (shouldPollAgain(node, steps)) beginStep(node, node.waitArmedBy(), -1)
    else return spin(node)
  }
  node.isSpinning = false
  traceWait(node)
  node.context.clock.scheduleWake(node)
}

/** A wait of 0 starts another step immediately. A busy loop polls only once per millisecond. */
const shouldPollAgain = ({ hasActed, isSpinning, spunAt, now }: RaftNode, steps: number): boolean =>
  hasActed && !isSpinning && spunAt !== now && steps < MAX_STEPS_PER_INSTANT

/** Simulates repeated waits of 0. It polls once per millisecond and skips the polls that cannot change anything. */
function spin(node: RaftNode): void {
  node.spunAt = node.now
  if (!node.isSpinning) {
    node.isSpinning = true
    node.writeEvent(SPIN, rule.WAIT_ZERO)
    node.tracedWaitRule = rule.WAIT_ZERO
  }
  node.wakesAt = node.hasActed ? node.now + 1 : node.nextDeadline()
  node.waitRule = rule.WAIT_ZERO
  node.context.clock.scheduleWake(node)
}

function traceWait(node: RaftNode): void {
  if (node.waitRule === node.tracedWaitRule) return
  node.tracedWaitRule = node.waitRule
  node.context.writer.startEvent(node.now, node.subject, WAIT, node.waitRule, node.cause, node.waitArmedBy())
  node.context.writer.field(node.wakesAt)
}

/**
 * maybeCompleteShutdown: completes immediately if another node is leader, or this node is an observer or the only
 * voter. Otherwise, it waits for the deadline. Returns true if the node has stopped.
 */
function completeShutdown(node: RaftNode): boolean {
  const { context, now, index } = node
  const isOnlyVoter = context.voters.length === 1 && node.isVoter
  const hasRemoteLeader = node.leader !== UNSET && node.leader !== index
  if (node.isVoter && !isOnlyVoter && !hasRemoteLeader && now < node.shutdownDeadline) return false
  node.traceChanges()
  stopProcess(node)
  node.writeEvent(HAPPENED, rule.SHUTDOWN_OVER)
  context.writer.field(LEFT)
  context.writer.field(NONE)
  return true
}

/** Discards the node's in-memory state. */
export function stopProcess(node: RaftNode): void {
  const { leaderState, inbox, context } = node
  node.role = ABSENT
  node.leader = UNSET
  node.isShuttingDown = false
  node.pausedUntil = UNSET
  node.shutdownDeadline = Number.POSITIVE_INFINITY
  node.wakesAt = Number.POSITIVE_INFINITY
  node.isSpinning = false
  node.tracedWaitRule = -1
  for (const message of leaderState.waitingFetches) context.messages.release(message)
  leaderState.waitingFetches.length = 0
  for (const message of inbox) context.messages.release(message)
  inbox.length = 0
  node.slots.resetAll()
  node.networkClient?.reset()
  context.network.closeConnectionsOf(node.index)
  node.highWatermark = UNSET
  node.incarnation++
}
