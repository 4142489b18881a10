// The loop of a raft thread: a step takes at most one message, handles it, looks at what its state has to do, and computes its wait.
//
// Kafka       raft/KafkaRaftClient.poll, maybeCompleteShutdown; KafkaRaftClientDriver.
// Leaves out  the time that any of it takes.

import { NONE } from '../../../../core/trace/eventKinds.ts'
import { LATENCY } from '../../../../core/trace/rules.ts'
import { word } from '../../../../core/trace/words.ts'
import { ARRIVED, DISCONNECTED, HANDLED, HAPPENED, SPIN, WAIT } from '../../trace/events.ts'
import * as rule from '../../trace/rules.ts'
import { ABSENT, NOT_AVAILABLE, RESPONSE, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import { poll } from './polls.ts'
import type { RaftNode } from './raftNode.ts'
import { handleRequest } from './requests.ts'
import { handleResponse } from './responses.ts'

const LEFT = word('left')

/** A loop that has changed something so often at one instant goes on in the next millisecond: here nothing takes time. */
const MAX_STEPS_PER_INSTANT = 16

/** A message is in the inbox of a thread that waits: it is handled at once. */
export function receiveMessage(node: RaftNode, message: Message): void {
  const sent = message.row
  const row = node.messageRow(ARRIVED, LATENCY, message, message.from, sent)
  deliver(node, message, row)
}

function deliver(node: RaftNode, message: Message, row: number): void {
  if (node.pausedUntil !== UNSET) {
    message.row = row
    node.inbox.push(message)
    return
  }
  // A thread that spins has looked at this instant before anything came.
  if (node.isSpinning) node.spunAt = node.now
  beginStep(node, row, -1)
  handle(node, message)
  run(node)
}

/** The channel tells a sender that its request could not be delivered: BROKER_NOT_AVAILABLE in place of an answer. */
export function failRequest(node: RaftNode, message: Message): void {
  const row = node.messageRow(DISCONNECTED, rule.FAILED_NOT_AVAILABLE, message, message.to, message.row)
  message.becomeResponse(UNSET, NOT_AVAILABLE)
  deliver(node, message, row)
}

/** Its wait is over, or something has woken it. */
export function wake(node: RaftNode, cause: number): void {
  beginStep(node, cause, -1)
  run(node)
}

/** The next message of those that came during a pause. */
function handleNextQueued(node: RaftNode): void {
  const message = node.inbox.shift() as Message
  const from = message.from
  beginStep(node, node.messageRow(HANDLED, rule.TAKEN_AFTER_PAUSE, message, from, message.row), -1)
  handle(node, message)
}

/** A pause is over, and messages are taken before timers are looked at. */
export function drainInbox(node: RaftNode): void {
  if (node.inbox.length === 0) return
  handleNextQueued(node)
  run(node)
}

function beginStep(node: RaftNode, cause: number, armedBy: number): void {
  node.cause = cause
  node.armedBy = armedBy
}

function handle(node: RaftNode, message: Message): void {
  if (message.kind < RESPONSE) handleRequest(node, message)
  else handleResponse(node, message)
}

/** Looks, and looks again as long as it would not wait or there are messages. */
function run(node: RaftNode): void {
  const { now } = node
  for (let steps = 1; ; steps++) {
    if (node.isShuttingDown && completeShutdown(node)) return
    node.hasActed = false
    node.wakesAt = Number.POSITIVE_INFINITY
    node.waitRule = rule.WAIT_MESSAGE
    node.waitRow = -1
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

/** A wait of 0 is another step at once; but one that spins looks once a millisecond. */
const shouldPollAgain = ({ hasActed, isSpinning, spunAt, now }: RaftNode, steps: number): boolean =>
  hasActed && !isSpinning && spunAt !== now && steps < MAX_STEPS_PER_INSTANT

/** It asks for a wait of 0 again and again: in the simulation it looks each millisecond, where it could find anything else than now. */
function spin(node: RaftNode): void {
  node.spunAt = node.now
  if (!node.isSpinning) {
    node.isSpinning = true
    node.row(SPIN, rule.WAIT_ZERO)
    node.tracedWaitRule = rule.WAIT_ZERO
  }
  node.wakesAt = node.hasActed ? node.now + 1 : node.nextDeadline()
  node.waitRule = rule.WAIT_ZERO
  node.context.clock.scheduleWake(node)
}

function traceWait(node: RaftNode): void {
  if (node.waitRule === node.tracedWaitRule) return
  node.tracedWaitRule = node.waitRule
  node.context.writer.row(node.now, node.subject, WAIT, node.waitRule, node.cause, node.waitArmedBy())
  node.context.writer.field(node.wakesAt)
}

/** maybeCompleteShutdown: at once where another leads or nobody needs it, else when its time is over. True: it has left. */
function completeShutdown(node: RaftNode): boolean {
  const { context, now, index } = node
  const isOnlyVoter = context.voters.length === 1 && node.isVoter
  const hasRemoteLeader = node.leader !== UNSET && node.leader !== index
  if (node.isVoter && !isOnlyVoter && !hasRemoteLeader && now < node.shutdownDeadline) return false
  node.traceChanges()
  stopProcess(node)
  node.row(HAPPENED, rule.SHUTDOWN_OVER)
  context.writer.field(LEFT)
  context.writer.field(NONE)
  return true
}

/** The process is gone, and what it held in memory with it. */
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
  node.highWatermark = UNSET
  node.incarnation++
}
