// Changes the state of one Raft node (nodeState.ts), and writes the trace events for that. Its logic is in polls.ts,
// requests.ts and responses.ts. Its loop is in raftThread.ts.
//
// Kafka       raft/QuorumState and its states (FollowerState, CandidateState, ...), KafkaRaftClient.
// Leaves out  snapshots, dynamic voters, listeners.

import { uniformIntBelow } from '../../../base/core/engine/randomSource.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { CANDIDATE, FOLLOWER, LEADER, messageWords, PROSPECTIVE, RESIGNED, roleWords, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import type { PeriodicRecords } from '../periodicRecords.ts'
import * as kind from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
import type { RaftNetworkClient } from './networkClient.ts'
import { NodeState } from './nodeState.ts'

const ELECTION = word('election')
const BACKOFF = word('backoff')
const BOOTSTRAP = word('bootstrap')

// The changes that a step can make, in the order in which they are traced at the end of the step.
const LOG = 0
const HIGH_WATERMARK = 1
const VOTES = 2
const FETCH_TIMER = 3
const ELECTION_TIMER = 4
const BACKOFF_TIMER = 5
const QUORUM_TIMER = 6
const TICK = 7
const CHANGE_COUNT = 8

/** No deadline has been traced in the current state. */
const NOT_TRACED = -2

export class RaftNode extends NodeState {
  /** Undefined in a world without network clients. */
  networkClient: RaftNetworkClient | undefined
  /** Undefined if the log is idle. */
  periodicRecords: PeriodicRecords | undefined
  private changes = 0
  private readonly changeRule = new Uint16Array(CHANGE_COUNT)
  private readonly changeCause = new Int32Array(CHANGE_COUNT)
  private readonly changeArmedBy = new Int32Array(CHANGE_COUNT)
  private tracedEnd = 0
  private tracedEpoch = 0
  private tracedHighWatermark = UNSET
  private tracedDeadline = NOT_TRACED
  private tracedQuorumDeadline = NOT_TRACED
  private fetchTimeLeft = NONE
  private readonly drawn = { election: 0, backoff: 0, bootstrap: 0 }

  // Random draws.

  /** randomElectionTimeoutMs: E + rnd(E). */
  drawElectionTimeout(): number {
    const { electionTimeout } = this.context.config
    if (electionTimeout === 0) return 0
    return electionTimeout + this.draw(ELECTION, this.drawn.election++, electionTimeout)
  }

  drawBackoff(bound: number): number {
    return this.draw(BACKOFF, this.drawn.backoff++, bound)
  }

  drawBootstrap(bound: number): number {
    return this.draw(BOOTSTRAP, this.drawn.bootstrap++, bound)
  }

  private draw(name: number, nth: number, bound: number): number {
    return this.context.random.draw(this.now, name, this.id, nth, bound, uniformIntBelow, 0)
  }

  // events.

  /** Starts an event for this node. */
  writeEvent(what: number, why: number, cause = this.cause, armedBy = this.armedBy): EventIndex {
    this.hasActed = true
    return this.context.writer.startEvent(this.now, this.subject, what, why, cause, armedBy)
  }

  /** Writes an event for a message to or from another node. */
  messageEvent(what: number, why: number, message: Message, other: number, cause: EventIndex): EventIndex {
    const { writer, ids } = this.context
    this.hasActed = true
    return writer.startEventWithThreeFields(
      this.now,
      this.subject,
      what,
      why,
      cause,
      -1,
      messageWords[message.kind],
      ids[other],
      message.nth,
    )
  }

  // The poll timeout.

  /**
   * Limits the wait to `at`. The earliest deadline wins, and on a tie the first in Kafka's order. `event` is what set the
   * deadline, unless it is a timer of the state.
   */
  wait(at: number, why: number, event = -1): void {
    if (at >= this.wakesAt) return
    this.wakesAt = at
    this.waitRule = why
    this.waitEvent = event
  }

  /** Polls again without waiting. */
  pollAgain(): void {
    this.wait(this.now, rule.WAIT_ZERO)
  }

  /**
   * The next future deadline of any timer or request slot. Without a message, polls before then change nothing, so a
   * busy loop can skip them.
   */
  nextDeadline(): number {
    const { now, leaderState } = this
    const ahead = (at: number): number => (at > now ? at : Number.POSITIVE_INFINITY)
    return Math.min(
      ahead(this.fetchDeadline),
      ahead(this.updateVoterAt),
      ahead(this.electionDeadline),
      ahead(this.backoffUntil),
      ahead(this.shutdownDeadline),
      ahead(leaderState.tickAt),
      ahead(leaderState.quorumDeadline),
      ahead(leaderState.lingerUntil),
      this.slots.nextDeadline(now),
    )
  }

  /** The event that set the deadline of the current wait. Falls back to the cause of the last step. */
  waitArmedBy(): number {
    switch (this.waitRule) {
      case rule.WAIT_FETCH_TIMER:
      case rule.WAIT_ELECTION:
        return this.timerEvent
      case rule.WAIT_CANDIDATE_BACKOFF:
        return this.backoffEvent
      case rule.WAIT_TICK:
        return this.leaderState.tickEvent
      case rule.WAIT_CHECK_QUORUM:
        return this.leaderState.quorumEvent
      default:
        return this.waitEvent >= 0 ? this.waitEvent : this.cause
    }
  }

  // Change tracking.

  private changed(what: number, why: number): void {
    this.changes |= 1 << what
    this.changeRule[what] = why
    this.changeCause[what] = this.cause
    this.changeArmedBy[what] = this.armedBy
    this.hasActed = true
  }

  logChanged(why: number): void {
    this.changed(LOG, why)
  }

  setHighWatermark(mark: number, why: number): void {
    this.highWatermark = mark
    this.changed(HIGH_WATERMARK, why)
  }

  votesChanged(why: number): void {
    this.changed(VOTES, why)
  }

  setFetchTimer(deadline: number, why: number): void {
    this.fetchTimeLeft = this.tracedDeadline === NOT_TRACED ? NONE : Math.max(0, this.fetchDeadline - this.now)
    this.fetchDeadline = deadline
    // A placeholder until the timer's own event is written at the end of the step.
    this.timerEvent = this.cause
    this.changed(FETCH_TIMER, why)
  }

  setElectionTimer(deadline: number, why: number): void {
    this.electionDeadline = deadline
    this.timerEvent = this.cause
    this.changed(ELECTION_TIMER, why)
  }

  setBackoff(until: number, why: number): void {
    this.backoffUntil = until
    this.backoffEvent = this.cause
    this.changed(BACKOFF_TIMER, why)
  }

  setQuorumTimer(deadline: number, why: number): void {
    this.leaderState.quorumDeadline = deadline
    this.leaderState.quorumEvent = this.cause
    this.changed(QUORUM_TIMER, why)
  }

  ticked(): void {
    this.changed(TICK, rule.TICKED)
  }

  /** Writes an event for each change in this step. */
  traceChanges(): void {
    const { changes } = this
    if (changes === 0) return
    this.changes = 0
    if (changes & (1 << LOG)) this.traceLog()
    if (changes & (1 << HIGH_WATERMARK)) this.traceHighWatermark()
    if (changes & (1 << VOTES)) this.traceVotes()
    if (changes & (1 << FETCH_TIMER)) this.traceFetchTimer()
    if (changes & (1 << ELECTION_TIMER)) this.traceElectionTimer()
    if (changes & (1 << BACKOFF_TIMER)) this.traceBackoff()
    if (changes & (1 << QUORUM_TIMER)) this.traceQuorumTimer()
    if (changes & (1 << TICK)) this.traceTick()
  }

  private changeEvent(what: number, change: number): EventIndex {
    return this.context.writer.startEvent(
      this.now,
      this.subject,
      what,
      this.changeRule[change],
      this.changeCause[change],
      this.changeArmedBy[change],
    )
  }

  private traceLog(): void {
    const { end, lastEpoch } = this.log
    if (end === this.tracedEnd && lastEpoch === this.tracedEpoch) return
    this.tracedEnd = end
    this.tracedEpoch = lastEpoch
    this.changeEvent(kind.LOG, LOG)
    this.context.writer.field(end)
    this.context.writer.field(lastEpoch)
  }

  private traceHighWatermark(): void {
    if (this.highWatermark === this.tracedHighWatermark) return
    this.tracedHighWatermark = this.highWatermark
    this.changeEvent(kind.HIGH_WATERMARK, HIGH_WATERMARK)
    this.context.writer.field(this.highWatermark === UNSET ? NONE : this.highWatermark)
  }

  private traceVotes(): void {
    if (this.role !== CANDIDATE && this.role !== PROSPECTIVE) return
    this.changeEvent(kind.VOTES, VOTES)
    this.context.writer.field(this.tally.granted)
    this.context.writer.field(this.tally.rejected)
    for (const voter of this.tally.votersByResult(true)) this.context.writer.field(this.context.ids[voter])
    for (const voter of this.tally.votersByResult(false)) this.context.writer.field(this.context.ids[voter])
  }

  private traceFetchTimer(): void {
    if (this.role !== FOLLOWER || this.fetchDeadline === this.tracedDeadline) return
    this.tracedDeadline = this.fetchDeadline
    this.timerEvent = this.changeEvent(kind.FETCH_TIMER, FETCH_TIMER)
    this.context.writer.twoFields(this.fetchDeadline, this.fetchTimeLeft)
  }

  private traceElectionTimer(): void {
    if (this.role === FOLLOWER || this.role === LEADER || this.electionDeadline === this.tracedDeadline) return
    this.tracedDeadline = this.electionDeadline
    this.timerEvent = this.changeEvent(kind.ELECTION_TIMER, ELECTION_TIMER)
    this.context.writer.field(this.electionDeadline)
  }

  private traceBackoff(): void {
    if (this.role !== CANDIDATE || this.backoffUntil === UNSET) return
    this.backoffEvent = this.changeEvent(kind.BACKOFF, BACKOFF_TIMER)
    this.context.writer.field(this.backoffUntil)
  }

  private traceQuorumTimer(): void {
    const { leaderState } = this
    if (this.role !== LEADER || leaderState.quorumDeadline === this.tracedQuorumDeadline) return
    this.tracedQuorumDeadline = leaderState.quorumDeadline
    leaderState.quorumEvent = this.changeEvent(kind.QUORUM_TIMER, QUORUM_TIMER)
    this.context.writer.field(leaderState.quorumDeadline)
  }

  private traceTick(): void {
    const { leaderState, context } = this
    if (this.role !== LEADER) return
    leaderState.tickEvent = this.changeEvent(kind.TICK, TICK)
    context.writer.field(leaderState.tickAt)
    for (const target of leaderState.tickTargets) context.writer.field(context.ids[target])
  }

  // States.

  /** Enters a new state. Its ROLE event becomes the cause of the following events. */
  become(role: number, epoch: number, leader: number, voted: number, why: number): void {
    const from = this.role
    this.role = role
    this.epoch = epoch
    this.leader = leader
    this.voted = voted
    this.backoffUntil = UNSET
    this.tracedDeadline = NOT_TRACED
    this.tracedQuorumDeadline = NOT_TRACED
    const event = this.writeEvent(kind.ROLE, why)
    const { writer, ids } = this.context
    writer.field(roleWords[from])
    writer.field(roleWords[role])
    writer.field(epoch)
    writer.field(leader === UNSET ? NONE : ids[leader])
    this.cause = event
    this.armedBy = -1
    this.roleEvent = event
    this.timerEvent = event
    this.leaderState.quorumEvent = event
    this.leaderState.tickEvent = event
    if (role !== PROSPECTIVE && role !== RESIGNED) this.store()
  }

  /** Persists the election state. */
  store(): void {
    this.storedEpoch = this.epoch
    this.storedLeader = this.leader
    this.storedVote = this.voted
  }

  /** Marks the initial values as traced without writing events. */
  markAllTraced(): void {
    this.changes = 0
    this.tracedEnd = this.log.end
    this.tracedEpoch = this.log.lastEpoch
    this.tracedHighWatermark = this.highWatermark
  }
}
