// Models      an admin client's listTopics() call: the initial metadata fetch, attempts, retries and deadline checks.
// Kafka       KafkaAdminClient.AdminClientRunnable.processRequests and Call.fail; internals/AdminMetadataManager.
// Leaves out  the rebootstrap trigger (KIP-1102), calls to the controller or to a specific broker, shutdown.

import type { Engine } from '../../../base/core/engine/engine.ts'
import { elapsed, FOREVER, type Instant, ms, NEVER, plus, remaining } from '../../../base/core/time.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { ApiCall, ClientWorld } from '../input/world.ts'
import { type Caller, type Completion, type PollingClient, type PollWait, shortestOf } from '../pollingClient.ts'
import * as callRule from '../trace/callRules.ts'
import * as rule from '../trace/rules.ts'
import type { TraceContext } from '../trace/subjects.ts'
import { ApiCaller, connectionFailed } from './apiCaller.ts'

/** One Call: the application's, or the internal one for metadata. */
type Call = {
  readonly what: 'listTopics()' | 'metadata'
  readonly deadline: Instant
  place: 'pending' | 'to send' | 'in flight' | 'done'
  node: number
  /** The number of the request in flight. */
  request: number
  tries: number
  assigned: number
  nextTryAt: Instant
  event: EventIndex
}

/** The longest poll of an admin client, in ms. */
const MAX_POLL_MS = ms(1_200_000)

export class AdminCall implements Caller {
  private readonly caller: ApiCaller
  private calls: Call[] = []
  private requests = 0
  private readonly responses: { readonly completion: Completion; readonly event: EventIndex }[] = []
  // AdminMetadataManager.
  private ready: boolean
  private fetch: 'quiescent' | 'requested' | 'pending' = 'quiescent'
  private fetchedAt = Number.NEGATIVE_INFINITY as Instant
  private updatedAt: Instant
  private metadataEvent = 0
  /** The time by which each node must become ready. */
  private readonly readyDeadlines = new Map<number, Instant>()

  constructor(
    private readonly world: ClientWorld,
    private readonly call: ApiCall,
    private readonly engine: Engine,
    tracing: TraceContext,
    private readonly client: PollingClient,
  ) {
    this.caller = new ApiCaller(call, world, 'listTopics()', engine, tracing, client)
    this.ready = world.metadata.known === 'brokers'
    // The bootstrap list does not count as an update.
    this.updatedAt = this.ready ? engine.now : (Number.NEGATIVE_INFINITY as Instant)
    client.keepNoMetadata((cause) => this.requestUpdate(cause))
  }

  begins(cause: EventIndex): void {
    this.caller.begin(cause)
    const { event, deadline } = this.caller
    this.metadataEvent = event
    this.calls.push(newCall('listTopics()', deadline, event))
  }

  metadataArrived(): void {}

  /**
   * One iteration of processRequests, up to its poll. Returns undefined once the call is complete, because the
   * application then closes the client.
   */
  turn(): PollWait | undefined {
    this.unassign(({ node }) => connectionFailed(this.client, node), 'disconnected')
    this.handleResponses()
    const deadlines = this.handleTimeouts()
    if (this.caller.isDone) return undefined
    const waits = [deadlines, this.drainPending()]
    const delay = this.fetchDelay()
    if (delay === 0) this.fetchMetadata()
    waits.push(this.sendEligible())
    if (delay > 0) waits.push({ wait: ms(delay), rule: rule.WAIT_AGE, armedBy: this.metadataEvent })
    if (this.calls.some(({ place }) => place === 'pending'))
      waits.push({ wait: this.world.config.retryBackoff, rule: callRule.WAIT_ATTEMPT, armedBy: this.caller.event })
    return shortestOf(waits)
  }

  completed(completion: Completion, event: EventIndex): void {
    this.responses.push({ completion, event })
  }

  // Calls.

  private handleResponses(): void {
    const answers = this.responses.splice(0)
    for (const { completion, event } of answers) {
      const call = this.calls.find(({ place, request }) => place === 'in flight' && request === completion.request)
      if (!call) continue
      if (completion.outcome !== 'response') this.fail(call, completion.outcome, callRule.ATTEMPT_FAILED, event)
      else this.succeed(call, completion, event)
    }
    this.calls = this.calls.filter(({ place }) => place !== 'done')
  }

  private succeed(call: Call, { brokers = [] }: Completion, event: EventIndex): void {
    call.place = 'done'
    const { what, assigned } = call
    const resultEvent = this.caller.recordAttemptResult(
      what,
      assigned,
      'response',
      NEVER,
      callRule.ATTEMPT_SUCCEEDED,
      event,
    )
    if (what === 'listTopics()') {
      this.caller.end('response', callRule.API_RETURNS, resultEvent)
      return
    }
    this.fetch = 'quiescent'
    this.updatedAt = this.engine.now
    // Metadata without nodes counts as not ready.
    this.ready = brokers.length > 0
    if (this.ready) this.client.learn(brokers, resultEvent)
    this.metadataEvent = resultEvent
    this.unassign(() => true, 'metadata')
  }

  /** Call.fail, for retriable errors. The next call to the node gets a new deadline for the node to become ready. */
  private fail(call: Call, outcome: Word, why: number, cause: EventIndex): void {
    const { caller, engine } = this
    const failures = call.tries++
    call.nextTryAt = plus(engine.now, caller.retryBackoff(failures))
    const late = remaining(call.deadline, engine.now) === 0
    const continues = !late && call.tries <= this.call.retries
    const wasAssigned = call.place !== 'pending'
    if (wasAssigned) this.readyDeadlines.delete(call.node)
    call.place = continues ? 'pending' : 'done'
    if (wasAssigned)
      call.event = caller.recordAttemptResult(
        call.what,
        call.assigned,
        outcome,
        continues ? call.nextTryAt : NEVER,
        why,
        cause,
      )
    if (continues) return
    if (call.what === 'metadata') {
      this.fetch = 'quiescent'
      this.metadataEvent = call.event
    } else if (late) caller.timeOut()
    else caller.end('TimeoutException', callRule.API_RETRIES_EXHAUSTED, call.event)
  }

  /** timeoutPendingCalls, timeoutCallsToSend, timeoutCallsInFlight. A call times out when now > deadline. */
  private handleTimeouts(): PollWait {
    const { client, engine } = this
    let least: PollWait = { wait: MAX_POLL_MS, rule: rule.WAIT_CALLER, armedBy: -1 }
    for (const call of [...this.calls]) {
      const left = call.deadline - engine.now
      if (left >= 0) {
        if (left < least.wait) least = { wait: ms(left), rule: callRule.WAIT_API, armedBy: call.event }
      } else if (call.place === 'in flight') client.disconnect(call.node, call.event)
      else this.fail(call, 'unsent', callRule.ATTEMPT_UNSENT, call.event)
    }
    this.calls = this.calls.filter(({ place }) => place !== 'done')
    return least
  }

  /** maybeDrainPendingCalls: assigns a node to each pending call that is not backing off. */
  private drainPending(): PollWait {
    let wait: PollWait = { wait: FOREVER, rule: callRule.WAIT_ATTEMPT, armedBy: this.caller.event }
    // Thousands of metadata calls can be pending. If one finds no node and leaves the node list as it is, so does the next.
    let isBlocked = false
    for (const call of this.calls) {
      if (call.place !== 'pending') continue
      const left = remaining(call.nextTryAt, this.engine.now)
      if (left > 0 && left < wait.wait) wait = { wait: left, rule: callRule.WAIT_ATTEMPT, armedBy: call.event }
      if (left > 0 || (isBlocked && call.what === 'metadata')) continue
      const wasReady = this.ready
      this.assign(call)
      isBlocked = call.what === 'metadata' && call.place === 'pending' && this.ready === wasReady
    }
    return wait
  }

  private assign(call: Call): void {
    if (call.what !== 'metadata' && !this.ready) {
      this.requestUpdate(call.event)
      return
    }
    const node = this.client.leastLoaded()
    if (node === undefined) {
      if (call.what === 'metadata') this.maybeRebootstrap(call.event)
      return
    }
    call.place = 'to send'
    call.node = node
    call.event = this.caller.recordAttempt(call.what, ++call.assigned, node, call.event)
  }

  private sendEligible(): PollWait {
    const { client } = this
    let least: PollWait = { wait: FOREVER, rule: rule.WAIT_CALLER, armedBy: -1 }
    for (const node of new Set(this.calls.filter(({ place }) => place === 'to send').map((call) => call.node))) {
      if (this.calls.some((call) => call.place === 'in flight' && call.node === node)) {
        this.readyDeadlines.delete(node)
        continue
      }
      const call = this.calls.find((each) => each.place === 'to send' && each.node === node) as Call
      if (client.ready(node, call.event)) this.send(call)
      else {
        const waits = [this.awaitReady(node, call), client.pollDelay(node)]
        for (const each of waits) if (each && each.wait < least.wait) least = each
      }
    }
    return least
  }

  /** Since KAFKA-12432, calls are unassigned from a node that does not become ready in time. */
  private awaitReady(node: number, call: Call): PollWait | undefined {
    const { client, engine } = this
    if (this.call.readyTimeout === FOREVER) return undefined
    const deadline = this.readyDeadlines.get(node)
    if (deadline === undefined) {
      this.readyDeadlines.set(node, plus(engine.now, this.call.readyTimeout))
      return undefined
    }
    const left = remaining(deadline, engine.now)
    if (left > 0) return { wait: left, rule: rule.WAIT_REQUEST, armedBy: call.event }
    this.unassign((each) => each.node === node, 'unsent', callRule.NODE_NEVER_READY)
    client.disconnect(node, call.event)
    this.readyDeadlines.delete(node)
    return undefined
  }

  private send(call: Call): void {
    const { client, engine } = this
    const readyBy = this.readyDeadlines.get(call.node)
    this.readyDeadlines.delete(call.node)
    const requestTimeout = readyBy === undefined ? this.call.requestTimeout : remaining(readyBy, engine.now)
    const timeout = ms(Math.min(requestTimeout, remaining(call.deadline, engine.now)))
    call.place = 'in flight'
    call.request = this.requests++
    client.sendUser(call.node, call.request, timeout)
  }

  /** unassignUnsentCalls: moves calls back to pending. This does not count as a try. */
  private unassign(which: (call: Call) => boolean, outcome: Word, why: number = callRule.ATTEMPT_UNASSIGNED): void {
    for (const call of this.calls) {
      if (call.place !== 'to send' || !which(call)) continue
      call.place = 'pending'
      this.readyDeadlines.delete(call.node)
      const { event } = this.client.connection(call.node)
      let cause = call.event
      if (outcome === 'disconnected') cause = event
      else if (outcome === 'metadata') cause = this.metadataEvent
      call.event = this.caller.recordAttemptResult(call.what, call.assigned, outcome, this.engine.now, why, cause)
    }
  }

  // Metadata.

  private requestUpdate(cause: EventIndex): void {
    if (this.fetch !== 'quiescent') return
    this.fetch = 'requested'
    this.metadataEvent = cause
  }

  /**
   * MetadataUpdateNodeIdProvider.provide (KIP-899): returns to the bootstrap servers if no node is available or ready.
   * AdminMetadataManager.update then forgets that a fetch is pending, so a second metadata call starts beside the
   * first. Each has its own deadline, and closes the connection when it expires.
   */
  private maybeRebootstrap(cause: EventIndex): void {
    const { client, world } = this
    if (!world.config.rebootstraps || !('rebootstrap' in world.behavior) || world.behavior.rebootstrap === 'none')
      return
    const metadata = client.metadata()
    if (!metadata || metadata.order.some((node) => client.connection(node).state === 'READY')) return
    // Every waiting metadata call repeats this in every iteration. Only a change is an event.
    if (this.fetch === 'quiescent' && !this.ready) return
    this.fetch = 'quiescent'
    if (this.ready) metadata.order = client.shuffled(world.hosts.flatMap(({ boot }) => boot ?? []))
    this.ready = false
    metadata.event = client.recordMetadata('rebootstrap', rule.REBOOTSTRAPPED, cause, NEVER, metadata.order)
    this.metadataEvent = metadata.event
  }

  /** metadataFetchDelayMs. */
  private fetchDelay(): number {
    const { config } = this.world
    const { now } = this.engine
    if (this.fetch === 'pending') return Number.POSITIVE_INFINITY
    const backoff = Math.max(config.retryBackoff - elapsed(this.fetchedAt, now), 0)
    if (this.fetch === 'requested') return backoff
    return Math.max(backoff, config.metadataMaxAge - elapsed(this.updatedAt, now), 0)
  }

  private fetchMetadata(): void {
    const { engine } = this
    this.fetch = 'pending'
    this.fetchedAt = engine.now
    const call = newCall('metadata', plus(engine.now, this.call.requestTimeout), this.metadataEvent)
    this.calls.push(call)
    this.assign(call)
  }
}

const newCall = (what: Call['what'], deadline: Instant, event: EventIndex): Call => ({
  what,
  deadline,
  place: 'pending',
  node: 0,
  request: -1,
  tries: 0,
  assigned: 0,
  nextTryAt: 0 as Instant,
  event,
})
