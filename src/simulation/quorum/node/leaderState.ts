// Models      a leader's state: replica progress, acknowledgments, check-quorum, BeginQuorumEpoch ticks,
//             pending appends and waiting Fetches.
// Kafka       raft/LeaderState, internals/BatchAccumulator (linger), internals/ThresholdPurgatory.
// Leaves out  DescribeQuorum, voter changes.

import { UNSET } from '../codes.ts'
import type { Message } from '../messages.ts'

export class LeaderState {
  /** The first offset of this leader's epoch. */
  epochStart = 0
  quorumDeadline = 0
  quorumEvent = -1
  /** When the next BeginQuorumEpoch tick is due. Infinity if the release has no ticks. */
  tickAt = Number.POSITIVE_INFINITY
  tickEvent = -1
  tickTargets: number[] = []
  /** The log end offset and last fetch time of each node. UNSET if unknown. */
  readonly endOffsets: Int32Array
  readonly lastFetch: Float64Array
  readonly acknowledged: Uint8Array
  /** A bit mask of the voters that have fetched since check-quorum was reset. */
  private fetched = 0
  private fetchedCount = 0
  /** The number of other voters needed for a majority. */
  private readonly needed: number
  private readonly isVoter: Uint8Array
  /** The records to append when the linger time ends. The leader change record does not linger. */
  pendingRecords = 0
  lingerUntil = Number.POSITIVE_INFINITY
  isLeaderChangeWaiting = false
  resignRequested = false
  resignEvent = -1
  appendEvent = -1
  /** In order of arrival. */
  readonly waitingFetches: Message[] = []

  constructor(
    nodes: number,
    readonly voters: readonly number[],
    readonly self: number,
    private readonly ticks: boolean,
  ) {
    this.endOffsets = new Int32Array(nodes)
    this.lastFetch = new Float64Array(nodes)
    this.acknowledged = new Uint8Array(nodes)
    this.needed = voters.length >> 1
    this.isVoter = new Uint8Array(nodes)
    for (const voter of voters) this.isVoter[voter] = 1
  }

  /** Resets the state for a new epoch. */
  begin(epochStart: number, now: number, checkQuorum: number): void {
    this.epochStart = epochStart
    this.quorumDeadline = now + checkQuorum
    this.tickAt = this.ticks ? now : Number.POSITIVE_INFINITY
    this.endOffsets.fill(UNSET)
    this.lastFetch.fill(UNSET)
    this.acknowledged.fill(0)
    this.acknowledged[this.self] = 1
    this.clearFetched()
    this.pendingRecords = 0
    this.lingerUntil = Number.POSITIVE_INFINITY
    this.isLeaderChangeWaiting = true
    this.resignRequested = false
  }

  private clearFetched(): void {
    this.fetched = 0
    this.fetchedCount = 0
  }

  /** updateCheckQuorumForFollowingVoter: returns true once a majority, counting the leader, has fetched. */
  countForCheckQuorum(voter: number): boolean {
    if (this.isVoter[voter] === 0) return false
    if ((this.fetched & (1 << voter)) === 0) {
      this.fetched |= 1 << voter
      this.fetchedCount++
    }
    if (this.fetchedCount < this.needed) return false
    this.clearFetched()
    return true
  }

  /** ReplicaState.updateFollowerState. */
  updateFollowerState(node: number, end: number, now: number): void {
    this.endOffsets[node] = end
    this.lastFetch[node] = Math.max(this.lastFetch[node], now)
    this.acknowledged[node] = 1
  }

  /**
   * maybeUpdateHighWatermark: the offset that a majority has reached, if it is > the epoch start offset and > `mark`.
   * Otherwise `mark`.
   */
  nextHighWatermark(mark: number): number {
    const reached = this.descending(this.voters)[this.voters.length >> 1]
    const end = this.endOffsets[reached]
    return end > this.epochStart && end > mark ? end : mark
  }

  /** nonLeaderVotersByDescendingFetchOffset. Ties are sorted by id. Unknown offsets come last. */
  successors(): number[] {
    return this.descending(this.voters.filter((voter) => voter !== this.self))
  }

  private descending(voters: readonly number[]): number[] {
    const { endOffsets } = this
    return [...voters].sort((a, b) => endOffsets[b] - endOffsets[a] || a - b)
  }

  addWaitingFetch(message: Message): void {
    this.waitingFetches.push(message)
  }

  /** Returns false if the Fetch was not waiting. */
  removeWaitingFetch(message: Message): boolean {
    const { waitingFetches } = this
    const last = waitingFetches.length - 1
    let at = 0
    while (at <= last && waitingFetches[at] !== message) at++
    if (at > last) return false
    for (let i = at; i < last; i++) waitingFetches[i] = waitingFetches[i + 1]
    waitingFetches.pop()
    return true
  }
}
