// What the logs of the leaders hold at each instant, in records.
//
// The results of a run judge by the final logs. A card cannot, so here an acknowledged record is lost for as long as the
// present leader lacks it. With acks=0, a record is complete before it reaches a log, so none counts as lost.

import { sum } from '../../../base/core/sum.ts'
import { type EventIndex, eventsOfKind, fieldOf, hasKind, subjectAt, timeOf } from '../../../base/core/trace/trace.ts'
import { History } from '../../../drawing/cluster/history.ts'
import { APPENDED, CALLBACK } from '../../../simulation/client/trace/producerEvents.ts'
import { HIGH_WATERMARK, ROLE } from '../../../simulation/cluster/trace/events.ts'
import type { FailoverRun } from '../results/failoverRun.ts'
import { batchesOf, indexLogs, truncated } from '../results/logs.ts'
import { type ProducedRecord, totalCountOf } from '../results/records.ts'

/** A partition's log at its latest leader. */
type LeaderLog = {
  readonly broker: number
  readonly epoch: number
  readonly firstOwnOffset: number
  readonly batches: Set<number>
}

export class StoredRecords {
  /** These 3 are by partition. `committed` is the high watermark. */
  readonly lost: readonly History<number>[]
  readonly duplicates: readonly History<number>[]
  readonly committed: readonly History<number>[]
  private readonly logs: readonly ReturnType<typeof indexLogs>[]
  private readonly leaders: LeaderLog[]
  private readonly acknowledged: ProducedRecord[][]
  /** The real records of each batch. */
  private readonly counts: number[] = []

  constructor(private readonly run: FailoverRun) {
    const {
      trace,
      records,
      input: { assignments, group },
    } = run
    const sizes: number[] = []
    for (const { batch, size, count } of records.filter((each) => each.batch >= 0)) {
      sizes[batch] = (sizes[batch] ?? 0) + size
      this.counts[batch] = (this.counts[batch] ?? 0) + count
    }
    const zeros = (): History<number>[] => assignments.map(() => new History(0))
    this.lost = zeros()
    this.duplicates = zeros()
    this.committed = zeros()
    this.logs = assignments.map((_, partition) => indexLogs(trace, partition, sizes))
    this.leaders = assignments.map(([broker]) => ({ broker, epoch: 1, firstOwnOffset: 0, batches: new Set() }))
    this.acknowledged = assignments.map(() => [])
    for (const event of eventsOfKind(trace, CALLBACK, APPENDED, ROLE))
      if (hasKind(trace, event, CALLBACK)) this.complete(records[fieldOf(trace, event, 'record')], timeOf(trace, event))
      else this.readBroker(event)
    if (group) for (const event of eventsOfKind(trace, HIGH_WATERMARK)) this.readBroker(event)
  }

  private complete(record: ProducedRecord, at: number): void {
    const { partition, batch, count, isAcknowledged } = record
    if (!isAcknowledged || !this.run.input.producer.config.acknowledged) return
    this.acknowledged[partition].push(record)
    if (!this.leaders[partition].batches.has(batch)) this.lost[partition].set(at, this.lost[partition].latest + count)
  }

  private readBroker(event: EventIndex): void {
    const { trace } = this.run
    const field = (name: string): number => fieldOf(trace, event, name)
    const [at, partition, broker] = [timeOf(trace, event), field('partition'), subjectAt(trace, event).host ?? 0]
    const leader = this.leaders.at(partition)
    if (!leader) return
    if (hasKind(trace, event, HIGH_WATERMARK))
      this.committed[partition].set(at, truncated(this.logs[partition](broker, at), field('offset'))?.end ?? 0)
    else if (hasKind(trace, event, ROLE)) {
      if (field('leader') === broker && field('epoch') > leader.epoch) this.lead(partition, broker, field('epoch'), at)
    } else if (broker === leader.broker && field('offset') >= leader.firstOwnOffset) {
      const [batch, duplicates] = [field('batch'), this.duplicates[partition]]
      if (leader.batches.has(batch)) duplicates.set(at, duplicates.latest + this.counts[batch])
      leader.batches.add(batch)
    }
  }

  private lead(partition: number, broker: number, epoch: number, at: number): void {
    const log = batchesOf(this.logs[partition](broker, at))
    const batches = new Set(log)
    const [all, distinct] = [log, [...batches]].map((list) => sum(list.map((batch) => this.counts[batch])))
    this.leaders[partition] = { broker, epoch, firstOwnOffset: log.length, batches }
    this.duplicates[partition].set(at, all - distinct)
    this.lost[partition].set(at, totalCountOf(this.acknowledged[partition].filter(({ batch }) => !batches.has(batch))))
  }
}
