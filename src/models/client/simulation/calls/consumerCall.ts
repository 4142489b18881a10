// Models      partitionsFor() on a new consumer: one request to any node, retried until the call times out.
// Kafka       KafkaConsumer.partitionsFor; Fetcher.getTopicMetadata (TopicMetadataFetcher); ConsumerNetworkClient.poll.
// Leaves out  groups, fetches, offsets, concurrent activity, nonexistent topics.

import type { Engine } from '../../../../core/engine/engine.ts'
import { type Instant, type Ms, ms, NEVER, plus, remaining } from '../../../../core/time.ts'
import type { Word } from '../../../../core/trace/words.ts'
import type { ApiCall, ClientWorld } from '../../compile/world.ts'
import * as callRule from '../../trace/callRules.ts'
import * as rule from '../../trace/rules.ts'
import type { Caller, Completion, PollingClient, Wait } from '../client/pollingClient.ts'
import type { TraceContext } from '../subjects.ts'
import { ApiCaller, connectionFailed } from './apiCaller.ts'

const CALL_NAME: Word = 'partitionsFor()'

/** The RequestFuture of one attempt. */
type Attempt = {
  readonly nth: number
  readonly node: number | undefined
  readonly createdAt: Instant
  readonly row: number
  sent: boolean
  over: boolean
}

export class ConsumerCall implements Caller {
  private readonly caller: ApiCaller
  private attempt: Attempt | undefined
  private attempts = 0
  private backoffEndsAt = 0 as Instant
  private cause = 0
  /** ConsumerNetworkClient.poll has called poll, and `afterPoll` has not run yet. */
  private polling = false

  constructor(
    world: ClientWorld,
    private readonly call: ApiCall,
    private readonly engine: Engine,
    tracing: TraceContext,
    private readonly client: PollingClient,
  ) {
    this.caller = new ApiCaller(call, world, CALL_NAME, engine, tracing, client)
    // A new consumer's first update is due immediately. Early releases date the bootstrap list to 1970. Others wait for
    // retry.backoff.ms from the constructor, which is taken to have passed, as in the recordings of 2.3.
    const metadata = client.metadata()
    if (metadata && world.metadata.known === 'bootstrap') {
      metadata.lastRefreshAt = Number.NEGATIVE_INFINITY as Instant
      metadata.lastSuccessAt = metadata.lastRefreshAt
    }
  }

  begins(cause: number): void {
    this.caller.begin(cause)
    this.cause = this.caller.row
  }

  metadataArrived(): void {}

  nextCallAt(): Instant {
    return NEVER
  }

  sleepsUntil(): Instant {
    this.afterPoll()
    return this.backoffEndsAt
  }

  /** Prepares the next poll. Returns undefined once the call is complete, because polling stops then. */
  turn(): Wait | undefined {
    this.afterPoll()
    if (this.caller.isDone) return undefined
    const now = this.engine.now
    if (this.attempt === undefined) {
      if (this.attempts > 0 && now >= this.caller.deadline) {
        this.caller.timeOut()
        return undefined
      }
      this.startAttempt()
    }
    this.polling = true
    return this.beforePoll()
  }

  /** Sends the request if possible and computes the poll timeout. */
  private beforePoll(): Wait {
    this.trySend()
    const { attempt, call, client, engine } = this
    // A completed future needs no wait: poll(0).
    if (attempt?.node === undefined || attempt.over)
      return { wait: ms(0), rule: rule.WAIT_NOTHING, armedBy: this.cause }
    const waits: Wait[] = [
      { wait: remaining(this.caller.deadline, engine.now), rule: callRule.WAIT_API, armedBy: this.caller.row },
      { wait: call.longestPoll, rule: call.byHeartbeat ? callRule.WAIT_HEARTBEAT : rule.WAIT_CALLER, armedBy: -1 },
    ]
    if (!attempt.sent && call.waitsForNode) waits.push(client.pollDelay(attempt.node))
    const inFlight = client.inFlight.values().some(({ length }) => length > 0)
    if (!inFlight && call.longestPoll < Number.POSITIVE_INFINITY)
      waits.push({ wait: this.backoffBase, rule: callRule.WAIT_ATTEMPT, armedBy: attempt.row })
    return waits.reduce((least, each) => (each.wait < least.wait ? each : least))
  }

  private get backoffBase(): Ms {
    return this.client.world.config.retryBackoff
  }

  /**
   * Handles disconnects, tries to send again and expires an unsent request. Then decides whether the call retries or
   * times out.
   */
  private afterPoll(): void {
    if (!this.polling) return
    this.polling = false
    const { attempt, client, call, engine } = this
    if (attempt && attempt.node === undefined) this.failAttempt('no node', callRule.ATTEMPT_FAILED, attempt.row)
    else if (attempt?.node !== undefined && !attempt.over && !attempt.sent) {
      if (connectionFailed(client, attempt.node))
        this.failAttempt('disconnected', callRule.ATTEMPT_FAILED, client.connection(attempt.node).row)
      else {
        this.trySend()
        const age = engine.now - attempt.createdAt
        const ends = call.unsentTimeout === 0 || age > call.unsentTimeout
        if (!attempt.sent && ends) this.failAttempt('unsent', callRule.ATTEMPT_UNSENT, attempt.row)
      }
    }
    if (this.caller.isDone) return
    const late = engine.now >= this.caller.deadline
    if (!this.attempt?.over && !late) return
    if (late) this.caller.timeOut()
    else this.attempt = undefined
  }

  private startAttempt(): void {
    const { client, engine } = this
    const node = client.leastLoaded()
    const nth = ++this.attempts
    const createdAt = engine.now
    // Without a node, the future fails immediately (RequestFuture.noBrokersAvailable). The caller sees this after poll
    // returns.
    const row = node === undefined ? this.cause : this.caller.recordAttempt(CALL_NAME, nth, node, this.cause)
    this.attempt = { nth, node, createdAt, row, sent: false, over: false }
  }

  private trySend(): void {
    const { attempt, client, call } = this
    if (!attempt || attempt.over || attempt.sent || attempt.node === undefined) return
    if (!client.ready(attempt.node, attempt.row)) return
    attempt.sent = true
    client.sendUser(attempt.node, attempt.nth, call.requestTimeout)
  }

  /** Fails the current attempt. The backoff starts after poll returns. */
  private failAttempt(outcome: Word, why: number, cause: number): void {
    const { attempt, caller, engine } = this
    if (!attempt) return
    attempt.over = true
    const backoff = caller.retryBackoff(attempt.nth - 1)
    const until = plus(engine.now, ms(Math.min(backoff, remaining(caller.deadline, engine.now))))
    this.cause = caller.recordAttemptResult(CALL_NAME, attempt.nth, outcome, until, why, cause)
    this.backoffEndsAt = until
  }

  completed({ request, outcome, brokers }: Completion, row: number): void {
    const { attempt, caller } = this
    if (!attempt || attempt.over || request !== attempt.nth) return
    if (outcome !== 'response' || brokers?.length === 0) {
      this.failAttempt(outcome, callRule.ATTEMPT_FAILED, row)
      return
    }
    attempt.over = true
    const answered = caller.recordAttemptResult(
      CALL_NAME,
      attempt.nth,
      'response',
      Number.POSITIVE_INFINITY,
      callRule.ATTEMPT_SUCCEEDED,
      row,
    )
    caller.end('response', callRule.API_RETURNS, answered)
  }
}
