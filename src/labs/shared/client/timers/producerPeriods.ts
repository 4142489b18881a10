// The periods of a producer's timers: those of its calls, of its batches, and of its wait for a producer ID.

import { causeOf, type EventIndex, fieldOf, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import type { ClientWorld } from '../../../../simulation/client/input/world.ts'
import { SEND } from '../../../../simulation/client/trace/events.ts'
import * as kind from '../../../../simulation/client/trace/producerEvents.ts'
import * as rule from '../../../../simulation/client/trace/producerRules.ts'
import {
  SEND_TIMED_OUT,
  SEND_TIMED_OUT_FETCH,
  SEND_TIMED_OUT_TOPIC,
} from '../../../../simulation/client/trace/rules.ts'
import { type OpenPeriod, type PeriodList, revise } from './periodList.ts'

/** The rules by which the timer of a blocking call expires. */
const callTimeouts: readonly number[] = [
  rule.CLOSE_FORCED,
  rule.MEMORY_TIMED_OUT,
  SEND_TIMED_OUT,
  SEND_TIMED_OUT_FETCH,
  SEND_TIMED_OUT_TOPIC,
]

export class ProducerPeriods {
  /** The blocked send() calls, by record. */
  private readonly sends = new Map<number, OpenPeriod | undefined>()
  /** The other calls, by their event. */
  private readonly calls = new Map<number, OpenPeriod | undefined>()
  /** The expiry of each batch, and its linger time or backoff. */
  private readonly expiries: (OpenPeriod | undefined)[] = []
  private readonly delays: (OpenPeriod | undefined)[] = []
  private idNode: OpenPeriod | undefined

  constructor(
    private readonly list: PeriodList,
    private readonly world: ClientWorld,
  ) {}

  readEvent(event: EventIndex, at: number, what: number, why: number): void {
    const { list, sends, calls } = this
    const { trace } = list
    switch (what) {
      case kind.AWAITS:
      case kind.AWAITS_MEMORY: {
        // Both waits of a send() share one deadline.
        const record = fieldOf(trace, event, 'record')
        const deadline = fieldOf(trace, event, 'deadline')
        if (sends.get(record)?.deadline === deadline) break
        list.end(sends.get(record), event)
        sends.set(record, list.arm('max-block', event, deadline, what === kind.AWAITS ? 'metadata' : 'buffer memory'))
        break
      }
      case kind.APPEND:
      case kind.CALLBACK:
      case kind.THREW:
        if (sends.size > 0) this.endCall(sends, fieldOf(trace, event, 'record'), event, why)
        break
      case kind.ASKED:
        this.onCall(event)
        break
      case kind.PARTITIONS:
      case kind.FORCE:
        this.endCall(calls, causeOf(trace, event), event, why)
        break
      case kind.CLOSED:
        list.stopAll(event)
        break
      case kind.BATCH:
        this.onBatch(event, why)
        break
      case kind.HELD:
        if (why !== rule.HELD_BY_BACKOFF && why !== rule.HELD_BY_LINGER) this.endJitteredBackoff(event)
        break
      case kind.AWAITS_PRODUCER_ID:
        if (why === rule.PRODUCER_ID_TIMER) break
        if (why === rule.PRODUCER_ID_NO_NODE)
          list.arm('retry-backoff', event, fieldOf(trace, event, 'deadline'), 'an available broker')
        else this.idNode = list.arm('request', event, fieldOf(trace, event, 'deadline'), 'a connection')
        break
      case kind.SLEEP:
        list.end(this.idNode, event, this.idNode && at >= this.idNode.deadline ? 'expired' : 'stopped')
        list.arm('retry-backoff', event, at + fieldOf(trace, event, 'duration'), 'the next attempt')
        break
      case SEND:
        if (why === rule.PRODUCER_ID_SENT) list.end(this.idNode, event)
    }
  }

  private onCall(event: EventIndex): void {
    const { list, calls } = this
    const what = wordAt(list.trace, event, 'what')
    const deadline = fieldOf(list.trace, event, 'deadline')
    if (what === 'close') calls.set(event, list.arm('close', event, deadline, 'pending records'))
    if (what === 'partitionsFor') calls.set(event, list.arm('max-block', event, deadline, 'metadata'))
  }

  private endCall(calls: Map<number, OpenPeriod | undefined>, key: number, event: EventIndex, why: number): void {
    const timesOut = callTimeouts.includes(why)
    this.list.end(calls.get(key), event, timesOut ? 'expired' : 'stopped')
    calls.delete(key)
  }

  /** Since 2.1, one timer runs from a batch's creation. Before, one runs each time that the batch is in the accumulator. */
  private onBatch(event: EventIndex, why: number): void {
    const { list, expiries, delays } = this
    const { trace } = list
    const batch = fieldOf(trace, event, 'batch')
    const state = wordAt(trace, event, 'to')
    const isTotal = this.world.producer?.behavior.batchExpiry === 'delivery timeout'
    if (state === 'IN_FLIGHT') this.endJitteredBackoff(event)
    list.end(delays[batch], event)
    if (state === 'OPEN') delays[batch] = list.arm('linger', event, fieldOf(trace, event, 'until'), 'more records')
    if (state === 'RETRYING')
      delays[batch] = list.arm('retry-backoff', event, fieldOf(trace, event, 'until'), 'the next attempt')
    if (isTotal && (state === 'RETRYING' || state === 'IN_FLIGHT')) return
    list.end(
      expiries[batch],
      event,
      why === rule.BATCH_EXPIRED || why === rule.BATCH_EXPIRED_UNSENT ? 'expired' : 'stopped',
    )
    if (state === 'OPEN' || state === 'RETRYING')
      expiries[batch] = list.arm(
        'delivery',
        event,
        fieldOf(trace, event, 'expiresAt'),
        isTotal ? 'an acknowledgment' : 'its turn to be sent',
      )
  }

  /** Each check of a batch draws new jitter, so only the end of its backoff shows the deadline. */
  private endJitteredBackoff(event: EventIndex): void {
    const { list, world } = this
    const period = this.delays[fieldOf(list.trace, event, 'batch')]
    // librdkafka draws once, so its deadline is known from the start.
    if (world.producer?.behavior.queuesRecords) return
    if (period?.timer !== 'retry-backoff' || period.end !== 'running') return
    const [at, nominal] = [timeOf(list.trace, event), period.deadline - period.armedAt]
    if (
      world.config.retryBackoffMax <= world.config.retryBackoff ||
      Math.abs(at - period.deadline) > list.jitter * nominal + 1
    )
      return
    list.end(Object.assign(revise(period, at, at), { nominal }), event, 'expired')
  }
}
