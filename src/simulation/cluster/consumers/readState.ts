// Finds what keeps the group from reading a partition. No real component knows all of this.

import { NO_RULE } from '../../../base/core/trace/rules.ts'
import { word } from '../../../base/core/trace/words.ts'
import { isInCommitSync, NOTABLE_MS } from '../../group/consumer/process.ts'
import type { Coordinator } from '../../group/context.ts'
import { COORDINATOR_SUBJECT } from '../../group/trace/events.ts'
import { nodeId } from '../cluster.ts'
import { READS, type ReadState } from '../trace/consumerEvents.ts'
import { OLD_MEMBER } from '../trace/consumerRules.ts'
import { NO_LEADER } from '../trace/events.ts'
import { type Writes, writesOf } from '../writeState.ts'
import type { ConsumerClient } from './client.ts'
import type { ClusterGroupContext } from './context.ts'
import type { OffsetsPartition } from './offsetsPartition.ts'

/** The fields of a READS row. */
type Reads = {
  readonly state: ReadState
  readonly consumer: number
  readonly broker: number
  readonly armedAt: number
  readonly deadline: number
  /** Of the timer. */
  readonly rule: number
}

const reads = (state: ReadState, consumer = -1, broker = NO_LEADER, { armedAt, deadline, rule } = NO_TIMER): Reads => ({
  state,
  consumer,
  broker,
  armedAt,
  deadline,
  rule,
})
const NO_TIMER: Pick<Reads, 'armedAt' | 'deadline' | 'rule'> = { armedAt: 0, deadline: Infinity, rule: NO_RULE }

export class ReadStates {
  private readonly latest: Reads[] = []
  /** The number of partitions that are not read. It follows from `latest`, but each turn of a consumer needs it. */
  private unread = 0
  private lastChange = -1
  /** By partition, with the offsets partition last: what holds up the high watermark. */
  private writes: readonly Writes[] = []
  /** During a review, once they are needed: the sessions of the members that have failed. */
  private failed: ReturnType<Coordinator['sessions']> | undefined
  /** By partition: its last reader. */
  private readonly owners: (number | undefined)[] = []

  /** @param clients the latest process of each consumer that has started */
  constructor(
    private readonly group: ClusterGroupContext,
    private readonly clients: ReadonlyMap<number, ConsumerClient>,
    private readonly offsets: OffsetsPartition,
  ) {}

  /** Call it after each timer of the cluster. Returns whether a review is needed. */
  noteCluster(): boolean {
    const { controller, replicas, context } = this.group.cluster
    if (this.isHealthy && context.lastChange === this.lastChange) return false
    this.lastChange = context.lastChange
    this.writes = controller.metadata.partitions.map((state, partition) => writesOf(state, replicas[partition], true))
    return true
  }

  /** Whether a turn of a consumer needs a review. */
  mayHaveChanged(client: ConsumerClient | undefined): boolean {
    if (!client || !this.isHealthy || this.stalledCommit(client)) return true
    return client.self.reading.some((partition) => this.ofReader(client, partition).state !== 'reading')
  }

  get isHealthy(): boolean {
    return this.unread === 0 && this.writes.at(-1)?.state === 'writable'
  }

  /** Records each change. */
  review(): void {
    const { cluster, world, troubleRows } = this.group
    const readers = this.readers()
    this.failed = undefined
    for (let partition = 0; partition < world.partitions; partition++) {
      const before = this.latest.at(partition)
      const after = this.readsOf(partition, readers[partition])
      const { state, consumer, broker, armedAt, deadline } = after
      if (
        before?.state === state &&
        before.consumer === consumer &&
        before.broker === broker &&
        before.armedAt === armedAt &&
        (before.rule === OLD_MEMBER) === (after.rule === OLD_MEMBER)
      )
        continue
      this.latest[partition] = after
      this.unread += Number(state !== 'reading') - Number(before !== undefined && before.state !== 'reading')
      if (before?.state === 'reading' && state !== 'processing') cluster.sends.sendNextRecord(partition)
      const cause =
        state === 'reading'
          ? 0
          : broker === NO_LEADER
            ? (troubleRows[consumer] ?? 0)
            : cluster.processes[broker].faultRow
      // The state implies the timer, unless the client has a limit for each kind of request.
      const rule = world.behavior.fetchesInBackground ? after.rule : NO_RULE
      this.group.write(COORDINATOR_SUBJECT, READS, rule, cause, [
        partition,
        word(state),
        consumer,
        broker,
        armedAt,
        deadline,
      ])
    }
  }

  /** By partition. A removed member reads on until it learns of that, so the newest reader counts. */
  private readers(): (ConsumerClient | undefined)[] {
    const readers: (ConsumerClient | undefined)[] = Array(this.group.world.partitions)
    for (const client of this.clients.values())
      for (const partition of client.self.reading)
        if (client.self.assignedRow > (readers[partition]?.self.assignedRow ?? -1)) readers[partition] = client
    return readers
  }

  private readsOf(partition: number, newest: ConsumerClient | undefined): Reads {
    if (!newest) return this.withoutReader(partition)
    this.owners[partition] = newest.self.host.index
    return this.stalledCommit(newest) ?? this.ofReader(newest, partition)
  }

  private withoutReader(partition: number): Reads {
    const { coordinator, isWorking, leader } = this.offsets
    if (this.group.world.lacksOffsetsTopic) return reads('no coordinator')
    const { sessionTimeout } = this.group.world.config
    const owner = this.owners[partition]
    const { activity, state } = this.clients.get(owner ?? -1)?.self ?? {}
    if (activity === 'processing' && state === 'STABLE') return reads('processing', owner)
    // A rebalance waits for a failed member too.
    this.failed ??= coordinator.sessions().filter(({ id }) => !this.isWorkingMember(id))
    const awaited = this.failed.find(({ consumer }) => consumer === owner) ?? this.failed.at(0)
    if (!isWorking) return reads('no coordinator', owner, leader.process.id)
    const working = [...this.clients.values()].filter(
      ({ self }) => self.running && !self.host.paused && !self.host.cutOff,
    )
    const isOld = working.some(({ self }) => self.abandonedMember === awaited?.id)
    // Its old member holds up no consumer as long as none has found the coordinator.
    const isLookingUp =
      this.group.world.behavior.serveInterval !== undefined &&
      working.length > 0 &&
      working.every((client) => client.coordinator.broker !== leader.process.id)
    if (awaited && !(isOld && isLookingUp))
      return reads('session', awaited.consumer, NO_LEADER, {
        armedAt: awaited.sessionStartedAt,
        deadline: awaited.sessionStartedAt + sessionTimeout,
        rule: isOld ? OLD_MEMBER : NO_RULE,
      })
    return (
      working.map((client) => this.hangingCoordinator(client, 'no coordinator')).find(Boolean) ??
      (isLookingUp
        ? reads('no coordinator', working[0].self.host.index)
        : reads(working.length > 0 ? 'rebalance' : 'no consumer'))
    )
  }

  private isWorkingMember(id: number): boolean {
    for (const { self } of this.clients.values())
      if (self.member === id && self.running && !self.host.paused && !self.host.cutOff) return true
    return false
  }

  private hangingCoordinator(
    { self, coordinator: { awaitedNode }, network }: ConsumerClient,
    state: ReadState,
  ): Reads | undefined {
    if (awaitedNode === undefined) return undefined
    const broker = network.network.hosts.hostOf(awaitedNode)
    if (this.group.cluster.processes[broker].faults.silent === 0) return undefined
    const wait = network.waitFor(awaitedNode)
    return reads(state, self.host.index, broker, wait?.state === 'response' ? wait : undefined)
  }

  private stalledCommit(client: ConsumerClient): Reads | undefined {
    const { self, coordinator } = client
    if (!isInCommitSync(self)) return undefined
    const { state, broker, leader } = this.writes[this.offsets.partition]
    if (state === 'writable' && coordinator.broker === leader && this.offsets.isWorking) return undefined
    return this.hangingCoordinator(client, 'committing') ?? reads('committing', self.host.index, broker)
  }

  private ofReader({ self, network }: ConsumerClient, partition: number): Reads {
    const { state, broker, leader } = this.writes[partition]
    const { index } = self.host
    if (state !== 'writable') return reads(state, index, broker)
    const node = network.topic.leader(partition)
    if (node === nodeId(leader))
      return reads(self.batchEndsAt - self.polledAt >= NOTABLE_MS ? 'processing' : 'reading', index)
    const former = this.group.cluster.processes.find(({ id, isIsolated }) => isIsolated && node === nodeId(id))
    if (!former) return this.withoutLeader(network, index)
    const locked = this.group.cluster.lockedReplicaOf(former)?.partition
    const fetchesLocked = locked !== undefined && self.owned.includes(locked) && network.topic.leader(locked) === node
    const wait = fetchesLocked && network.waitFor(nodeId(former.id))
    return wait ? reads(wait.state, index, former.id, wait) : reads('metadata', index, former.id)
  }

  private withoutLeader(network: ConsumerClient['network'], index: number): Reads {
    const hanging = this.group.cluster.processes.find(
      ({ id, faults }) => faults.silent > 0 && network.waitFor(nodeId(id)),
    )
    const wait = hanging && network.waitFor(nodeId(hanging.id))
    return wait ? reads(wait.state, index, hanging.id, wait) : reads('metadata', index)
  }
}
