// Models      how a new idempotent producer gets its producer ID. Until then, the Sender neither drains nor expires.
// Kafka       Sender: maybeSendAndPollTransactionalRequest, maybeFindCoordinatorAndRetry;
//             NetworkClientUtils.awaitReady.
// Leaves out  error responses, authentication failures, transactions, the different loop of releases before 2.5.

import { type Instant, ms, plus, remaining, START } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { isDisconnected } from '../client/connection.ts'
import type { ProducerBehavior } from '../client/input/producerBehavior.ts'
import type { NetworkClient } from '../client/networkClient.ts'
import type { Completion, PollWait } from '../client/pollingClient.ts'
import { AWAITS_PRODUCER_ID, PRODUCER_ID, SLEEP } from '../client/trace/producerEvents.ts'
import * as producing from '../client/trace/producerRules.ts'
import * as rule from '../client/trace/rules.ts'
import { CLIENT_SUBJECT } from '../client/trace/subjects.ts'

/** Blocking code of the Sender's thread. It yields the timeout of each poll, or `sleep`. */
type Blocking<Result = void> = Generator<PollWait | 'sleep', Result>

export class ProducerIdRequest {
  sleepsUntil: Instant = START
  /** The event of the latest step. */
  event = 0
  /** Sending threw an exception. The request is never repeated, and the Sender goes on without an ID. */
  isLost = false

  private iteration: Blocking | undefined
  private isInFlight = false
  private isRetry = false

  constructor(
    private readonly client: NetworkClient,
    private readonly behavior: ProducerBehavior,
  ) {}

  /** Starts an iteration of the Sender and runs it up to its first poll. */
  start(): PollWait {
    this.iteration = this.runOnce()
    return this.resume() as PollWait
  }

  /** Runs the iteration up to its next poll or sleep. Returns undefined if it is over. */
  resume(): PollWait | 'sleep' | undefined {
    return this.iteration?.next().value ?? undefined
  }

  private *runOnce(): Blocking {
    if (!this.isInFlight && !(yield* this.trySend())) return
    yield { wait: this.client.config.retryBackoff, rule: producing.WAIT_PRODUCER_ID, armedBy: this.event }
  }

  /** Returns whether the request got the ID. Otherwise it is repeated, regardless of `retries`. */
  completed({ node, outcome }: Completion, cause: EventIndex): boolean {
    this.isInFlight = false
    this.event = cause
    if (outcome !== 'response') return false
    this.record(PRODUCER_ID, producing.PRODUCER_ID_RECEIVED, node)
    return true
  }

  /** Sends the request if the least loaded node becomes ready. Returns whether the iteration ends with a poll. */
  private *trySend(): Blocking<boolean> {
    const { client, isRetry } = this
    this.isRetry = true
    const node = client.leastLoaded()
    if (node === undefined) {
      const nextCheck = plus(client.engine.now, client.config.retryBackoff)
      this.record(AWAITS_PRODUCER_ID, producing.PRODUCER_ID_NO_NODE, NONE, nextCheck)
      return true
    }
    if (!(yield* this.awaitReady(node))) {
      yield* this.sleep(producing.PRODUCER_ID_NODE_FAILED)
      client.askForUpdate(false, producing.PRODUCER_ID_NODE_FAILED, this.event)
      return false
    }
    if (isRetry) yield* this.sleep(producing.PRODUCER_ID_BACKOFF)
    // Only a scripted selector loses a channel between polls. NetworkClient.doSend then throws.
    if (client.world.scripted && !client.sendable(node)) {
      client.nextCorrelation()
      this.isLost = true
      return false
    }
    client.sendForProducer(node, 'INIT_PRODUCER_ID', producing.PRODUCER_ID_SENT, this.event)
    this.isInFlight = true
    return true
  }

  /**
   * Polls until the node is ready (true), its connection fails, or request.timeout.ms has passed. The checks repeat as
   * in Kafka, because each one draws the metadata backoff again (3.7).
   */
  private *awaitReady(node: number): Blocking<boolean> {
    const { client } = this
    const deadline = plus(client.engine.now, client.config.requestTimeout)
    this.record(AWAITS_PRODUCER_ID, producing.PRODUCER_ID_AWAITS_NODE, node, deadline)
    yield { wait: ms(0), rule: rule.WAIT_NOTHING, armedBy: -1, once: true }
    if (client.isReady(node) || client.ready(node, this.event)) return true
    while (!client.isReady(node) && client.engine.now < deadline) {
      const connection = client.connection(node)
      if (isDisconnected(connection)) {
        this.event = connection.event
        return false
      }
      const wait = remaining(deadline, client.engine.now)
      const delay = client.pollDelay(node)
      const isShorter = this.behavior.awaitReadyUsesPollDelay && delay.wait > 0 && delay.wait < wait
      yield isShorter ? delay : { wait, rule: producing.PRODUCER_ID_AWAITS_NODE, armedBy: this.event }
    }
    return client.isReady(node)
  }

  private *sleep(why: number): Blocking {
    const { engine, world } = this.client
    this.record(SLEEP, why, world.config.retryBackoff)
    this.sleepsUntil = plus(engine.now, world.config.retryBackoff)
    if (this.sleepsUntil > engine.now) yield 'sleep'
  }

  private record(kind: number, why: number, ...fields: readonly number[]): void {
    const { engine, tracing } = this.client
    this.event = tracing.writer.startEvent(engine.now, CLIENT_SUBJECT, kind, why, this.event, -1)
    for (const field of fields) tracing.writer.field(field)
  }
}
