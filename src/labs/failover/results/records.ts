// What has become of the records of a run: in the producer, and in the logs at the end.

import { groupBy } from '../../../base/core/groupBy.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import {
  APPEND,
  APPENDED,
  ASKED,
  AWAITS,
  AWAITS_MEMORY,
  CALLBACK,
  THREW,
} from '../../../simulation/client/trace/producerEvents.ts'
import type { FailoverInput } from '../../../simulation/cluster/input/world.ts'
import { NO_LEADER, PARTITION, TRUNCATED } from '../../../simulation/cluster/trace/events.ts'
import { CLEAN_ELECTION, PREFERRED_ELECTION } from '../../../simulation/cluster/trace/rules.ts'
import { activeCondition } from '../../../simulation/network/conditions.ts'
import { finalLogOf, isElection, roundedCount } from '../trace/queries.ts'

export type ProducedRecord = {
  readonly partition: number
  /** Its partition in the producer, which differs only in a reduced run (`Scale`). */
  readonly queue: number
  /** How many real records it stands for, of all producers. */
  readonly count: number
  /** How many offsets it takes in a log. A change of the cluster corrects `count` after the send(), but not this. */
  readonly size: number
  /** The events of its send() and of its outcome. That is -1 if it has none yet. */
  readonly sent: number
  ended: number
  isAcknowledged: boolean
  /** -1 if it is in none. */
  batch: number
  /** The event at which its send() starts to wait, and the event at which it returns. They are -1 if it has none. */
  blocked: number
  returned: number
}

/** Each list has an event for each simulated record. */
export type RecordOutcomes = {
  readonly records: readonly ProducedRecord[]
  /** The failures in the order in which they happen. A record can fail before an older one. */
  readonly failed: readonly number[]
  readonly failedButWritten: readonly number[]
  /** The acknowledgments of the records that are missing. */
  readonly lost: readonly number[]
  /** The last append of its batch, for each extra copy. */
  readonly duplicates: readonly number[]
  /** The append of its batch, for each record that is stored after a later one. */
  readonly reordered: readonly number[]
  /** The real records behind each list. In a reduced run, they are rounded. */
  readonly counts: { readonly [list in 'failed' | 'failedButWritten' | 'lost' | 'duplicates' | 'reordered']: number }
  /** The election or truncation that removed the first lost record, or -1. */
  readonly lossEvent: EventIndex
  /** The last append of a record that is in the log more than once, or -1. */
  duplicateEventOf(record: ProducedRecord): EventIndex
}

export const totalCountOf = (records: readonly ProducedRecord[]): number =>
  records.reduce((total, { count }) => total + count, 0)

const OK = word('ok')

export function recordOutcomesOf(
  trace: Trace,
  { workload: { partitions, producers }, world, assignments }: FailoverInput,
): RecordOutcomes {
  const { records, appends } = readRecords(trace, partitions, producers)
  const copies: number[] = []
  for (let partition = 0; partition < partitions; partition++)
    for (const batch of finalLogOf(trace, partition)) copies[batch] = (copies[batch] ?? 0) + 1
  const failed = records.filter(({ ended, isAcknowledged }) => ended >= 0 && !isAcknowledged)
  const leaders = assignments.map(([first]) => first)
  for (const event of eventsOfKind(trace, PARTITION)) {
    const leader = fieldOf(trace, event, 'leader')
    if (leader !== NO_LEADER) leaders[fieldOf(trace, event, 'partition')] = leader
  }
  // With acks=0, a record is complete before it reaches the broker.
  const isInTransit = ({ batch, ended, partition }: ProducedRecord): boolean => {
    const sentAt = timeOf(trace, ended)
    const { latencyOut, service } = activeCondition(world.hosts[leaders[partition]].conditions[0], sentAt)
    return appends[batch] === undefined && trace.until - sentAt <= latencyOut + service
  }
  const lost = records.filter((record) => record.isAcknowledged && !copies[record.batch] && !isInTransit(record))
  const written = failed.filter(({ batch }) => copies[batch])
  const reordered = findReordered(trace, records, partitions)
  const sum = (list: readonly ProducedRecord[], times = (_: ProducedRecord): number => 1): number =>
    roundedCount(
      trace,
      list.reduce((total, record) => total + record.count * times(record), 0),
    )
  return {
    records,
    counts: {
      failed: sum(failed),
      failedButWritten: sum(written),
      lost: sum(lost),
      reordered: sum(reordered),
      duplicates: sum(records, ({ batch }) => Math.max(0, (copies[batch] ?? 0) - 1)),
    },
    failed: failed.map(({ ended }) => ended).sort((a, b) => a - b),
    failedButWritten: written.map(({ ended }) => ended).sort((a, b) => a - b),
    lost: lost.map(({ ended }) => ended),
    duplicates: records.flatMap(({ batch }) =>
      copies[batch] > 1 ? Array(copies[batch] - 1).fill(appends[batch]) : [],
    ),
    reordered: reordered.map(({ batch, sent }) => appends[batch] ?? sent),
    duplicateEventOf: ({ batch }) => (copies[batch] > 1 ? (appends[batch] ?? -1) : -1),
    lossEvent: lost.length > 0 ? lossEventOf(trace, lost[0], appends[lost[0].batch]) : -1,
  }
}

/**
 * Returns the records that a log has after one that the producer sent to that partition later. That is Kafka's promise of
 * order, which a retry can break without idempotence (ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION_DOC). Only the
 * first copy of a record counts, because a further one is a duplicate.
 */
function findReordered(trace: Trace, records: readonly ProducedRecord[], partitions: number): ProducedRecord[] {
  const recordsByBatch = groupBy(records, ({ batch }) => batch)
  const lastReturnByQueue = new Map<number, EventIndex>()
  const reordered: ProducedRecord[] = []
  for (let partition = 0; partition < partitions; partition++) {
    for (const batch of new Set(finalLogOf(trace, partition))) {
      // The order is that in which the calls return. One that blocks can be overtaken by that of another thread.
      const batchRecords = (recordsByBatch.get(batch) ?? []).sort((a, b) => a.returned - b.returned)
      for (const record of batchRecords) {
        if (record.returned < (lastReturnByQueue.get(record.queue) ?? -1)) reordered.push(record)
        else lastReturnByQueue.set(record.queue, record.returned)
      }
    }
  }
  return reordered
}

/** `appends` has the last APPENDED event of each batch. */
function readRecords(
  trace: Trace,
  partitions: number,
  producers: number,
): { records: ProducedRecord[]; appends: (number | undefined)[] } {
  const records: ProducedRecord[] = []
  const appends: number[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const kind = kindOf(trace, event)
    if (kind === ASKED)
      records.push({
        partition: fieldOf(trace, event, 'partition') % partitions,
        queue: fieldOf(trace, event, 'partition'),
        count: (trace.series?.counts[records.length] ?? 1) * producers,
        size: (trace.series?.sizes[records.length] ?? 1) * producers,
        sent: event,
        ended: -1,
        isAcknowledged: false,
        batch: -1,
        blocked: -1,
        returned: -1,
      })
    else if (kind === APPEND) {
      const record = records[fieldOf(trace, event, 'record')]
      record.batch = fieldOf(trace, event, 'batch')
      record.returned = event
    } else if (kind === AWAITS || kind === AWAITS_MEMORY) records[fieldOf(trace, event, 'record')].blocked = event
    else if (kind === APPENDED) appends[fieldOf(trace, event, 'batch')] = event
    else if (kind === CALLBACK || kind === THREW) {
      const record = records[fieldOf(trace, event, 'record')]
      record.ended = event
      if (record.returned < 0) record.returned = event
      record.isAcknowledged = fieldOf(trace, event, 'outcome') === OK
    }
  }
  return { records, appends }
}

function lossEventOf(
  trace: Trace,
  { batch, partition, ended }: ProducedRecord,
  appended: number | undefined,
): EventIndex {
  if (appended === undefined) return ended
  const elections = eventsOfKind(trace, PARTITION).filter(
    (event) => fieldOf(trace, event, 'partition') === partition && isElection(trace, event),
  )
  const before = elections.findLast((event) => event < appended)
  const wasReplaced = before !== undefined && fieldOf(trace, before, 'leader') !== subjectAt(trace, appended).host
  const truncation = eventsOfKind(trace, TRUNCATED).find(
    (event) => event > appended && restFieldsOf(trace, event).includes(batch),
  )
  if (wasReplaced) return truncation ?? before
  // After an election between in-sync replicas, a later one can be the one that loses the record.
  const later = elections.filter((event) => event > appended && event < (truncation ?? Infinity))
  const isInSync = (event: EventIndex): boolean =>
    hasRule(trace, event, CLEAN_ELECTION) || hasRule(trace, event, PREFERRED_ELECTION)
  return later.find((event) => !isInSync(event)) ?? later.at(0) ?? truncation ?? ended
}
