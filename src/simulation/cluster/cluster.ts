// Models      a cluster as its producer sees it: the responses to METADATA and PRODUCE.
// Kafka       KafkaApis.handleTopicMetadataRequest; ReplicaManager.appendRecords; DelayedProduce.
// Leaves out  quotas, and the threads of a broker.

import { arrayOf } from '../../base/core/arrays.ts'
import { instant, START } from '../../base/core/time.ts'
import { NO_RULE } from '../../base/core/trace/rules.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { Leaders } from '../client/input/world.ts'
import { serviceTimeOf } from '../network/broker.ts'
import { type Brokers, errorCodes, type Respond } from '../network/brokers.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { Selector } from '../network/selector.ts'
import { hasZoneLatency, latencyToFarthest } from '../network/zones.ts'
import type { Context } from './context.ts'
import { type ClusterMetadata, Controller } from './controller.ts'
import { Faults } from './faults.ts'
import { Fetchers } from './fetchers.ts'
import { nextTick } from './input/phases.ts'
import { requestTimeOf } from './input/world.ts'
import { KRaftLifecycle } from './kraftLifecycle.ts'
import { BrokerProcess } from './process.ts'
import { ControllerQuorum } from './quorum.ts'
import { Replica } from './replica.ts'
import { RequestBacklog } from './requestBacklog.ts'
import { Sends } from './sends.ts'
import { NO_LEADER, WRITES } from './trace/events.ts'
import { findWriteState, type Writes } from './writeState.ts'
import { ZooKeeperLifecycle } from './zookeeperLifecycle.ts'

export class Cluster implements Brokers {
  readonly canWait = true
  readonly controller: Controller
  readonly processes: readonly BrokerProcess[]
  /** By partition, in the order of the assignment. */
  readonly replicas: readonly (readonly Replica[])[]
  readonly sends: Sends
  /** Defined for a producer whose requests in flight can pile up. Only a reduced run uses it. */
  private readonly backlog: RequestBacklog | undefined
  /** What a running consumer knows at the start. */
  readonly firstLeaders: Leaders
  private readonly fetchers: Fetchers
  readonly faults: Faults
  private readonly quorum: ControllerQuorum | undefined
  private readonly writes: (Writes | undefined)[] = []
  /** By partition, in a reduced run: when the requests that its latest one stands for would have been handled. */
  private readonly handledAt: number[] = []
  /** By broker, the replica that it has locked last. */
  private readonly lastLocked = new Map<BrokerProcess, Replica>()
  /** The latest change that `writes` reflects. */
  private reviewedEvent = 0
  /** Called after anything that can have changed what blocks writes. */
  onReview: () => void = () => {}

  constructor(
    readonly context: Context,
    private readonly network: Selector,
  ) {
    const { brokers, behavior, controllers } = context.input
    const Lifecycle = behavior.mode === 'KRaft' ? KRaftLifecycle : ZooKeeperLifecycle
    this.controller = new Controller(context, {
      published: (metadata) => this.processes.forEach((process) => process.learn(metadata)),
      faultEventOf: (broker) => this.processes[broker].silenceEvent,
    })
    this.processes = brokers.map(
      (id) => new BrokerProcess(id, context, this.controller, network, (process) => new Lifecycle(process)),
    )
    this.replicas = context.assignments.map((replicas, partition) =>
      replicas.map((id) => new Replica(partition, this.processes[id])),
    )
    this.firstLeaders = this.leadersIn(this.controller.metadata, () => true)
    this.sends = new Sends(context)
    const { producer } = context.input
    if (producer.behavior.queuesRecords && !producer.config.idempotent) this.backlog = new RequestBacklog(context.input)
    this.fetchers = new Fetchers(context, this.replicas)
    this.faults = new Faults(context, this.processes, this.fetchers)
    this.quorum =
      controllers &&
      new ControllerQuorum(context, controllers, this.controller, this.processes, (fault) =>
        network.hosts.faultEvent(fault, 0),
      )
    context.afterTimer = () => this.review()
    context.at(0, () => {})
    for (const process of this.processes) this.scheduleLagCheck(process)
  }

  /** Whether a timer of the cluster will still change something. */
  get isChanging(): boolean {
    const { controller, faults, fetchers, writes, context } = this
    const isPassing = ({ id, state, isWorking, reachesCluster }: BrokerProcess): boolean =>
      (reachesCluster && (state === 'starting' || state === 'stopping')) || isWorking === controller.isFenced(id)
    const lags = (replica: Replica): boolean =>
      replica.process.faults.cut > 0 &&
      !replica.isLeader &&
      controller.metadata.partitions[replica.partition].isr.includes(replica.process.id)
    return (
      this.processes.some(isPassing) ||
      this.replicas.flat().some(lags) ||
      fetchers.isCatchingUp ||
      faults.isRolling ||
      !controller.isAvailable ||
      writes.some((each) => each?.state === 'election' || each?.state === 'follower backs off') ||
      context.input.config.heartbeatInterval > context.input.config.sessionTimeout
    )
  }

  get isWritable(): boolean {
    return this.writes.every((each) => each?.state === 'writable')
  }

  /** Whether all partitions are writable, and each working broker has the latest metadata and all records. */
  get isSteady(): boolean {
    const { controller, context } = this
    const { metadata } = controller
    const isCurrent = (process: BrokerProcess): boolean =>
      !process.isWorking ||
      (process.metadata === metadata && controller.silenceOf(process.id) <= context.input.config.heartbeatInterval)
    const isInSync = ({ process, partition, log, isBackingOff }: Replica): boolean => {
      const { isr, leader } = metadata.partitions[partition]
      if (!isr.includes(process.id)) return !process.isWorking || process.faults.cut > 0
      return !isBackingOff && log.at(-1) === this.replicaOf(partition, leader)?.log.at(-1)
    }
    return (
      this.isWritable &&
      this.processes.every(isCurrent) &&
      this.replicas.every((replicas) => replicas.every(isInSync)) &&
      !this.isChanging
    )
  }

  /** By partition, the batches in the log of the leader. Without one, it is the log of the last leader. */
  get logs(): number[][] {
    return this.controller.metadata.partitions.map(({ lastLeader }, partition) =>
      (this.replicaOf(partition, lastLeader)?.log ?? []).map(({ batch }) => batch),
    )
  }

  /** `queues` are those of the client, as in `Scale`. */
  metadata(answer: BrokerResponse, queues = this.context.input.scale.queues): void {
    const { metadata } = this.processes[answer.channel.host]
    answer.brokers = metadata.unfenced.map(nodeId)
    answer.leaders = this.leadersIn(metadata, () => true, queues)
  }

  produce(answer: BrokerResponse, respond: Respond): void {
    const { channel, request, event } = answer
    const process = this.processes[channel.host]
    if (!process.isListening || !request.produce) return
    const { batches, partitions, sizes, sequences } = request.produce
    const { scale, workload, ackTimeout = request.timeout } = this.context.input
    const locked = this.lockedReplicaOf(process)
    if (locked && partitions.some((partition) => partition % workload.partitions === locked.partition))
      return locked.afterUnlock(() => this.produce(answer, respond))
    const codes: number[] = partitions.map(() => errorCodes.REQUEST_TIMED_OUT)
    let open = partitions.length
    const finish = (cause?: EventIndex): void => {
      open = 0
      const hasMoved = (partition: number, leader: number): boolean =>
        leader !== NO_LEADER && codes[partitions.indexOf(partition)] === errorCodes.NOT_LEADER_OR_FOLLOWER
      if (this.context.input.behavior.namesNewLeader && codes.includes(errorCodes.NOT_LEADER_OR_FOLLOWER))
        answer.leaders = this.leadersIn(process.metadata, hasMoved, scale.queues)
      const at = this.context.input.steps ? this.responseTimeOf(answer, codes) : 0
      if (at > this.context.now) process.at(at, () => respond(codes, cause), true)
      else respond(codes, cause)
    }
    partitions.forEach((partition, i) => {
      const complete = (code: number, cause?: EventIndex): void => {
        if (open === 0) return
        codes[i] = code
        if (--open === 0) finish(cause)
      }
      const replica = this.replicaOf(partition % workload.partitions, process.id)
      const wasStuck = replica?.isStuck
      if (replica)
        replica.produce(
          { batch: batches[i], queue: partition, sequence: sequences[i] },
          sizes[i] * workload.producers,
          event,
          complete,
        )
      else complete(errorCodes.NOT_LEADER_OR_FOLLOWER)
      if (wasStuck) this.review()
    })
    if (open > 0)
      process.at(this.context.now + ackTimeout, () => open > 0 && finish(), Boolean(this.context.input.steps))
  }

  /** Of the topic. A partition that is not included has the epoch -1. */
  leadersIn(metadata: ClusterMetadata, includes: (partition: number, leader: number) => boolean, queues = 1): Leaders {
    const { length } = this.context.input.assignments
    const partitions = arrayOf(length * queues, (partition) => metadata.partitions[partition % length])
    return {
      at: START,
      leaders: partitions.map(({ leader }) => (leader === NO_LEADER ? undefined : nodeId(leader))),
      epochs: partitions.map(({ leader, leaderEpoch }, partition) => (includes(partition, leader) ? leaderEpoch : -1)),
    }
  }

  replicaOf(partition: number, broker: number): Replica | undefined {
    return this.replicas[partition].find(({ process }) => process.id === broker)
  }

  /** Returns the one-way latency from a leader to the farthest in-sync follower of these partitions. */
  followerLatencyOf(leader: number, partitions: readonly number[]): number {
    const { network } = this.context.input
    if (!hasZoneLatency(network)) return network.latency
    const inSync = partitions.flatMap((partition) => this.controller.metadata.partitions[partition].isr)
    const followers = inSync.filter((broker) => broker !== leader)
    return latencyToFarthest(network, leader, followers)
  }

  /** The replica whose lock a broker holds while it waits for ZooKeeper. It has at most one. */
  lockedReplicaOf(process: BrokerProcess): Replica | undefined {
    const replica = this.lastLocked.get(process)
    return replica?.isLocked ? replica : undefined
  }

  /**
   * A request of a reduced run can hold more records than fit into one. The time of the requests that it stands for
   * delays the next response for its partitions. So a backlog takes as long to send as it really does.
   */
  private responseTimeOf(answer: BrokerResponse, codes: readonly number[]): number {
    const { channel, request } = answer
    const { input, now } = this.context
    const { partitions = [], sizes = [] } = request.produce ?? {}
    const condition = this.network.hosts.conditionAt(channel, instant(now))
    const serviceTime = serviceTimeOf(condition, request)
    const simulated = partitions.map((partition) => partition % input.workload.partitions)
    const followerLatency = this.followerLatencyOf(channel.host, simulated)
    const each = requestTimeOf(input, condition.latencyOut + condition.latencyBack, serviceTime, followerLatency)
    const at = simulated.reduce((latest, partition) => Math.max(latest, this.handledAt[partition] ?? 0), now)
    const requests = new Map<number, number>()
    simulated.forEach((partition, n) => {
      const share = sizes[n] / (input.producer.recordsPerBatch * input.scale.partitions[partition])
      if (codes[n] === errorCodes.NONE) requests.set(partition, (requests.get(partition) ?? 0) + share)
    })
    for (const [partition, count] of requests) if (count > 1) this.handledAt[partition] = at + Math.round(count * each)
    return this.backlog?.respond(answer, at, serviceTime) ?? at
  }

  /** ReplicaManager's isr-expiration task. A check that is due during a pause is skipped. */
  private scheduleLagCheck(process: BrokerProcess): void {
    const { context } = this
    const { config } = context.input
    context.at(nextTick(context.now, context.phases[process.id].lagCheck, Math.floor(config.lagTime / 2)), () => {
      this.checkLags(process)
      this.scheduleLagCheck(process)
    })
  }

  /** One thread checks all partitions of a broker, so it gets no further than the first one that waits for ZooKeeper. */
  private checkLags(process: BrokerProcess): void {
    if (this.lockedReplicaOf(process)) return
    for (const partition of this.replicas.keys()) {
      const replica = this.replicaOf(partition, process.id)
      const isOfTopic = partition < this.context.input.assignments.length
      if (process.isWorking) replica?.removeLaggingFollowers((broker) => this.processes[broker].faultEvent)
      else if (process.blocksOnShrink && isOfTopic) replica?.lockForShrink()
      if (!replica?.isLocked) continue
      this.lastLocked.set(process, replica)
      return
    }
  }

  private watchLags(): void {
    for (const replicas of this.replicas)
      for (const replica of replicas) for (const { process } of replicas) replica.watchLag(process.id)
  }

  /** Records each change of what blocks writes. */
  private review(): void {
    const { context } = this
    this.quorum?.review()
    this.faults.continueRolling()
    context.input.assignments.forEach((_, partition) => {
      const state = this.controller.metadata.partitions[partition]
      const before = this.writes[partition]
      const after = findWriteState(state, this.replicas[partition], context.input.config.waitsForIsr)
      if (before?.state === after.state && before.leader === after.leader && before.broker === after.broker) return
      this.writes[partition] = after
      if (before?.state === 'writable') this.sends.noteChange(partition)
      const ofPartition = [state.event, this.replicaOf(partition, state.leader)?.roleEvent ?? 0]
      const cause = ofPartition.find((event) => event > this.reviewedEvent) ?? context.lastChange
      const fields = [partition, word(after.state), after.leader, after.broker]
      context.record(context.controllerSubject, WRITES, NO_RULE, cause, fields)
    })
    if (context.periods) this.watchLags()
    this.reviewedEvent = context.lastChange
    this.onReview()
  }
}

/** A broker's id in metadata. */
export const nodeId = (broker: number): number => broker + 1
