// Finds what keeps the consumer group from reading each partition, and records a READS event whenever that changes.
// No real component knows all of this. It does not affect Kafka's behavior, but lets a result say where the time went.
//
// For example, a partition's leader freezes. Its state goes from `reading` to `leader failed`. Once there is a new
// leader, it is `response`, because the consumer still waits for its fetch from the old one. When that request has
// timed out, it is `metadata`, and finally `reading` again.
//
// If the cluster cannot acknowledge writes to a partition, consumers get no new records either, so the partition takes
// its state from writeState.ts. The other states are about the group:
// - `session`: the group waits for the session of a failed member to expire.
// - `response` and `setup`: the consumer waits for a response from a silent broker, or for a connection to it.
// - `metadata`: the consumer does not know the leader.
// - `processing` and `committing`: the application is in a long batch, or is stuck in commitSync().
// - `rebalance`, `no coordinator` and `no consumer`: the group is rebalancing, lacks a coordinator, or has no consumer
//   that works.
//
// A review computes all states again.

import { NO_RULE } from '../../../base/core/trace/rules.ts'
import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { isInCommitSync, NOTABLE_MS } from '../../group/consumer/process.ts'
import type { Coordinator } from '../../group/context.ts'
import { COORDINATOR_SUBJECT } from '../../group/trace/events.ts'
import { nodeId } from '../cluster.ts'
import { READS, type ReadState } from '../trace/consumerEvents.ts'
import { OLD_MEMBER } from '../trace/consumerRules.ts'
import { NO_LEADER } from '../trace/events.ts'
import { findWriteState, type Writes } from '../writeState.ts'
import type { ConsumerClient } from './client.ts'
import type { ClusterGroupContext } from './context.ts'
import type { OffsetsPartition } from './offsetsPartition.ts'

/** The timer that a consumer waits for, and the rule by which it expires. Times are in ms. */
type AwaitedTimer = { readonly armedAt: number; readonly deadline: number; readonly rule: number }

/** The state of one partition, with the consumer and the broker that it is about. A READS event has these fields. */
type ReadStatus = AwaitedTimer & { readonly state: ReadState; readonly consumer: number; readonly broker: number }

type MemberSession = ReturnType<Coordinator['sessions']>[number]

const NO_CONSUMER = -1
const NO_BROKER = NO_LEADER
const NO_TIMER: AwaitedTimer = { armedAt: 0, deadline: Infinity, rule: NO_RULE }
/** The first event of a trace is the cause of whatever has no other. */
const RUN_EVENT: EventIndex = 0

export class ReadStates {
  /** The last recorded state of each partition. */
  private readonly recorded: ReadStatus[] = []
  /** The number of partitions that are not read. It follows from `recorded`, but each turn of a consumer needs it. */
  private unreadCount = 0
  /** The cluster's last change, as of the time when `writes` was computed. */
  private lastClusterChange = -1
  /** What holds up the high watermark of each partition. The partition of the group's offsets is last. */
  private writes: readonly Writes[] = []
  /** The sessions of the members that have failed. A review computes them once, and only if it needs them. */
  private failedSessions: readonly MemberSession[] | undefined
  /** The consumer that last read each partition. */
  private readonly lastReaders: (number | undefined)[] = []

  /** @param clients the latest process of each consumer that has started */
  constructor(
    private readonly group: ClusterGroupContext,
    private readonly clients: ReadonlyMap<number, ConsumerClient>,
    private readonly offsets: OffsetsPartition,
  ) {}

  /** Takes note of the brokers' state, and returns whether a review is needed. Call it after each timer of the cluster. */
  noteCluster(): boolean {
    const { controller, replicas, context } = this.group.cluster
    if (this.isHealthy && context.lastChange === this.lastClusterChange) return false
    this.lastClusterChange = context.lastChange
    // Consumers see only what all in-sync replicas have, whatever the producer's `acks` is.
    const waitsForIsr = true
    this.writes = controller.metadata.partitions.map((state, partition) =>
      findWriteState(state, replicas[partition], waitsForIsr),
    )
    return true
  }

  /** Returns whether a review is needed after a consumer has had its turn to run. */
  mayHaveChanged(client: ConsumerClient | undefined): boolean {
    if (!client || !this.isHealthy || this.explainStalledCommit(client)) return true
    return client.self.reading.some((partition) => this.explainReader(client, partition).state !== 'reading')
  }

  /** Whether all partitions are read, and offsets can be committed. */
  get isHealthy(): boolean {
    return this.unreadCount === 0 && this.writes.at(-1)?.state === 'writable'
  }

  /** Finds the state of each partition, and records those that have changed. */
  review(): void {
    const readers = this.findReaders()
    this.failedSessions = undefined
    for (let partition = 0; partition < this.group.world.partitions; partition++) {
      const before = this.recorded.at(partition)
      const after = this.explainPartition(partition, readers[partition])
      if (!before || hasChanged(before, after)) this.recordChange(partition, before, after)
    }
  }

  private recordChange(partition: number, before: ReadStatus | undefined, after: ReadStatus): void {
    const { cluster, world } = this.group
    const { state, consumer, broker, armedAt, deadline } = after
    this.recorded[partition] = after
    if (before && before.state !== 'reading') this.unreadCount -= 1
    if (state !== 'reading') this.unreadCount += 1
    // A large run sends many records in one call. When reading stops, the next record is sent by itself, so that the
    // wait is measured from now on.
    if (before?.state === 'reading' && state !== 'processing') cluster.sends.sendNextRecord(partition)

    // The state implies the timer, unless the client has a limit for each kind of request, as librdkafka does.
    const rule = world.behavior.fetchesInBackground ? after.rule : NO_RULE
    const fields = [partition, word(state), consumer, broker, armedAt, deadline]
    this.group.write(COORDINATOR_SUBJECT, READS, rule, this.findCause(after), fields)
  }

  /**
   * Returns the cause of a READS event: the fault of the state's broker, or else the latest trouble of its consumer.
   */
  private findCause({ state, consumer, broker }: ReadStatus): EventIndex {
    if (state === 'reading') return RUN_EVENT
    if (broker !== NO_BROKER) return this.group.cluster.processes[broker].faultEvent
    return this.group.troubleEvents[consumer] ?? RUN_EVENT
  }

  /** Returns each partition's reader. A removed member reads on until it learns of that, so the newest reader counts. */
  private findReaders(): (ConsumerClient | undefined)[] {
    const readers: (ConsumerClient | undefined)[] = Array(this.group.world.partitions)
    for (const client of this.clients.values()) {
      for (const partition of client.self.reading) {
        const newestAssignment = readers[partition]?.self.assignedEvent ?? NO_EVENT
        if (client.self.assignedEvent > newestAssignment) readers[partition] = client
      }
    }
    return readers
  }

  private explainPartition(partition: number, reader: ConsumerClient | undefined): ReadStatus {
    if (!reader) return this.explainMissingReader(partition)
    this.lastReaders[partition] = reader.self.host.index
    return this.explainStalledCommit(reader) ?? this.explainReader(reader, partition)
  }

  // A partition that has a reader.

  /** Returns the state of a consumer that is stuck in commitSync(), or undefined if it is not. */
  private explainStalledCommit(client: ConsumerClient): ReadStatus | undefined {
    const { self, coordinator } = client
    if (!isInCommitSync(self)) return undefined
    const { state, broker, leader } = this.writes[this.offsets.partition]
    // A commit is a write to the partition of the group's offsets, and must go to the broker that leads that partition.
    const canCommit = state === 'writable' && coordinator.broker === leader && this.offsets.isWorking
    if (canCommit) return undefined
    return this.explainSilentCoordinator(client, 'committing') ?? createStatus('committing', self.host.index, broker)
  }

  private explainReader(client: ConsumerClient, partition: number): ReadStatus {
    const { self, network } = client
    const consumer = self.host.index
    const { state, broker, leader } = this.writes[partition]
    if (state !== 'writable') return createStatus(state, consumer, broker)

    const knownLeaderId = network.topic.leader(partition)
    if (knownLeaderId !== nodeId(leader)) return this.explainOutdatedLeader(client, knownLeaderId)
    // A batch that is shorter than `NOTABLE_MS` (1 s) counts as normal reading.
    const isInLongBatch = self.batchEndsAt - self.polledAt >= NOTABLE_MS
    return createStatus(isInLongBatch ? 'processing' : 'reading', consumer)
  }

  /** Returns the state of a consumer that does not know the partition's new leader yet. */
  private explainOutdatedLeader({ self, network }: ConsumerClient, knownLeaderId: number | undefined): ReadStatus {
    const { cluster } = this.group
    const consumer = self.host.index
    const isolatedLeader = cluster.processes.find(({ id, isIsolated }) => isIsolated && knownLeaderId === nodeId(id))
    if (!isolatedLeader) return this.explainWaitForSilentBroker(network, consumer)

    // An isolated broker still answers its clients, so the consumer only lacks new metadata. But while that broker
    // waits for ZooKeeper, it can hold the lock of one partition. A fetch that includes this partition hangs.
    const lockedPartition = cluster.lockedReplicaOf(isolatedLeader)?.partition
    const fetchesLockedPartition =
      lockedPartition !== undefined &&
      self.owned.includes(lockedPartition) &&
      network.topic.leader(lockedPartition) === knownLeaderId
    const wait = fetchesLockedPartition ? network.waitFor(nodeId(isolatedLeader.id)) : undefined
    if (wait) return createStatus(wait.state, consumer, isolatedLeader.id, wait)
    return createStatus('metadata', consumer, isolatedLeader.id)
  }

  /** Returns the consumer's wait for a response from a silent broker, or for a connection to it, or else for metadata. */
  private explainWaitForSilentBroker(network: ConsumerClient['network'], consumer: number): ReadStatus {
    for (const { id, faults } of this.group.cluster.processes) {
      const wait = faults.silent > 0 ? network.waitFor(nodeId(id)) : undefined
      if (wait) return createStatus(wait.state, consumer, id, wait)
    }
    return createStatus('metadata', consumer)
  }

  /** Returns `state` with the consumer's timer, if it waits for a coordinator that is silent. Otherwise undefined. */
  private explainSilentCoordinator(
    { self, coordinator, network }: ConsumerClient,
    state: ReadState,
  ): ReadStatus | undefined {
    const { awaitedNode } = coordinator
    if (awaitedNode === undefined) return undefined
    const broker = network.network.hosts.hostOf(awaitedNode)
    if (this.group.cluster.processes[broker].faults.silent === 0) return undefined
    const wait = network.waitFor(awaitedNode)
    return createStatus(state, self.host.index, broker, wait?.state === 'response' ? wait : NO_TIMER)
  }

  // A partition that has no reader.

  /** Returns why nobody reads a partition: its consumer is in a long batch, or the group has to assign it first. */
  private explainMissingReader(partition: number): ReadStatus {
    const { offsets } = this
    if (this.group.world.lacksOffsetsTopic) return createStatus('no coordinator')

    const lastReader = this.lastReaders[partition]
    const lastProcess = this.clients.get(lastReader ?? NO_CONSUMER)?.self
    // A consumer in a long batch does not count as reading, although it still owns the partition.
    const isInLongBatch = lastProcess?.activity === 'processing' && lastProcess.state === 'STABLE'
    if (isInLongBatch) return createStatus('processing', lastReader)

    this.failedSessions ??= offsets.coordinator.sessions().filter(({ id }) => !this.isWorkingMember(id))
    if (!offsets.isWorking) return createStatus('no coordinator', lastReader, offsets.leader.process.id)

    // A rebalance waits for any failed member, even if that one did not read this partition.
    const sessionOfReader = this.failedSessions.find(({ consumer }) => consumer === lastReader)
    return this.explainRebalance(sessionOfReader ?? this.failedSessions.at(0))
  }

  /** Returns what the group waits for while its coordinator works. */
  private explainRebalance(failedSession: MemberSession | undefined): ReadStatus {
    const { behavior, config } = this.group.world
    const coordinatorBroker = this.offsets.leader.process.id
    const workingClients = [...this.clients.values()].filter(isWorkingClient)
    // Only librdkafka has a `serveInterval`. Its consumers can all still be looking for the broker that now
    // coordinates.
    const isLibrdkafka = behavior.serveInterval !== undefined
    const allSeekCoordinator =
      isLibrdkafka &&
      workingClients.length > 0 &&
      workingClients.every((client) => client.coordinator.broker !== coordinatorBroker)

    if (failedSession) {
      // When librdkafka ends its own session, it forgets its member id, and the coordinator keeps that old member until
      // it expires. While no consumer has found the coordinator, that search is the real wait, and not the old member.
      const isOldMember = workingClients.some(({ self }) => self.abandonedMember === failedSession.id)
      const holdsUpGroup = !isOldMember || !allSeekCoordinator
      if (holdsUpGroup) {
        const armedAt = failedSession.sessionStartedAt
        const timer = { armedAt, deadline: armedAt + config.sessionTimeout, rule: isOldMember ? OLD_MEMBER : NO_RULE }
        return createStatus('session', failedSession.consumer, NO_BROKER, timer)
      }
    }

    const waitForOldCoordinator = workingClients
      .map((client) => this.explainSilentCoordinator(client, 'no coordinator'))
      .find((status) => status !== undefined)
    if (waitForOldCoordinator) return waitForOldCoordinator
    if (allSeekCoordinator) return createStatus('no coordinator', workingClients[0].self.host.index)
    return createStatus(workingClients.length > 0 ? 'rebalance' : 'no consumer')
  }

  private isWorkingMember(memberId: number): boolean {
    for (const client of this.clients.values()) {
      if (client.self.member === memberId && isWorkingClient(client)) return true
    }
    return false
  }
}

function createStatus(state: ReadState, consumer = NO_CONSUMER, broker = NO_BROKER, timer = NO_TIMER): ReadStatus {
  return { state, consumer, broker, armedAt: timer.armedAt, deadline: timer.deadline, rule: timer.rule }
}

/** Returns whether a new event is needed. Another deadline or rule alone needs none, except for an old member's rule. */
function hasChanged(before: ReadStatus, after: ReadStatus): boolean {
  if (before.state !== after.state || before.armedAt !== after.armedAt) return true
  if (before.consumer !== after.consumer || before.broker !== after.broker) return true
  const wasOldMember = before.rule === OLD_MEMBER
  const isOldMember = after.rule === OLD_MEMBER
  return wasOldMember !== isOldMember
}

function isWorkingClient({ self }: ConsumerClient): boolean {
  return self.running && !self.host.paused && !self.host.cutOff
}
