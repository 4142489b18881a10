// Models      how a consumer's call waits: for a response, for metadata, or for the end of a backoff.
// Kafka       consumer/internals/ConsumerNetworkClient: poll, trySend, checkDisconnects, failExpiredRequests,
//             awaitMetadataUpdate.
// Leaves out  concurrent requests.

import { type Instant, ms, NEVER, plus, remaining, START } from '../../../base/core/time.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { ApiCall } from '../input/world.ts'
import { type Completion, type PollingClient, type PollWait, shortestOf } from '../pollingClient.ts'
import * as callRule from '../trace/callRules.ts'
import * as rule from '../trace/rules.ts'
import { type ApiCaller, connectionFailed } from './apiCaller.ts'

/** Blocking code of the application's thread. It yields the timeout of each poll, or undefined to sleep. */
export type Blocking<Result = void> = Generator<PollWait | undefined, Result>

/** An error in a response, and the event of the fault behind it, or -1. */
export type ResponseError = { readonly name: Word; readonly event: EventIndex }

export type Request = {
  readonly what: Word
  /** Default: the least loaded node. */
  readonly node?: number
  errorOf?(): ResponseError | undefined
}

/** The RequestFuture of one attempt. */
type Attempt = {
  readonly request: Request
  readonly id: number
  readonly nth: number
  readonly node: number | undefined
  readonly createdAt: Instant
  readonly event: EventIndex
  state: 'unsent' | 'sent' | 'succeeded' | 'failed'
}

export class ConsumerNetwork {
  sleepsUntil: Instant = START
  /** The event of the latest step. */
  cause = 0
  /** The call in progress. */
  caller!: ApiCaller
  private attempt: Attempt | undefined
  /** The attempt for which poll was called, until `afterPoll` has run. */
  private polled: Attempt | undefined
  private requests = 0
  /** In the call in progress. */
  private attempts = 0
  private failures = 0
  private updates = 0

  constructor(
    private readonly call: ApiCall,
    private readonly client: PollingClient,
  ) {}

  get isLate(): boolean {
    return this.client.engine.now >= this.caller.deadline
  }

  /** Whether a request is unfinished. */
  get isWaiting(): boolean {
    return this.attempt !== undefined
  }

  /** Starts a call. With `resumes`, it takes over the request that the previous call has left unfinished. */
  begin(caller: ApiCaller, resumes: boolean): void {
    this.caller = caller
    caller.begin(0)
    this.cause = caller.event
    this.attempts = 0
    this.failures = 0
    if (!resumes) this.attempt = undefined
  }

  *sleep(until: Instant): Blocking {
    this.sleepsUntil = until
    if (until > this.client.engine.now) yield undefined
  }

  /** Makes one attempt, and backs off if it fails. Returns whether it has succeeded. */
  *send(request: Request): Blocking<boolean> {
    const attempt = this.attempt?.request.what === request.what ? this.attempt : this.startAttempt(request)
    this.attempt = attempt
    do {
      this.polled = attempt
      yield this.beforePoll(attempt)
      this.afterPoll()
    } while (!isOver(attempt) && !this.isLate)
    if (isOver(attempt)) this.attempt = undefined
    yield* this.sleep(this.sleepsUntil)
    return attempt.state === 'succeeded'
  }

  /** Requests a metadata update and polls until it arrives or the call is late. */
  *awaitMetadataUpdate(): Blocking {
    const { updates } = this
    this.client.askForUpdate(false, rule.UPDATE_REQUESTED, this.cause)
    do yield shortestOf(this.pollLimits())
    while (this.updates === updates && !this.isLate)
  }

  metadataArrived(): void {
    this.updates++
  }

  completed({ request, outcome, brokers }: Completion, event: EventIndex): void {
    const { attempt, caller } = this
    if (attempt?.id !== request || isOver(attempt)) return
    if (outcome !== 'response' || brokers?.length === 0) return this.fail(attempt, outcome, event)
    const error = attempt.request.errorOf?.()
    if (error) return this.fail(attempt, error.name, error.event < 0 ? event : error.event)
    attempt.state = 'succeeded'
    const { what } = attempt.request
    this.cause = caller.recordAttemptResult(what, attempt.nth, outcome, NEVER, callRule.ATTEMPT_SUCCEEDED, event)
  }

  private startAttempt(request: Request): Attempt {
    const { client, caller, cause } = this
    const node = request.node ?? client.leastLoaded()
    const nth = ++this.attempts
    const why = request.node === undefined ? callRule.ATTEMPT_BEGINS : callRule.ATTEMPT_DIRECTED
    // Without a node, the future fails immediately (RequestFuture.noBrokersAvailable). The caller sees this after poll
    // returns.
    const event = node === undefined ? cause : caller.recordAttempt(request.what, nth, node, cause, why)
    return { request, id: ++this.requests, nth, node, createdAt: client.engine.now, event, state: 'unsent' }
  }

  private pollLimits(): PollWait[] {
    const { call, caller, client } = this
    return [
      { wait: remaining(caller.deadline, client.engine.now), rule: callRule.WAIT_API, armedBy: caller.event },
      { wait: call.longestPoll, rule: call.byHeartbeat ? callRule.WAIT_HEARTBEAT : rule.WAIT_CALLER, armedBy: -1 },
    ]
  }

  /** Sends the request if possible and computes the poll timeout. */
  private beforePoll(attempt: Attempt): PollWait {
    const { call, client } = this
    this.trySend(attempt)
    // A completed future needs no wait: poll(0).
    if (attempt.node === undefined || isOver(attempt))
      return { wait: ms(0), rule: rule.WAIT_NOTHING, armedBy: this.cause }
    const waits = this.pollLimits()
    if (attempt.state === 'unsent' && call.waitsForNode) waits.push(client.pollDelay(attempt.node))
    const inFlight = client.inFlight.values().some(({ length }) => length > 0)
    if (!inFlight && call.longestPoll < Number.POSITIVE_INFINITY)
      waits.push({ wait: client.config.retryBackoff, rule: callRule.WAIT_ATTEMPT, armedBy: attempt.event })
    return shortestOf(waits)
  }

  /** Handles disconnects, tries to send again and expires an unsent request. */
  afterPoll(): void {
    const { client, call, polled: attempt } = this
    if (!attempt) return
    this.polled = undefined
    const { node } = attempt
    if (node === undefined) return this.fail(attempt, 'no node', attempt.event)
    if (attempt.state !== 'unsent') return
    if (connectionFailed(client, node)) return this.fail(attempt, 'disconnected', client.connection(node).event)
    const isExpired = call.unsentTimeout === 0 || client.engine.now - attempt.createdAt > call.unsentTimeout
    if (!this.trySend(attempt) && isExpired) this.fail(attempt, 'unsent', attempt.event, callRule.ATTEMPT_UNSENT)
  }

  private trySend(attempt: Attempt): boolean {
    const { node, state, event, id } = attempt
    if (state !== 'unsent' || node === undefined || !this.client.ready(node, event)) return false
    attempt.state = 'sent'
    this.client.sendUser(node, id, this.call.requestTimeout)
    return true
  }

  /** The backoff starts after poll returns. */
  private fail(attempt: Attempt, outcome: Word, cause: EventIndex, why: number = callRule.ATTEMPT_FAILED): void {
    const { caller } = this
    const { now } = this.client.engine
    attempt.state = 'failed'
    const backoff = caller.retryBackoff(this.failures++)
    const until = plus(now, ms(Math.min(backoff, remaining(caller.deadline, now))))
    this.cause = caller.recordAttemptResult(attempt.request.what, attempt.nth, outcome, until, why, cause)
    this.sleepsUntil = until
  }
}

const isOver = ({ state }: Attempt): boolean => state === 'succeeded' || state === 'failed'
