// Models      where the coordinator runs: on the leader of the group's offsets partition, to which it writes.
// Kafka       KafkaApis.getCoordinator; CoordinatorRuntime; GroupCoordinatorService; GroupMetadataManager.onLoaded.
// Leaves out  other groups on the same partition. A new coordinator knows all members of the old one.

import type { Coordinator, GroupTimer } from '../../group/context.ts'
import { type GroupError, type GroupRequest, type GroupResponse, JOIN_EPOCH } from '../../group/messages.ts'
import { createCoordinator } from '../../group/setup.ts'
import { COORDINATOR_SUBJECT } from '../../group/trace/events.ts'
import { errorCodes } from '../../network/brokers.ts'
import type { BrokerProcess } from '../process.ts'
import type { Replica } from '../replica.ts'
import { COORDINATOR_MOVED } from '../trace/consumerEvents.ts'
import { GROUP_LOADED } from '../trace/consumerRules.ts'
import type { ClusterGroupContext } from './context.ts'
import { firstToRun, ReplacedCoordinator } from './replacedCoordinator.ts'
import { errorResponse, type GroupCall } from './requests.ts'

type Open = { readonly call: GroupCall; readonly replica: Replica; readonly respond: () => void }

const OFFSETS_WRITE = { timer: 'offsets-write', node: 'coordinator', waitsFor: 'the in-sync replicas' }

export class OffsetsPartition {
  readonly coordinator: Coordinator
  readonly partition: number
  /** The replica whose broker has the group. */
  leader: Replica
  /** When that broker has loaded it, in ms. Infinity while it loads. */
  loadedAt = 0
  private epoch = 1
  /** The leader has resigned or stopped since it loaded the group. */
  private isUnloaded = false
  private movedEvent = 0
  private readonly open = new Map<GroupRequest, Open>()
  /** The committed offsets after each write. The write with the id -1 is the first. */
  private readonly writes: number[][] = []
  /** The timers that have expired while the broker did not work, each with its action. */
  private readonly overdue = new Map<GroupTimer, () => void>()
  private readonly replaced = new Map<BrokerProcess, ReplacedCoordinator>()

  constructor(private readonly group: ClusterGroupContext) {
    const { cluster, world, offsets, troubleEvents } = group
    this.partition = world.partitions
    this.leader = cluster.replicas[this.partition][0]
    this.coordinator = createCoordinator({
      world,
      offsets,
      troubleEvents,
      get now() {
        return group.now
      },
      draw: group.draw,
      stopwatches: group.stopwatches,
      write: (...event) => group.write(...event),
      routine: (...event) => group.routine(...event),
      timer: (expire) => this.timer(expire),
      respond: (response) => this.respond(response),
    })
    for (const replica of cluster.replicas[this.partition]) replica.onChange = () => this.checkLeader(replica)
  }

  get isWorking(): boolean {
    return this.leader.isLeader && this.leader.process.isWorking && this.loadedAt < Infinity
  }

  /** Call it after each change of the cluster. */
  review(): void {
    this.isUnloaded ||= !this.leader.isLeader
    if (!this.isWorking || this.overdue.size === 0) return
    for (const timer of firstToRun(this.group, [...this.overdue.keys()])) {
      // An earlier action can have set this timer again.
      const expire = this.overdue.get(timer)
      this.overdue.delete(timer)
      expire?.()
    }
    for (const timer of this.overdue.keys()) timer.set(this.group.now)
  }

  serve(call: GroupCall, broker: BrokerProcess, respond: () => void): void {
    const { request } = call
    const replica = this.leader
    const own = broker.isIsolated ? this.group.cluster.replicaOf(this.partition, broker.id) : undefined
    if (own?.isLeader && own !== replica) return this.serveIsolated({ call, replica: own, respond })
    const error = this.errorOf(request, broker)
    const leaves = request.api === 'LeaveGroup' || request.generation < JOIN_EPOCH
    if (error || leaves) {
      call.response =
        this.replaced.get(broker)?.responseTo(request) ?? errorResponse(request, error ?? 'NONE', this.movedEvent)
      respond()
    } else this.open.set(request, { call, replica, respond })
    if (!error) this.coordinator.receive(request)
  }

  /** Appends the present offsets. */
  write(): void {
    const { committed, delivered } = this.group.offsets
    // A commit that was sent before a truncation names offsets of the former log.
    for (const [partition, offset] of delivered.entries()) committed[partition] = Math.min(committed[partition], offset)
    this.leader.appendOwn(-this.writes.push([...committed]))
  }

  truncate(partition: number, offset: number): void {
    for (const committed of this.writes) committed[partition] = Math.min(committed[partition], offset)
  }

  /** An isolated broker does not know that it was replaced. It accepts heartbeats, and each of its writes times out. */
  private serveIsolated(open: Open): void {
    const { request } = open.call
    const { heartbeatsWaitForCommits } = this.group.cluster.context.input.behavior
    if (request.api === 'LeaveGroup' || (request.api === 'Heartbeat' && !heartbeatsWaitForCommits))
      this.complete(open, errorResponse(request, 'NONE', -1))
    else this.startWriteTimeout(open)
  }

  private get lacksReplicas(): boolean {
    return (this.leader.state?.isr.length ?? 0) < this.leader.minIsr
  }

  /** The response to a request that does not reach the group. */
  private errorOf({ api }: GroupRequest, broker: BrokerProcess): GroupError | undefined {
    if (broker !== this.leader.process || !this.leader.isLeader) return 'NOT_COORDINATOR'
    if (this.loadedAt === Infinity) return api === 'Heartbeat' ? 'NONE' : 'COORDINATOR_LOAD_IN_PROGRESS'
    return api === 'OffsetCommit' && this.lacksReplicas ? 'COORDINATOR_NOT_AVAILABLE' : undefined
  }

  private respond(response: GroupResponse): void {
    const { request, error, assignment } = response
    const open = this.open.get(request)
    if (!open) return
    const { replica } = open
    const { cluster } = this.group
    const fail = (reason: GroupError): void => this.complete(open, errorResponse(request, reason, this.movedEvent))
    const isWrite =
      error === 'NONE' && (request.api === 'OffsetCommit' || (assignment !== undefined && !request.isFull))
    if (replica !== this.leader) return fail('NOT_COORDINATOR')
    if (isWrite && this.lacksReplicas) return fail('COORDINATOR_NOT_AVAILABLE')
    const waits =
      error === 'NONE' && request.api !== 'JoinGroup' && cluster.context.input.behavior.heartbeatsWaitForCommits
    if (isWrite) this.write()
    else if (!waits) return this.complete(open, response)
    replica.awaitReplication((code) => {
      if (code === errorCodes.NONE) this.complete(open, response)
      else fail(code === errorCodes.NOT_LEADER_OR_FOLLOWER ? 'NOT_COORDINATOR' : 'COORDINATOR_NOT_AVAILABLE')
    })
    if (!open.call.response) this.startWriteTimeout(open)
  }

  private startWriteTimeout(open: Open): void {
    const { cluster, now, input } = this.group
    const { request } = open.call
    open.replica.process.at(now + input.writeTimeout, () => {
      if (open.call.response) return
      cluster.context.periods?.addExpired(OFFSETS_WRITE, input.writeTimeout, this.group.now - now, -1)
      // The coordinator before 4.0 passes the timeout of a commit on (GroupMetadataManager.storeOffsets).
      open.call.isTimedOut = request.api === 'OffsetCommit' && !cluster.context.input.behavior.heartbeatsWaitForCommits
      this.complete(open, errorResponse(request, 'COORDINATOR_NOT_AVAILABLE', this.movedEvent))
    })
  }

  private complete(open: Open, response: GroupResponse): void {
    const {
      call,
      replica: { process },
      respond,
    } = open
    if (call.response) return
    call.response = response
    if (this.open.get(call.request) === open) this.open.delete(call.request)
    if (process.faults.silent > 0) process.at(this.group.now, respond)
    else if (process.isListening) respond()
  }

  private checkLeader(replica: Replica): void {
    const { group } = this
    if (!replica.state || !replica.isLeader || replica.state.leaderEpoch < this.epoch) return
    this.epoch = replica.state.leaderEpoch
    if (replica === this.leader && !this.isUnloaded) return
    const event = group.write(COORDINATOR_SUBJECT, COORDINATOR_MOVED, GROUP_LOADED, replica.roleEvent, [
      replica.process.id,
    ])
    for (const open of this.open.values())
      if (open.replica.process.isIsolated) this.serveIsolated(open)
      else this.complete(open, errorResponse(open.call.request, 'NOT_COORDINATOR', event))
    this.open.clear()
    if (this.leader.isLeader && this.leader.process.faults.silent > 0 && this.coordinator.isSteady())
      this.replaced.set(this.leader.process, new ReplacedCoordinator(group, this.leader, this.coordinator.sessions()))
    this.leader = replica
    this.isUnloaded = false
    this.movedEvent = event
    this.loadedAt = Infinity
    this.coordinator.setLoading(true, event)
    replica.process.at(
      group.now + group.cluster.context.input.workload.loadTime,
      () => event === this.movedEvent && this.load(),
    )
  }

  private load(): void {
    const { offsets, now } = this.group
    const last = this.leader.log.at(-1)
    offsets.committed.fill(0).set(last ? this.writes[-last.batch - 1] : [])
    this.loadedAt = now
    this.coordinator.setLoading(false, this.movedEvent)
  }

  /** The timers of the group wait while its broker does not work. */
  private timer(expire: () => void): GroupTimer {
    const inner = this.group.timer(() => (this.isWorking ? expire() : this.overdue.set(timer, expire)))
    const timer: GroupTimer = {
      set: (at) => {
        this.overdue.delete(timer)
        inner.set(at)
      },
    }
    return timer
  }
}
