// The state of one Raft node: role, epoch, log, timers and process. RaftNode extends it, so a node is a single object
// on the hot path.

import { ABSENT, UNSET } from '../codes.ts'
import type { QuorumContext } from '../context.ts'
import type { Message } from '../messages.ts'
import * as rule from '../trace/rules.ts'
import { LeaderState } from './leaderState.ts'
import { RaftLog } from './raftLog.ts'
import { RequestSlots } from './requestSlots.ts'
import { VoteTally } from './votes.ts'

export abstract class NodeState {
  readonly subject: number
  readonly id: number
  readonly isVoter: boolean
  readonly log = new RaftLog()
  readonly slots: RequestSlots
  readonly leaderState: LeaderState
  readonly tally: VoteTally

  // QuorumState.
  role = ABSENT
  epoch = 0
  leader = UNSET
  voted = UNSET
  highWatermark = UNSET
  // The persisted election state.
  storedEpoch = 0
  storedLeader = UNSET
  storedVote = UNSET
  // The deadlines of the current state, and the events that set them.
  fetchDeadline = 0
  updateVoterAt = 0
  electionDeadline = 0
  backoffUntil = UNSET
  roleEvent = -1
  timerEvent = -1
  backoffEvent = -1
  retries = 1
  hasFetched = false
  hasUpdatedLeader = false
  /** It has fetched records since it sent its last Fetch. */
  hasNewRecords = false
  /** In Resigned: the voters that acknowledged EndQuorumEpoch, and the preferred successors. */
  readonly endAcknowledged: Uint8Array
  successors: readonly number[] = []

  // The process.
  /** The time of the first poll, and the high watermark when the process first starts. */
  firstWake = 0
  initialHighWatermark = UNSET
  /** The process has started, but its thread has not loaded the election state yet. */
  isStarting = false
  /** Incremented each time the process stops. */
  incarnation = 0
  pausedUntil = UNSET
  shutdownDeadline = Number.POSITIVE_INFINITY
  isShuttingDown = false
  /** The messages that arrived during a pause. */
  readonly inbox: Message[] = []
  /** The event that caused the current step, and the event of the timer that triggered it. */
  cause = -1
  armedBy = -1
  // The current wait and its reason.
  wakesAt = Number.POSITIVE_INFINITY
  waitRule: number = rule.WAIT_MESSAGE
  waitEvent = -1
  tracedWaitRule = -1
  isSpinning = false
  spunAt = UNSET
  /** Whether the current step has changed anything. */
  hasActed = false

  constructor(
    readonly context: QuorumContext,
    readonly index: number,
  ) {
    const { ids, voters, config, behavior } = context
    this.id = ids[index]
    this.subject = index + 1
    this.isVoter = voters.includes(index)
    this.slots = new RequestSlots(ids.length, config.requestTimeout, config.retryBackoff)
    this.leaderState = new LeaderState(ids.length, voters, index, behavior.beginQuorumEpoch !== 'until acknowledged')
    this.tally = new VoteTally(ids.length, voters)
    this.endAcknowledged = new Uint8Array(ids.length)
  }

  get now(): number {
    return this.context.clock.now
  }
}
