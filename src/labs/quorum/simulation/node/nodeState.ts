// The state of one raft node: role, epoch, log, timers and process. RaftNode extends it, so a node is a single object on the hot path.

import * as rule from '../../trace/rules.ts'
import { ABSENT, NOBODY } from '../codes.ts'
import type { Hall } from '../context.ts'
import type { Message } from '../messages.ts'
import { LeaderBooks } from './leaderState.ts'
import { RaftLog } from './raftLog.ts'
import { RequestSlots } from './requestSlots.ts'
import { Tally } from './votes.ts'

export abstract class NodeState {
  readonly subject: number
  readonly id: number
  readonly isVoter: boolean
  readonly log = new RaftLog()
  readonly slots: RequestSlots
  readonly books: LeaderBooks
  readonly tally: Tally

  // QuorumState.
  role = ABSENT
  epoch = 0
  leader = NOBODY
  voted = NOBODY
  mark = NOBODY
  // What the vote file holds.
  storedEpoch = 0
  storedLeader = NOBODY
  storedVote = NOBODY
  // Deadlines of the present state, and the rows that armed them.
  fetchDeadline = 0
  updateVoterAt = 0
  electionDeadline = 0
  backoffUntil = NOBODY
  roleRow = -1
  timerRow = -1
  backoffRow = -1
  retries = 1
  hasFetched = false
  hasUpdatedLeader = false
  /** Resigned: who has acknowledged it, and who should succeed. */
  readonly endAcknowledged: Uint8Array
  successors: readonly number[] = []

  // The process.
  /** When it first looks by itself, and the high watermark it knows when it first starts. */
  firstWake = 0
  markAtStart = NOBODY
  /** How many times it has begun. */
  life = 0
  pausedUntil = NOBODY
  shutdownDeadline = Number.POSITIVE_INFINITY
  isShuttingDown = false
  /** What came during a pause. */
  readonly inbox: Message[] = []
  /** The row that explains what it does now, and the row of the timer that woke it. */
  cause = -1
  armedBy = -1
  // The present wait, and why.
  wakesAt = Number.POSITIVE_INFINITY
  waitRule: number = rule.WAIT_MESSAGE
  waitRow = -1
  toldWaitRule = -1
  isSpinning = false
  spunAt = NOBODY
  /** Whether the present step has changed anything. */
  hasActed = false

  constructor(
    readonly hall: Hall,
    readonly index: number,
  ) {
    const { ids, voters, config, behaviour } = hall
    this.id = ids[index] as number
    this.subject = index + 1
    this.isVoter = voters.includes(index)
    this.slots = new RequestSlots(ids.length, config.requestTimeout, config.retryBackoff)
    this.books = new LeaderBooks(ids.length, voters, index, behaviour.beginQuorumEpoch !== 'until acknowledged')
    this.tally = new Tally(ids.length, voters)
    this.endAcknowledged = new Uint8Array(ids.length)
  }

  get now(): number {
    return this.hall.clock.now
  }
}
