// Models      an API call that blocks until it gets a response or times out. Shared by the consumer and the admin
//             client.
// Kafka       KafkaConsumer (KIP-266), KafkaAdminClient (KIP-533): one timeout for all attempts, retry.backoff.ms
//             between them.
// Leaves out  concurrent calls, response contents.

import type { Engine } from '../../../base/core/engine/engine.ts'
import { type Instant, type Ms, plus } from '../../../base/core/time.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { type Word, word } from '../../../base/core/trace/words.ts'
import { type Backoff, createBackoff } from '../backoff.ts'
import type { ApiCall, ClientWorld } from '../input/world.ts'
import type { PollingClient } from '../pollingClient.ts'
import { ATTEMPT, ATTEMPTED } from '../trace/callEvents.ts'
import * as callRule from '../trace/callRules.ts'
import { BLOCKED, UNBLOCKED } from '../trace/events.ts'
import { CALLER_SUBJECT, type TraceContext } from '../trace/subjects.ts'

const timeoutRules: { readonly [by in ApiCall['boundBy']]: readonly [blocks: number, timedOut: number] } = {
  'default.api.timeout.ms': [callRule.API_BLOCKS, callRule.API_TIMED_OUT],
  'request.timeout.ms': [callRule.API_BLOCKS_REQUEST, callRule.API_TIMED_OUT_REQUEST],
  'the call': [callRule.API_BLOCKS_GIVEN, callRule.API_TIMED_OUT_GIVEN],
  nothing: [callRule.API_BLOCKS_FOREVER, callRule.API_BLOCKS_FOREVER],
}

export class ApiCaller {
  /** The call's BLOCKED event. */
  event = -1
  deadline = 0 as Instant
  isDone = false
  private startedAt = 0 as Instant
  private readonly backoff: Backoff

  constructor(
    readonly call: Pick<ApiCall, 'budget' | 'boundBy' | 'retryBackoffGrows'>,
    world: ClientWorld,
    private readonly what: Word,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    private readonly client: PollingClient,
  ) {
    const { retryBackoff, retryBackoffMax } = world.config
    const max = call.retryBackoffGrows ? retryBackoffMax : retryBackoff
    this.backoff = createBackoff(retryBackoff, max, call.retryBackoffGrows ? 'exponential, capped' : 'exponential')
  }

  /** Starts the call at the current time. */
  begin(cause: EventIndex): void {
    const { engine, tracing, call } = this
    this.startedAt = engine.now
    this.deadline = plus(engine.now, call.budget)
    this.event = tracing.writer.startEvent(
      engine.now,
      CALLER_SUBJECT,
      BLOCKED,
      timeoutRules[call.boundBy][0],
      cause,
      -1,
    )
    tracing.writer.field(word(this.what))
    tracing.writer.field(this.deadline)
  }

  /** Fails the call with a TimeoutException. */
  timeOut(): void {
    this.end('TimeoutException', timeoutRules[this.call.boundBy][1], this.event, this.event)
  }

  /** Records that the call returns or throws. */
  end(outcome: Word, why: number, cause: EventIndex, armedBy = -1): void {
    const { engine, tracing } = this
    this.isDone = true
    tracing.writer.startEvent(engine.now, CALLER_SUBJECT, UNBLOCKED, why, cause, armedBy)
    tracing.writer.field(word(this.what))
    tracing.writer.field(word(outcome))
    tracing.writer.field(engine.now - this.startedAt)
  }

  /** Records that the n-th attempt is assigned to a node. Returns the event. */
  recordAttempt(
    what: Word,
    nth: number,
    node: number,
    cause: EventIndex,
    why: number = callRule.ATTEMPT_BEGINS,
  ): number {
    const { engine, tracing } = this
    const event = tracing.writer.startEvent(engine.now, CALLER_SUBJECT, ATTEMPT, why, cause, -1)
    tracing.writer.field(word(what))
    tracing.writer.field(nth)
    tracing.writer.field(node)
    return event
  }

  /** Records an attempt's outcome and returns the event. `retryAt` is Infinity if there is no retry. */
  recordAttemptResult(what: Word, nth: number, outcome: Word, retryAt: number, why: number, cause: EventIndex): number {
    const { engine, tracing } = this
    const event = tracing.writer.startEvent(engine.now, CALLER_SUBJECT, ATTEMPTED, why, cause, -1)
    tracing.writer.field(word(what))
    tracing.writer.field(nth)
    tracing.writer.field(word(outcome))
    tracing.writer.field(retryAt)
    return event
  }

  /** The backoff after `failures` earlier failed attempts. It has jitter since 3.7 (KIP-580). */
  retryBackoff(failures: number): Ms {
    return this.client.drawBackoff('retry', NONE, failures, this.backoff)
  }
}

/** ClusterConnectionStates.isDisconnected, which callers use through connectionFailed. */
export function connectionFailed(client: PollingClient, node: number): boolean {
  const { state } = client.connection(node)
  return state === 'DISCONNECTED' || state === 'AUTHENTICATION_FAILED'
}
