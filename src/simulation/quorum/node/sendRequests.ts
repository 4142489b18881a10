// Sends requests through their slots and chooses the node to fetch from.
//
// Kafka       raft/KafkaRaftClient (maybeSendRequest, maybeSendFetch...), RequestManager (findReadyBootstrapServer,
//             ...).
// Leaves out  FetchSnapshot, a bootstrap list that differs from the voters.

import { FETCH, messageWords, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import { REQUEST_TIMEOUT } from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import type { RaftNode } from './raftNode.ts'
import { AWAITING, BACKING_OFF, READY, type Slot } from './requestSlots.ts'

// Slots.

/** Traces a request timeout and frees the slot. */
function timeOut(node: RaftNode, slot: Slot): void {
  const { slots, context } = node
  const { writer } = context
  const event = node.writeEvent(REQUEST_TIMEOUT, rule.QUORUM_REQUEST_TIMED_OUT, slot.event, slot.event)
  writer.field(messageWords[slot.kind])
  writer.field(context.ids[slot.to])
  writer.field(slot.nth)
  slots.reset(slot)
  node.cause = event
}

/** Frees the slot if its request has timed out or its backoff has ended. */
function freeIfExpired(node: RaftNode, slot: Slot): void {
  if (slot.state === READY || node.now < slot.until) return
  if (slot.state === AWAITING) timeOut(node, slot)
  else {
    node.cause = slot.event
    node.slots.reset(slot)
  }
}

/** Limits the wait to the slot's deadline. */
function waitForSlot(node: RaftNode, slot: Slot): void {
  node.wait(slot.until, slot.state === AWAITING ? rule.WAIT_REQUEST : rule.WAIT_RETRY_BACKOFF, slot.event)
}

/** The caller must set the payload first. */
export function sendRequest(node: RaftNode, message: Message, why: number): void {
  const { context, slots } = node
  const slot = slots.of(message.to)
  message.correlation = context.messages.newCorrelation()
  message.incarnation = node.incarnation
  slots.sent(slot, message.correlation, node.now)
  slot.kind = message.kind
  // If the message is lost, `send` may return it to the pool.
  if (node.networkClient) node.networkClient.send(message, why)
  else context.network.send(message, node.cause, why)
  slot.event = message.event
  slot.nth = message.nth
  node.hasActed = true
  if (context.behavior.requestSlots === 'by node') waitForSlot(node, slot)
}

/**
 * maybeSendRequest: returns true if the slot can take a request. Otherwise, limits the wait to the slot's deadline. Up
 * to 3.7, the poll that sends a request sets no such limit.
 */
export function isReady(node: RaftNode, to: number): boolean {
  const slot = node.slots.of(to)
  if (slot.state === READY) return true
  if (node.now < slot.until) {
    waitForSlot(node, slot)
    return false
  }
  freeIfExpired(node, slot)
  return true
}

// Fetching.

function sendFetch(node: RaftNode, to: number, why: number): void {
  const { context, log } = node
  const { messages, behavior } = context
  const message = messages.make(FETCH, node.index, to, node.epoch)
  message.a = log.end
  message.b = log.lastEpoch
  message.c = behavior.earlyAnswer === 'records or mark' ? node.highWatermark : UNSET
  // A follower stores new records before it fetches again, and real hosts differ in how long that takes. Since Kafka 4.1,
  // the leader answers this Fetch at once, so the followers' timers are that far apart. Before that, they stay together.
  if (node.hasNewRecords) message.delay = context.offsetsMs[node.index]
  node.hasNewRecords = false
  sendRequest(node, message, why)
}

/** maybeSendFetchOrFetchSnapshot. */
export function fetchFromLeader(node: RaftNode): void {
  if (isReady(node, node.leader)) sendFetch(node, node.leader, rule.FETCH_SENT)
}

/** hasAnyInflightRequest. Also frees the expired slots that it checks. */
function hasAnyInFlight(node: RaftNode): boolean {
  const { slots } = node
  if (slots.busy === 0) return false
  for (const slot of slots.all) {
    freeIfExpired(node, slot)
    if (slot.state === AWAITING) return true
  }
  return false
}

/** maybeSendFetchToAnyBootstrap: picks the first ready voter in id order, starting at a random position. */
export function fetchFromBootstrap(node: RaftNode): void {
  const { voters, behavior } = node.context
  if (behavior.requestSlots === 'by id') return fetchFromAnyVoter(node)
  if (!hasAnyInFlight(node)) {
    const start = node.drawBootstrap(voters.length)
    for (let i = 0; i < voters.length; i++) {
      const to = voters[(start + i) % voters.length]
      if (!node.slots.of(to).ready(node.now)) continue
      isReady(node, to)
      return sendFetch(node, to, rule.FETCH_BOOTSTRAP)
    }
  }
  waitForBootstrap(node)
}

/** backoffBeforeAvailableBootstrapServer. */
function waitForBootstrap(node: RaftNode): void {
  const { slots, now, context } = node
  let backoffUntil = now + context.config.retryBackoff
  let event = -1
  for (const slot of slots.all) {
    freeIfExpired(node, slot)
    if (slot.state === AWAITING) return waitForSlot(node, slot)
    if (slot.state === BACKING_OFF && slot.until < backoffUntil) {
      backoffUntil = slot.until
      event = slot.event
    }
  }
  if (context.voters.some((voter) => slots.of(voter).ready(now))) node.pollAgain()
  else node.wait(backoffUntil, rule.WAIT_RETRY_BACKOFF, event)
}

/**
 * findReadyVoter in 3.7: draws a start position at every poll and picks the last ready voter. Picks none while a
 * request is in flight.
 */
export function fetchFromAnyVoter(node: RaftNode): void {
  const { slots, now, context } = node
  const { voters, config } = context
  const start = node.drawBootstrap(voters.length)
  let ready = UNSET
  for (let i = 0; i < voters.length; i++) {
    const to = voters[(start + i) % voters.length]
    const slot = slots.of(to)
    if (slot.ready(now)) ready = to
    else if (slot.state === AWAITING) {
      ready = UNSET
      break
    }
  }
  if (ready !== UNSET) {
    isReady(node, ready)
    return sendFetch(node, ready, rule.FETCH_BOOTSTRAP)
  }
  let backoffUntil = now + config.retryBackoff
  let event = -1
  for (const to of voters) {
    const slot = slots.of(to)
    if (slot.ready(now)) return node.pollAgain()
    if (slot.state === AWAITING) return waitForSlot(node, slot)
    if (slot.until < backoffUntil) {
      backoffUntil = slot.until
      event = slot.event
    }
  }
  node.wait(backoffUntil, rule.WAIT_RETRY_BACKOFF, event)
}

/**
 * maybeSendFetchToBestNode: uses the leader, or a bootstrap node if the leader's slot has timed out or is backing off.
 */
export function fetchFromBestNode(node: RaftNode): void {
  const { slots, leader, now } = node
  const slot = slots.of(leader)
  // Fast path: the only in-flight request is the one to the leader.
  if (slots.busy === 1 && slot.state === AWAITING && now < slot.until) waitForSlot(node, slot)
  else if (slot.timedOut(now)) {
    timeOut(node, slot)
    fetchFromBootstrap(node)
  } else if (slot.isBackingOff(now)) fetchFromBootstrap(node)
  else if (!hasAnyInFlight(node)) fetchFromLeader(node)
  else waitForBootstrap(node)
}
