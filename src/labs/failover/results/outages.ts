// The times in which records wait and none is acknowledged, and their parts.

import { groupBy } from '../../../base/core/groupBy.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import {
  fieldOf,
  firstRowFrom,
  hasKind,
  rowsOfKind,
  ruleOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { BATCH, HELD } from '../../../simulation/client/trace/producerEvents.ts'
import { QUORUM, type WriteState } from '../../../simulation/cluster/trace/events.ts'
import { errorOf } from '../../shared/client/results/batchError.ts'
import { isBacklogRule } from '../../shared/client/results/recordTime.ts'
import { lacksMajority } from '../trace/rows.ts'
import type { Period } from './periods.ts'
import type { ProducerWait, ProducerWaits } from './producerWaits.ts'
import type { ProducedRecord } from './records.ts'

export type Outage = {
  readonly partition: number
  /** As in `ProducedRecord`. */
  readonly queue: number
  /** From the previous acknowledgment, or from the next send() if no record waited then. */
  readonly from: number
  readonly to: number
  /** The record whose acknowledgment ends it. Undefined if the run ends first. */
  readonly next: ProducedRecord | undefined
}

/** The cluster blocks writes, or the producer has not found the leader or cannot keep up, or the last request is on its way. */
export type OutagePart = Pick<Period, 'broker' | 'from' | 'to' | 'startRow' | 'endRow'> & {
  readonly kind: Exclude<WriteState, 'writable'> | 'producer waits' | 'backoff' | 'backlog' | 'sequence gap' | 'request'
  readonly wait?: ProducerWait
}

/**
 * The parts, the one that decides most first. A wait of the producer counts from its start, because it runs during
 * the parts before it: a faster election would not end it sooner.
 */
export function byInfluence(parts: readonly OutagePart[]): OutagePart[] {
  const influenceOf = ({ from, to, wait }: OutagePart): number => to - (wait?.from ?? from)
  return parts.toSorted((a, b) => influenceOf(b) - influenceOf(a))
}

/** All waits for an acknowledgment in a partition, in order. `records` are those of one of its queues. */
export function outagesOf(trace: Trace, records: readonly ProducedRecord[]): Outage[] {
  const [{ partition, queue }] = records
  const acknowledged = records.filter(({ isAcknowledged }) => isAcknowledged).sort((a, b) => a.ended - b.ended)
  const outages: Outage[] = []
  let [previous, oldest] = [0, 0]
  for (const next of [...acknowledged, undefined]) {
    while (oldest < records.length && records[oldest].ended >= 0 && records[oldest].ended <= previous) oldest++
    if (oldest === records.length) break
    const from = timeOfRow(trace, Math.max(previous, records[oldest].sent))
    outages.push({ partition, queue, from, to: next ? timeOfRow(trace, next.ended) : trace.until, next })
    previous = next?.ended ?? previous
  }
  return outages
}

type Sources = ProducerWaits & {
  readonly periods: readonly Period[]
  readonly records: readonly ProducedRecord[]
  readonly usualWait: number
}

/** Splits an outage into adjacent parts. `periods` and `records` are those of its partition. */
export function partsOf(trace: Trace, outage: Outage, sources: Sources): OutagePart[] {
  // Each broker that applies an election starts a period.
  const periods = sources.periods.filter(({ state }, n, all) => state !== 'election' || all[n - 1]?.state !== state)
  return periods.flatMap((period, n) => {
    const to = periods[n + 1]?.from ?? trace.until
    const range = { from: Math.max(period.from, outage.from), to: Math.min(to, outage.to) }
    if (lengthOf(range) <= 0) return []
    return period.state === 'writable'
      ? producerParts(trace, outage, { ...period, ...range }, sources)
      : { ...period, ...range, kind: period.state }
  })
}

function producerParts(trace: Trace, { next }: Outage, period: Period, sources: Sources): OutagePart[] {
  const { waits, lastSends, records, usualWait } = sources
  const isRelevant = ({ broker, batches }: ProducerWait): boolean =>
    broker === period.leader || batches.length === 0 || records.some(({ batch }) => batches.includes(batch))
  const relevant = waits.filter((wait) => wait.to > period.from && wait.from < period.to && isRelevant(wait))
  const sendRow = (next && lastSends[next.batch]) ?? -1
  const sentAt = sendRow < 0 ? Infinity : timeOfRow(trace, sendRow)
  const parts: OutagePart[] = []
  for (let from = period.from; from < period.to; from = parts[parts.length - 1].to) {
    const wait = relevant.find((each) => each.from <= from && from < each.to)
    const starts = [...relevant.map((each) => each.from), sentAt].filter((at) => at > from)
    const to = Math.min(period.to, ...(wait ? [wait.to] : starts))
    const { leader: broker, startRow } = period
    // Once the leader can respond, the rest of a wait for it is the way back.
    if (wait && (wait.broker !== broker || wait.to - from > usualWait))
      parts.push({ ...wait, kind: 'producer waits', wait, from, to })
    else if (!wait && from < sentAt)
      parts.push({
        kind: kindOfDelay(trace, sources, { from, to }),
        broker,
        from,
        to,
        startRow,
        endRow: to === sentAt ? sendRow : -1,
      })
    else parts.push({ kind: 'request', broker, from, to, startRow: sendRow, endRow: next?.ended ?? -1 })
  }
  return parts
}

/** Returns why no record is acknowledged in a time in which the leader is available and responds. */
function kindOfDelay(trace: Trace, sources: Sources, range: Range): OutagePart['kind'] {
  if (hasSequenceGap(trace, sources.records, range)) return 'sequence gap'
  return hasBacklog(trace, sources, range) ? 'backlog' : 'backoff'
}

/** Whether the producer keeps sending batches without any retry, while later batches wait for their turn. */
function hasBacklog(trace: Trace, { records, lastSends, usualWait }: Sources, range: Range): boolean {
  if (lengthOf(range) <= usualWait) return false
  const ownBatches = new Set(records.map(({ batch }) => batch))
  let [isSending, isQueued] = [false, false]
  for (let row = firstRowFrom(trace, range.from); row < trace.rows && timeOfRow(trace, row) < range.to; row++) {
    const isOfBatch = hasKind(trace, row, BATCH) || hasKind(trace, row, HELD)
    const batch = isOfBatch ? fieldOf(trace, row, 'batch') : -1
    if (!isOfBatch || !ownBatches.has(batch)) continue
    if (hasKind(trace, row, BATCH) && wordAt(trace, row, 'to') === 'RETRYING') return false
    const sendRow = lastSends[batch] ?? -1
    isSending ||= sendRow > row && timeOfRow(trace, sendRow) < range.to
    isQueued ||= isBacklogRule(ruleOf(trace, row))
  }
  return isSending && isQueued
}

/** A single rejection only follows the error of an earlier batch, which is then sent again. */
const GAP_REJECTIONS = 3

/** Whether the leader keeps rejecting one of these records, because a batch before it is missing. */
function hasSequenceGap(trace: Trace, records: readonly ProducedRecord[], { from, to }: Range): boolean {
  const rejected: number[] = []
  for (let row = firstRowFrom(trace, from); row < trace.rows && timeOfRow(trace, row) < to; row++)
    if (hasKind(trace, row, BATCH) && errorOf(trace, row) === 'OUT_OF_ORDER_SEQUENCE_NUMBER')
      rejected.push(fieldOf(trace, row, 'batch'))
  const byBatch = groupBy(rejected, (batch) => batch)
  return records.some(({ batch }) => (byBatch.get(batch)?.length ?? 0) >= GAP_REJECTIONS)
}

export function lacksMajorityIn(trace: Trace, { from, to }: Range): boolean {
  const rows = rowsOfKind(trace, QUORUM).filter((row) => timeOfRow(trace, row) < to)
  const first = rows.findLast((row) => timeOfRow(trace, row) <= from) ?? 0
  return rows.some((row) => row >= first && lacksMajority(trace, row))
}
