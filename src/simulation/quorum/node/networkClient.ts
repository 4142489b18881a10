// Models      the request timeout of the network client below a Raft thread, and the new connection after it.
// Kafka       server/util/InterBrokerSendThread, clients/NetworkClient (poll, handleTimedOutRequests), with the
//             arguments of KafkaRaftManager.buildNetworkClient. They are the same in 3.7 and 4.3.
// Leaves out  the first connection to a node, and a new one after a reset or a restart; the jitter of the first
//             reconnect backoff; a request that waits behind one that has not timed out yet, unless a cut holds it up.
//
// The Raft thread and the network client have the same request timeout, but only the client can free the connection,
// which carries one request at a time. Its thread sleeps for one request timeout after it has last sent or received
// anything. But a request expires only after *more* than that timeout. So if a follower's Fetch of 0 ms is lost, and the
// timeout is 1000 ms, the clock decides. If it shows 1001 ms when the thread wakes up, the client closes the connection.
// If it still shows 1000 ms, the thread goes back to sleep until 2000 ms, unless another message wakes it. Real
// controllers do both (test/golden/lostFetch.test.ts). How often depends on the host, so we toss a coin.

import { arrayOf } from '../../../base/core/arrays.ts'
import { type ComputeDraw, uniformIntBelow } from '../../../base/core/engine/randomSource.ts'
import { type Instant, NEVER } from '../../../base/core/time.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { createBackoff } from '../../client/backoff.ts'
import { Reconnector, type ReconnectWaits, SETUP_ROUND_TRIPS } from '../../network/reconnect.ts'
import { messageWords, UNSET } from '../codes.ts'
import { RECONNECT_BACKOFF_MS } from '../input/world.ts'
import type { Message } from '../messages.ts'
import { DISCONNECTED, QUEUED } from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import type { NodeState } from './nodeState.ts'

const LATE_WAKE_UP = word('late wake-up')

/** The backoff is fixed in Kafka's code. The setup timeout has the defaults of socket.connection.setup.timeout.ms and .max.ms. */
const reconnectWaits: ReconnectWaits = {
  reconnect: createBackoff(RECONNECT_BACKOFF_MS, 500, 'exponential, capped'),
  setup: createBackoff(10_000, 30_000, 'exponential, capped'),
}

const plainRoll: ComputeDraw = (roll) => roll

class Connection {
  /** When the request in flight was sent, or NEVER if there is none. The next four fields describe that request. */
  sentAt: number = NEVER
  correlation = UNSET
  kind = 0
  nth = 0
  sentEvent = -1
  /** Whether the thread wakes up late enough to expire that request after one timeout. Undefined until it matters. */
  wakesLate: boolean | undefined
  /** When the next attempt to connect can start, or UNSET if none is needed. */
  backoffUntil = UNSET
  /** When a new connection can carry its first request, or NEVER if its latest attempt fails. */
  readyAt = 0
  /** Whether a cut has dropped a SYN of the new connection, and how many of its attempts fail. */
  hasLostSyn = false
  failedAttempts = 0
  /** The request that waits for this connection, since when it waits, and the rule for its SENT event. */
  queued: Message | undefined
  queuedAt = 0
  queuedRule = 0

  /** @param to the index of the destination node */
  constructor(readonly to: number) {}
}

export class RaftNetworkClient {
  private connections: readonly Connection[] = []
  private wakesAt: number = NEVER
  /** The time of this client's entry in the clock. Most messages only postpone `wakesAt`, and leave that entry alone. */
  private scheduledAt: number = NEVER
  private drawCount = 0
  private readonly wakeEntry: number
  /** Undefined in a world without TCP, where a cut does not delay a new connection. */
  private readonly reconnector: Reconnector | undefined

  /**
   * @param onClosed tells the Raft thread that its requests to a node have failed
   * @param onExpired wakes the Raft thread, because a request has waited too long for its connection
   */
  constructor(
    private readonly node: NodeState,
    private readonly onClosed: (to: number, event: EventIndex) => void,
    private readonly onExpired: (event: EventIndex) => void,
  ) {
    const { network, random } = node.context
    const roll = (wait: keyof ReconnectWaits, failures: number): number =>
      random.draw(node.now, word(wait), node.id, failures, 0, plainRoll, 0)
    this.reconnector = network.kernel && new Reconnector(network.kernel, reconnectWaits, roll)
    this.wakeEntry = node.context.clock.registerEvent(() => this.wake())
    this.reset()
  }

  /** Forgets all connections, because the process has stopped. */
  reset(): void {
    this.connections = arrayOf(this.node.context.ids.length, (to) => new Connection(to))
    this.wakesAt = NEVER
  }

  /** Sends a request, or queues it until its connection is free. In both cases, it sets the `event` and `nth` of the message. */
  send(message: Message, why: number): void {
    const { now, cause } = this.node
    const connection = this.connections[message.to]
    // The Raft thread no longer expects a response to an older request.
    this.dropQueued(connection)
    this.maybeConnect(connection)

    const setupRule = connection.hasLostSyn ? rule.QUEUED_FOR_SYN : rule.QUEUED_FOR_NEW_CONNECTION
    if (now < connection.readyAt) this.queue(connection, message, why, setupRule)
    else if (this.isBlocked(connection)) this.queue(connection, message, why, rule.QUEUED_BEHIND_OLD_REQUEST)
    else this.transmit(connection, message, cause, why)
    this.sleep()
  }

  /** Frees the connection if this is its request in flight, which has a response or can no longer get one. */
  complete(to: number, correlation = this.connections[to].correlation): void {
    const connection = this.connections[to]
    if (connection.sentAt === NEVER || connection.correlation !== correlation) return
    connection.sentAt = NEVER
    this.sleep()
  }

  /** Returns whether the next request has to wait for the one in flight. */
  private isBlocked({ sentAt, to }: Connection): boolean {
    const { now, context, index } = this.node
    if (sentAt === NEVER) return false
    return now - sentAt >= context.config.requestTimeout || context.network.isHeldUp(index, to)
  }

  /** NetworkClient.ready: a request starts an attempt to connect, unless the connection is open or has one under way. */
  private maybeConnect(connection: Connection): void {
    const { now, context, index } = this.node
    const { to, backoffUntil, readyAt, failedAttempts } = connection
    const awaitsFailedAttempt = readyAt === NEVER && now < backoffUntil
    if (backoffUntil === UNSET || awaitsFailedAttempt) return

    const startAt = Math.max(now, backoffUntil)
    const outcome = this.reconnector?.attempt(startAt, failedAttempts, (at) =>
      context.network.canConnect(index, to, at),
    )
    const { synAt, retryAt } = outcome ?? { synAt: startAt, retryAt: NEVER }
    connection.readyAt = synAt + SETUP_ROUND_TRIPS * context.network.roundTripOf(index, to)
    connection.hasLostSyn ||= synAt > startAt
    connection.backoffUntil = synAt === NEVER ? retryAt : UNSET
    if (synAt === NEVER) connection.failedAttempts++
  }

  private queue(connection: Connection, message: Message, why: number, reason: number): void {
    const { context, index, cause } = this.node
    connection.queued = message
    connection.queuedAt = this.node.now
    connection.queuedRule = why
    message.nth = context.network.nextNth(index, message.to, message.kind)
    message.event = this.writeEvent(QUEUED, reason, cause, connection.to, message)
  }

  private dropQueued(connection: Connection): void {
    if (connection.queued) this.node.context.messages.release(connection.queued)
    connection.queued = undefined
  }

  private transmit(connection: Connection, message: Message, cause: EventIndex, why: number): void {
    this.node.context.network.send(message, cause, why)
    connection.sentAt = this.node.now
    connection.correlation = message.correlation
    connection.kind = message.kind
    connection.nth = message.nth
    connection.sentEvent = message.event
    connection.wakesLate = undefined
  }

  /** NetworkClient.poll: sleeps for the request timeout, unless there is something to do before that. */
  private sleep(): void {
    const { now, context } = this.node
    // A timeout of 0 makes a busy loop, which we run once per millisecond.
    const sleepsUntil = now + Math.max(context.config.requestTimeout, 1)
    this.wakesAt = NEVER
    for (const connection of this.connections) {
      if (connection.sentAt !== NEVER) this.wakesAt = Math.min(this.wakesAt, sleepsUntil, this.expiryOf(connection))
      else if (connection.queued) this.wakesAt = Math.min(this.wakesAt, Math.max(now, this.nextStepOf(connection)))
    }
    this.schedule()
  }

  /** Returns when the queued request is sent, expires, or starts the next attempt to connect. */
  private nextStepOf(connection: Connection): number {
    const { readyAt, backoffUntil } = connection
    return Math.min(readyAt === NEVER ? backoffUntil : readyAt, this.queuedExpiryOf(connection))
  }

  /** InterBrokerSendThread.failExpiredRequests: returns when a request that waits for a lost SYN is dropped, or NEVER. */
  private queuedExpiryOf({ hasLostSyn, queuedAt }: Connection): number {
    return hasLostSyn ? queuedAt + this.node.context.config.requestTimeout + 1 : NEVER
  }

  /** InFlightRequests.hasExpiredRequest: returns when the thread, which is awake now, closes this connection, or NEVER. */
  private expiryOf(connection: Connection): number {
    const { now, context, id } = this.node
    const overdueMs = now - connection.sentAt - context.config.requestTimeout
    if (overdueMs !== 0) return overdueMs > 0 ? now : NEVER
    connection.wakesLate ??= context.random.draw(now, LATE_WAKE_UP, id, this.drawCount++, 2, uniformIntBelow, 0) === 1
    return connection.wakesLate ? now + 1 : NEVER
  }

  private schedule(): void {
    if (this.wakesAt >= this.scheduledAt) return
    this.scheduledAt = this.wakesAt
    this.node.context.clock.scheduleEvent(this.wakesAt as Instant, this.wakeEntry, 0, 0)
  }

  private wake(): void {
    const { now, pausedUntil, context } = this.node
    // An earlier entry has replaced this one.
    if (now !== this.scheduledAt) return
    this.scheduledAt = NEVER
    if (pausedUntil !== UNSET) this.wakesAt = Math.max(this.wakesAt, pausedUntil, now + 1)
    if (now < this.wakesAt) return this.schedule()

    for (const connection of this.connections) {
      const { sentAt, queued } = connection
      if (now - sentAt > context.config.requestTimeout) this.close(connection)
      else if (queued && sentAt === NEVER) this.advanceQueued(connection, queued)
    }
    this.sleep()
  }

  private advanceQueued(connection: Connection, queued: Message): void {
    const { now } = this.node
    const { event } = queued
    if (now >= this.queuedExpiryOf(connection)) {
      this.dropQueued(connection)
      return this.onExpired(event)
    }
    this.maybeConnect(connection)
    if (now < connection.readyAt) return
    connection.queued = undefined
    this.transmit(connection, queued, event, connection.queuedRule)
  }

  /** InterBrokerSendThread.checkDisconnects fails a queued request together with the one in flight. */
  private close(connection: Connection): void {
    const { to, sentEvent } = connection
    const event = this.writeEvent(DISCONNECTED, rule.CONNECTION_TIMED_OUT, sentEvent, to, connection)
    connection.sentAt = NEVER
    connection.backoffUntil = this.node.now + RECONNECT_BACKOFF_MS
    connection.hasLostSyn = false
    connection.failedAttempts = 0
    this.dropQueued(connection)
    this.node.context.network.closeConnection(this.node.index, to)
    this.onClosed(to, event)
  }

  private writeEvent(
    what: number,
    why: number,
    cause: EventIndex,
    to: number,
    { kind, nth }: Pick<Message, 'kind' | 'nth'>,
  ): EventIndex {
    const { now, subject, context } = this.node
    const { writer, ids } = context
    const armedBy = what === DISCONNECTED ? cause : -1
    return writer.startEventWithThreeFields(now, subject, what, why, cause, armedBy, messageWords[kind], ids[to], nth)
  }
}
