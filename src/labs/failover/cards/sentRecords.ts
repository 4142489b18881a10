// Where the producer's records are at each instant. A record that was sent has succeeded, has failed, or waits. It waits
// for the broker that has its request, and otherwise for the leader in the producer's metadata.

import { groupBy } from '../../../base/core/groupBy.ts'
import { fieldOf, kindOf, restFieldsOf, subjectAt, timeOf, wordAt } from '../../../base/core/trace/trace.ts'
import { History } from '../../../drawing/cluster/history.ts'
import { SEND } from '../../../simulation/client/trace/events.ts'
import { ASKED, BATCH, CALLBACK, THREW } from '../../../simulation/client/trace/producerEvents.ts'
import { queuesOf } from '../../../simulation/cluster/input/scale.ts'
import { PRODUCER_CLIENT } from '../../../simulation/cluster/trace/knownLeaders.ts'
import type { ProducedRecord } from '../results/records.ts'
import { type Backlog, type Belief, beliefsOf } from './clients.ts'
import type { Weighted } from './partitionNames.ts'
import type { Servers } from './servers.ts'

/** The place of a record that is in no request. Any other place is a broker. */
const ACCUMULATOR = -1

type Queue = Weighted & { readonly belief: History<Belief>; readonly byPlace: Map<number, History<number>> }

export class SentRecords {
  readonly succeeded = new History(0)
  readonly failed = new History(0)
  /** The producer's partitions (`Scale`). One that is not used has no weight. */
  readonly queues: readonly Queue[]
  private readonly places = new Map<ProducedRecord, History<number>>()

  constructor(servers: Servers) {
    const {
      trace,
      records,
      input: { scale },
    } = servers.run
    const { length } = scale.partitions
    this.queues = beliefsOf(servers, PRODUCER_CLIENT, length * scale.queues).map((belief, queue) => {
      const partition = queue % length
      const used = queuesOf(scale, partition)
      return {
        partition,
        weight: queue < used * length ? scale.partitions[partition] / used : 0,
        belief,
        byPlace: new Map(),
      }
    })
    const batches = groupBy(records, ({ batch }) => batch)
    const moveBatch = (batch: number, place: number | undefined, at: number): void => {
      for (const record of batches.get(batch) ?? []) if (this.places.has(record)) this.move(record, place, at)
    }
    for (let event = 0; event < trace.eventCount; event++) {
      const [kind, at] = [kindOf(trace, event), timeOf(trace, event)]
      if (kind === ASKED) this.move(records[fieldOf(trace, event, 'record')], ACCUMULATOR, at)
      else if (kind === SEND)
        for (const batch of restFieldsOf(trace, event)) moveBatch(batch, subjectAt(trace, event).host, at)
      else if (kind === BATCH && wordAt(trace, event, 'to') === 'RETRYING')
        moveBatch(fieldOf(trace, event, 'batch'), ACCUMULATOR, at)
      else if (kind === CALLBACK || kind === THREW) this.end(records[fieldOf(trace, event, 'record')], at)
    }
  }

  backlogsAt(at: number): Backlog[] {
    const backlogs: Backlog[] = []
    for (const { partition, weight, belief, byPlace } of this.queues) {
      const own = { partition, weight, records: 0, ...belief.at(at) }
      for (const [broker, counts] of byPlace) {
        const records = counts.at(at)
        if (broker === ACCUMULATOR || broker === own.broker) own.records += records
        else if (records > 0) backlogs.push({ partition, weight, records, broker })
      }
      if (weight > 0 || own.records > 0) backlogs.push(own)
    }
    return backlogs
  }

  private end(record: ProducedRecord, at: number): void {
    const total = record.isAcknowledged ? this.succeeded : this.failed
    total.set(at, total.latest + record.count)
    this.move(record, undefined, at)
  }

  private move(record: ProducedRecord, place: number | undefined, at: number): void {
    const from = this.places.get(record)
    from?.set(at, from.latest - record.count)
    this.places.delete(record)
    if (place === undefined) return
    const { byPlace } = this.queues[record.queue]
    const to = byPlace.get(place) ?? new History(0)
    to.set(at, to.latest + record.count)
    byPlace.set(place, to)
    this.places.set(record, to)
  }
}
