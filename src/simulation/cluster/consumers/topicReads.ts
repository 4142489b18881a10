// Models      how a leader serves the fetches of consumers: up to its high watermark, and with a long poll.
// Kafka       ReplicaManager.fetchMessages; DelayedFetch; KIP-951.
// Leaves out  fetch sessions, byte limits, fetching from followers, and the round trip that validates a position.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { RANK_NETWORK } from '../../../base/core/engine/engine.ts'
import { instant } from '../../../base/core/time.ts'
import { commonLength } from '../fetchers.ts'
import type { BrokerProcess } from '../process.ts'
import type { LogEntry } from '../replica.ts'
import { NO_LEADER } from '../trace/events.ts'
import type { ClusterGroupContext } from './context.ts'
import type { FetchCall } from './requests.ts'

type Waiting = { readonly call: FetchCall; readonly broker: BrokerProcess; readonly respond: () => void }

export class TopicReads {
  private readonly waiting = new Map<number, Waiting>()
  private fetches = 0
  private readonly onWaitOver: number
  /** By partition: the newest leader epoch that has served a fetch, and the log that consumers can have seen. */
  private readonly served: { epoch: number; readonly log: LogEntry[] }[]
  /** By the producer's batch: how many of its records a poll has returned. */
  private readonly readCounts: (number | undefined)[] = []

  /** @param truncated a new leader lacks the records from this offset on */
  constructor(
    private readonly group: ClusterGroupContext,
    private readonly truncated: (partition: number, offset: number) => void,
  ) {
    const { context, replicas } = group.cluster
    this.served = context.input.assignments.map(() => ({ epoch: 0, log: [] }))
    this.onWaitOver = context.engine.on((id) => this.complete(id))
    for (const replica of replicas.slice(0, this.served.length).flat())
      replica.onChange = () => {
        this.waiting.forEach((fetch, id) => {
          if (fetch.broker === replica.process && this.hasNews(fetch)) this.complete(id)
        })
      }
  }

  fetch(call: FetchCall, broker: BrokerProcess, respond: () => void): void {
    const { now, input, cluster } = this.group
    const id = this.fetches++
    const fetch = { call, broker, respond }
    this.waiting.set(id, fetch)
    if (this.hasNews(fetch)) this.complete(id)
    else cluster.context.engine.schedule(instant(now + input.fetchMaxWait), RANK_NETWORK, this.onWaitOver, id, 0, -1)
  }

  /**
   * Notes that a poll returns the offsets from `from` up to `to`. Returns true if any record is read for the first time.
   * Records are tracked by batch, because a truncation reuses offsets, and a retry can write a record twice.
   */
  markRead(partition: number, from: number, to: number): boolean {
    const { log } = this.served[partition]
    let hasNew = false
    for (let n = countUpTo(log, from, ({ end }) => end); n < log.length; n++) {
      const { batch, end } = log[n]
      const count = Math.min(to, end) - (n > 0 ? log[n - 1].end : 0)
      if (count <= 0) break
      if (count <= (this.readCounts[batch] ?? 0)) continue
      this.readCounts[batch] = count
      hasNew = true
    }
    return hasNew
  }

  private hasNews({ call, broker }: Waiting): boolean {
    return call.partitions.some((partition, n) => {
      const end = this.endOf(partition, broker)
      return end < 0 || end > call.offsets[n]
    })
  }

  private complete(id: number): void {
    const fetch = this.waiting.get(id)
    if (!fetch) return
    const { call, broker, respond } = fetch
    const { cluster, now } = this.group
    if (broker.faults.silent > 0) return broker.at(now, () => this.complete(id))
    const locked = cluster.lockedReplicaOf(broker)
    if (locked && call.partitions.includes(locked.partition)) return locked.afterUnlock(() => this.complete(id))
    this.waiting.delete(id)
    if (!broker.isListening) return
    const ends = call.partitions.map((partition) => this.endOf(partition, broker))
    call.ends = ends
    if (cluster.context.input.behavior.namesNewLeader && ends.includes(-1))
      call.leaders = cluster.leadersIn(
        broker.metadata,
        (partition, leader) => leader !== NO_LEADER && ends[call.partitions.indexOf(partition)] < 0,
      )
    respond()
  }

  /** The high watermark in records, or -1. A leader that does not know of its successor yet has no new records. */
  private endOf(partition: number, broker: BrokerProcess): number {
    const replica = this.group.cluster.replicaOf(partition, broker.id)
    const served = this.served[partition]
    if (!replica?.state || !replica.isLeader) return -1
    if (replica.state.leaderEpoch < served.epoch) return 0
    const { log, highWatermark } = replica
    served.epoch = replica.state.leaderEpoch
    if (served.log.at(-1) !== log[served.log.length - 1]) {
      served.log.length = commonLength(served.log, log)
      this.truncated(partition, served.log.at(-1)?.end ?? 0)
    }
    while (served.log.length < highWatermark) served.log.push(log[served.log.length])
    return highWatermark > 0 ? log[highWatermark - 1].end : 0
  }
}
