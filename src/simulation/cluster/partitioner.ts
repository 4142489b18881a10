// Models      the partition that the producer chooses for a record without a key.
// Kafka       BuiltInPartitioner and RecordAccumulator.partitionReady (KIP-794, since 3.3); StickyPartitionCache (KIP-480).
// Leaves out  that the Sender updates the weights only when it is awake, and only once each partition has had a record.
//
// The producer sticks to one partition for a while, and then draws another. Before 3.3, it switches with each new batch.
// Since then, it switches after a number of records, and prefers partitions with few waiting batches. For example, if
// three partitions have 0, 1 and 4 batches waiting, their weights are 5, 4 and 1.
//
// A large system is simulated as a reduced run, in which one queue of the producer stands for several real partitions,
// and one call for many records. So this class chooses a queue. Its width is the number of real partitions behind it.

import { arrayOf } from '../../base/core/arrays.ts'
import { uniform } from '../../base/core/random.ts'
import type { Producer } from '../producer/producer.ts'
import { queuesOf } from './input/scale.ts'
import type { FailoverInput, Partitioning } from './input/world.ts'

const NO_QUEUE = -1
/** The length of a queue that gets no records: it is unused, has no leader, or its leader has been blocked too long. */
const UNAVAILABLE = -1

export class Partitioner {
  private readonly widths: readonly number[]
  private currentQueue = NO_QUEUE
  private recordsInCurrentQueue = 0
  private drawCount = 0

  constructor(
    private readonly input: FailoverInput,
    private readonly config: Partitioning,
    private readonly producer: Producer,
  ) {
    this.widths = queueWidthsOf(input)
  }

  /** Returns the queue for a call that stands for `recordCount` records. With keys, it would be `usualQueue`. */
  choose(usualQueue: number, recordCount: number): number {
    const { switchesAfter } = this.config
    // `switchesAfter` is a number of records since 3.3, and `batch` before that.
    const recordsPerDraw = switchesAfter === 'batch' ? 1 : switchesAfter
    if (recordCount > recordsPerDraw) return this.chooseForLargeCall(usualQueue)

    if (this.currentQueue === NO_QUEUE || this.isDueToSwitch()) {
      this.currentQueue = this.drawNextQueue()
      this.recordsInCurrentQueue = 0
    }
    this.recordsInCurrentQueue += recordCount
    return this.currentQueue
  }

  /**
   * Returns the queue for a call with more records than one draw covers. Its many draws would even out, so it keeps its
   * usual queue, unless that has a lower weight than the best. For example, with a weight of 1 against 5, it stays with
   * a probability of 1 in 5, and is drawn again otherwise.
   */
  private chooseForLargeCall(usualQueue: number): number {
    const weights = this.weighQueues()
    const stays = this.drawFraction() * Math.max(...weights) < weights[usualQueue]
    return stays ? usualQueue : this.drawQueue(weights)
  }

  private isDueToSwitch(): boolean {
    const { switchesAfter } = this.config
    const { currentQueue, recordsInCurrentQueue } = this
    // `hasRoom` means that the queue has an open batch that can take another record.
    const { hasRoom } = this.producer.loadOf(currentQueue)
    if (switchesAfter === 'batch') return !hasRoom || recordsInCurrentQueue >= this.input.producer.recordsPerBatch
    // Since 3.3, a batch that has room is filled first, up to twice the usual amount. That is simulated only if the
    // queue is a single real partition.
    const fillsBatchFirst = hasRoom && this.widths[currentQueue] === 1
    const recordLimit = fillsBatchFirst ? 2 * switchesAfter : switchesAfter
    return recordsInCurrentQueue >= recordLimit
  }

  private drawNextQueue(): number {
    const weights = this.weighQueues()
    if (this.config.switchesAfter !== 'batch') return this.drawQueue(weights)
    // Before 3.3, the next partition differs from the current one, if there is another.
    const weightsOfOthers = weights.map((weight, queue) => (queue === this.currentQueue ? 0 : weight))
    const hasOtherQueue = weightsOfOthers.some((weight) => weight > 0)
    return this.drawQueue(hasOtherQueue ? weightsOfOthers : weights)
  }

  /** Returns for each queue how likely each of its partitions is to be drawn. */
  private weighQueues(): number[] {
    const { switchesAfter, availabilityTimeout } = this.config
    const loads = this.widths.map((width, queue) => (width > 0 ? this.producer.loadOf(queue) : undefined))

    if (switchesAfter !== 'batch') {
      const lengths = loads.map((load) => {
        // `blockedFor` is how long the leader has been unable to take a ready batch, and `batches` is how many are
        // waiting.
        const isAvailable = load?.hasLeader && load.blockedFor <= availabilityTimeout
        return isAvailable ? load.batches : UNAVAILABLE
      })
      const longest = Math.max(...lengths)
      if (longest !== UNAVAILABLE) return lengths.map((length) => (length === UNAVAILABLE ? 0 : longest + 1 - length))
    }

    // Otherwise all partitions with a leader are equally likely. If none has a leader, all of them are.
    const hasAnyLeader = loads.some((load) => load?.hasLeader)
    return loads.map((load) => {
      if (!load) return 0
      return load.hasLeader || !hasAnyLeader ? 1 : 0
    })
  }

  /** Draws a queue, with a probability in proportion to its weight times its width. */
  private drawQueue(weights: readonly number[]): number {
    let total = 0
    const runningTotals = weights.map((weight, queue) => {
      total += weight * this.widths[queue]
      return total
    })
    const drawn = this.drawFraction() * total
    return runningTotals.findIndex((runningTotal) => drawn < runningTotal)
  }

  /** Returns the next seeded number in [0, 1). */
  private drawFraction(): number {
    return uniform(this.input.seed, 'producer', 'partition', this.drawCount++)
  }
}

/**
 * Returns the width of each queue. A simulated partition divides its real ones among the queues that it uses. For
 * example, one that stands for 10 real partitions and uses 2 queues gives each a width of 5. An unused queue has 0.
 */
export function queueWidthsOf({ scale, assignments }: FailoverInput): number[] {
  const partitionCount = assignments.length
  // The list has the first queue of each partition, then the second queue of each, and so on.
  return arrayOf(partitionCount * scale.queues, (queue) => {
    const partition = queue % partitionCount
    const usedQueues = queuesOf(scale, partition)
    const isUsed = queue < usedQueues * partitionCount
    return isUsed ? scale.partitions[partition] / usedQueues : 0
  })
}
