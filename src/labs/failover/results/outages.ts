// Finds the outages of a partition, and splits each into parts that say why it lasts so long. An outage is a time in
// which records wait and none is acknowledged.
//
// For example, a leader goes offline at 10 s, and the next record is acknowledged at 40 s. The first part is the 9 s
// until the controller notices the failure, and the second is a short election. The cluster is writable from then on,
// but the producer waits another 21 s for the old leader. The last part is the request that succeeds.
//
// Three kinds of time ranges occur, each from `from` to `to` in ms. A period is a time in which the partition is in one
// state, such as `no leader`. A wait (`ProducerWait`) is a time in which the producer waits for one broker. A part is a
// piece of an outage. Each period that overlaps the outage becomes a part. Only a `writable` period is split further,
// by the producer’s waits and by what else it does.

import { lengthOf, type Range } from '../../../base/core/range.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  firstEventFrom,
  hasKind,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { BATCH, HELD } from '../../../simulation/client/trace/producerEvents.ts'
import { QUORUM, type WriteState } from '../../../simulation/cluster/trace/events.ts'
import { errorOf } from '../../shared/client/results/batchError.ts'
import { isBacklogRule } from '../../shared/client/results/recordTime.ts'
import { lacksMajority } from '../trace/queries.ts'
import type { Period } from './periods.ts'
import type { ProducerWait, ProducerWaits } from './producerWaits.ts'
import type { ProducedRecord } from './records.ts'

export type Outage = {
  readonly partition: number
  /** The producer's queue that the records wait in. It differs from the partition only in a reduced run. */
  readonly queue: number
  /** The time of the previous acknowledgment, or of the next send() if no record waited then. */
  readonly from: number
  readonly to: number
  /** The record whose acknowledgment ends it. Undefined if the run ends first. */
  readonly next: ProducedRecord | undefined
}

/**
 * A part of an outage that has one reason. Its kind is the state in which the cluster blocks writes, or one of these:
 * - `producer waits`: the producer waits for a broker that does not respond. Only this kind has `wait`.
 * - `backlog`: the producer is still sending earlier batches.
 * - `sequence gap`: the leader keeps rejecting a batch, because an earlier one is missing.
 * - `backoff`: the producer has not sent the record that ends the outage, for any other reason.
 * - `request`: the last request or its response is on its way.
 */
export type OutagePart = Pick<Period, 'broker' | 'from' | 'to' | 'startEvent' | 'endEvent'> & {
  readonly kind: Exclude<WriteState, 'writable'> | 'producer waits' | 'backoff' | 'backlog' | 'sequence gap' | 'request'
  readonly wait?: ProducerWait
}

/** What is known about the producer and one partition. `lastSends` has the event that last sends each batch. */
type PartitionHistory = ProducerWaits & {
  readonly periods: readonly Period[]
  readonly records: readonly ProducedRecord[]
  /** The longest wait for an acknowledgment in a healthy cluster, in ms. */
  readonly usualWait: number
}

/**
 * Returns all waits for an acknowledgment in order, even the usual ones of a few ms. `records` are those of one queue,
 * in the order of their send(). Their `sent` and `ended` are events, so a larger one is later.
 */
export function findAcknowledgmentWaits(trace: Trace, records: readonly ProducedRecord[]): Outage[] {
  const [{ partition, queue }] = records
  const acknowledged = records.filter(({ isAcknowledged }) => isAcknowledged).sort((a, b) => a.ended - b.ended)
  const outages: Outage[] = []
  let previousAckEvent = 0
  let oldestOpenIndex = 0
  // The last round finds the outage that no acknowledgment ends, if there is one.
  for (const next of [...acknowledged, undefined]) {
    // Skips the records that had succeeded or failed by the previous acknowledgment. The wait starts with the oldest
    // other one.
    while (oldestOpenIndex < records.length && hasEndedBy(records[oldestOpenIndex], previousAckEvent)) oldestOpenIndex++
    if (oldestOpenIndex === records.length) break

    const from = timeOf(trace, Math.max(previousAckEvent, records[oldestOpenIndex].sent))
    const to = next ? timeOf(trace, next.ended) : trace.until
    outages.push({ partition, queue, from, to, next })
    if (next) previousAckEvent = next.ended
  }
  return outages
}

function hasEndedBy(record: ProducedRecord, event: EventIndex): boolean {
  return record.ended !== NO_EVENT && record.ended <= event
}

/** Splits an outage into adjacent parts. */
export function splitOutage(trace: Trace, outage: Outage, history: PartitionHistory): OutagePart[] {
  // Each broker that applies an election starts another `election` period. Only the first is kept, and lasts until the
  // next state.
  const periods = history.periods.filter(({ state }, index) => {
    const continuesElection = state === 'election' && history.periods[index - 1]?.state === 'election'
    return !continuesElection
  })

  const parts: OutagePart[] = []
  for (const [index, period] of periods.entries()) {
    const periodEndsAt = periods[index + 1]?.from ?? trace.until
    const overlap = { from: Math.max(period.from, outage.from), to: Math.min(periodEndsAt, outage.to) }
    if (lengthOf(overlap) <= 0) continue
    if (period.state === 'writable')
      parts.push(...splitWritablePeriod(trace, outage, { ...period, ...overlap }, history))
    else parts.push({ ...period, ...overlap, kind: period.state })
  }
  return parts
}

/**
 * Returns the parts of a period in which the cluster could acknowledge a record, so that the producer causes the delay.
 */
function splitWritablePeriod(trace: Trace, { next }: Outage, period: Period, history: PartitionHistory): OutagePart[] {
  const { leader, startEvent } = period
  const waits = findRelevantWaits(period, history)
  // `next` is the record that ends the outage. From the last time that its batch is sent, only the request is awaited.
  const lastSendEvent = (next && history.lastSends[next.batch]) ?? NO_EVENT
  const lastSendAt = lastSendEvent === NO_EVENT ? Infinity : timeOf(trace, lastSendEvent)
  const ackEvent = next?.ended ?? NO_EVENT

  const requestPart = (from: number, to: number): OutagePart => ({
    kind: 'request',
    broker: leader,
    from,
    to,
    startEvent: lastSendEvent,
    endEvent: ackEvent,
  })

  /**
   * Returns the part that starts at this time: a wait for a broker if one goes on, or else the last request if that has
   * been sent, or else a delay inside the producer. It lasts until the next of those starts, or the period ends.
   */
  function findPartStartingAt(from: number): OutagePart {
    const wait = waits.find((candidate) => candidate.from <= from && from < candidate.to)
    if (wait) {
      const to = Math.min(period.to, wait.to)
      // A wait for the leader itself can reach into this period. If its rest is no longer than a usual request, the
      // response is simply on its way, and the producer is not to blame.
      const isResponseOnItsWay = wait.broker === leader && wait.to - from <= history.usualWait
      return isResponseOnItsWay ? requestPart(from, to) : { ...wait, kind: 'producer waits', wait, from, to }
    }

    const laterStarts = [...waits.map((laterWait) => laterWait.from), lastSendAt].filter((at) => at > from)
    const to = Math.min(period.to, ...laterStarts)
    if (from >= lastSendAt) return requestPart(from, to)
    const kind = classifyDelay(trace, history, { from, to })
    return { kind, broker: leader, from, to, startEvent, endEvent: to === lastSendAt ? lastSendEvent : NO_EVENT }
  }

  const parts: OutagePart[] = []
  let coveredUntil = period.from
  while (coveredUntil < period.to) {
    const part = findPartStartingAt(coveredUntil)
    parts.push(part)
    coveredUntil = part.to
  }
  return parts
}

/** Returns the producer's waits during a period that can hold back the records of the partition. */
function findRelevantWaits(period: Period, { waits, records }: PartitionHistory): ProducerWait[] {
  return waits.filter(({ broker, batches, from, to }) => {
    if (to <= period.from || from >= period.to) return false
    if (broker === period.leader) return true
    // A wait without batches, such as one for a connection or for metadata, can concern any partition.
    if (batches.length === 0) return true
    return records.some(({ batch }) => batches.includes(batch))
  })
}

/** Returns why no record is acknowledged in a time in which the leader is available and responds. */
function classifyDelay(trace: Trace, history: PartitionHistory, range: Range): OutagePart['kind'] {
  if (hasSequenceGap(trace, history.records, range)) return 'sequence gap'
  return hasBacklog(trace, history, range) ? 'backlog' : 'backoff'
}

/** Returns whether the producer keeps sending batches without any retry, while later batches wait for their turn. */
function hasBacklog(trace: Trace, { records, lastSends, usualWait }: PartitionHistory, { from, to }: Range): boolean {
  if (to - from <= usualWait) return false
  const batchesOfPartition = new Set(records.map(({ batch }) => batch))
  let isSending = false
  let isQueued = false
  for (let event = firstEventFrom(trace, from); event < trace.eventCount && timeOf(trace, event) < to; event++) {
    // BATCH is a change of a batch’s state, and HELD says why the producer holds a batch back.
    const changesBatchState = hasKind(trace, event, BATCH)
    if (!changesBatchState && !hasKind(trace, event, HELD)) continue
    const batch = fieldOf(trace, event, 'batch')
    if (!batchesOfPartition.has(batch)) continue
    if (changesBatchState && wordAt(trace, event, 'to') === 'RETRYING') return false

    const sendEvent = lastSends[batch] ?? NO_EVENT
    // A backlog needs both: some batch is sent within this time, and some batch waits behind earlier ones.
    isSending ||= sendEvent > event && timeOf(trace, sendEvent) < to
    isQueued ||= isBacklogRule(ruleOf(trace, event))
  }
  return isSending && isQueued
}

/** A single rejection only follows the error of an earlier batch, which is then sent again. */
const MIN_REJECTIONS_FOR_GAP = 3

/** Returns whether the leader keeps rejecting one of these records, because a batch before it is missing. */
function hasSequenceGap(trace: Trace, records: readonly ProducedRecord[], { from, to }: Range): boolean {
  const rejectionsByBatch = new Map<number, number>()
  for (let event = firstEventFrom(trace, from); event < trace.eventCount && timeOf(trace, event) < to; event++) {
    const isRejection = hasKind(trace, event, BATCH) && errorOf(trace, event) === 'OUT_OF_ORDER_SEQUENCE_NUMBER'
    if (!isRejection) continue
    const batch = fieldOf(trace, event, 'batch')
    rejectionsByBatch.set(batch, (rejectionsByBatch.get(batch) ?? 0) + 1)
  }
  return records.some(({ batch }) => (rejectionsByBatch.get(batch) ?? 0) >= MIN_REJECTIONS_FOR_GAP)
}

/** Returns whether the KRaft controllers lack a majority at some moment of this time. */
export function lacksMajorityIn(trace: Trace, { from, to }: Range): boolean {
  const quorumEvents = eventsOfKind(trace, QUORUM).filter((event) => timeOf(trace, event) < to)
  // The last change before the range decides the state at its start.
  const firstRelevantEvent = quorumEvents.findLast((event) => timeOf(trace, event) <= from) ?? 0
  return quorumEvents.some((event) => event >= firstRelevantEvent && lacksMajority(trace, event))
}
