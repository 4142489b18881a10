// Models      the client's caller: scheduled calls, queued requests, a ready() check of the leader in each iteration,
//             and a send() that waits for metadata.
// Kafka       producer/internals/Sender.runOnce (ready, pollDelay, poll); KafkaProducer.waitOnMetadata (max.block.ms).
// Leaves out  records and batches.

import { type Engine, RANK_CALLER } from '../../base/core/engine/engine.ts'
import { type Instant, type Ms, NEVER, plus } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { Call, ClientWorld } from './input/world.ts'
import type { PollingClient, PollWait } from './pollingClient.ts'
import { BLOCKED, CALL, UNBLOCKED } from './trace/events.ts'
import * as rule from './trace/rules.ts'
import { RECORD_TIMED_OUT, RECORD_WAITS } from './trace/sparseRules.ts'
import { CALLER_SUBJECT, type TraceContext } from './trace/subjects.ts'

type QueuedRequest = { readonly request: number; readonly node: number; readonly timeout: Ms }

const waitRules = {
  'max.block.ms': { blocks: rule.SEND_BLOCKS, timedOut: rule.SEND_TIMED_OUT },
  'metadata.fetch.timeout.ms': { blocks: rule.SEND_BLOCKS_FETCH, timedOut: rule.SEND_TIMED_OUT_FETCH },
  'delivery.timeout.ms': { blocks: RECORD_WAITS, timedOut: RECORD_TIMED_OUT },
}

/** The trace rules for a send() that waits for metadata. They depend on the setting that limits the wait. */
export const metadataWaitRulesOf = ({ caller }: ClientWorld): { readonly blocks: number; readonly timedOut: number } =>
  waitRules[caller.boundBy ?? 'max.block.ms']

export class Application {
  private hasMetadata = false
  private nextCall = 0
  private outbox: QueuedRequest[] = []
  protected blockedEvent = -1
  private blockedAt = 0 as Instant
  private readonly awaitedNodes = new Set<number>()

  constructor(
    private readonly world: ClientWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    protected readonly client: PollingClient,
  ) {}

  /** Calls send() at the current time. It blocks until metadata arrives or it times out. */
  start(cause: EventIndex): void {
    const { maxBlock } = this.world.caller
    if (maxBlock === undefined) return
    const { engine, tracing } = this
    this.blockedAt = engine.now
    const { blocks, timedOut } = metadataWaitRulesOf(this.world)
    this.blockedEvent = tracing.writer.startEvent(engine.now, CALLER_SUBJECT, BLOCKED, blocks, cause, -1)
    tracing.writer.field(word('send()'))
    tracing.writer.field(plus(engine.now, maxBlock))
    const error = word(timedOut === RECORD_TIMED_OUT ? '_MSG_TIMED_OUT' : 'TimeoutException')
    const giveUp = engine.on(() => this.unblock(error, timedOut, this.blockedEvent, this.blockedEvent))
    engine.schedule(plus(engine.now, maxBlock), RANK_CALLER, giveUp, 0, 0, this.blockedEvent)
  }

  /** Unblocks send(). */
  metadataArrived(cause: EventIndex): void {
    this.unblock(word('metadata'), rule.SEND_CONTINUES, cause, -1)
    this.hasMetadata = true
    this.maybeEndRun()
  }

  protected maybeEndRun(): void {
    const { endsEarly, caller } = this.world
    if (endsEarly && this.hasMetadata && caller.leader === undefined) this.engine.stop()
  }

  /**
   * One iteration before a poll: makes due calls, sends queued requests and checks the leader. Returns the poll timeout
   * and its reason, or undefined if the caller sleeps.
   */
  turn(): PollWait | undefined {
    this.makeCalls()
    if (this.awaitedNodes.size > 0) this.awaitedNodes.clear()
    if (this.outbox.length > 0) this.sendQueued()
    const { leader } = this.world.caller
    if (leader !== undefined) {
      this.client.ready(leader, Math.max(this.client.connection(leader).event, 0))
      this.awaitedNodes.add(leader)
    }
    return this.wait()
  }

  /** When the next call wakes the client. */
  nextCallAt(): Instant {
    return this.world.calls[this.nextCall]?.at ?? NEVER
  }

  private makeCalls(): void {
    const { calls } = this.world
    for (let call = calls[this.nextCall]; call && call.at <= this.engine.now; call = calls[this.nextCall]) {
      this.makeCall(call, this.nextCall++)
    }
  }

  private makeCall(call: Call, index: number): void {
    const { client } = this
    if (call.what === 'send') {
      this.outbox.push({ request: index, node: call.node, timeout: call.timeout })
      return
    }
    if (call.what === 'disconnect' && client.connection(call.node).state === 'ABSENT') return
    const event = this.recordCall(call)
    if (call.what === 'update') client.askForUpdate(true, rule.UPDATE_REQUESTED, event)
    else if (call.what === 'ready') client.ready(call.node, event)
    else if (call.what === 'disconnect') client.disconnect(call.node, event)
    else client.close(call.node, event)
  }

  private recordCall(call: Call): number {
    const { writer } = this.tracing
    const event = writer.startEvent(this.engine.now, CALLER_SUBJECT, CALL, rule.CALLED, 0, -1)
    writer.field(word(call.what))
    writer.field(call.what === 'update' ? NONE : call.node)
    return event
  }

  /** Sends queued requests, oldest first. A node that is not ready is skipped for the rest of the iteration. */
  private sendQueued(): void {
    const { client, awaitedNodes } = this
    this.outbox = this.outbox.filter(({ request, node, timeout }) => {
      if (awaitedNodes.has(node)) return true
      if (client.ready(node, 0)) {
        client.sendUser(node, request, timeout)
        return false
      }
      awaitedNodes.add(node)
      return true
    })
  }

  private wait(): PollWait {
    let least: PollWait = { wait: this.world.caller.pollTimeout, rule: rule.WAIT_CALLER, armedBy: -1 }
    for (const node of this.awaitedNodes) {
      const delay = this.client.pollDelay(node)
      if (delay.wait < least.wait) least = delay
    }
    return least
  }

  private unblock(outcome: number, why: number, cause: EventIndex, armedBy: EventIndex): void {
    if (this.blockedEvent < 0) return
    const { engine, tracing } = this
    tracing.writer.startEvent(engine.now, CALLER_SUBJECT, UNBLOCKED, why, cause, armedBy)
    tracing.writer.field(word('send()'))
    tracing.writer.field(outcome)
    tracing.writer.field(engine.now - this.blockedAt)
    this.blockedEvent = -1
  }
}
