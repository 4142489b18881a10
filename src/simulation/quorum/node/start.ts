// Sets up the initial state of a run (stable, newly elected or recorded) and of a restarted node.
//
// Kafka       raft/QuorumState.initialize.

import { assert } from '../../../base/core/assert.ts'
import {
  ABSENT,
  CANDIDATE,
  errors,
  FETCH,
  FOLLOWER,
  LEADER,
  RESIGNED,
  RESPONSE,
  roles,
  UNATTACHED,
  UNSET,
  VOTED,
} from '../codes.ts'
import type { RecordedNode, RecordedStart } from '../input/world.ts'
import * as rule from '../trace/rules.ts'
import type { RaftNode } from './raftNode.ts'
import { toCandidate, toProspective, updateVoterPeriod } from './transitions.ts'

const NEVER = Number.POSITIVE_INFINITY

/**
 * The first voter leads epoch 1, all logs are equal, and each follower has just received a Fetch response.
 */
export function beginSteady(nodes: readonly RaftNode[], leader: number): void {
  for (const node of nodes) {
    const { context, index } = node
    const { fetchTimeout } = context.config
    node.log.reset(1, 1)
    node.highWatermark = 1
    enterInitialState(node, index === leader ? LEADER : FOLLOWER, 1, leader, UNSET)
    if (index === leader) {
      const { leaderState } = node
      leaderState.begin(0, 0, context.checkQuorum)
      leaderState.isLeaderChangeWaiting = false
      leaderState.endOffsets.fill(1)
      leaderState.acknowledged.fill(1)
      leaderState.lastFetch.fill(0)
      if (leaderState.tickAt === 0) leaderState.tickAt = Math.trunc(fetchTimeout / 2)
      node.periodicRecords?.beginSteady()
    } else {
      node.hasFetched = true
      node.firstWake = context.offsetsMs[index]
      node.fetchDeadline = node.firstWake + fetchTimeout
      node.updateVoterAt = node.firstWake + updateVoterPeriod(node)
    }
    traceInitialState(node)
  }
}

/** The first voter wins epoch 1 at time 0 and has not polled yet. All other voters have voted for it. */
export function beginElected(nodes: readonly RaftNode[], leader: number): void {
  for (const node of nodes) {
    const { context, index } = node
    if (index === leader) {
      enterInitialState(node, LEADER, 1, leader, UNSET)
      node.leaderState.begin(0, 0, context.checkQuorum)
      node.log.beginEpoch(1)
    } else {
      const isVoted = node.isVoter && context.behavior.votedState === 'its own'
      enterInitialState(node, isVoted ? VOTED : UNATTACHED, 1, UNSET, node.isVoter ? leader : UNSET)
      node.electionDeadline = node.drawElectionTimeout()
    }
    traceInitialState(node)
  }
}

/** Loads the node states and the messages in transit from a recording. */
export function beginRecorded(nodes: readonly RaftNode[], start: RecordedStart, ids: readonly number[]): void {
  const indexOf = (id: number | null | undefined): number => (typeof id === 'number' ? ids.indexOf(id) : UNSET)
  const entries = nodes.map((node) => {
    const entry = start.nodes[node.id]
    assert(entry !== undefined, `the recorded start has no node ${node.id}`)
    return entry
  })
  const leader = entries.findIndex(({ role }) => role === 'Leader')
  nodes.forEach((node, index) => {
    const entry = entries[index]
    if (entry.role === null) waitToStart(node, entry, leader, entries[leader]?.epoch ?? 0)
    else load(node, entry, indexOf, leader)
  })
  for (const message of start.wire) putOnWire(nodes, message, indexOf)
}

/** Prepares a node that starts later. It has persisted the initial leader and knows its high watermark. */
function waitToStart(node: RaftNode, { logEnd, logEpoch }: RecordedNode, leader: number, epoch: number): void {
  node.log.reset(logEnd, logEpoch)
  node.storedEpoch = epoch
  node.storedLeader = leader
  node.initialHighWatermark = logEnd > 0 ? logEnd : UNSET
  node.markAllTraced()
}

function load(
  node: RaftNode,
  entry: RecordedNode,
  indexOf: (id: number | null | undefined) => number,
  leader: number,
): void {
  const role = (roles as readonly (string | null)[]).indexOf(entry.role)
  assert(role > ABSENT, `unknown role ${entry.role}`)
  node.log.reset(entry.logEnd, entry.logEpoch)
  node.highWatermark = entry.hw ?? UNSET
  // Recordings of 3.8 do not include a follower's leader or the vote of a Voted node.
  const follows = role === FOLLOWER && entry.leader === null ? leader : indexOf(entry.leader)
  const voted = role === VOTED && entry.voted === null ? leader : indexOf(entry.voted)
  enterInitialState(node, role, entry.epoch ?? 0, follows, voted)
  node.fetchDeadline = entry.fetchTimer ?? 0
  node.updateVoterAt = entry.updateVoterTimer ?? NEVER
  node.hasFetched = entry.hasFetched ?? false
  node.hasUpdatedLeader = entry.hasUpdatedLeader ?? false
  node.electionDeadline = entry.electionTimer ?? NEVER
  if (role === LEADER) loadLeaderState(node, entry, indexOf)
  traceInitialState(node)
  node.firstWake = entry.wake === null || entry.wake === undefined ? NEVER : entry.wake
  for (const [to, since] of entry.awaiting ?? []) {
    const slot = node.slots.of(indexOf(to))
    node.slots.sent(slot, UNSET, since)
    slot.event = node.cause
    // An Unattached node has sent its first Fetch to a bootstrap node. It counts whether it is in transit or lost.
    if (role === UNATTACHED) node.context.network.sentBefore(node.index, indexOf(to), FETCH, 1)
  }
}

function loadLeaderState(
  node: RaftNode,
  entry: RecordedNode,
  indexOf: (id: number | null | undefined) => number,
): void {
  const { leaderState, log } = node
  leaderState.begin(entry.epochStart ?? 0, 0, 0)
  // If the leader change record is missing, the first poll appends it.
  leaderState.isLeaderChangeWaiting = log.end <= leaderState.epochStart
  leaderState.quorumDeadline = entry.quorumTimer ?? NEVER
  leaderState.tickAt = entry.tickTimer ?? NEVER
  for (const id of entry.fetched ?? []) leaderState.countForCheckQuorum(indexOf(id))
  for (const [id, [end, lastFetch, acknowledged]] of Object.entries(entry.replicas ?? {})) {
    const index = indexOf(Number(id))
    leaderState.endOffsets[index] = end ?? UNSET
    leaderState.lastFetch[index] = lastFetch ?? UNSET
    leaderState.acknowledged[index] = acknowledged ? 1 : 0
  }
}

/** The cause of an initial state is the start of the run. */
function enterInitialState(node: RaftNode, role: number, epoch: number, leader: number, voted: number): void {
  node.cause = node.context.firstEvent
  node.become(role, epoch, leader, voted, rule.AT_START)
}

/** Traces the initial log, high watermark and timer. */
function traceInitialState(node: RaftNode): void {
  node.logChanged(rule.AT_START)
  node.setHighWatermark(node.highWatermark, rule.AT_START)
  if (node.role === FOLLOWER) node.setFetchTimer(node.fetchDeadline, rule.AT_START)
  else if (node.role === LEADER) node.setQuorumTimer(node.leaderState.quorumDeadline, rule.AT_START)
  else node.setElectionTimer(node.electionDeadline, rule.AT_START)
  node.traceChanges()
  node.armedBy = -1
}

const recordedKinds = ['Fetch', 'Vote', 'PreVote', 'BQE', 'EQE', 'UpdateVoter']

function errorCode(name: unknown): number {
  const code = (errors as readonly unknown[]).indexOf(name)
  assert(code >= 0, `a response in transit has the error ${name}, expected one of ${errors.join(', ')}`)
  return code
}

/** Adds a message sent before time 0. Its fields are those of a recording's SEND. */
function putOnWire(
  nodes: readonly RaftNode[],
  recorded: readonly unknown[],
  indexOf: (id: number | null | undefined) => number,
): void {
  const { context } = nodes[0]
  const { messages, network } = context
  const [arrivesAt, from, to, name, nth, epoch, ...rest] = recorded as readonly [
    number,
    number,
    number,
    string,
    number,
    number,
    ...unknown[],
  ]
  const isAnswer = name.endsWith('.r')
  const kind = recordedKinds.indexOf(isAnswer ? name.slice(0, -2) : name) + (isAnswer ? RESPONSE : 0)
  const message = messages.make(kind, indexOf(from), indexOf(to), epoch)
  message.correlation = UNSET
  message.incarnation = 0
  const numbers = rest.filter((_, n) => n > 0 || !isAnswer).map((value) => (typeof value === 'number' ? value : UNSET))
  // Recordings of 3.7 do not include slot states. A response in transit implies an in-flight request.
  const { slots } = nodes[indexOf(to)]
  if (isAnswer) {
    const slot = slots.of(indexOf(from))
    if (!slot.expects(UNSET)) slots.sent(slot, UNSET, 0)
  }
  if (isAnswer) message.error = errorCode(rest[0])
  message.a = isAnswer ? indexOf(numbers[0]) : (numbers[0] ?? UNSET)
  message.b = numbers[1] ?? 0
  message.c = numbers[2] ?? UNSET
  message.d = UNSET
  network.addInTransit(message, nth, arrivesAt, context.firstEvent)
}

/** QuorumState.initialize: derives the role from the persisted election state. */
function roleAtStart({ index, context, storedLeader, storedVote }: RaftNode): number {
  if (storedLeader === index) return RESIGNED
  if (storedVote === index) return CANDIDATE
  if (storedLeader !== UNSET) return FOLLOWER
  return storedVote !== UNSET && context.behavior.votedState === 'its own' ? VOTED : UNATTACHED
}

/** Starts a process from its log and persisted election state. */
export function initialize(node: RaftNode): void {
  const { context, index, storedEpoch, storedLeader, storedVote } = node
  const role = roleAtStart(node)
  node.isStarting = false
  const timeout = role === FOLLOWER ? context.config.fetchTimeout : node.drawElectionTimeout()
  node.highWatermark = node.initialHighWatermark
  node.initialHighWatermark = UNSET
  node.retries = 1
  node.become(role, storedEpoch, role === CANDIDATE ? UNSET : storedLeader, storedVote, rule.ROLE_AT_START)
  if (role === FOLLOWER) {
    node.hasFetched = false
    node.hasUpdatedLeader = false
    node.setFetchTimer(node.now + timeout, rule.FETCH_TIMER_BEGUN)
    node.updateVoterAt = node.now + updateVoterPeriod(node)
  } else node.setElectionTimer(node.now + timeout, rule.ELECTION_DRAWN)
  if (role === RESIGNED) {
    node.endAcknowledged.fill(0)
    node.successors = []
  }
  if (role === CANDIDATE) {
    node.tally.begin(index)
    node.votesChanged(rule.VOTES_BEGUN)
  }
  // A single voter elects itself immediately.
  if (context.voters.length === 1 && node.isVoter && role !== CANDIDATE) {
    if (context.behavior.preVote === 'asked') toProspective(node, rule.LONE_VOTER)
    else toCandidate(node, rule.LONE_VOTER)
  }
  node.setHighWatermark(node.highWatermark, rule.AT_START)
  node.traceChanges()
}
