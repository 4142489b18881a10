// Models      how a new idempotent librdkafka producer gets its ID. It tries every 500 ms, and with each metadata response.
// librdkafka  rd_kafka_idemp_pid_fsm, rd_kafka_idemp_pid_timer_restart; rd_kafka_parse_Metadata.
// Leaves out  error responses, transactions.

import { FOREVER, type Instant, ms, plus, remaining } from '../../../base/core/time.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { NetworkClient } from '../../client/networkClient.ts'
import type { Completion, PollWait } from '../../client/pollingClient.ts'
import { AWAITS_PRODUCER_ID, PRODUCER_ID } from '../../client/trace/producerEvents.ts'
import { PRODUCER_ID_RECEIVED, PRODUCER_ID_SENT, PRODUCER_ID_TIMER } from '../../client/trace/producerRules.ts'
import { WAIT_CALLER } from '../../client/trace/rules.ts'
import { CLIENT_SUBJECT } from '../../client/trace/subjects.ts'

const INTERVAL = ms(500)

export class ProducerIdTimer {
  /** The event of the latest step. */
  event = 0
  /** Undefined before the first turn. */
  private dueAt: Instant | undefined
  private isInFlight = false

  constructor(private readonly client: NetworkClient) {}

  metadataArrived(cause: EventIndex): void {
    if (this.isInFlight) return
    this.dueAt = this.client.engine.now
    this.event = cause
  }

  /** Sends the request if it is due and a connection is ready. Returns the time until the next try. */
  turn(): PollWait {
    const { client } = this
    const { now } = client.engine
    const isDue = !this.isInFlight && this.dueAt !== undefined && this.dueAt <= now
    const node = isDue ? client.leastLoaded() : undefined
    if (node !== undefined && client.sendable(node)) {
      client.sendForProducer(node, 'INIT_PRODUCER_ID', PRODUCER_ID_SENT, this.event)
      this.isInFlight = true
    }
    if (this.isInFlight) return { wait: FOREVER, rule: WAIT_CALLER, armedBy: -1 }
    // A connection that is ready can only be busy, so it is tried again when its write or a request has completed.
    if (node !== undefined) return { wait: INTERVAL, rule: PRODUCER_ID_TIMER, armedBy: this.event }
    if (isDue || this.dueAt === undefined) {
      this.dueAt = plus(now, INTERVAL)
      this.record(AWAITS_PRODUCER_ID, PRODUCER_ID_TIMER, NONE, this.dueAt)
    }
    return { wait: remaining(this.dueAt, now), rule: PRODUCER_ID_TIMER, armedBy: this.event }
  }

  /** Returns whether the request got the ID. */
  completed({ node, outcome }: Completion, cause: EventIndex): boolean {
    this.isInFlight = false
    this.dueAt = undefined
    this.event = cause
    if (outcome === 'response') this.record(PRODUCER_ID, PRODUCER_ID_RECEIVED, node)
    return outcome === 'response'
  }

  private record(kind: number, why: number, ...fields: readonly number[]): void {
    const { engine, tracing } = this.client
    this.event = tracing.writer.startEvent(engine.now, CLIENT_SUBJECT, kind, why, this.event, -1)
    for (const field of fields) tracing.writer.field(field)
  }
}
