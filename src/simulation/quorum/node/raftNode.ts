// Changes the state of one Raft node (nodeState.ts), and writes the trace events for that. Its logic is in polls.ts,
// requests.ts and responses.ts. Its loop is in raftThread.ts.
//
// Kafka       raft/QuorumState and its states (FollowerState, CandidateState, ...), KafkaRaftClient.
// Leaves out  snapshots, dynamic voters, listeners.

import { uniformIntBelow } from '../../../base/core/engine/randomSource.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { word } from '../../../base/core/trace/words.ts'
import { CANDIDATE, FOLLOWER, LEADER, messageWords, PROSPECTIVE, RESIGNED, roleWords, UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'
import * as kind from '../trace/events.ts'
import * as rule from '../trace/rules.ts'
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

  // Trace rows.

  /** Starts a trace row for this node. */
  row(what: number, why: number, cause = this.cause, armedBy = this.armedBy): number {
    this.hasActed = true
    return this.context.writer.row(this.now, this.subject, what, why, cause, armedBy)
  }

  /** Writes a row for a message to or from another node. */
  messageRow(what: number, why: number, message: Message, other: number, cause: number): number {
    const { writer, ids } = this.context
    this.hasActed = true
    return writer.rowWithThreeFields(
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
   * Limits the wait to `at`. The earliest deadline wins, and on a tie the first in Kafka's order. `row` is what set the
   * deadline, unless it is a timer of the state.
   */
  wait(at: number, why: number, row = -1): void {
    if (at >= this.wakesAt) return
    this.wakesAt = at
    this.waitRule = why
    this.waitRow = row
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

  /** The row that set the deadline of the current wait. Falls back to the cause of the last step. */
  waitArmedBy(): number {
    switch (this.waitRule) {
      case rule.WAIT_FETCH_TIMER:
      case rule.WAIT_ELECTION:
        return this.timerRow
      case rule.WAIT_CANDIDATE_BACKOFF:
        return this.backoffRow
      case rule.WAIT_TICK:
        return this.leaderState.tickRow
      case rule.WAIT_CHECK_QUORUM:
        return this.leaderState.quorumRow
      default:
        return this.waitRow >= 0 ? this.waitRow : this.cause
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
    // A placeholder until the timer's own row is written at the end of the step.
    this.timerRow = this.cause
    this.changed(FETCH_TIMER, why)
  }

  setElectionTimer(deadline: number, why: number): void {
    this.electionDeadline = deadline
    this.timerRow = this.cause
    this.changed(ELECTION_TIMER, why)
  }

  setBackoff(until: number, why: number): void {
    this.backoffUntil = until
    this.backoffRow = this.cause
    this.changed(BACKOFF_TIMER, why)
  }

  setQuorumTimer(deadline: number, why: number): void {
    this.leaderState.quorumDeadline = deadline
    this.leaderState.quorumRow = this.cause
    this.changed(QUORUM_TIMER, why)
  }

  ticked(): void {
    this.changed(TICK, rule.TICKED)
  }

  /** Writes a row for each change in this step. */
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

  private changeRow(what: number, change: number): number {
    return this.context.writer.row(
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
    this.changeRow(kind.LOG, LOG)
    this.context.writer.field(end)
    this.context.writer.field(lastEpoch)
  }

  private traceHighWatermark(): void {
    if (this.highWatermark === this.tracedHighWatermark) return
    this.tracedHighWatermark = this.highWatermark
    this.changeRow(kind.HIGH_WATERMARK, HIGH_WATERMARK)
    this.context.writer.field(this.highWatermark === UNSET ? NONE : this.highWatermark)
  }

  private traceVotes(): void {
    if (this.role !== CANDIDATE && this.role !== PROSPECTIVE) return
    this.changeRow(kind.VOTES, VOTES)
    this.context.writer.field(this.tally.granted)
    this.context.writer.field(this.tally.rejected)
    for (const voter of this.tally.votersByResult(true)) this.context.writer.field(this.context.ids[voter])
    for (const voter of this.tally.votersByResult(false)) this.context.writer.field(this.context.ids[voter])
  }

  private traceFetchTimer(): void {
    if (this.role !== FOLLOWER || this.fetchDeadline === this.tracedDeadline) return
    this.tracedDeadline = this.fetchDeadline
    this.timerRow = this.changeRow(kind.FETCH_TIMER, FETCH_TIMER)
    this.context.writer.twoFields(this.fetchDeadline, this.fetchTimeLeft)
  }

  private traceElectionTimer(): void {
    if (this.role === FOLLOWER || this.role === LEADER || this.electionDeadline === this.tracedDeadline) return
    this.tracedDeadline = this.electionDeadline
    this.timerRow = this.changeRow(kind.ELECTION_TIMER, ELECTION_TIMER)
    this.context.writer.field(this.electionDeadline)
  }

  private traceBackoff(): void {
    if (this.role !== CANDIDATE || this.backoffUntil === UNSET) return
    this.backoffRow = this.changeRow(kind.BACKOFF, BACKOFF_TIMER)
    this.context.writer.field(this.backoffUntil)
  }

  private traceQuorumTimer(): void {
    const { leaderState } = this
    if (this.role !== LEADER || leaderState.quorumDeadline === this.tracedQuorumDeadline) return
    this.tracedQuorumDeadline = leaderState.quorumDeadline
    leaderState.quorumRow = this.changeRow(kind.QUORUM_TIMER, QUORUM_TIMER)
    this.context.writer.field(leaderState.quorumDeadline)
  }

  private traceTick(): void {
    const { leaderState, context } = this
    if (this.role !== LEADER) return
    leaderState.tickRow = this.changeRow(kind.TICK, TICK)
    context.writer.field(leaderState.tickAt)
    for (const target of leaderState.tickTargets) context.writer.field(context.ids[target])
  }

  // States.

  /** Enters a new state. Its ROLE row becomes the cause of the following events. */
  become(role: number, epoch: number, leader: number, voted: number, why: number): void {
    const from = this.role
    this.role = role
    this.epoch = epoch
    this.leader = leader
    this.voted = voted
    this.backoffUntil = UNSET
    this.tracedDeadline = NOT_TRACED
    this.tracedQuorumDeadline = NOT_TRACED
    const row = this.row(kind.ROLE, why)
    const { writer, ids } = this.context
    writer.field(roleWords[from])
    writer.field(roleWords[role])
    writer.field(epoch)
    writer.field(leader === UNSET ? NONE : ids[leader])
    this.cause = row
    this.armedBy = -1
    this.roleRow = row
    this.timerRow = row
    this.leaderState.quorumRow = row
    this.leaderState.tickRow = row
    if (role !== PROSPECTIVE && role !== RESIGNED) this.store()
  }

  /** Persists the election state. */
  store(): void {
    this.storedEpoch = this.epoch
    this.storedLeader = this.leader
    this.storedVote = this.voted
  }

  /** Marks the initial values as traced without writing rows. */
  markAllTraced(): void {
    this.changes = 0
    this.tracedEnd = this.log.end
    this.tracedEpoch = this.log.lastEpoch
    this.tracedHighWatermark = this.highWatermark
  }
}
