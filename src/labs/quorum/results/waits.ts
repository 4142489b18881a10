// Divides the time without a working leader into parts, so that the user sees what the quorum waits for.
//
// Each such time is called a gap. For example, after the leader is killed, the quorum waits for "the fetch timeout" of a
// follower, and then for "votes". If that vote is split, it also waits for "the election timeout" and more "votes".
//
// A part ends when a timer expires, when a majority is lost or back, or with a working leader. The timers of all voters
// run side by side. Only the first one counts, which detects the loss of the leader, and then those of the voter that wins.
//
// The rule of an event says why it has happened, such as FETCH_TIMED_OUT. A part gets the rule of what ends it, and so
// tells who decides its length: a setting, the latency, a fault, or the client's own code.
//
// Parts are added in order, and each starts where the previous one has ended. A part that would end before that is
// skipped, so the code below can offer an end without checking whether it is already covered.

import type { Wait, WaitPart } from '../../../analysis/results/waits/wait.ts'
import { countUpTo } from '../../../base/core/binarySearch.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { INJECTED_FAULT, LATENCY, NO_RULE, type Rule, ruleByNumber } from '../../../base/core/trace/rules.ts'
import {
  armedByOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  firstEventFrom,
  hasKind,
  hasRule,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { ARRIVED, HAPPENED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import {
  BACKED_OFF,
  BACKOFF_TIMED_OUT,
  CHECK_QUORUM_EXPIRED,
  ELECTION_TIMED_OUT,
  FETCH_TIMED_OUT,
  QUEUED_FOR_SYN,
  RESIGNED_TIMED_OUT,
} from '../../../simulation/quorum/trace/rules.ts'
import { findShorteningEndEpoch, listSynWaits, nodeOf } from '../trace/queries.ts'
import { electionsOf } from './elections.ts'
import { outageAt, type QuorumHistory, quorumHistory, type RunInterval, type StateInterval } from './history.ts'
import {
  areLinked,
  countReachableVoters,
  listLeaderlessGaps,
  type UnavailableLeader,
  unavailableLeaders,
} from './workingLeader.ts'

/**
 * What a part waits for. The label follows the words "waits for", and the rule is what ends the part. `isRest` means
 * that its timer has started before the part. `isRoundTrip` means that it is only the travel time of messages.
 */
type Awaited = Pick<WaitPart, 'label' | 'rule' | 'isRest' | 'isRoundTrip'>

const ANY_LEADER: Awaited = { label: 'a leader', rule: ruleByNumber(NO_RULE) }
const MAJORITY: Awaited = { label: 'a majority', rule: ruleByNumber(INJECTED_FAULT) }
const NEW_CONNECTION: Awaited = { label: 'a new connection', rule: ruleByNumber(QUEUED_FOR_SYN) }
const VOTES: Awaited = { label: 'votes', rule: ruleByNumber(LATENCY), isRoundTrip: true }
const LAST_RESPONSE: Awaited = { label: 'the last response', rule: ruleByNumber(LATENCY) }
const NEXT_FETCH: Awaited = { label: 'the next Fetch', rule: ruleByNumber(NO_RULE) }
const RESIGNATION: Awaited = { label: 'EndQuorumEpoch', rule: ruleByNumber(LATENCY) }
const ELECTION_TIMEOUT: Awaited = { label: 'the election timeout', rule: ruleByNumber(ELECTION_TIMED_OUT) }

/** The label of a part that ends when a timer expires, by the rule of that expiry. */
const timerLabels = new Map([
  [ruleByNumber(FETCH_TIMED_OUT), 'the fetch timeout'],
  [ruleByNumber(ELECTION_TIMED_OUT), 'the election timeout'],
  [ruleByNumber(RESIGNED_TIMED_OUT), 'the election timeout'],
  [ruleByNumber(BACKED_OFF), 'a backoff'],
  [ruleByNumber(CHECK_QUORUM_EXPIRED), 'check-quorum'],
])

/** The work on one gap. `parts` is the list for the whole run, to which the parts of this gap are added. */
type GapContext = {
  readonly trace: Trace
  readonly world: QuorumWorld
  readonly gap: RunInterval
  readonly parts: WaitPart[]
}

/** Returns the parts of all gaps, as the wait of the measure `leaderless`. */
export function waitsOf(trace: Trace, world: QuorumWorld): Wait[] {
  const endEvents = listPossibleEnds(trace, world)
  const countEndsUpTo = (at: number): number => countUpTo(endEvents, at, (event) => timeOf(trace, event))
  const winnerByTime = new Map<number, StateInterval>()
  for (const { won } of electionsOf(trace, world)) {
    if (won) winnerByTime.set(won.at, won)
  }
  // A gap ends with a winner, or when a majority fetches again from an `idle` leader, which is the old one after a
  // fault.
  const idleLeaders = unavailableLeaders(trace, world).filter(
    ({ why, endEvent }) => why === 'idle' && endEvent !== NO_EVENT,
  )
  const idleLeaderByEnd = new Map(idleLeaders.map((leader) => [leader.to, leader]))

  const parts: WaitPart[] = []
  for (const gap of listLeaderlessGaps(trace, world)) {
    const context = { trace, world, gap, parts }
    const winner = winnerByTime.get(gap.to)
    addPartsBeforeEnds(context, endEvents.slice(countEndsUpTo(gap.from), countEndsUpTo(gap.to)), winner)
    addLastParts(context, winner, idleLeaderByEnd.get(gap.to))
  }
  return [{ measure: 'leaderless', parts }]
}

/** Returns how many voters run at an instant, and whether one of them can reach a majority. */
export function majorityAt(trace: Trace, world: QuorumWorld, at: number): { running: number; exists: boolean } {
  const history = quorumHistory(trace)
  const runningVoters = world.voters.filter((voter) => outageAt(history, voter, at) === undefined)
  const reachesMajority = (voter: number): boolean =>
    2 * countReachableVoters(history, world, voter, at) > world.voters.length
  return { running: runningVoters.length, exists: runningVoters.some(reachesMajority) }
}

/**
 * Returns whether there is a majority without the voters that are shutting down. Those still vote, but they leave as soon
 * as they know a leader, so that leader cannot commit.
 */
function keepsMajorityAt(trace: Trace, world: QuorumWorld, at: number): boolean {
  const history = quorumHistory(trace)
  const voters = world.voters.filter(
    (voter) => outageAt(history, voter, at) === undefined && !isShuttingDownAt(history, world, voter, at),
  )
  const countLinked = (voter: number): number => voters.filter((other) => areLinked(world, voter, other, at)).length
  return voters.some((voter) => 2 * countLinked(voter) > world.voters.length)
}

/** Returns whether a running voter has been asked to shut down, and has not stopped since. */
function isShuttingDownAt(history: QuorumHistory, world: QuorumWorld, voter: number, at: number): boolean {
  const requests = shutdownsOf(world).filter((event) => event.node === voter && event.at <= at)
  const lastStop = history.of(voter).outages.findLast((outage) => outage.what === 'stopped' && outage.at <= at)
  // A voter that is paused or stopped ignores the request.
  const accepted = requests.filter((request) => outageAt(history, voter, request.at) === undefined)
  return accepted.some((request) => request.at > (lastStop?.at ?? -1))
}

const shutdownsOf = memoize((world: QuorumWorld) => world.events.filter(({ what }) => what === 'shutdown'))

/** Returns the events at which a part can end, in order: the expiries of timers, and the changes of the majority. */
function listPossibleEnds(trace: Trace, world: QuorumWorld): EventIndex[] {
  const electionTriggers = electionsOf(trace, world).map(({ trigger }) => trigger.event)
  // A backoff can follow an election timeout, which is a part of its own.
  const timeoutsBeforeBackoffs = electionTriggers
    .map((event) => armedByOf(trace, event))
    .filter((event) => hasRule(trace, event, BACKOFF_TIMED_OUT))
  const timeouts = eventsOfKind(trace, ROLE).filter(
    (event) => hasRule(trace, event, FETCH_TIMED_OUT) || hasRule(trace, event, ELECTION_TIMED_OUT),
  )
  const majorityChanges = eventsOfKind(trace, FAULT, HEALED, HAPPENED).filter((event) => {
    const at = timeOf(trace, event)
    return keepsMajorityAt(trace, world, at - 1) !== keepsMajorityAt(trace, world, at)
  })
  return [...electionTriggers, ...timeoutsBeforeBackoffs, ...timeouts, ...majorityChanges].sort((a, b) => a - b)
}

/** Adds the parts that end at the given events of a gap. `winner` is the Leader state that ends the gap, if one does. */
function addPartsBeforeEnds(
  context: GapContext,
  endEvents: readonly EventIndex[],
  winner: StateInterval | undefined,
): void {
  const { trace } = context
  const isExpiry = (event: EventIndex): boolean => timerLabels.has(ruleOf(trace, event))
  const firstExpiry = endEvents.find(isExpiry)
  for (const event of endEvents) {
    const isFirst = event === firstExpiry
    const isOfLoser = winner !== undefined && hasKind(trace, event, ROLE) && nodeOf(trace, event) !== winner.node
    // The first expiry detects the loss of the leader, whichever voter has it. Later expiries of voters that do not win
    // change nothing about when the gap ends.
    if (isOfLoser && !isFirst && isExpiry(event)) continue

    if (hasRule(trace, event, FETCH_TIMED_OUT)) addFetchTimeout(context, event, isFirst)
    else if (hasRule(trace, event, ELECTION_TIMED_OUT)) addElectionTimeout(context, event, isFirst)
    else if (hasRule(trace, event, BACKED_OFF)) addBackoff(context, event, isOfLoser)
    // The election timer of a candidate expires, and its backoff starts.
    else if (hasRule(trace, event, BACKOFF_TIMED_OUT)) addPartUntilEvent(context, event, ELECTION_TIMEOUT)
    else addPartUntilEvent(context, event, describeEnd(trace, event))
  }
}

/** Returns the timer that expires at an event as what the quorum waits for, or just "a leader" for any other event. */
function describeEnd(trace: Trace, event: EventIndex): Awaited {
  const rule = ruleOf(trace, event)
  const label = timerLabels.get(rule)
  return label ? { label, rule, isRest: false } : ANY_LEADER
}

/** Adds the parts up to the expiry of a fetch timer. `isFirst` means that no timer has expired earlier in the gap. */
function addFetchTimeout(context: GapContext, expiryEvent: EventIndex, isFirst: boolean): void {
  const { trace, world } = context
  // A leader that resigns sends EndQuorumEpoch with a list of successors. That replaces the fetch timer with a backoff
  // that depends on the voter's place in the list, so the wait is not for the fetch timeout.
  const resignationEvent = findShorteningEndEpoch(trace, expiryEvent)
  if (resignationEvent !== NO_EVENT) {
    addPartUntilEvent(context, resignationEvent, RESIGNATION)
    const rule: Rule = { id: 'successor-backoff', owner: 'client' }
    addPartUntilEvent(context, expiryEvent, { label: 'the backoff of a successor', rule })
    return
  }

  let isRest = false
  const resetEvent = armedByOf(trace, expiryEvent)
  if (resetEvent !== NO_EVENT) {
    // A response that is on its way when the leader fails still resets the timer, so the gap can start before the
    // timer.
    addPartUntilEvent(context, resetEvent, isFirst ? LAST_RESPONSE : ANY_LEADER)
    // A timer that has started before this part contributes only the rest of its timeout.
    const partMs = timeOf(trace, expiryEvent) - findNextStart(context)
    isRest = partMs !== world.config.fetchTimeout
  }
  addPartUntilEvent(context, expiryEvent, { ...describeEnd(trace, expiryEvent), isRest })
}

function addElectionTimeout(context: GapContext, expiryEvent: EventIndex, isFirst: boolean): void {
  const { trace } = context
  const startEvent = armedByOf(trace, expiryEvent)
  if (startEvent !== NO_EVENT) {
    // If the timer starts after an earlier expiry, the time up to its start went into an exchange of votes. That also
    // holds if a Vote request starts a timer that has no time left.
    const expiresAtOnce = timeOf(trace, startEvent) === timeOf(trace, expiryEvent)
    if (!isFirst || expiresAtOnce) addPartUntilEvent(context, startEvent, VOTES)
  }
  addPartUntilEvent(context, expiryEvent, describeEnd(trace, expiryEvent))
}

function addBackoff(context: GapContext, endEvent: EventIndex, isOfLoser: boolean): void {
  const { trace, world } = context
  // The setting of a backoff is only its maximum, so it is blamed only if the backoff has reached it. It is not blamed
  // for the backoff of a loser either, because the winner does not wait for that.
  const isRandom = isOfLoser || measureTimerMs(trace, endEvent) < world.config.electionBackoffMax
  const rule: Rule = isRandom ? { id: 'random-backoff', owner: 'client' } : ruleOf(trace, endEvent)
  addPartUntilEvent(context, endEvent, { ...describeEnd(trace, endEvent), rule })
}

/** Returns how long the timer has run that expires at this event. */
const measureTimerMs = (trace: Trace, expiryEvent: EventIndex): number =>
  timeOf(trace, expiryEvent) - timeOf(trace, armedByOf(trace, expiryEvent))

/** Fills the rest of a gap, after the last expiry. An idle leader is back, but no majority has fetched from it yet. */
function addLastParts(
  context: GapContext,
  winner: StateInterval | undefined,
  idleLeader: UnavailableLeader | undefined,
): void {
  const { gap } = context
  // No event begins a gap at the start of the run, so the first event stands in.
  const startEvent = gap.event === NO_EVENT ? 0 : gap.event
  if (winner) {
    addPart(context, gap.to, winner.event, VOTES)
  } else if (idleLeader) {
    addPart(context, idleLeader.from, startEvent, ANY_LEADER)
    addPart(context, gap.to, idleLeader.endEvent, NEXT_FETCH)
  } else {
    addPart(context, gap.to, startEvent, ANY_LEADER)
  }
}

function addPartUntilEvent(context: GapContext, endEvent: EventIndex, awaited: Awaited): void {
  addPart(context, timeOf(context.trace, endEvent), endEvent, awaited)
}

/** Adds a part from the end of the previous one until `to`, unless it would be empty. `event` ends or explains it. */
function addPart(context: GapContext, to: number, event: EventIndex, awaited: Awaited): void {
  const { parts } = context
  const from = findNextStart(context)
  if (to <= from) return
  const reason = findObstacle(context, from, to) ?? awaited

  // Neighbors with the same rule object become one part. But a rule with a setting is not merged, so that two election
  // timeouts in a row stay two parts.
  const previous = parts.at(-1)
  const continuesPrevious = previous?.to === from && previous.rule === reason.rule && !reason.rule.setting
  if (continuesPrevious) parts[parts.length - 1] = { ...previous, to }
  else parts.push({ ...reason, from, to, event })
}

/** Returns what keeps all timers and messages from helping in the next part, which is a lack of voters or of connections. */
function findObstacle({ trace, world, parts }: GapContext, from: number, to: number): Awaited | undefined {
  if (!keepsMajorityAt(trace, world, from)) return MAJORITY
  const previous = parts.at(-1)
  const followsObstacle = previous?.to === from && [MAJORITY.rule, NEW_CONNECTION.rule].includes(previous.rule)
  if (!followsObstacle || isAnyPeerHeard(trace, from, to)) return undefined
  // A request waits for its connection for up to one request timeout.
  const synWaits = listSynWaits(trace, { from: from - world.config.requestTimeout, to })
  return synWaits.length > 0 ? NEW_CONNECTION : undefined
}

/** Returns whether a message from another node arrives anywhere at `from` <= t <= `to`. */
function isAnyPeerHeard(trace: Trace, from: number, to: number): boolean {
  for (let event = firstEventFrom(trace, from); event < trace.eventCount && timeOf(trace, event) <= to; event++) {
    if (hasKind(trace, event, ARRIVED) && fieldOf(trace, event, 'from') !== nodeOf(trace, event)) return true
  }
  return false
}

/** Returns the instant at which the next part starts. */
const findNextStart = ({ gap, parts }: GapContext): number => Math.max(gap.from, parts.at(-1)?.to ?? 0)
