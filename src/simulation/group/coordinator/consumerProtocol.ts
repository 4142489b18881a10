// Models      the coordinator of a group with group.protocol=consumer (KIP-848). It computes a target assignment, and
//             each member moves toward it with its own heartbeats.
// Kafka       coordinator/group/GroupMetadataManager.
// Leaves out  stale member epochs. Kafka rejects a static member that returns after a crash with
//             UNRELEASED_INSTANCE_ID until its old session expires. Here its join waits that long.

import { NEVER } from '../../../base/core/time.ts'
import type { Stopwatch } from '../../../base/core/trace/periodLog.ts'
import { INJECTED_FAULT } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Coordinator, CoordinatorContext, GroupTimer, Membership } from '../context.ts'
import { type GroupRequest, JOIN_EPOCH, LEAVE_EPOCH, STATIC_LEAVE_EPOCH } from '../messages.ts'
import { union, without } from '../partitions.ts'
import { COORDINATOR_SUBJECT, type GroupState, TARGET } from '../trace/events.ts'
import {
  ASSIGNMENT_COMPLETE,
  ASSIGNMENT_INTERVAL,
  AT_START,
  HEARTBEAT_INTERVAL,
  LEFT_GROUP,
  MEMBERS_CHANGED,
  REBALANCE_TIMEOUT,
} from '../trace/rules.ts'
import { assignSticky } from './assignors.ts'
import { type Member, Members } from './members.ts'

/** The default of group.consumer.assignment.interval.ms (KIP-1263). */
const ASSIGNMENT_INTERVAL_MS = 1000
const API = 'ConsumerGroupHeartbeat'

type ReconcilingMember = Member & {
  epoch: number
  /** Of the request with which it joined, or -1. */
  incarnation: number
  target: readonly number[]
  /** The partitions that it was told to give up and has not confirmed, and the TARGET event that moved them. */
  revoking: readonly number[]
  revokingEvent: EventIndex
  readonly rebalanceTimer: GroupTimer
  readonly rebalanceStopwatch: Stopwatch | undefined
  /** A static member has left and keeps its assignment until its session expires. */
  hasLeft: boolean
  /** The join of a new process with the same group.instance.id. */
  successor: GroupRequest | undefined
}

export class ConsumerProtocolCoordinator implements Coordinator {
  private state: GroupState = 'Empty'
  private epoch = 0
  private targetEvent = -1
  private nextTargetAt = 0
  /** The first change of members that the target assignment does not reflect yet. */
  private change: { readonly event: EventIndex; readonly at: number } | undefined
  /** The partitions that no member holds, each with the event that freed it. */
  private readonly free = new Map<number, number>()
  private readonly members: Members<ReconcilingMember>

  constructor(private readonly context: CoordinatorContext) {
    this.members = new Members(
      context,
      (member) => this.extend(member),
      (member, event) => this.afterRemoval(member, event),
    )
  }

  private extend(base: Member): ReconcilingMember {
    const { stopwatches } = this.context
    const member: ReconcilingMember = {
      epoch: JOIN_EPOCH,
      incarnation: -1,
      target: [],
      revoking: [],
      revokingEvent: -1,
      rebalanceTimer: this.context.timer(() => this.remove(member, REBALANCE_TIMEOUT, member.revokingEvent)),
      rebalanceStopwatch: stopwatches?.log.watch(stopwatches.about(base.consumer, 'rebalance', 'revoked partitions')),
      hasLeft: false,
      successor: undefined,
      ...base,
    }
    return member
  }

  start(consumers: readonly number[], cause: EventIndex): readonly Membership[] {
    for (let partition = 0; partition < this.context.world.partitions; partition++) this.free.set(partition, cause)
    const members = consumers.map((consumer) => this.members.create(consumer))
    if (members.length > 0) this.computeTarget()
    for (const member of members) this.reconcile(member)
    this.enter(this.currentState(), AT_START, cause)
    for (const member of members) this.members.restartSession(member, API, AT_START)
    return members.map(({ id, epoch, assignment }) => ({ member: id, generation: epoch, owned: assignment }))
  }

  receive(request: GroupRequest): void {
    const member = this.members.get(request.member)
    const epoch = request.api === API ? request.generation : undefined
    if (epoch === JOIN_EPOCH) this.join(request)
    else if (epoch === LEAVE_EPOCH || epoch === STATIC_LEAVE_EPOCH) this.leave(member, request)
    else if (!member || member.hasLeft) this.members.rejectUnknown(request)
    else if (request.api === 'OffsetCommit') this.members.acceptCommit(request)
    else this.heartbeat(member, request)
  }

  disconnect(consumer: number): void {
    const former = this.members.staticMemberOf(consumer)
    if (former) former.successor = undefined
  }

  setLoading(loading: boolean, cause: EventIndex): void {
    const { members, context } = this
    const event = this.enter(loading ? 'Loading' : this.currentState(), INJECTED_FAULT, cause)
    const timeout = loading ? NEVER : context.world.config.maxPollInterval
    for (const member of members.all) if (member.revoking.length > 0) this.setRebalanceTimer(member, timeout)
    if (loading) for (const member of members.all) members.suspendSession(member, API)
    else members.restartAllSessions(API, event)
  }

  isSteady(): boolean {
    return this.state === 'Stable'
  }

  sessionStartOf({ member, generation }: Membership): number | undefined {
    return generation === this.epoch ? this.members.get(member)?.sessionStartedAt : undefined
  }

  sessions(): readonly Member[] {
    return this.members.all
  }

  isIdle(): boolean {
    return this.state === 'Loading' || this.state === 'Empty'
  }

  // Requests.

  private join(request: GroupRequest): void {
    const former = this.members.staticMemberOf(request.consumer)
    // A consumer chooses its own member ID (KIP-1082), so a repeated join finds the member of the first.
    const same = this.members.all.find(
      ({ consumer, incarnation }) => consumer === request.consumer && incarnation === request.incarnation,
    )
    if (same) this.heartbeat(same, request, request.event)
    else if (former?.hasLeft) {
      former.hasLeft = false
      this.heartbeat(former, request, this.members.replace(former, request))
    } else if (former) former.successor = request
    else {
      const { member, event } = this.members.add(request)
      this.noteChange(event)
      this.heartbeat(member, request, event)
    }
  }

  private leave(member: ReconcilingMember | undefined, request: GroupRequest): void {
    if (!member) return
    if (request.generation === LEAVE_EPOCH) return this.remove(member, LEFT_GROUP, request.event)
    member.hasLeft = true
    this.completeRevocation(member, request.event)
  }

  /** `addedEvent` is the ADDED event if the member joins with this heartbeat. */
  private heartbeat(member: ReconcilingMember, request: GroupRequest, addedEvent = -1): void {
    const before = member.assignment
    let cause = addedEvent
    if (addedEvent >= 0) member.incarnation = request.incarnation
    this.members.restartSession(member, API)
    if (this.state === 'Reconciling') {
      this.updateTargetIfDue(member)
      if (!member.revoking.some((partition) => request.owned.includes(partition))) {
        this.completeRevocation(member, request.event)
        cause = Math.max(cause, this.reconcile(member))
      }
      this.updateState(ASSIGNMENT_COMPLETE, Math.max(cause, request.event))
    }
    const { id, epoch, assignment } = member
    const response = { request, error: 'NONE' as const, member: id, generation: epoch, cause }
    this.context.respond(
      addedEvent >= 0 || request.isFull || assignment !== before ? { ...response, assignment } : response,
    )
  }

  // Members.

  private remove(member: ReconcilingMember, rule: number, cause: EventIndex): void {
    const event = this.members.remove(member, rule, cause)
    if (rule === REBALANCE_TIMEOUT) member.rebalanceStopwatch?.expire(event)
    this.afterRemoval(member, event)
  }

  private afterRemoval(member: ReconcilingMember, event: EventIndex): void {
    this.completeRevocation(member, event)
    for (const partition of member.assignment) this.free.set(partition, event)
    this.noteChange(event)
    if (member.successor) this.join({ ...member.successor, event })
  }

  private noteChange(event: EventIndex): void {
    if (this.members.all.length === 0) this.change = undefined
    else this.change ??= { event, at: this.context.now }
    this.updateState(MEMBERS_CHANGED, event)
  }

  // Assignments.

  /** The target is computed while a heartbeat is handled, so after a removal it waits for the next one. */
  private updateTargetIfDue(sender: Member): void {
    const { change, context } = this
    if (!change || context.now < this.nextTargetAt) return
    const undelayedRule = change.at < context.now ? HEARTBEAT_INTERVAL : MEMBERS_CHANGED
    const rule = change.at < this.nextTargetAt ? ASSIGNMENT_INTERVAL : undelayedRule
    const moved = this.computeTarget()
    this.targetEvent = context.write(COORDINATOR_SUBJECT, TARGET, rule, change.event, [this.epoch, moved])
    if (rule === HEARTBEAT_INTERVAL)
      context.stopwatches?.consumers[sender.consumer].heartbeat.keepLast(this.targetEvent)
    this.change = undefined
    if (context.world.behavior.batchedAssignment) this.nextTargetAt = context.now + ASSIGNMENT_INTERVAL_MS
  }

  /** Returns the number of partitions that change their owner. */
  private computeTarget(): number {
    const all = this.epoch === 0 ? this.members.all : this.members.shuffled()
    const previous = all.map(({ target }) => target)
    const targets = assignSticky(this.context.world.partitions, previous)
    let moved = 0
    for (const [n, member] of all.entries()) {
      const target = targets[n] ?? []
      moved += without(target, member.target).length
      member.target = target
    }
    this.epoch++
    return moved
  }

  /** A member first revokes, and only then gets the new epoch and free partitions. Returns the event that led to it. */
  private reconcile(member: ReconcilingMember): number {
    const { context, free, targetEvent } = this
    member.revoking = without(member.assignment, member.target)
    if (member.revoking.length > 0) {
      member.assignment = without(member.assignment, member.revoking)
      member.revokingEvent = targetEvent
      this.setRebalanceTimer(member, context.world.config.maxPollInterval)
      return targetEvent
    }
    member.epoch = this.epoch
    const added = member.target.filter((partition) => free.has(partition))
    const cause = Math.max(targetEvent, ...added.map((partition) => free.get(partition) as number))
    for (const partition of added) free.delete(partition)
    if (added.length > 0) member.assignment = union(member.assignment, added)
    return cause
  }

  private completeRevocation(member: ReconcilingMember, event: EventIndex): void {
    for (const partition of member.revoking) this.free.set(partition, event)
    member.revoking = []
    this.setRebalanceTimer(member, NEVER)
  }

  private setRebalanceTimer(member: ReconcilingMember, timeout: number): void {
    member.rebalanceTimer.set(this.context.now + timeout)
    member.rebalanceStopwatch?.start(timeout)
  }

  // The state of the group.

  /** Reconciling includes Kafka's Assigning state, in which the target is out of date. `groupStatesOf` separates them. */
  private currentState(): GroupState {
    const { all } = this.members
    if (all.length === 0) return 'Empty'
    return this.change || this.free.size > 0 || all.some(({ epoch }) => epoch !== this.epoch) ? 'Reconciling' : 'Stable'
  }

  private updateState(rule: number, cause: EventIndex): void {
    const state = this.currentState()
    if (state !== this.state) this.enter(state, rule, cause)
  }

  private enter(state: GroupState, rule: number, cause: EventIndex): number {
    this.state = state
    return this.members.writeState(state, this.epoch, rule, cause)
  }
}
