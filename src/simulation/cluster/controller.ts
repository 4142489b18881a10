// Models      the sessions of brokers, and the changes of partitions that follow from them.
// Kafka       ClusterControlManager.registerBroker; BrokerHeartbeatManager; ReplicationControlManager.
//             With ZooKeeper: ExpiryQueue; KafkaController.onBrokerFailure, onBrokerStartup, doControlledShutdown.
// Leaves out  failures of ZooKeeper. Requests take no time.

import type { Stopwatch } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { Context } from './context.ts'
import { elect, type PartitionState } from './election.ts'
import { nextTick } from './input/phases.ts'
import { minIsrAt } from './input/world.ts'
import { PreferredLeaderCheck } from './preferredLeaders.ts'
import { HEARTBEAT, NO_LEADER, PARTITION, SESSION, type SessionState, toBits } from './trace/events.ts'
import * as rule from './trace/rules.ts'

/** What the controller tells the brokers. */
export type ClusterMetadata = {
  readonly version: number
  readonly partitions: readonly PartitionState[]
  readonly unfenced: readonly number[]
}

type Session = {
  state: Exclude<SessionState, 'refused'>
  /** The last heartbeat, and its event. */
  contactAt: number
  contactEvent: EventIndex
  /** The last election at which it was fenced. */
  renewedEvent?: EventIndex
  stoppingSince: number
  isCheckScheduled: boolean
  readonly stopwatch: Stopwatch | undefined
}

export type ControllerListener = {
  published(metadata: ClusterMetadata): void
  /** The event that keeps a broker's heartbeats from arriving. */
  faultEventOf(broker: number): EventIndex
}

/** The indexes of the quorum's leader, or NO_LEADER, and of the controllers that are paused or drop all packets. */
type Voters = { readonly leader: number; readonly silent: readonly number[] }

export class Controller {
  metadata: ClusterMetadata
  /** Whether there is an active controller with a majority, and the requests that wait for one. */
  isAvailable = true
  readonly waiting: (() => void)[] = []
  voters: Voters
  /** The event at which it last stopped being available. */
  lossEvent = 0
  /** After an election, an instant at which it checks the sessions. */
  private checkPhase: number | undefined
  /**
   * Without a periodic check, a new controller fences no broker before its first heartbeat or registration
   * (QuorumController.rescheduleMaybeFenceStaleBrokers).
   */
  private awaitsFirstContact = false
  private readonly partitions: PartitionState[]
  private readonly sessions: Session[]
  private readonly isKRaft: boolean
  readonly leaderCheck: PreferredLeaderCheck

  constructor(
    private readonly context: Context,
    private readonly brokers: ControllerListener,
  ) {
    const { brokers: all, config, behavior } = context.input
    this.voters = { leader: context.input.controllers?.active ?? 0, silent: [] }
    this.isKRaft = behavior.mode === 'KRaft'
    this.partitions = context.assignments.map((isr) => ({
      leader: isr[0],
      lastLeader: isr[0],
      leaderEpoch: 1,
      isr,
      elr: [],
      event: 0,
    }))
    this.leaderCheck = new PreferredLeaderCheck(context, this.partitions, () => this.electPreferredLeaders())
    this.sessions = context.phases.map(({ heartbeat }, broker) => ({
      state: 'unfenced',
      contactAt: nextTick(-1, heartbeat, config.heartbeatInterval) - config.heartbeatInterval,
      contactEvent: -1,
      stoppingSince: 0,
      isCheckScheduled: false,
      stopwatch: context.periods?.watch({
        timer: 'broker-session',
        node: 'controller',
        peer: context.nameOf(broker),
        waitsFor: this.isKRaft ? 'a heartbeat' : 'a ping',
        usual: config.heartbeatInterval,
      }),
    }))
    this.metadata = { version: 0, partitions: [...this.partitions], unfenced: all }
    for (const broker of all) {
      this.scheduleCheck(broker)
      this.watchSession(broker)
    }
  }

  /** After a change, the requests that wait try again. */
  setVoters(voters: Voters): void {
    if (voters.leader === this.voters.leader && toBits(voters.silent) === toBits(this.voters.silent)) return
    this.voters = voters
    for (const request of this.waiting.splice(0)) request()
  }

  /** No session expires without an active controller. */
  deactivate(event: EventIndex): void {
    if (this.isAvailable) this.lossEvent = event
    this.isAvailable = false
    for (const { stopwatch } of this.sessions) stopwatch?.stop(event)
  }

  /**
   * Continues after a time without an active controller. After the event of an `election`, the sessions and their check
   * start again (ClusterControlManager.activate, PeriodicTaskControlManager.activate).
   */
  activate(election?: number): void {
    const {
      now,
      input: { config, brokers, behavior },
    } = this.context
    this.isAvailable = true
    if (election !== undefined) {
      this.awaitsFirstContact = !behavior.periodicFencing
      this.checkPhase = now + config.sessionTimeout + 1
      this.leaderCheck.restart()
      for (const [broker, session] of this.sessions.entries()) {
        const isRenewed = !this.isFenced(broker) || behavior.electionRenewsFenced
        session.contactAt = isRenewed ? now : now - config.sessionTimeout - 1
        session.contactEvent = election
        if (this.isFenced(broker)) session.renewedEvent = election
      }
    }
    for (const broker of brokers) if (!this.isFenced(broker)) this.watchSession(broker)
    for (const request of this.waiting.splice(0)) request()
    for (const broker of brokers) this.scheduleCheck(broker)
  }

  /** Whether a broker can lead and join an ISR. */
  isActive(broker: number): boolean {
    return this.sessions[broker].state === 'unfenced'
  }

  isFenced(broker: number): boolean {
    const { state } = this.sessions[broker]
    return state === 'fenced' || state === 'registered'
  }

  /** The time since a broker's last heartbeat. */
  silenceOf(broker: number): number {
    return this.context.now - this.sessions[broker].contactAt
  }

  /** Renews a session. */
  touch(broker: number): void {
    const { context } = this
    const session = this.sessions[broker]
    session.contactAt = context.now
    const why = this.isKRaft ? rule.HEARTBEAT_SENT : rule.PING_SENT
    const expiresAt = context.now + context.input.config.sessionTimeout
    session.contactEvent = context.record(context.tracing.broker(broker), HEARTBEAT, why, -1, [expiresAt])
    this.watchSession(broker)
    this.scheduleCheck(broker)
    if (this.awaitsFirstContact) for (const each of context.input.brokers) this.scheduleCheck(each)
    this.awaitsFirstContact = false
  }

  /** Fences a broker now, ahead of its next heartbeat, if its session has ended. */
  expireIfOverdue(broker: number, cause: EventIndex): void {
    const isOverdue = this.silenceOf(broker) > this.context.input.config.sessionTimeout
    if (isOverdue && !this.awaitsFirstContact && !this.isFenced(broker)) this.expire(broker, cause)
  }

  /** Registers a new process. Returns false if the session of its predecessor is in the way. */
  register(broker: number, wasClean: boolean, cause: EventIndex): boolean {
    const { behavior, config } = this.context.input
    const isRecent = this.silenceOf(broker) <= config.sessionTimeout
    const isFenced = this.isFenced(broker)
    if (this.isKRaft ? isRecent && (!isFenced || behavior.sessionOutlivesFencing) : !isFenced) {
      const ofKRaft =
        this.sessions[broker].contactEvent === this.sessions[broker].renewedEvent
          ? rule.RENEWED_SESSION
          : rule.OLD_SESSION
      this.recordSession(broker, 'refused', this.isKRaft ? ofKRaft : rule.OLD_NODE, cause)
      this.watchSession(broker)
      return false
    }
    if (!isFenced) this.expire(broker)
    else this.sessions[broker].stopwatch?.expire()
    this.touch(broker)
    if (this.isKRaft) this.enter(broker, 'registered', rule.REGISTRATION, cause, wasClean ? undefined : broker)
    else this.unfence(broker, cause)
    return true
  }

  unfence(broker: number, cause: EventIndex): void {
    this.enter(broker, 'unfenced', rule.REGISTRATION, cause)
  }

  /** Starts a controlled shutdown, or tries again to move the broker's leaders. */
  startShutdown(broker: number, cause: EventIndex): void {
    this.sessions[broker].stoppingSince = this.context.now
    this.enter(broker, 'stopping', rule.CONTROLLED_SHUTDOWN, cause)
  }

  /** KRaft: whether all active brokers have reported that they know of a controlled shutdown. */
  isShutdownKnown(broker: number): boolean {
    const appliedAt = (by: number): number =>
      this.sessions[broker].stoppingSince + this.context.timing.metadataDelay(by, false)
    return this.sessions.every(({ state, contactAt }, each) => state !== 'unfenced' || contactAt > appliedAt(each))
  }

  /** ZooKeeper: whether a controlled shutdown has left the broker as the leader of a replicated partition. */
  stillLeads(broker: number): boolean {
    const { assignments } = this.context
    return this.partitions.some(({ leader }, partition) => leader === broker && assignments[partition].length > 1)
  }

  endShutdown(broker: number, cause: EventIndex): void {
    if (!this.isFenced(broker)) this.enter(broker, 'fenced', rule.CONTROLLED_SHUTDOWN, cause)
  }

  /** AlterPartition. Returns the new state, or undefined if the leader's state is out of date or no controller is active. */
  alterIsr(
    partition: number,
    known: PartitionState,
    isr: readonly number[],
    why: number,
    cause: EventIndex,
  ): PartitionState | undefined {
    if (!this.isAvailable || known !== this.partitions[partition]) return undefined
    const { config } = this.context.input
    const { elr } = elect(
      known,
      this.context.assignments[partition],
      { isr, isActive: () => true },
      config,
      minIsrAt(this.context.input, partition),
    )
    this.change(partition, { ...known, isr, elr }, why, cause)
    this.publish()
    return this.partitions[partition]
  }

  /** Whether a check up to this instant would give a partition back to its preferred leader, if nothing else changes. */
  movesLeaderBy(at: number): boolean {
    return this.leaderCheck.dueAt <= at && this.partitions.some((_, partition) => this.canReturn(partition))
  }

  private canReturn(partition: number): boolean {
    const [preferred] = this.context.assignments[partition]
    const { leader, isr } = this.partitions[partition]
    return leader !== preferred && isr.includes(preferred) && this.isActive(preferred)
  }

  /** PartitionChangeBuilder.electPreferredLeader. */
  private electPreferredLeaders(): void {
    const returning = [...this.partitions.keys()].filter((partition) => this.canReturn(partition))
    if (!this.isAvailable || returning.length === 0) return
    for (const partition of returning) {
      const before = this.partitions[partition]
      const [leader] = this.context.assignments[partition]
      const after = { ...before, leader, lastLeader: leader, leaderEpoch: before.leaderEpoch + 1 }
      this.change(partition, after, rule.PREFERRED_ELECTION, before.event)
    }
    this.publish()
  }

  private watchSession(broker: number): void {
    const { stopwatch, contactEvent } = this.sessions[broker]
    stopwatch?.start(this.context.input.config.sessionTimeout, this.silenceOf(broker), contactEvent)
  }

  private expiresAt(broker: number): number {
    const { config } = this.context.input
    const endsAt = this.sessions[broker].contactAt + config.sessionTimeout
    const period = config.sessionCheckInterval
    return period > 0
      ? nextTick(endsAt, this.checkPhase ?? this.context.phases[broker].sessionCheck, period)
      : endsAt + 1
  }

  private scheduleCheck(broker: number): void {
    const session = this.sessions[broker]
    if (session.isCheckScheduled) return
    session.isCheckScheduled = true
    this.context.at(this.expiresAt(broker), () => {
      session.isCheckScheduled = false
      if (this.expiresAt(broker) > this.context.now) this.scheduleCheck(broker)
      else if (this.isAvailable && !this.awaitsFirstContact && !this.isFenced(broker)) this.expire(broker)
    })
  }

  private expire(broker: number, cause = this.brokers.faultEventOf(broker)): void {
    const why = this.isKRaft ? rule.SESSION_EXPIRED : rule.ZOOKEEPER_SESSION_EXPIRED
    this.enter(broker, 'fenced', why, cause)
  }

  private enter(broker: number, state: Session['state'], why: number, cause: EventIndex, unclean?: number): void {
    this.sessions[broker].state = state
    const event = this.recordSession(broker, state, why, cause)
    if (state === 'fenced') this.sessions[broker].stopwatch?.expire(event)
    for (const partition of this.partitions.keys()) this.update(partition, broker, unclean, event)
    this.publish()
  }

  /** generateLeaderAndIsrUpdates, after a broker's state has changed. */
  private update(partition: number, broker: number, unclean: number | undefined, cause: EventIndex): void {
    const { config, behavior } = this.context.input
    const before = this.partitions[partition]
    const isr = before.isr.filter((each) => each !== broker || this.isActive(broker))
    const isActive = (each: number): boolean => this.isActive(each)
    const { rule: why, ...after } = elect(
      before,
      this.context.assignments[partition],
      { isr, unclean, isActive },
      config,
      minIsrAt(this.context.input, partition),
    )
    // With ZooKeeper, a controlled shutdown only hands over to an in-sync replica.
    const isHandover = !this.isKRaft && this.sessions[broker].state === 'stopping'
    if (isHandover && before.leader === broker && why !== rule.CLEAN_ELECTION) return
    const isNewLeader = after.leader !== before.leader
    if (!isNewLeader && toBits(after.isr) === toBits(before.isr) && toBits(after.elr) === toBits(before.elr)) return
    const bumpsEpoch = isNewLeader || !this.isKRaft || behavior.shrinkBumpsEpoch
    const lastLeader = after.leader === NO_LEADER ? before.lastLeader : after.leader
    this.change(
      partition,
      { ...before, ...after, lastLeader, leaderEpoch: before.leaderEpoch + Number(bumpsEpoch) },
      why,
      cause,
    )
  }

  private change(partition: number, after: PartitionState, why: number, cause: EventIndex): void {
    const { leader, lastLeader, leaderEpoch, elr } = after
    const isr = toBits(after.isr)
    const before = this.partitions[partition].isr
    const changed = toBits(
      [...before, ...after.isr].filter((each) => before.includes(each) !== after.isr.includes(each)),
    )
    const fields = [partition, leader, leaderEpoch, isr, toBits(elr), changed]
    const event = this.context.recordChange(this.context.controllerSubject, PARTITION, why, cause, fields)
    this.partitions[partition] = { leader, lastLeader, leaderEpoch, isr: after.isr, elr, event }
  }

  private publish(): void {
    const unfenced = [...this.sessions.keys()].filter((broker) => !this.isFenced(broker))
    this.metadata = { version: this.metadata.version + 1, partitions: [...this.partitions], unfenced }
    this.brokers.published(this.metadata)
    this.leaderCheck.schedule()
  }

  private recordSession(broker: number, state: SessionState, why: number, cause: EventIndex): number {
    const { context } = this
    const armedBy = state === 'fenced' || state === 'refused' ? this.sessions[broker].contactEvent : -1
    return context.recordChange(context.controllerSubject, SESSION, why, cause, [broker, word(state)], armedBy)
  }
}
