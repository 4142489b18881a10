// Finds out why a leader's check-quorum timer expired, so that the user learns why that leader resigned.
//
// The leader resets this timer each time that a majority of the voters, counting itself, has fetched. For example, the
// leader n1 of 5 voters needs a Fetch from 2 of the others. If only n2 has fetched since the last reset, then n3, n4 and
// n5 are missing, and the explanation says what happened to their Fetches. Votes and BeginQuorumEpoch responses do not
// count (LeaderState.updateCheckQuorumForFollowingVoter).

import {
  armedByOf,
  type EventIndex,
  fieldOf,
  kindOf,
  NO_EVENT,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { outageAt, quorumHistory } from '../results/history.ts'
import { isReceivedMessage, nodeOf } from '../trace/queries.ts'
import { isLate } from './missingReset.ts'

/** A voter that did not fetch in time. */
export type MissingVoter = {
  readonly node: number
  /** The event at which the leader last handled a Fetch from this voter, or `NO_EVENT`. */
  readonly heard: EventIndex
  /** The first Fetch after that which was lost or came too late, or `NO_EVENT`. */
  readonly lost: EventIndex
}

export type CheckQuorumFailure = {
  /** How many other voters must fetch. */
  readonly needed: number
  /** The ids of the voters that have fetched since the last reset. */
  readonly came: readonly number[]
  readonly missed: readonly MissingVoter[]
  /** The first lost or late Fetch of any missing voter, or `NO_EVENT`. */
  readonly lost: EventIndex
}

/** The requests that count as a Fetch for the timer, and in this file. */
const countedRequests: readonly Word[] = ['Fetch', 'UpdateRaftVoter']

/** Returns which voters had fetched and which had not. `expiryEvent` is the event at which the leader resigned. */
export function explainCheckQuorumExpiry(
  trace: Trace,
  expiryEvent: EventIndex,
  { voters }: QuorumWorld,
): CheckQuorumFailure {
  const leader = nodeOf(trace, expiryEvent)
  // `armedByOf` returns the event that last set the expired timer. A higher index means a later event.
  const lastResetEvent = armedByOf(trace, expiryEvent)
  const otherVoters = voters.filter((voter) => voter !== leader)
  const { lastHandled, firstMissing } = findFetchesBefore(trace, expiryEvent, otherVoters.length)

  const fetchingVoters: number[] = []
  const missingVoters: MissingVoter[] = []
  for (const node of otherVoters) {
    const handledEvent = lastHandled.get(node) ?? NO_EVENT
    if (handledEvent > lastResetEvent) fetchingVoters.push(node)
    else missingVoters.push({ node, heard: handledEvent, lost: firstMissing.get(node) ?? NO_EVENT })
  }

  const majority = Math.floor(voters.length / 2) + 1
  const lossEvents = missingVoters.map((voter) => voter.lost).filter((event) => event !== NO_EVENT)
  return {
    // The leader counts toward the majority only if it is a voter itself.
    needed: voters.includes(leader) ? majority - 1 : majority,
    came: fetchingVoters,
    missed: missingVoters,
    lost: lossEvents.length > 0 ? Math.min(...lossEvents) : NO_EVENT,
  }
}

/** By the id of the sender: its last Fetch that the leader handled, and its first lost or late Fetch after that. */
type FetchesBySender = {
  readonly lastHandled: ReadonlyMap<number, EventIndex>
  readonly firstMissing: ReadonlyMap<number, EventIndex>
}

/** Searches backward from the expiry, until it has found a handled Fetch from `senderCount` different nodes. */
function findFetchesBefore(trace: Trace, expiryEvent: EventIndex, senderCount: number): FetchesBySender {
  const leader = nodeOf(trace, expiryEvent)
  const lastHandled = new Map<number, EventIndex>()
  const firstMissing = new Map<number, EventIndex>()
  for (let event = expiryEvent - 1; event >= 0 && lastHandled.size < senderCount; event--) {
    const handledFrom = findSenderOfHandledFetch(trace, event, leader)
    if (handledFrom !== undefined && !lastHandled.has(handledFrom)) lastHandled.set(handledFrom, event)

    // An earlier missing Fetch replaces a later one, until the search reaches a handled Fetch of that sender.
    const missingFrom = findSenderOfMissingFetch(trace, event, leader, expiryEvent)
    if (missingFrom !== undefined && !lastHandled.has(missingFrom)) firstMissing.set(missingFrom, event)
  }
  return { lastHandled, firstMissing }
}

/** Returns the sender of the Fetch that the leader handles at this event, or undefined for any other event. */
function findSenderOfHandledFetch(trace: Trace, event: EventIndex, leader: number): number | undefined {
  if (!isReceivedMessage(trace, event) || !isFetchAtLeader(trace, event, leader)) return undefined
  if (arrivesDuringPause(trace, event, leader)) return undefined
  return fieldOf(trace, event, 'from')
}

/** Returns the sender of a Fetch that is lost or reaches the leader too late, or undefined for any other event. */
function findSenderOfMissingFetch(
  trace: Trace,
  event: EventIndex,
  leader: number,
  expiryEvent: EventIndex,
): number | undefined {
  const eventKind = kindOf(trace, event)
  // A Fetch can be missing in 3 ways: it arrives at a paused leader, it is lost, or it is still on its way.
  if (eventKind === kind.ARRIVED) {
    const staysInInbox = isFetchAtLeader(trace, event, leader) && arrivesDuringPause(trace, event, leader)
    return staysInInbox ? fieldOf(trace, event, 'from') : undefined
  }

  const isLost = eventKind === kind.MISSED
  const isStillInTransit = eventKind === kind.SENT && isLate(trace, event, expiryEvent)
  if (!isLost && !isStillInTransit) return undefined
  if (fieldOf(trace, event, 'to') !== leader || !countsAsFetch(trace, event)) return undefined
  // The event of a sent or lost message belongs to its sender.
  return nodeOf(trace, event)
}

const countsAsFetch = (trace: Trace, event: EventIndex): boolean =>
  countedRequests.includes(wordAt(trace, event, 'message'))

const isFetchAtLeader = (trace: Trace, event: EventIndex, leader: number): boolean =>
  nodeOf(trace, event) === leader && countsAsFetch(trace, event)

/** Returns whether a message arrives while the leader is paused. It stays in the inbox until the leader resumes. */
function arrivesDuringPause(trace: Trace, event: EventIndex, leader: number): boolean {
  if (kindOf(trace, event) !== kind.ARRIVED) return false
  return outageAt(quorumHistory(trace), leader, timeOf(trace, event)) === 'paused'
}
