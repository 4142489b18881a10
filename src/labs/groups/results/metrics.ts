// The measurements of a consumer group run. Times are in ms.

import type { EventIndex } from '../../../base/core/trace/trace.ts'

/** A time in which nobody reads some partitions. Those with the same start event and the same end time share a gap. */
export type Gap = {
  readonly partitions: readonly number[]
  readonly from: number
  readonly to: number
  /** The last reader, or -1 if there was none. */
  readonly consumer: number
  /** The READING event that starts it, or the FAULT event that starts the first consumer. */
  readonly startEvent: EventIndex
  /** The READING event that ends it, or -1 if it lasts to the end of the run. */
  readonly endEvent: EventIndex
}

/** A time in which a member waits for its partitions. Its events are ACTIVITY events. */
export type Stop = Pick<Gap, 'from' | 'to' | 'startEvent' | 'endEvent'>

export type GroupMetrics = {
  /** Sorted by `from`. None has length 0. */
  readonly gaps: readonly Gap[]
  /** The earliest of the longest gaps. */
  readonly longestGap: Gap | undefined
  /** The records that were processed more than once. */
  readonly processedTwice: number
  /** The largest total time that one member waited without its partitions. */
  readonly stoodStill: number
  /** The events at which rebalances start. */
  readonly rebalances: readonly number[]
  /** The FAULT, REMOVED, POLL_TIMEOUT, LONG_BATCH, COMMIT_FAILED, REPEATED and SKIPPED events. */
  readonly faults: readonly number[]
  readonly removals: readonly number[]
  readonly pollTimeouts: readonly number[]
  readonly longBatches: readonly number[]
  readonly failedCommits: readonly number[]
  readonly repeats: readonly number[]
  readonly skips: readonly number[]
}
