// Models      whether the KRaft controllers have an active one, and when they get a new one.
// Kafka       QuorumController.handleLeaderChange; KafkaRaftClient.shutdown.
// Leaves out  the messages of an election, which the KRaft quorum lab has. scenario/electionTimers.ts has their time.
//
// Only the leader of the quorum is the active controller, and only that one can give a partition a new leader. For
// example, the leader of three voters is killed. The quorum is `electing` until the others' fetch timers have expired
// and they have voted, and is then `active` again. If a second voter fails too, it has `no majority` until one returns.
//
// A voter is identified by its index. Times are in ms.

import { scaleToInt, uniform } from '../../base/core/random.ts'
import type { Stopwatch } from '../../base/core/trace/periodLog.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { latencyBetween, longestLatencyOf } from '../network/zones.ts'
import type { Context } from './context.ts'
import type { Controller } from './controller.ts'
import type { Controllers } from './input/world.ts'
import type { BrokerProcess } from './process.ts'
import { NO_LEADER, QUORUM } from './trace/events.ts'
import { CONTROLLER_ELECTED, QUORUM_STATE } from './trace/rules.ts'

/** A `silent` voter still runs, but does not reach the others. A `resigned` one has ended in a controlled shutdown. */
type VoterCondition = 'working' | 'silent' | 'down' | 'resigned'
type QuorumState = 'active' | 'electing' | 'no majority'
/** A fault of a voter that has its own process. */
type VoterOutage = Controllers['outages'][number]

/** After a leader has resigned, the votes and the first commit of its successor take one round trip each. */
const HANDOVER_ROUND_TRIPS = 2

export class ControllerQuorum {
  /** The index of the leader, or `NO_LEADER`. A silent leader is kept, because it can still continue. */
  private leader: number
  private state: QuorumState = 'active'
  /** The QUORUM event of the latest change of state, or at first the start of the run. */
  private stateEvent: EventIndex = 0
  private electionCount = 0
  /** When the fetch timers expire that were running as the quorum stopped working. */
  private fetchTimeoutAt = 0
  /** Records the fetch timer for the timeline. It decides nothing. */
  private readonly fetchStopwatch: Stopwatch | undefined

  constructor(
    private readonly context: Context,
    private readonly setup: Controllers,
    private readonly controller: Controller,
    private readonly brokers: readonly BrokerProcess[],
    private readonly eventOfFault: (fault: number) => EventIndex,
  ) {
    this.leader = setup.active
    this.fetchStopwatch = context.periods?.watch({
      timer: 'quorum-fetch',
      node: 'controller',
      waitsFor: 'the active controller',
    })
    // A review follows each timer, so these empty ones let it notice the start and the end of an outage.
    for (const outage of setup.outages) {
      context.at(outage.at, () => {})
      context.at(this.endOfOutage(outage), () => {})
    }
  }

  /** Updates the quorum from the condition of its voters. Call it after each timer. */
  review(): void {
    const conditions = this.listConditions()
    const leaderCondition = this.leader === NO_LEADER ? undefined : conditions[this.leader]
    const hasLeaderFailed = leaderCondition !== undefined && leaderCondition !== 'working'
    // This is the voter to blame if the quorum stops working: the leader, or else a follower that has cost the
    // majority.
    const failedVoter = hasLeaderFailed ? this.leader : conditions.findLastIndex((condition) => condition !== 'working')

    if (leaderCondition === 'down' || leaderCondition === 'resigned') this.leader = NO_LEADER
    const silentVoters = [...conditions.keys()].filter((voter) => conditions[voter] === 'silent')
    this.controller.setVoters({ leader: this.leader, silent: silentVoters })

    const newState = findQuorumState(conditions, leaderCondition)
    if (newState !== this.state) this.changeState(newState, leaderCondition, failedVoter)
  }

  /**
   * Enters a new state, and tells the controller. Unless the quorum is active, it schedules the end of the election.
   */
  private changeState(newState: QuorumState, leaderCondition: VoterCondition | undefined, failedVoter: number): void {
    const wasActive = this.state === 'active'
    if (wasActive) this.startFetchTimers(leaderCondition)
    const cause = wasActive ? this.findFaultEvent(failedVoter) : this.stateEvent
    const stateEvent = this.enter(newState, QUORUM_STATE, cause)
    if (newState === 'active') {
      this.controller.activate()
      if (this.setup.count === 1) this.expireOverdueSessions()
      return
    }

    this.controller.deactivate(stateEvent)
    const electionMs = this.drawElectionMs(leaderCondition, wasActive, failedVoter)
    this.context.at(this.context.now + electionMs, () => {
      // Another change of state in the meantime cancels this election.
      if (stateEvent === this.stateEvent) this.endElection()
    })
  }

  /**
   * The only voter stays the leader while it is silent, so no election restarts the sessions. If it was frozen, its overdue
   * check runs before the heartbeats that have waited (ReplicationControlManager.maybeFenceOneStaleBroker). If it was
   * offline, it has fenced the brokers in the meantime, which they learn only now.
   */
  private expireOverdueSessions(): void {
    for (const { id, silenceEvent } of this.brokers) {
      const isOwnBroker = id < this.setup.combined
      // The heartbeats of its own broker do not need the network, so only a freeze stops them.
      const cause = isOwnBroker ? this.findLongFreeze(id) : silenceEvent
      if (cause !== undefined) this.controller.expireIfOverdue(id, cause)
    }
  }

  /** Returns the event of a freeze that has kept a broker from sending heartbeats for a session, since its last one. */
  private findLongFreeze(broker: number): EventIndex | undefined {
    const { now, input } = this.context
    const { heartbeatInterval, sessionTimeout } = input.config
    const contactAt = now - this.controller.silenceOf(broker)
    const freeze = input.faults
      .filter((fault) => fault.kind === 'pause' && fault.broker === broker && fault.until <= now)
      .find(({ at, until }) => until - Math.max(contactAt, at - heartbeatInterval) > sessionTimeout)
    return freeze && this.eventOfFault(freeze.index)
  }

  /** Notes when the followers will miss their leader. If it has resigned, they know at once. */
  private startFetchTimers(leaderCondition: VoterCondition | undefined): void {
    const { now, input } = this.context
    if (leaderCondition === 'resigned') {
      this.fetchTimeoutAt = now
      return
    }
    // The followers' fetch timers are already running when the leader fails. `election.least` is the time that they
    // have left, so the stopwatch starts with the difference as elapsed.
    const { least: remainingMs, fetchTimeout } = input.election
    this.fetchTimeoutAt = now + remainingMs
    if (this.setup.count > 1) this.fetchStopwatch?.start(fetchTimeout, fetchTimeout - remainingMs)
  }

  /** Returns the time until the voters have a new leader or, without a majority, until they have lost the old one. */
  private drawElectionMs(leaderCondition: VoterCondition | undefined, wasActive: boolean, failedVoter: number): number {
    const { now, input } = this.context
    const { seed, election } = input
    const fraction = uniform(seed, 'controller', 'election', this.electionCount++)

    // The only voter elects itself when it starts (KafkaRaftClient.initialize).
    if (this.setup.count <= 1) return 0
    if (leaderCondition === 'resigned') return this.computeHandoverMs(failedVoter)
    // A working leader has lost its majority, and resigns when it notices that.
    if (leaderCondition === 'working') return election.checkQuorum

    // The election cannot end before the fetch timers have expired. If the majority has only just returned, it also
    // takes at least the time for another attempt (`retry`). The votes add a random time of up to `spread`.
    const retryMs = wasActive ? 0 : election.retry
    const leastMs = Math.max(this.fetchTimeoutAt - now, retryMs)
    return leastMs + scaleToInt(fraction, election.spread + 1)
  }

  /** Returns how long it takes until EndQuorumEpoch has reached the successor, and its nearest majority has followed. */
  private computeHandoverMs(resignedVoter: number): number {
    const { network } = this.context.input
    const conditions = this.listConditions()
    const [successor = resignedVoter, ...others] = [...conditions.keys()].filter(
      (voter) => conditions[voter] === 'working',
    )
    const latencies = others.map((voter) => latencyBetween(network, successor, voter)).sort((a, b) => a - b)
    // The successor has its own vote. With too few other voters, nobody is elected, so their latency does not matter.
    const neededVotes = Math.floor(conditions.length / 2)
    const majorityLatency = latencies[neededVotes - 1] ?? longestLatencyOf(network)
    return latencyBetween(network, resignedVoter, successor) + HANDOVER_ROUND_TRIPS * 2 * majorityLatency
  }

  private endElection(): void {
    if (this.state === 'electing') {
      this.leader = this.listConditions().indexOf('working')
      const electedEvent = this.enter('active', CONTROLLER_ELECTED, this.stateEvent)
      this.controller.activate(electedEvent)
    } else if (this.setup.count > 1) {
      // Without a majority, the old leader has resigned or lost its followers by now, unless it is the only voter.
      this.leader = NO_LEADER
    }
  }

  /** Records a new state, and returns its event. */
  private enter(state: QuorumState, rule: number, cause: EventIndex): EventIndex {
    const activeLeader = state === 'active' ? this.leader : NO_LEADER
    const fields = [activeLeader, countWorking(this.listConditions()), this.setup.count]
    this.state = state
    this.stateEvent = this.context.recordChange(this.context.controllerSubject, QUORUM, rule, cause, fields)
    if (state === 'active') this.fetchStopwatch?.expire(this.stateEvent)
    return this.stateEvent
  }

  private listConditions(): VoterCondition[] {
    return Array.from({ length: this.setup.count }, (_, voter) => this.findCondition(voter))
  }

  private findCondition(voter: number): VoterCondition {
    const runsInBroker = voter < this.setup.combined
    if (runsInBroker) {
      const broker = this.brokers[voter]
      // `isWorking` means that it exchanges messages with the other brokers, `isReady` that its process is up, and
      // `wasClean` that it last ended with a controlled shutdown.
      if (broker.isWorking) return 'working'
      if (broker.isReady) return 'silent'
      return broker.wasClean ? 'resigned' : 'down'
    }
    const outages = this.listCurrentOutages(voter)
    if (outages.length === 0) return 'working'
    return outages.some((outage) => outage.endsProcess) ? 'down' : 'silent'
  }

  /** Returns the event of the fault that keeps a voter from working: its own, or that of its broker. */
  private findFaultEvent(voter: number): EventIndex {
    const faultIndex = this.listCurrentOutages(voter)[0]?.index ?? this.brokers[voter]?.fault
    return this.eventOfFault(faultIndex)
  }

  private listCurrentOutages(voter: number): VoterOutage[] {
    const { now } = this.context
    return this.setup.outages.filter(
      (outage) => outage.controller === voter && outage.at <= now && now < this.endOfOutage(outage),
    )
  }

  /** Returns when a voter works again. If its process has ended, it has to start up first. */
  private endOfOutage({ until, endsProcess }: VoterOutage): number {
    return endsProcess ? until + this.context.input.workload.startupTime : until
  }
}

function findQuorumState(
  conditions: readonly VoterCondition[],
  leaderCondition: VoterCondition | undefined,
): QuorumState {
  const hasMajority = 2 * countWorking(conditions) > conditions.length
  if (!hasMajority) return 'no majority'
  return leaderCondition === 'working' ? 'active' : 'electing'
}

function countWorking(conditions: readonly VoterCondition[]): number {
  return conditions.filter((condition) => condition === 'working').length
}
