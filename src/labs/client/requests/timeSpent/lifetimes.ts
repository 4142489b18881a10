// The lifetimes of a run's records, or of its single call. Similar records are grouped. Large runs are processed
// incrementally, so that the page stays responsive.

import type { Share, WaitPart } from '../../../../analysis/results/waits/wait.ts'
import { sharesOf } from '../../../../analysis/results/waits/wait.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import { wordAt } from '../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../base/core/trace/words.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import type { WaitInterval } from '../../../../models/client/results/batchIntervals.ts'
import { recordIndexOf, recordLifetimeOf, recordOutcomeOf } from '../../../../models/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../../models/client/results/recordIntervals.ts'
import { asPart } from '../../../../models/client/results/recordTime.ts'
import { apiCallIn, type CallRows, callIntervalsOf } from './apiCall.ts'

/**
 * Records with the same outcome and similar lifetimes. In a small run, their intervals match in kind, rule, length and
 * order. In a large run, lengths and repeats are ignored.
 */
export type LifetimeGroup = {
  /** The record numbers, in ascending order. */
  readonly records: number[]
  /** Undefined if the records are unfinished at the end of the run. */
  readonly outcome: Word | undefined
  /** The record with the longest lifetime represents the group: its number, its lifetime in ms, and its intervals. */
  record: number
  total: number
  intervals: readonly WaitInterval[]
  /** The shortest lifetime in the group, in ms. */
  least: number
  /** The row at which `record` ended, or -1 if it is unfinished at the end of the run. */
  row: number
  /** The name of the call, if this is the lifetime of a call. */
  readonly call?: Word
}

/** With more records than this, grouping ignores the lengths of intervals. */
export const MAX_RECORDS_FOR_EXACT_GROUPING = 50

/** The lifetimes of the records that have been processed so far. */
export class RunLifetimes {
  readonly groups: LifetimeGroup[] = []
  readonly count: number
  private processed = 0
  private readonly groupsByKey = new Map<string, LifetimeGroup>()
  /**
   * The intervals of each batch's first record, which contain those of its later records. Old batches get no more
   * records and are evicted.
   */
  private readonly firstRecordIntervals = new Map<number, readonly WaitInterval[]>()

  constructor(private readonly trace: Trace) {
    this.count = recordIndexOf(trace).count
    const call = apiCallIn(trace)
    if (call) this.groups.push(callLifetime(trace, call))
  }

  get isDone(): boolean {
    return this.processed === this.count
  }

  /** Processes up to `records` more records. */
  advance(records: number): void {
    const to = Math.min(this.processed + records, this.count)
    for (; this.processed < to; this.processed++) this.add(this.processed)
  }

  private add(record: number): void {
    const { from, to } = recordLifetimeOf(this.trace, record)
    const total = to - from
    const outcome = recordOutcomeOf(this.trace, record)
    const row = recordIndexOf(this.trace).ended[record] ?? -1
    const intervals = this.intervalsOf(record, from)
    const shape = groupKeyOf(outcome, intervals, this.count <= MAX_RECORDS_FOR_EXACT_GROUPING)
    const like = this.groupsByKey.get(shape)
    if (like === undefined) {
      const group: LifetimeGroup = { records: [record], outcome, record, total, intervals, least: total, row }
      this.groupsByKey.set(shape, group)
      this.groups.push(group)
      return
    }
    like.records.push(record)
    like.least = Math.min(like.least, total)
    if (total > like.total) Object.assign(like, { record, total, intervals, row })
  }

  private intervalsOf(record: number, from: number): readonly WaitInterval[] {
    const { batch, awaits, memory } = recordIndexOf(this.trace)
    const own = batch[record] ?? -1
    const first = this.firstRecordIntervals.get(own)
    if (first && awaits[record] === -1 && memory[record] === -1) return intervalsSince(first, from)
    const intervals = recordIntervalsOf(this.trace, record)
    if (own >= 0) this.firstRecordIntervals.set(own, intervals)
    const [oldest] = this.firstRecordIntervals.keys()
    if (oldest !== undefined && this.firstRecordIntervals.size > limits.partitions)
      this.firstRecordIntervals.delete(oldest)
    return intervals
  }
}

function callLifetime(trace: Trace, call: CallRows): LifetimeGroup {
  const total = call.to - call.from
  const outcome = call.end < 0 ? undefined : wordAt(trace, call.end, 'outcome')
  const intervals = callIntervalsOf(trace, call)
  return { records: [0], outcome, record: 0, total, intervals, least: total, row: call.end, call: call.name }
}

/** Clips intervals to the time after `at`. */
const intervalsSince = (intervals: readonly WaitInterval[], at: number): readonly WaitInterval[] =>
  intervals.flatMap((each) => (each.to <= at ? [] : [each.from < at ? { ...each, from: at } : each]))

function groupKeyOf(outcome: Word | undefined, intervals: readonly WaitInterval[], exactly: boolean): string {
  const things = intervals.map(({ what, rule, from, to }) => {
    const thing = `${what} ${rule.setting ?? rule.id}`
    return exactly ? `${thing} ${to - from}` : thing
  })
  return [outcome, ...(exactly ? things : new Set(things))].join()
}

/** The time shares of the record that represents a group. */
export const groupTimeShares = ({ intervals }: LifetimeGroup): readonly TimeShare[] => sharesOf(intervals.map(asPart))

/** A segment of a bar. It merges `parts` intervals, of which `interval` is the longest. */
export type BarSegment = {
  readonly from: number
  readonly to: number
  readonly interval: WaitInterval
  readonly parts: number
}

/** A bar cannot show more intervals than this separately. */
const MAX_SEPARATE_SEGMENTS = 60

/**
 * Splits a lifetime into bar segments, one per interval. If there are too many, adjacent short intervals are merged.
 */
export function barSegmentsOf({ intervals, total }: LifetimeGroup): readonly BarSegment[] {
  const least = intervals.length <= MAX_SEPARATE_SEGMENTS ? 0 : total / MAX_SEPARATE_SEGMENTS
  const segments: BarSegment[] = []
  for (const interval of intervals) {
    const { from, to } = interval
    const last = segments.at(-1)
    if (last && to - from < least && last.to - last.from < least)
      segments[segments.length - 1] = extendSegment(last, interval)
    else segments.push({ from, to, interval, parts: 1 })
  }
  return segments
}

const extendSegment = (segment: BarSegment, next: WaitInterval): BarSegment => ({
  from: segment.from,
  to: next.to,
  interval: next.to - next.from > segment.interval.to - segment.interval.from ? next : segment.interval,
  parts: segment.parts + 1,
})

export type TimeShare = Share<WaitInterval & WaitPart>
