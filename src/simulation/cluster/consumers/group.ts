// Runs a consumer group on the brokers of a cluster.

import { RANK_CALLER, RANK_WORLD } from '../../../base/core/engine/engine.ts'
import type { Simulation } from '../../../base/core/engine/simulation.ts'
import { isQuiet } from '../../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { createConsumer } from '../../group/consumer/consumer.ts'
import { isSettled, type Process } from '../../group/consumer/process.ts'
import type { Consumer, Coordinator, GroupTimer, Offsets } from '../../group/context.ts'
import type { GroupWorld } from '../../group/input/world.ts'
import type { GroupRequest } from '../../group/messages.ts'
import { emptyOffsets, seededDraws, startGroup } from '../../group/setup.ts'
import { GroupStopwatches } from '../../group/stopwatches.ts'
import { Timers } from '../../group/timers.ts'
import { ACTIVITY, COORDINATOR_SUBJECT, FIRST_CONSUMER_SUBJECT } from '../../group/trace/events.ts'
import type { Cluster } from '../cluster.ts'
import { faultsEndIn, type GroupedInput, type GroupInput } from '../input/world.ts'
import type { BrokerProcess } from '../process.ts'
import { simulateFailover } from '../simulation.ts'
import { ConsumerClient } from './client.ts'
import type { ClusterGroupContext } from './context.ts'
import { OffsetsPartition } from './offsetsPartition.ts'
import { ReadStates } from './readState.ts'
import type { ConsumerRequest } from './requests.ts'
import { TopicReads } from './topicReads.ts'

/** Empty fetches write no events, but take time and memory. So a run has also reached its event limit after as many turns, or this many. */
const MAX_TURNS = 1_500_000

export class ClusterGroup implements ClusterGroupContext {
  readonly world: GroupWorld
  readonly offsets: Offsets
  readonly stopwatches: GroupStopwatches | undefined
  readonly troubleEvents: Int32Array
  readonly draw: ClusterGroupContext['draw']
  readonly offsetsPartition: OffsetsPartition
  readonly coordinator: Coordinator
  readonly consumers: readonly Consumer[]
  /** The latest process of each consumer that has started. */
  readonly clients = new Map<number, ConsumerClient>()
  readonly repeatedDeliveries: number[] = []
  private readonly timers: Timers
  private readonly topic: TopicReads
  private readonly states: ReadStates
  private readonly review: GroupTimer
  /** What a subject of the group's model is short of that in the cluster's trace. */
  private readonly subjectShift: number
  private turns = 0

  constructor(
    readonly cluster: Cluster,
    readonly input: GroupInput,
  ) {
    const { engine, tracing, periods } = cluster.context
    const { world } = input
    // A trial replaces only the seed of the cluster.
    const draw = seededDraws({ ...world, seed: cluster.context.input.seed })
    this.world = world
    this.offsets = emptyOffsets(world)
    this.troubleEvents = new Int32Array(world.consumers.length)
    // A member ID starts with the client ID, which orders the members.
    this.draw = (consumer, name, bound) => (name === 'member ID' ? consumer : draw(consumer, name, bound))
    this.subjectShift = tracing.writer.subjects.findIndex(({ kind }) => kind === 'node') - COORDINATOR_SUBJECT
    const names = world.consumers.map(
      (_, index) => tracing.writer.subjects[this.subjectShift + FIRST_CONSUMER_SUBJECT + index].name,
    )
    this.stopwatches = periods && new GroupStopwatches(periods, world, names)
    this.timers = new Timers(engine)
    this.topic = new TopicReads(this, (partition, offset) => this.truncate(partition, offset))
    this.offsetsPartition = new OffsetsPartition(this)
    this.coordinator = this.offsetsPartition.coordinator
    this.consumers = world.consumers.map((_, index) =>
      createConsumer(this, index, (self, run) => {
        const client = new ConsumerClient(this, self, run)
        this.clients.set(index, client)
        return client
      }),
    )
    this.states = new ReadStates(this, this.clients, this.offsetsPartition)
    this.review = this.timers.create(() => this.states.review(), RANK_CALLER)
    cluster.onReview = () => {
      this.offsetsPartition.review()
      if (this.states.noteCluster()) this.review.set(this.now)
    }
    cluster.context.at(0, () => startGroup(this, 0))
  }

  get now(): number {
    return this.cluster.context.now
  }

  /** Whether a timer of the group can still change who reads. */
  get isChanging(): boolean {
    const { coordinator, offsetsPartition, world, cluster } = this
    if (world.lacksOffsetsTopic) return false
    const faultsEndAt = Math.max(
      0,
      faultsEndIn(cluster.context.input),
      ...world.faults.map(({ at, until }) => (until < Infinity ? until : at)),
    )
    const changedAt = Math.max(faultsEndAt, offsetsPartition.loadedAt) + world.latency
    const isPending = ({ self, coordinator: { broker } }: ConsumerClient): boolean =>
      self.running &&
      !self.host.paused &&
      !self.host.cutOff &&
      (self.batchEndsAt < Infinity
        ? !isSettled(self) ||
          broker !== offsetsPartition.leader.process.id ||
          coordinator.sessionStartOf(self) === undefined
        : self.state === 'STABLE')
    return (
      !offsetsPartition.isWorking ||
      !coordinator.isSteady() ||
      coordinator.sessions().some(({ sessionStartedAt }) => sessionStartedAt <= changedAt) ||
      [...this.clients.values()].some(isPending)
    )
  }

  get isReading(): boolean {
    return this.states.isHealthy
  }

  timer(expire: () => void): GroupTimer {
    return this.timers.create(expire)
  }

  faultTimer(expire: () => void): GroupTimer {
    return this.timers.create(expire, RANK_WORLD)
  }

  write(
    subject: number,
    kind: number,
    rule: number,
    cause: EventIndex,
    fields: readonly number[] = [],
    armedBy = -1,
  ): number {
    if (!isQuiet(kind) || kind === ACTIVITY) this.review.set(this.now)
    return this.cluster.context.record(subject + this.subjectShift, kind, rule, cause, fields, armedBy)
  }

  routine(subject: number, kind: number, rule: number, first: number, second: number): number {
    return this.write(subject, kind, rule, 0, [first, second])
  }

  send(request: GroupRequest): void {
    this.clients.get(request.consumer)?.send(request)
  }

  serve(call: ConsumerRequest, broker: BrokerProcess, respond: () => void): void {
    if (call.api === 'Fetch') return this.topic.fetch(call, broker, respond)
    if (call.api !== 'FindCoordinator') return this.offsetsPartition.serve(call, broker, respond)
    if (!this.world.lacksOffsetsTopic) call.broker = broker.metadata.partitions[this.offsetsPartition.partition].leader
    respond()
  }

  noteDelivery(event: EventIndex, partition: number, from: number, to: number): void {
    if (!this.topic.markRead(partition, from, to)) this.repeatedDeliveries.push(event)
  }

  noteTurn({ host }: Process): void {
    if (this.states.mayHaveChanged(this.clients.get(host.index))) this.review.set(this.now)
    if (++this.turns === Math.min(MAX_TURNS, this.world.eventLimit)) this.cluster.context.tracing.writer.reachLimit()
  }

  /** Each consumer continues where the logs diverge (KIP-320). */
  private truncate(partition: number, offset: number): void {
    const { committed, delivered, repeated, processed, unfinished } = this.offsets
    const ofProcesses = [...this.clients.values()].flatMap(({ self }) => [
      self.position,
      self.fetchedTo,
      self.batchStart,
      self.batchEnd,
      self.knownCommitted,
    ])
    for (const list of [committed, delivered, repeated, processed, ...ofProcesses])
      list[partition] = Math.min(list[partition], offset)
    for (const record of unfinished)
      if (record.partition === partition && record.offset >= offset) unfinished.delete(record)
    this.offsetsPartition.truncate(partition, offset)
  }
}

/** Its trace also has `totals.isGroupChanging` and `series.repeatedDeliveries`. `prepare` can add to the run before it starts. */
export const simulateWithGroup = (
  input: GroupedInput,
  until: number,
  prepare?: (group: ClusterGroup) => void,
  isOnlyMeasured = false,
): Simulation =>
  simulateFailover(input, until, false, isOnlyMeasured, (cluster) => {
    const group = new ClusterGroup(cluster, input.group)
    prepare?.(group)
    return group
  })
