// Models      an application that sends records at a constant rate. The partitions take turns, unless the
//             records have no key (partitioner.ts).
// Kafka       no Kafka code.
// Leaves out  bursts, and keys that are more frequent than others.
//
// An exact run makes 1 call for each record. In a reduced run, a call stands for the records of a step, and is made in
// the middle of that step. A step is a quarter of the time since the latest change, and at most half of the time
// until the next fault, within the limits of `Steps`. With a record every 2 ms and a fault at 10 s, the calls from
// 9.995 s to 10.015 s stand for 1 record each, and a call at 10.8 s for 100.
// So the records that fail first are counted as precisely as those of a long outage, relative to their
// number. The times of faults are known before the run. The cluster reports its other changes to `noteChange`.

import { countUpTo } from '../../base/core/binarySearch.ts'
import { type Instant, instant } from '../../base/core/time.ts'
import type { ProducerCall } from '../client/input/world.ts'
import type { CallSource } from '../producer/callThreads.ts'
import type { Context } from './context.ts'
import { MAX_EXACT_RECORDS, queuesOf } from './input/scale.ts'

const STEPS_PER_DISTANCE = 4

/** Its multiples are spread evenly between 0 and 1. */
const GOLDEN_FRACTION = 0.618_033_988_75

/** The buffer is filling up from this share on. */
const FILLING_FROM = 1 / 3

/** After this many ms without a change, the usual step grows with the time. */
const QUIET_MS = 60_000

/** With one thread, calls that fail after a shorter wait than this many ms are taken together. */
const SHORTEST_FAILURE_MS = 50

/** The records of a partition. They are numbered from 0. */
type Stream = {
  readonly partition: number
  /** The time between 2 of them in ms. */
  readonly interval: number
  /** The next call: its first record, how many it stands for, and its time. */
  first: number
  size: number
  at: number
  /** The position of the partition's latest call in `counts`, or -1. */
  latest: number
  /** How many calls it has had. They go to its queues in turn. */
  calls: number
  changedAt: number
}

export class Sends implements CallSource {
  onChange?: () => void
  /** The share of buffer.memory that is in use. */
  bufferUse: () => number = () => 0
  /** Defined if the records have no key. */
  partitioner: { choose(usual: number, size: number, now: number): number } | undefined
  /** By call: the records that it has passed to the producer, and those that it stands for in the results. */
  readonly sizes: number[] = []
  readonly counts: number[] = []
  /** By call, how many ms after its time it was made. Only one thread can be late. */
  readonly delays: number[] = []
  private readonly streams: readonly Stream[]
  private next: Stream
  private previous = { partition: 0, size: 0, at: 0 }
  private busyUntil = 0
  private changedAt = 0

  constructor(private readonly context: Context) {
    const { scale, workload } = context.input
    this.streams = scale.partitions.map((folded, partition) => {
      const interval = (scale.recordInterval * workload.producers) / folded
      return { partition, interval, first: 0, size: 1, at: 0, latest: -1, calls: 0, changedAt: -Infinity }
    })
    for (const stream of this.streams) this.plan(stream)
    this.next = this.earliest()
  }

  nextAt(): Instant {
    return instant(Math.max(this.next.at, this.busyUntil))
  }

  take(): ProducerCall {
    const { next: stream, context } = this
    const { partition, size, at } = stream
    stream.latest = this.counts.push(size) - 1
    this.sizes.push(size)
    if (context.input.workload.oneThread) this.delays.push(context.now - at)
    if (this.counts.length > MAX_EXACT_RECORDS) context.tracing.writer.reachLimit()
    this.previous = { partition, size, at: context.now }
    stream.first += size
    this.plan(stream)
    this.next = context.input.steps ? this.earliest() : this.streams[(partition + 1) % this.streams.length]
    const queue = partition + (stream.calls++ % queuesOf(context.input.scale, partition)) * this.streams.length
    return {
      at: instant(at),
      what: 'send',
      partition: this.partitioner?.choose(queue, size, context.now) ?? queue,
      size,
    }
  }

  /** One thread waits for each record on its own. So only the first record of a call has failed, and the rest is to come. */
  noteFailure(): void {
    const { partition, size, at } = this.previous
    const stream = this.streams[partition]
    const waited = this.context.now - at
    const failed = Math.min(size, Math.max(1, Math.floor(SHORTEST_FAILURE_MS / waited)))
    if (size === 1 || waited === 0) return
    this.busyUntil = at + failed * waited
    this.counts[stream.latest] = failed
    stream.first -= size - failed
    this.plan(stream)
    this.next = this.earliest()
  }

  /** A partition is no longer writable, has a new leader, or has lost its connection. Its steps start again from 1 ms. */
  noteChange(partition: number): void {
    const { now } = this.context
    if (now === 0 || this.streams[partition].changedAt === now) return
    this.changedAt = now
    // Without keys, the records of any stream can go to that partition.
    for (const stream of this.partitioner ? this.streams : [this.streams[partition]]) {
      stream.changedAt = now
      this.sendNextRecord(stream.partition)
    }
  }

  /** Makes the next real record of a partition a call of its own, so that a wait which starts now is seen at once. */
  sendNextRecord(partition: number): void {
    const { now, input } = this.context
    const stream = this.streams[partition]
    if (!input.steps) return
    const isBehind = stream.at < now
    if (isBehind || (stream.size === 1 && (this.counts[stream.latest] ?? 1) === 1)) return
    // The latest call now stands for exactly the records before the change.
    const due = Math.ceil((now - input.firstRecordAt) / stream.interval - partition / this.streams.length)
    const added = Math.max(due - stream.first, 1 - (this.counts[stream.latest] ?? 1))
    if (stream.latest >= 0) this.counts[stream.latest] += added
    stream.first += added
    stream.size = 1
    stream.at = this.timeOf(stream, stream.first)
    this.next = this.earliest()
    this.onChange?.()
  }

  /** The time between 2 real records of a partition, in ms. */
  intervalOf(partition: number): number {
    return this.streams[partition].interval
  }

  /** The length in ms of a step that starts at an instant. */
  stepAt(partition: number, at: number): number {
    const { steps } = this.context.input
    if (!steps) return 0
    const times = steps.faultTimes[partition]
    const passed = countUpTo(times, at, (time) => time)
    const since = at - Math.max(this.streams[partition].changedAt, times[passed - 1] ?? -Infinity)
    const distance = Math.min(since, 2 * ((times[passed] ?? Infinity) - at))
    const usual = steps.usual * Math.max(1, Math.min(distance, at - this.changedAt) / QUIET_MS)
    const most = Math.min(steps.longest, this.bufferUse() > FILLING_FROM ? steps.whileFilling : Infinity)
    return Math.max(1, Math.min(distance / STEPS_PER_DISTANCE, usual, most))
  }

  private timeOf({ partition, interval }: Stream, record: number): number {
    const { length } = this.streams
    return this.context.input.firstRecordAt + Math.floor(((record * length + partition) * interval) / length)
  }

  private plan(stream: Stream): void {
    const { partition, interval, first } = stream
    const step = this.stepAt(partition, Math.max(this.timeOf(stream, first), this.context.now))
    const records = Math.floor(step / interval)
    // The steps end at different times, also those of the neighboring partitions that a consumer has.
    const offset = Math.floor(records * ((partition * GOLDEN_FRACTION) % 1))
    const rest = records - ((first + records - offset) % records)
    if (records < 2) stream.size = 1
    else if (rest < records / 2) stream.size = rest + Math.floor(records / 2)
    else stream.size = rest
    stream.at = this.timeOf(stream, first + Math.floor((stream.size - 1) / 2))
  }

  private earliest(): Stream {
    let found = this.streams[0]
    for (const stream of this.streams)
      if (stream.at < found.at || (stream.at === found.at && stream.first < found.first)) found = stream
    return found
  }
}
