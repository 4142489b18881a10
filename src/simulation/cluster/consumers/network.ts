// Models      a consumer's requests, from their creation until they succeed or fail, on the shared network client.
// Kafka       ConsumerNetworkClient; NetworkClientDelegate with the consumer protocol.
// Leaves out  its polls and packets are simulated, but are not in the trace.

import { assert } from '../../../base/core/assert.ts'
import { seededRandomSource } from '../../../base/core/engine/randomSource.ts'
import type { Ms } from '../../../base/core/time.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { type Backoff, createBackoff } from '../../client/backoff.ts'
import { canConnect, isDisconnected } from '../../client/connection.ts'
import { deadlineOf, type InFlightRequest } from '../../client/inFlightRequests.ts'
import type { ClientWorld } from '../../client/input/world.ts'
import { NetworkClient } from '../../client/networkClient.ts'
import type { Alarm, Completion } from '../../client/pollingClient.ts'
import { REQUEST_TIMED_OUT, SETUP_TIMED_OUT } from '../../client/trace/rules.ts'
import { API_VERSIONS_TIMED_OUT } from '../../client/trace/sparseRules.ts'
import { withoutTrace } from '../../client/trace/subjects.ts'
import { write } from '../../group/consumer/output.ts'
import { drawUpTo, type Process } from '../../group/consumer/process.ts'
import type { GroupTimer } from '../../group/context.ts'
import { TopicMetadata } from '../../producer/topicMetadata.ts'
import { WAIT_EXPIRED } from '../trace/consumerEvents.ts'
import { NO_CONNECTION } from '../trace/consumerRules.ts'
import { ConnectionStopwatches } from './connectionStopwatches.ts'
import type { ClusterGroupContext } from './context.ts'
import { limitOf } from './requestLimits.ts'
import type { ConsumerRequest } from './requests.ts'

export type RequestOutcome = 'response' | 'disconnected' | 'unsent'

type Pending = {
  readonly call: ConsumerRequest
  /** Undefined: the node that is least loaded when the request can be sent. */
  readonly node: number | undefined
  readonly timeout: Ms
  readonly createdAt: number
  readonly done: (outcome: RequestOutcome) => void
}

/** `rule` is that of its expiry. */
export type ConnectionWait = {
  readonly state: 'response' | 'setup'
  readonly armedAt: number
  readonly deadline: number
  readonly rule: number
}

/** Ends the selects of a process, unless it is paused or has ended. */
export class ProcessAlarm implements Alarm {
  onWake: () => void = () => {}
  isStopped = false
  /** Most timeouts never expire. With a timer of their own, they only move later, which does not touch the queue. */
  private readonly timeout: GroupTimer
  private readonly wakeup: GroupTimer

  constructor(private readonly self: Process) {
    const expire = (): void => {
      this.timeout.set(Infinity)
      this.wakeup.set(Infinity)
      if (!self.host.paused && !this.isStopped) this.onWake()
    }
    this.timeout = self.context.timer(expire)
    this.wakeup = self.context.timer(expire)
  }

  wakeBy(at: number): void {
    if (at > this.self.context.now) this.timeout.set(at)
    else this.wakeup.set(at)
  }
}

export class ConsumerNetworkClient extends NetworkClient {
  override readonly topic: TopicMetadata
  readonly unsent: Pending[] = []
  /** Its latest WAIT_EXPIRED event, until it has new metadata. Otherwise -1. */
  expiredEvent = -1
  /** By the id of the request. A Map would allocate a new table every few requests. */
  private readonly sent: (Pending | undefined)[] = []
  /** By the id of its request, until a broker reads it. That can be after the consumer has given up. */
  private readonly unread: (ConsumerRequest | undefined)[] = []
  private readonly retry: Backoff
  private readonly stopwatches: ConnectionStopwatches | undefined

  constructor(
    private readonly group: ClusterGroupContext,
    private readonly self: Process,
    alarm: Alarm,
  ) {
    const { cluster } = group
    const { engine, input } = cluster.context
    const world = worldOfProcess(group, self)
    const { behavior, config } = world
    assert(behavior.procedure === 'poll since 0.10.2', 'a cluster has no older releases')
    super(
      world,
      behavior,
      engine,
      withoutTrace(),
      seededRandomSource(drawUpTo(self, 'client', INT_MAX), input.jitter),
      alarm,
    )
    const { stopwatches } = group
    this.stopwatches =
      stopwatches && new ConnectionStopwatches(stopwatches.log, group, this, stopwatches.names[self.host.index])
    this.retry = createBackoff(config.retryBackoff, config.retryBackoffMax, behavior.backoff)
    this.topic = new TopicMetadata(this, {
      ...input.producer,
      leaders: [cluster.firstLeaders],
      topicKnown: self.state === 'STABLE',
    })
    this.topic.added = true
    cluster.context.knownLeaders?.watch(self.host.index, this.topic)
    this.network.exchange.brokers = {
      canWait: true,
      metadata: (answer) => cluster.metadata(answer, 1),
      serve: ({ channel, request: { request = -1 } }, respond) => {
        const call = this.unread[request]
        const broker = cluster.processes[channel.host]
        this.unread[request] = undefined
        if (call && broker.isListening && channel.forgotten === undefined) group.serve(call, broker, respond)
      },
    }
    for (const broker of cluster.processes) {
      broker.clients.add(this.network)
      if (!broker.isListening) this.network.hosts.setClosedBy(broker.id, broker.fault)
    }
  }

  /** When a request in flight can first expire, in ms. */
  get expiresAt(): number {
    return this.earliestDeadline + 1
  }

  /** In ms. A real loop takes some time, so it is at least 1. */
  retryBackoff(failures: number): number {
    return Math.max(1, this.drawBackoff('retry', NONE, failures, this.retry))
  }

  /** NetworkClientUtils.isUnavailable: the connection has failed, and its backoff is not over. */
  isUnavailable(node: number): boolean {
    const connection = this.connection(node)
    return isDisconnected(connection) && !canConnect(connection, this.engine.now)
  }

  enqueue(
    call: ConsumerRequest,
    node: number | undefined,
    done: Pending['done'],
    timeout = this.config.requestTimeout,
  ): void {
    this.unsent.push({ call, node, timeout, createdAt: this.engine.now, done })
  }

  trySend(): void {
    for (let left = this.unsent.length; left > 0; left--) {
      const pending = this.unsent.shift() as Pending
      const node = pending.node ?? this.leastLoaded()
      if (node === undefined || !this.ready(node, 0)) this.unsent.push(pending)
      else {
        const request = this.sent.push(pending) - 1
        this.unread[request] = pending.call
        this.sendUser(node, request, pending.timeout)
      }
    }
  }

  /** checkDisconnects and failExpiredRequests, for the requests that waited during the last select. */
  failUnsent(): void {
    if (this.unsent.length === 0) return
    for (const pending of this.unsent.splice(0)) {
      const { node, createdAt, timeout, done } = pending
      if (node !== undefined && this.isUnavailable(node)) done('disconnected')
      else if (this.engine.now - createdAt > timeout) done('unsent')
      else this.unsent.push(pending)
    }
  }

  completed({ request, outcome }: Completion): void {
    const pending = this.sent[request]
    this.sent[request] = undefined
    pending?.done(outcome === 'response' ? outcome : 'disconnected')
  }

  /** The timer of what it waits for on a connection. Undefined if that is closed or idle. */
  waitFor(node: number): ConnectionWait | undefined {
    const { state, attemptAt, setupTimeout } = this.connection(node)
    const request = this.decidingRequest(node)
    if (request) {
      const { rule } = limitOf(this.group.input, node, request)
      return { state: 'response', armedAt: request.sentAt, deadline: deadlineOf(request), rule }
    }
    return state === 'CONNECTING'
      ? { state: 'setup', armedAt: attemptAt, deadline: attemptAt + setupTimeout, rule: NO_CONNECTION }
      : undefined
  }

  /** The request that a connection waits for: the oldest, or with a limit for each kind, the first to expire. */
  private decidingRequest(node: number): InFlightRequest | undefined {
    const requests = this.inFlight.get(node)
    if (!requests?.length || !this.group.world.behavior.fetchesInBackground) return requests?.[0]
    return requests.reduce((first, each) => (deadlineOf(each) < deadlineOf(first) ? each : first))
  }

  /** Closes a connection that it no longer needs. Its requests fail. */
  abandon(node: number): void {
    this.disconnect(node, 0)
    const failed = this.unsent.filter((pending) => pending.node === node)
    for (const pending of failed) this.unsent.splice(this.unsent.indexOf(pending), 1)
    for (const { done } of failed) done('disconnected')
  }

  /** The event of the fault that keeps a broker from responding to this consumer. */
  faultEventOf(broker: number): EventIndex {
    const { cluster, troubleEvents } = this.group
    const { host } = this.self
    return host.cutOff
      ? troubleEvents[host.index]
      : Math.max(cluster.processes[broker].faultEvent, host.slowLinkEvent, host.healedEvent)
  }

  closeAll(): void {
    for (const { node } of this.connectionEnds()) {
      this.network.close(node)
      this.stopwatches?.stop(node)
    }
    for (const { clients } of this.group.cluster.processes) clients.delete(this.network)
  }

  override connect(node: number, why: number, cause: EventIndex, armedBy: EventIndex): void {
    super.connect(node, why, cause, armedBy)
    this.stopwatches?.update(node)
  }

  override send(...request: Parameters<NetworkClient['send']>): number {
    const event = super.send(...request)
    this.stopwatches?.update(request[0])
    return event
  }

  protected override selectReturned(): void {
    super.selectReturned()
    this.stopwatches?.afterSelect()
  }

  protected override closeChannel(node: number, why: number, cause: EventIndex, armedBy: EventIndex): number {
    const wait = [REQUEST_TIMED_OUT, SETUP_TIMED_OUT, API_VERSIONS_TIMED_OUT].includes(why) && this.waitFor(node)
    if (wait) {
      const broker = this.network.hosts.hostOf(node)
      const request = this.decidingRequest(node)
      const api = this.sent[request?.request ?? -1]?.call.api ?? request?.api ?? 'setup'
      this.expiredEvent = write(this.self, WAIT_EXPIRED, wait.rule, this.faultEventOf(broker), [
        broker,
        word(api),
        this.engine.now - wait.armedAt,
      ])
      this.stopwatches?.expire(node, this.expiredEvent)
    }
    this.stopwatches?.stop(node)
    return super.closeChannel(node, why, cause, armedBy)
  }
}

/** A member can be anywhere between 2 metadata updates. A new process knows only its bootstrap servers. */
function worldOfProcess({ input }: ClusterGroupContext, self: Process): ClientWorld {
  const world = input.clients[self.host.index]
  const { metadata, config } = world
  if (self.state !== 'STABLE') return { ...world, metadata: { ...metadata, known: 'bootstrap', start: 'new topic' } }
  return {
    ...world,
    metadata: { age: drawUpTo(self, 'metadata age', Math.min(config.metadataMaxAge, INT_MAX)), ...metadata },
  }
}
