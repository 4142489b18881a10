// One set of behavior switches for each version of KafkaRaftClient. The simulation reads switches, never a release
// number.

/** The behavior switches of a Raft node. */
export type QuorumBehavior = {
  /**
   * Who receives BeginQuorumEpoch. Up to 3.8: at every poll, each voter that has not acknowledged it or fetched. From
   * 3.9: every voter, every half fetch timeout (KAFKA-16536). From 4.2: only voters that have not fetched recently
   * (KAFKA-16926).
   */
  readonly beginQuorumEpoch: 'until acknowledged' | 'every voter' | 'stale voters'
  /** Whether a voter requests pre-votes before it increments the epoch (KIP-996, 4.0). */
  readonly preVote: 'none' | 'asked'
  /**
   * The state of a voter that has granted its vote: Voted (up to 3.8), or Unattached with a vote (KAFKA-17067, 3.9).
   */
  readonly votedState: 'its own' | 'Unattached'
  /**
   * The backoff in ms after k failed elections. X is the maximum election backoff.
   * hundreds: min(100 * rnd(2^k), X)
   * fifties: min(50 * (1 + rnd(2^k)), X + rnd(50))
   * fifties less one: the same with 2^k - 1
   * none: the candidate only waits for its election timer (KAFKA-18345, 4.1)
   */
  readonly candidateBackoff: 'hundreds' | 'fifties' | 'fifties less one' | 'none'
  /**
   * The state in the next epoch of a resigned leader that finds no new leader: Candidate (up to 3.9) or Unattached
   * (4.0).
   */
  readonly afterResigned: 'Candidate' | 'Unattached'
  /**
   * `by id` (up to 3.7): sending a request does not limit the poll timeout, and a late response is accepted. `by node`
   * (3.8): the request timeout limits the poll timeout, and an expired slot is reset.
   */
  readonly requestSlots: 'by id' | 'by node'
  /**
   * A voter fetches only from its leader, or also from a bootstrap node if the leader fails or is unknown (KAFKA-17030,
   * 3.9.1).
   */
  readonly voterFetches: 'leader' | 'best node'
  /**
   * After its fetch timer expires, an observer fetches from bootstrap nodes until it finds the leader, or keeps
   * fetching from the best node (KAFKA-19354, 4.2).
   */
  readonly observerFetches: 'bootstrap once timed out' | 'best node'
  /**
   * UpdateRaftVoter. Up to 3.8: no timer. 3.9: a timer of 3 fetch timeouts that limits the poll timeout. 4.1: sent once
   * per leader, after 1 fetch timeout. 4.2: the timer no longer limits the poll timeout.
   */
  readonly updateVoter: 'none' | 'timer only' | 'sent, bounds the wait' | 'sent'
  /**
   * A Fetch completes early when the log grows. From 4.1, it also does when the leader's high watermark is ahead of the
   * follower's (KIP-1166).
   */
  readonly earlyAnswer: 'records' | 'records or mark'
  /**
   * When a voter starts an election if EndQuorumEpoch does not list it as a successor: immediately (up to 3.8), or
   * after the maximum backoff (3.9).
   */
  readonly noSuccessor: 'at once' | 'longest backoff'
}

const kraft37: QuorumBehavior = {
  beginQuorumEpoch: 'until acknowledged',
  preVote: 'none',
  votedState: 'its own',
  candidateBackoff: 'hundreds',
  afterResigned: 'Candidate',
  requestSlots: 'by id',
  voterFetches: 'leader',
  observerFetches: 'bootstrap once timed out',
  updateVoter: 'none',
  earlyAnswer: 'records',
  noSuccessor: 'at once',
}
const kraft38: QuorumBehavior = { ...kraft37, requestSlots: 'by node' }
const kraft390: QuorumBehavior = {
  ...kraft38,
  beginQuorumEpoch: 'every voter',
  votedState: 'Unattached',
  updateVoter: 'timer only',
  noSuccessor: 'longest backoff',
}
const kraft39: QuorumBehavior = { ...kraft390, voterFetches: 'best node' }
const kraft40: QuorumBehavior = {
  ...kraft39,
  preVote: 'asked',
  candidateBackoff: 'fifties less one',
  afterResigned: 'Unattached',
}
const kraft41: QuorumBehavior = {
  ...kraft40,
  candidateBackoff: 'none',
  updateVoter: 'sent, bounds the wait',
  earlyAnswer: 'records or mark',
}
const kraft42: QuorumBehavior = {
  ...kraft41,
  beginQuorumEpoch: 'stale voters',
  observerFetches: 'best node',
  updateVoter: 'sent',
}

/** The behaviors by the ids that recordings use. kraft-4.0 is 4.0.1. */
export const quorumBehaviors = {
  'kraft-3.7': kraft37,
  'kraft-3.8': kraft38,
  'kraft-3.9.0': kraft390,
  'kraft-3.9': kraft39,
  'kraft-4.0': kraft40,
  'kraft-4.1': kraft41,
  'kraft-4.2': kraft42,
  'kraft-4.4': kraft42,
} as const satisfies { readonly [id: string]: QuorumBehavior }

export type QuorumBehaviorId = keyof typeof quorumBehaviors
