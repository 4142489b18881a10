// Finds the elections of a run, each with its trigger, its winner and whether it was necessary.

import { lowerBound } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { BACKOFF_TIMED_OUT } from '../../../simulation/quorum/trace/rules.ts'
import { findExpiredStateTimer, findShorteningEndEpoch, isFetchTimeout, type StateTimer } from '../trace/queries.ts'
import {
  leadershipsOf,
  outageAt,
  type QuorumHistory,
  quorumHistory,
  type StateInterval,
  stateBefore,
} from './history.ts'
import { isConnectedToMajority, listLeaderlessGaps } from './workingLeader.ts'

/** The timer or action that started an election. */
export type Trigger = {
  readonly by: StateTimer | 'resignation' | 'start'
  /** The node whose timer expired or that resigned. */
  readonly node: number
  readonly event: EventIndex
  readonly at: number
}

/**
 * Why an election was necessary, or `unnecessary`. 3 values mean that the leadership had already ended when the timer
 * expired: `resigned` (on request), `check-quorum` and `stepped down` (a higher epoch).
 */
export type ElectionReason =
  | 'unnecessary'
  | 'resigned'
  | 'check-quorum'
  | 'stepped down'
  | 'paused'
  | 'stopped'
  | 'cut off'
  | 'no leader'

/**
 * An epoch with at least one candidate. Several candidates in one epoch count as one election. A failed pre-vote round
 * does not count.
 */
export type Election = {
  readonly epoch: number
  /** The first candidate. */
  readonly node: number
  readonly event: EventIndex
  readonly at: number
  readonly trigger: Trigger
  /** The winner's Leader state, or undefined if no node won during the run. */
  readonly won: StateInterval | undefined
  /** The previous leader, if any. */
  readonly old: StateInterval | undefined
  readonly need: ElectionReason
  /** Whether another node learned of this epoch. An isolated candidate does not disrupt the leader. */
  readonly isHeard: boolean
}

/** Cached per trace, so `world` must be the same in all calls for a trace. */
export const electionsOf = memoize(readElections)

function readElections(trace: Trace, world: QuorumWorld): Election[] {
  const run = quorumHistory(trace)
  const leaderships = leadershipsOf(run)
  const leadershipEvents = leaderships.map(({ event }) => event)
  const won = new Map(leaderships.map((leadership) => [leadership.epoch, leadership]))
  const elections = new Map<number, Election>()
  const heard = propagatedEpochs(run)
  for (const interval of run.states) {
    const { epoch, node, event, at, role } = interval
    if (role !== 'Candidate' || elections.has(epoch)) continue
    const fired = candidacyTrigger(trace, run, interval)
    const old = leaderships[lowerBound(leadershipEvents, fired.event) - 1]
    const trigger = old ? resignationOf(trace, old, fired) : fired
    const need = electionReasonOf(trace, run, world, old, fired)
    const isHeard = heard.has(epoch)
    elections.set(epoch, { epoch, node, event, at, trigger, won: won.get(epoch), old, need, isHeard })
  }
  return [...elections.values()]
}

/** The epochs that a node other than the candidate learned of, from a Vote or another message. */
function propagatedEpochs({ states, voted }: QuorumHistory): ReadonlySet<number> {
  const others = states.filter(({ epoch, before, role }) => role !== 'Candidate' && before?.epoch !== epoch)
  return new Set([...voted, ...others.map(({ epoch }) => epoch)])
}

/** The timer that made a node a candidate, traced back through its Prospective states. */
function candidacyTrigger(trace: Trace, run: QuorumHistory, interval: StateInterval): Trigger {
  for (let each: StateInterval | undefined = interval; each; each = each.before) {
    const trigger = triggerOf(trace, run, each)
    if (trigger) return trigger
    if (each.before?.role !== 'Prospective') break
  }
  return { by: 'start', node: interval.node, event: interval.event, at: interval.at }
}

function triggerOf(trace: Trace, run: QuorumHistory, { node, event, at }: StateInterval): Trigger | undefined {
  const by = findExpiredStateTimer(trace, event)
  if (by === undefined) return undefined
  const end = by === 'fetch timer' ? findShorteningEndEpoch(trace, event) : -1
  if (end >= 0) {
    const sender = fieldOf(trace, end, 'from')
    let resigned = stateBefore(run, sender, event)
    while (resigned && resigned.role !== 'Resigned') resigned = resigned.before
    if (resigned) return { by: 'resignation', node: sender, event: resigned.event, at: resigned.at }
  }
  return { by, node, event, at }
}

/** If the leader resigned before the timer expired, on request or by check-quorum, the resignation is the trigger. */
function resignationOf(trace: Trace, old: StateInterval, fired: Trigger): Trigger {
  const { endEvent, node, to } = old
  const resigned = endEvent >= 0 && endEvent <= fired.event && isResignation(trace, endEvent)
  if (!resigned) return fired
  const isCheck = findExpiredStateTimer(trace, endEvent) === 'check-quorum'
  return { by: isCheck ? 'check-quorum' : 'resignation', node, event: endEvent, at: to }
}

const isResignation = (trace: Trace, event: EventIndex): boolean =>
  kindOf(trace, event) === kind.ROLE && wordAt(trace, event, 'to') === 'Resigned'

/**
 * An election is unnecessary if, when the timer expired, a leader was running, not paused, and connected in both
 * directions to a majority of voters. Replacing a leader that resigned or stepped down is always necessary, whatever
 * the original cause.
 */
function electionReasonOf(
  trace: Trace,
  run: QuorumHistory,
  world: QuorumWorld,
  old: StateInterval | undefined,
  { event, at }: Trigger,
): ElectionReason {
  if (!old) return 'no leader'
  const outage = outageAt(run, old.node, at)
  if (outage) return outage
  if (old.endEvent >= 0 && old.endEvent <= event) return stepDownReason(trace, old.endEvent)
  return isConnectedToMajority(run, world, old.node, at) ? 'unnecessary' : 'cut off'
}

/** Why a node that is still running stopped being leader. */
function stepDownReason(trace: Trace, event: EventIndex): ElectionReason {
  if (!isResignation(trace, event)) return 'stepped down'
  return findExpiredStateTimer(trace, event) === 'check-quorum' ? 'check-quorum' : 'resigned'
}

const statesByEpoch = memoize((trace: Trace) => groupBy(quorumHistory(trace).states, ({ epoch }) => epoch))

/** Returns the candidates of an epoch that nobody wins. It is empty if the epoch has a leader. */
export function losingCandidatesOf(trace: Trace, epoch: number): StateInterval[] {
  const states = statesByEpoch(trace).get(epoch) ?? []
  return states.some(({ role }) => role === 'Leader') ? [] : states.filter(({ role }) => role === 'Candidate')
}

/** Returns the state with which the winner of an election began to ask for pre-votes or votes. */
export function findCampaignStart(won: StateInterval): StateInterval {
  let start = won.before ?? won
  while (start.before?.role === 'Prospective' && start.before.epoch === won.epoch - 1) start = start.before
  return start
}

/** Returns the event of the election timeout that led to a state, directly or after a backoff. Returns -1 if there is none. */
export function findElectionTimeoutBefore(trace: Trace, { event }: StateInterval): number {
  const timer = findExpiredStateTimer(trace, event)
  if (timer === 'election timer') return event
  const backoff = timer === 'backoff' ? armedByOf(trace, event) : -1
  return backoff >= 0 && hasRule(trace, backoff, BACKOFF_TIMED_OUT) ? backoff : -1
}

/** The states that nodes returned to after a failed pre-vote round. The epoch and leader are unchanged. */
export const failedPreVotes = (trace: Trace): readonly StateInterval[] =>
  quorumHistory(trace).states.filter(
    ({ before, role, epoch }) =>
      before?.role === 'Prospective' && role !== 'Prospective' && role !== 'Candidate' && epoch === before.epoch,
  )

/** The states entered because a fetch timer expired, except timers shortened by a resignation. Cached per trace. */
export const fetchTimeouts = memoize((trace: Trace): readonly StateInterval[] =>
  quorumHistory(trace).states.filter(({ event }) => isFetchTimeout(trace, event)),
)

/** The first resignation by check-quorum, if no node won an election in the whole run. */
export const unreplacedResignation = (trace: Trace, world: QuorumWorld): StateInterval | undefined =>
  electionsOf(trace, world).some(({ won }) => won)
    ? undefined
    : quorumHistory(trace).states.find(({ event }) => findExpiredStateTimer(trace, event) === 'check-quorum')

/** Returns whether the same leader continues after each time in which it is unavailable. */
export const keepsLeader = (trace: Trace, world: QuorumWorld): boolean =>
  electionsOf(trace, world).length === 0 && listLeaderlessGaps(trace, world).at(-1)?.to !== trace.until
