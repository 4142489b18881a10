// Models      the fetches of all followers: long polls, truncation, backoff and catching up.
// Kafka       AbstractFetcherThread; ReplicaFetcherThread; DelayedFetch; KIP-101, KIP-279.
// Leaves out  fetch sessions and byte limits. Each partition has its own fetches. One that is lost is sent again when
//             the fault ends.

import { RANK_NETWORK } from '../../base/core/engine/engine.ts'
import { instant } from '../../base/core/time.ts'
import type { Stopwatch } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { FETCH_WAIT_MAX } from '../../base/kafka/settings/settings.ts'
import { latencyBetween, longestLatencyOf } from '../network/zones.ts'
import type { Context } from './context.ts'
import type { LogEntry, Replica } from './replica.ts'
import { COPIED, NO_LEADER, TRUNCATED } from './trace/events.ts'
import * as rule from './trace/rules.ts'

type Fetcher = {
  readonly index: number
  readonly replica: Replica
  /** The fetchers of the partition, by broker. */
  readonly peers: Fetcher[]
  /** Only the latest step of a fetch counts. */
  step: number
  /** The leader at which its fetch waits for records. */
  waitsAt: Replica | undefined
  /** The response in transit: the entries from an offset on. */
  offset: number
  entries: readonly LogEntry[]
  /** Undefined until it fetches outside the ISR. */
  caughtUpAt: number | undefined
  readonly backoff: Stopwatch | undefined
  /** The event of what it did last. */
  event: EventIndex
}

export class Fetchers {
  private readonly all: Fetcher[] = []
  private readonly onFetch: number
  private readonly onWaitOver: number
  private readonly onResponse: number

  /** @param partitions the replicas of each partition */
  constructor(
    private readonly context: Context,
    partitions: readonly (readonly Replica[])[],
  ) {
    const handler = (handle: (fetcher: Fetcher, leader: Replica) => void): number =>
      context.engine.on((index, step) => {
        const fetcher = this.all[index]
        if (step === fetcher.step) fetcher.backoff?.expire()
        const leader = step === fetcher.step ? this.leaderOf(fetcher) : undefined
        if (leader) handle(fetcher, leader)
      })
    this.onFetch = handler((fetcher, leader) => this.handleFetch(fetcher, leader))
    this.onWaitOver = handler((fetcher, leader) => leader.process.faults.silent === 0 && this.respond(fetcher, leader))
    this.onResponse = handler((fetcher, leader) => this.handleResponse(fetcher, leader))
    for (const replicas of partitions) {
      const peers: Fetcher[] = []
      for (const replica of replicas) peers[replica.process.id] = this.add(replica, peers)
    }
  }

  /** Whether a follower has yet to catch up. */
  get isCatchingUp(): boolean {
    return this.all.some(({ caughtUpAt = 0, replica }) => replica.process.isWorking && caughtUpAt > this.context.now)
  }

  /** Sends the fetches from and to a broker again, after a fault has ended. */
  retry(broker: number, cause: EventIndex): void {
    for (const fetcher of this.all)
      if (fetcher.replica.process.id === broker || fetcher.replica.state?.leader === broker)
        this.restart(fetcher, cause)
  }

  private add(replica: Replica, peers: Fetcher[]): Fetcher {
    const index = this.all.length
    const fetcher: Fetcher = {
      index,
      replica,
      peers,
      step: 0,
      waitsAt: undefined,
      offset: 0,
      entries: [],
      caughtUpAt: undefined,
      backoff: this.context.periods?.watch({
        timer: 'fetch-backoff',
        node: this.context.nameOf(replica.process.id),
        waitsFor: 'its next fetch',
        isInterval: true,
        usual: this.context.input.config.fetchBackoff + 2 * longestLatencyOf(this.context.input.network) + 1,
      }),
      event: 0,
    }
    this.all.push(fetcher)
    replica.onAppend = () => {
      for (const peer of peers)
        if (peer?.waitsAt === replica && this.leaderOf(peer) === replica) this.respond(peer, replica)
    }
    replica.process.replicas.push({
      apply: ({ partitions }) => {
        const epoch = replica.state?.leaderEpoch
        replica.apply(partitions[replica.partition])
        if (replica.state?.leaderEpoch !== epoch) this.restart(fetcher, this.context.lastChange)
      },
      stop: () => {
        replica.stop()
        fetcher.caughtUpAt = undefined
      },
    })
    this.restart(fetcher, 0)
    return fetcher
  }

  private restart(fetcher: Fetcher, cause: EventIndex): void {
    if ((fetcher.caughtUpAt ?? 0) <= this.context.now) fetcher.caughtUpAt = undefined
    fetcher.event = cause
    fetcher.backoff?.expire()
    fetcher.replica.isBackingOff = false
    this.next(fetcher, this.onFetch, this.latencyOf(fetcher))
  }

  /** Returns the one-way latency between a follower and the broker that it takes to be the leader. */
  private latencyOf({ replica: { process, state } }: Fetcher): number {
    return latencyBetween(this.context.input.network, process.id, state?.leader ?? NO_LEADER)
  }

  private next(fetcher: Fetcher, step: number, delay: number): void {
    fetcher.waitsAt = undefined
    this.context.engine.schedule(
      instant(this.context.now + delay),
      RANK_NETWORK,
      step,
      fetcher.index,
      ++fetcher.step,
      -1,
    )
  }

  /** Undefined if the replica is no follower, or if it cannot fetch. */
  private leaderOf({ replica: { state, process, isLeader }, peers }: Fetcher): Replica | undefined {
    if (!state || isLeader || state.leader === NO_LEADER || !process.isWorking || process.faults.cut > 0)
      return undefined
    if (process.state === 'stopping' && !state.isr.includes(process.id)) return undefined
    const leader = peers[state.leader].replica
    return leader.process.isIsolated ? undefined : leader
  }

  private handleFetch(fetcher: Fetcher, leader: Replica): void {
    const { now, input, timing } = this.context
    const { log, process, state } = fetcher.replica
    if (leader.process.faults.silent > 0) return this.hold(fetcher, leader)
    if (!leader.state || !leader.process.isListening || leader.state.leaderEpoch !== state?.leaderEpoch) {
      fetcher.replica.isBackingOff = true
      fetcher.backoff?.start(input.config.fetchBackoff)
      return this.next(fetcher, this.onFetch, Math.max(input.config.fetchBackoff + 2 * this.latencyOf(fetcher), 1))
    }
    if (fetcher.replica.isBackingOff) {
      fetcher.replica.isBackingOff = false
      this.context.afterTimer()
    }
    const offset = commonLength(log, leader.log)
    const isInIsr = leader.state.isr.includes(process.id)
    fetcher.caughtUpAt = isInIsr
      ? undefined
      : (fetcher.caughtUpAt ?? timing.caughtUpAt(process.id, now, offset < leader.highWatermark))
    if (offset === log.length) {
      if ((fetcher.caughtUpAt ?? 0) > now) return this.next(fetcher, this.onFetch, (fetcher.caughtUpAt ?? 0) - now)
      const isEligible = process.controller.isActive(process.id) || !input.behavior.joinNeedsSession
      const mayJoin = !isInIsr && process.state === 'running' && isEligible
      leader.recordFetch(process.id, offset, mayJoin, fetcher.event)
      if (mayJoin) this.context.afterTimer()
    }
    if (offset < Math.max(log.length, leader.log.length)) return this.respond(fetcher, leader)
    this.next(fetcher, this.onWaitOver, FETCH_WAIT_MAX)
    fetcher.waitsAt = leader
  }

  /** A leader reads the fetch when it resumes, even if the follower has a new leader by then. */
  private hold({ replica: { log, process }, event }: Fetcher, leader: Replica): void {
    const offset = commonLength(log, leader.log)
    leader.process.at(this.context.now, () => leader.isLeader && leader.recordFetch(process.id, offset, false, event))
  }

  /** A response that tells the follower to truncate has no entries. */
  private respond(fetcher: Fetcher, leader: Replica): void {
    const { log } = fetcher.replica
    fetcher.offset = commonLength(log, leader.log)
    fetcher.entries = fetcher.offset < log.length ? [] : leader.log.slice(fetcher.offset)
    if (leader.isLeader) this.next(fetcher, this.onResponse, this.latencyOf(fetcher))
    else this.next(fetcher, this.onFetch, this.latencyOf(fetcher))
  }

  private handleResponse(fetcher: Fetcher, leader: Replica): void {
    const { context } = this
    const { replica, offset, entries } = fetcher
    const { log, partition, subject } = replica
    if (offset < log.length) {
      const removed = log.splice(offset).map(({ batch }) => batch)
      fetcher.event = context.recordChange(subject, TRUNCATED, rule.TRUNCATION, fetcher.event, [
        partition,
        offset,
        ...removed,
      ])
    }
    for (const entry of entries) log.push(entry)
    if (entries.length > 0)
      fetcher.event = context.record(subject, COPIED, rule.REPLICATION, -1, [partition, leader.process.id, log.length])
    replica.highWatermark = Math.min(log.length, leader.highWatermark)
    this.next(fetcher, this.onFetch, this.latencyOf(fetcher))
  }
}

/** The length of the prefix that 2 logs have in common. */
export function commonLength(a: readonly LogEntry[], b: readonly LogEntry[]): number {
  let length = Math.min(a.length, b.length)
  while (length > 0 && a[length - 1] !== b[length - 1]) length--
  return length
}
