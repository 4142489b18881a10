// Models      librdkafka's queue of records for each partition: what a request takes, retries, and expiry.
// librdkafka  rd_kafka_msgq_allow_wakeup_at, rd_kafka_msgset_writer_write_msgq, rd_kafka_retry_msgq,
//             rd_kafka_broker_toppar_msgq_scan.
// Leaves out  that each broker's thread scans at its own time.
//
// librdkafka queues single records, and forms a batch only when it writes a request. Each record has its own deadline
// and retry count. A `Batch` here is therefore a run of records that nothing can separate: they arrive within one
// linger.ms, and the same scan finds them expired. A request takes as many runs as fit. For example, 2 records a second
// queue up as 16 runs in an outage of 8 s. With a timeout of 5 s, the first 7 expire, and 1 request takes the other 9.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { jittered } from '../../../base/core/engine/randomSource.ts'
import { type Instant, instant, ms, NEVER, plus } from '../../../base/core/time.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { Accumulator } from '../../producer/accumulator.ts'
import type { Batch } from '../../producer/batch.ts'
import type { PendingSend } from '../../producer/memory.ts'

const SCAN_INTERVAL_MS = 1000

/** The first periodic scan at or after a time. */
export const scanFrom = (at: number): Instant =>
  at < NEVER ? instant(Math.ceil(at / SCAN_INTERVAL_MS) * SCAN_INTERVAL_MS) : NEVER

export class RecordQueues extends Accumulator {
  /** By batch: when its last record expires, the retries that it has used, and when its backoff ends. */
  private readonly deadlines: Instant[] = []
  private readonly usedRetries: (number | undefined)[] = []
  private readonly backoffEnds: Instant[] = []

  override appendableBatch(partition: number): Batch | undefined {
    const newest = super.appendableBatch(partition)
    const { now } = this.client.engine
    const { linger, deliveryTimeout } = this.producer.config
    if (!newest || now > newest.createdAt + linger) return undefined
    return scanFrom(now + deliveryTimeout) === scanFrom(this.deadlineOf(newest)) ? newest : undefined
  }

  /** A record wakes up the sender only if it is the first of its queue, or fills a request during the linger time. */
  override append(send: PendingSend, cause: EventIndex): { readonly batch: Batch; readonly wakes: boolean } {
    const queue = this.queueOf(send.partition)
    const isFirst = queue.length === 0
    const { batch } = super.append(send, cause)
    const { now } = this.client.engine
    this.deadlines[batch.number] = plus(now, this.producer.config.deliveryTimeout)
    const lingers = now < queue[0].createdAt + this.producer.config.linger
    return { batch, wakes: isFirst || (lingers && this.fillsRequest(send.partition)) }
  }

  lengthOf(partition: number): number {
    return this.queueOf(partition).length
  }

  firstOf(partition: number): Batch | undefined {
    return this.queueOf(partition).at(0)
  }

  /** When the last record of a batch expires. */
  deadlineOf({ number }: Batch): Instant {
    return this.deadlines[number]
  }

  /** When the first batch of a partition can be sent. */
  sendableAt(first: Batch): number {
    if (first.state === 'RETRYING' && this.backoffEndOf(first) > this.client.engine.now) return this.backoffEndOf(first)
    return this.skipsLinger || this.fillsRequest(first.partition) ? 0 : first.createdAt + this.producer.config.linger
  }

  /** Removes the batches for one request. An idempotent producer repeats a request with the same records. */
  take(partition: number, isProbe: boolean): Batch[] {
    const queue = this.queueOf(partition)
    const isRepeat = queue[0].sequence !== undefined
    let [count, size] = [1, queue[0].size]
    for (; count < queue.length; count++) {
      const next = queue[count]
      size += next.size
      const backsOff = next.state === 'RETRYING' && this.backoffEndOf(next) > this.client.engine.now
      const isLeftOut = isRepeat ? !next.sequence?.continues : isProbe || backsOff || size > this.capacityOf(partition)
      if (isLeftOut) break
    }
    return queue.splice(0, count)
  }

  /** Removes the expired batches of a partition. */
  takeExpired(partition: number): Batch[] {
    const queue = this.queueOf(partition)
    const kept = queue.findIndex((batch) => this.deadlineOf(batch) > this.client.engine.now)
    return queue.splice(0, kept < 0 ? queue.length : kept)
  }

  hasRetryLeft({ number }: Batch): boolean {
    return (this.usedRetries[number] ?? 0) < this.producer.config.retries
  }

  /** A random factor for the backoffs of one request, in thousandths. */
  drawJitter(): number {
    const { random, engine } = this.client
    return random.draw(engine.now, word('retry'), 0, 0, 1000, jittered, Infinity)
  }

  /** Puts a batch back in its place. The backoff doubles only with a retry that counts. */
  retry(batch: Batch, isCounted: boolean, jitter: number, why: number, cause: EventIndex): void {
    const { config, engine } = this.client
    const used = (this.usedRetries[batch.number] ?? 0) + Number(isCounted)
    this.usedRetries[batch.number] = used
    const nominal = config.retryBackoff * (1 << Math.min(Math.max(used - 1, 0), 30))
    const backoff = Math.min(Math.ceil((nominal * jitter) / 1000), config.retryBackoffMax)
    this.backoffEnds[batch.number] = plus(engine.now, ms(backoff))
    this.applyEvent(batch, 'reenqueued', why, cause)
    const queue = this.queueOf(batch.partition)
    queue.splice(
      countUpTo(queue, batch.number, ({ number }) => number),
      0,
      batch,
    )
  }

  protected override backoffEndOf({ number }: Batch): Instant {
    return this.backoffEnds[number]
  }

  private capacityOf(partition: number): number {
    return this.producer.recordsPerBatch * this.widthOf(partition)
  }

  private fillsRequest(partition: number): boolean {
    let left = this.capacityOf(partition)
    for (const { size } of this.queueOf(partition)) {
      left -= size
      if (left <= 0) return true
    }
    return false
  }
}
