// The lives of a run's records, or of its one call: records that are alike as one. A run of many records is read in pieces, between which the page goes on.

import type { Trace } from '../../../../core/trace/trace.ts'
import type { Word } from '../../../../core/trace/words.ts'
import { wordAt } from '../../../../results/names.ts'
import { limits } from '../../../../scenario/scenario.ts'
import { recordIndexOf, recordLifetimeOf, recordOutcomeOf } from '../results/recordIndex.ts'
import { apiCallIn, type CallRows, callIntervalsOf } from './apiCall.ts'
import type { WaitInterval } from './intervals.ts'
import { recordIntervalsOf, type TimeShare, timeSharesOf } from './record.ts'

/**
 * Records that lived alike, to the same end: of few records those that spent the same time on the same things in the same order, of many
 * those that spent any on the same things.
 */
export type LifetimeGroup = {
  /** By number, ascending. */
  readonly records: number[]
  /** undefined: open at the end of the run. */
  readonly outcome: Word | undefined
  /** The one that lived longest stands for all: its number, how long it lived, in ms, and what on. */
  record: number
  total: number
  stretches: readonly WaitInterval[]
  /** How long the one lived that lived shortest. */
  least: number
  /** The row at which that one ended, -1: it is open at the end of the run. */
  row: number
  /** What was called, where it is the life of a call. */
  readonly call?: Word
}

/** More records than these are told by what they have in common, whatever its length. */
export const MAX_RECORDS_FOR_EXACT_GROUPING = 50

/** The lives of a run's records, as far as they have been read. */
export class RunLifetimes {
  readonly groups: LifetimeGroup[] = []
  readonly count: number
  private processed = 0
  private readonly groupsByKey = new Map<string, LifetimeGroup>()
  /** The life of the first record of a batch holds those of its others. Batches that were opened long ago get no more records. */
  private readonly firstRecordIntervals = new Map<number, readonly WaitInterval[]>()

  constructor(private readonly trace: Trace) {
    this.count = recordIndexOf(trace).count
    const call = apiCallIn(trace)
    if (call) this.groups.push(callLifetime(trace, call))
  }

  get isDone(): boolean {
    return this.processed === this.count
  }

  /** Reads so many more records. */
  advance(records: number): void {
    const to = Math.min(this.processed + records, this.count)
    for (; this.processed < to; this.processed++) this.add(this.processed)
  }

  private add(record: number): void {
    const { from, to } = recordLifetimeOf(this.trace, record)
    const total = to - from
    const outcome = recordOutcomeOf(this.trace, record)
    const row = recordIndexOf(this.trace).ended[record] ?? -1
    const stretches = this.intervalsOf(record, from)
    const shape = groupKeyOf(outcome, stretches, this.count <= MAX_RECORDS_FOR_EXACT_GROUPING)
    const like = this.groupsByKey.get(shape)
    if (like === undefined) {
      const lives: LifetimeGroup = { records: [record], outcome, record, total, stretches, least: total, row }
      this.groupsByKey.set(shape, lives)
      this.groups.push(lives)
      return
    }
    like.records.push(record)
    like.least = Math.min(like.least, total)
    if (total > like.total) Object.assign(like, { record, total, stretches, row })
  }

  private intervalsOf(record: number, from: number): readonly WaitInterval[] {
    const { batch, awaits, memory } = recordIndexOf(this.trace)
    const own = batch[record] ?? -1
    const first = this.firstRecordIntervals.get(own)
    if (first && awaits[record] === -1 && memory[record] === -1) return intervalsSince(first, from)
    const stretches = recordIntervalsOf(this.trace, record)
    if (own >= 0) this.firstRecordIntervals.set(own, stretches)
    const [oldest] = this.firstRecordIntervals.keys()
    if (oldest !== undefined && this.firstRecordIntervals.size > limits.partitions)
      this.firstRecordIntervals.delete(oldest)
    return stretches
  }
}

function callLifetime(trace: Trace, call: CallRows): LifetimeGroup {
  const total = call.to - call.from
  const outcome = call.end < 0 ? undefined : wordAt(trace, call.end, 1)
  const stretches = callIntervalsOf(trace, call)
  return { records: [0], outcome, record: 0, total, stretches, least: total, row: call.end, call: call.name }
}

/** What of some stretches lies after an instant. */
const intervalsSince = (stretches: readonly WaitInterval[], at: number): readonly WaitInterval[] =>
  stretches.flatMap((each) => (each.to <= at ? [] : [each.from < at ? { ...each, from: at } : each]))

function groupKeyOf(outcome: Word | undefined, stretches: readonly WaitInterval[], exactly: boolean): string {
  const things = stretches.map(({ what, rule, from, to }) => {
    const thing = `${what} ${rule.setting ?? rule.id}`
    return exactly ? `${thing} ${to - from}` : thing
  })
  return [outcome, ...(exactly ? things : new Set(things))].join()
}

/** The shares of the one that stands for its like. */
export const groupTimeShares = ({ stretches }: LifetimeGroup): readonly TimeShare[] => timeSharesOf(stretches)

/** A stretch as it is drawn; `parts`: how many it stands for, of which it is the longest. */
export type BarSegment = {
  readonly from: number
  readonly to: number
  readonly stretch: WaitInterval
  readonly parts: number
}

/** More stretches than these cannot be told apart in a bar. */
const MAX_SEPARATE_SEGMENTS = 60

/** A life in pieces that can be drawn: its stretches, or where they are too many those that are short with their neighbours. */
export function barSegmentsOf({ stretches, total }: LifetimeGroup): readonly BarSegment[] {
  const least = stretches.length <= MAX_SEPARATE_SEGMENTS ? 0 : total / MAX_SEPARATE_SEGMENTS
  const pieces: BarSegment[] = []
  for (const stretch of stretches) {
    const { from, to } = stretch
    const last = pieces.at(-1)
    if (last && to - from < least && last.to - last.from < least)
      pieces[pieces.length - 1] = extendSegment(last, stretch)
    else pieces.push({ from, to, stretch, parts: 1 })
  }
  return pieces
}

const extendSegment = (piece: BarSegment, next: WaitInterval): BarSegment => ({
  from: piece.from,
  to: next.to,
  stretch: next.to - next.from > piece.stretch.to - piece.stretch.from ? next : piece.stretch,
  parts: piece.parts + 1,
})
