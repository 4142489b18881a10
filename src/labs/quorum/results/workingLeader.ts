// Finds when the quorum had a working leader, which is one that can commit. A leader is unavailable while it is paused
// or stopped, or cannot reach a majority of running voters, and then until a majority fetches from it again. This
// depends on the real state of the cluster, not on what the leader knows.

import { findFaultStartEvent } from '../../../analysis/results/notes/faultEffect.ts'
import { countUpTo } from '../../../base/core/binarySearch.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, firstEventFrom, kindOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { LinkCut, QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { HAPPENED } from '../../../simulation/quorum/trace/events.ts'
import { faultHadEffect } from '../events/faultEffect.ts'
import {
  gapsAndOverlaps,
  leadershipsOf,
  outageAt,
  type QuorumHistory,
  quorumHistory,
  type RunInterval,
  type StateInterval,
} from './history.ts'
import { findIdleEnd, findIdleEndOfNewLeader } from './idleLeader.ts'

/**
 * Whether a leader has links in both directions to a majority of voters, counting itself. Stopped voters do not count.
 */
export function isConnectedToMajority(run: QuorumHistory, world: QuorumWorld, leader: number, at: number): boolean {
  const open = world.voters.filter(
    (voter) => voter === leader || (outageAt(run, voter, at) !== 'stopped' && areLinked(world, leader, voter, at)),
  )
  return open.length > world.voters.length / 2
}

/** Returns whether the link between two nodes works in both directions at an instant. */
export function areLinked(world: QuorumWorld, a: number, b: number, at: number): boolean {
  if (a === b || world.cuts.length === 0) return true
  const cuts = cutsOf(world)
  const isCut = (from: number, to: number): boolean =>
    cuts
      .get(from)
      ?.get(to)
      ?.some((cut) => cut.at <= at && at < cut.until) ?? false
  return !isCut(a, b) && !isCut(b, a)
}

/** Returns how many running voters a node can reach at an instant, counting itself. */
export const countReachableVoters = (run: QuorumHistory, world: QuorumWorld, node: number, at: number): number =>
  world.voters.filter((voter) => outageAt(run, voter, at) === undefined && areLinked(world, node, voter, at)).length

type CutsByLink = ReadonlyMap<number, ReadonlyMap<number, readonly LinkCut[]>>

/** The cuts by sender, then by receiver. */
const cutsOf = memoize((world: QuorumWorld): CutsByLink => groupByLink(world.cuts))

function groupByLink(cuts: readonly LinkCut[]): CutsByLink {
  const ways = new Map<number, Map<number, LinkCut[]>>()
  for (const cut of cuts) {
    const from = ways.get(cut.from) ?? new Map<number, LinkCut[]>()
    ways.set(cut.from, from)
    from.set(cut.to, [...(from.get(cut.to) ?? []), cut])
  }
  return ways
}

/** An interval in which a leader was unavailable. `event` is the one that began it, or -1 for the start of the run. */
export type UnavailableLeader = {
  readonly node: number
  readonly from: number
  readonly to: number
  readonly event: EventIndex
  /** An `idle` leader can be reached, but no majority has fetched from it since its outage or its election. */
  readonly why: 'paused' | 'stopped' | 'cut off' | 'followers paused' | 'idle'
  /** The event that ended the interval, or -1. */
  readonly endEvent: EventIndex
}

type LeaderAvailability = ReturnType<typeof gapsAndOverlaps> & { readonly unavailable: readonly UnavailableLeader[] }

const leaderAvailabilityOf = memoize(computeAvailability)

/** The intervals in which there was no leader or it was unavailable. A cut counts only if it dropped a message. */
export const listLeaderlessGaps = (trace: Trace, world: QuorumWorld): readonly RunInterval[] =>
  leaderAvailabilityOf(trace, world).none

export const endsWithoutLeader = (trace: Trace, world: QuorumWorld): boolean =>
  listLeaderlessGaps(trace, world).at(-1)?.to === trace.until

export const unavailableLeaders = (trace: Trace, world: QuorumWorld): readonly UnavailableLeader[] =>
  leaderAvailabilityOf(trace, world).unavailable

/** The total time without a working leader, in ms. */
export const leaderlessTime = (trace: Trace, world: QuorumWorld): number =>
  totalLengthOf(listLeaderlessGaps(trace, world))

/** An interval with the events that began and ended it. */
type EventInterval = Pick<StateInterval, 'at' | 'event' | 'to' | 'endEvent'>
/** `why` is the reason that the node was unavailable, or undefined if it was available. */
type AvailabilityInterval = EventInterval & { readonly why: UnavailableLeader['why'] | undefined }

function computeAvailability(trace: Trace, world: QuorumWorld): LeaderAvailability {
  const run = quorumHistory(trace)
  const availabilityOf = nodeAvailabilityOf(trace, run, withEffectiveCuts(trace, world))
  const worked: EventInterval[] = []
  const unavailable: UnavailableLeader[] = []
  for (const leadership of leadershipsOf(run)) {
    const { node } = leadership
    const parts = withIdleTime(trace, world, leadership, clipToLeadership(leadership, availabilityOf(node)))
    for (const { why, at, to, event, endEvent } of parts) {
      if (why === undefined) worked.push({ at, to, event, endEvent })
      else unavailable.push({ node, from: at, to, event, endEvent, why })
    }
  }
  return { unavailable, ...gapsAndOverlaps(trace, worked) }
}

/** Returns the parts of a leadership, in which the wait for a Fetch after an outage or the election is a part of its own. */
function withIdleTime(
  trace: Trace,
  world: QuorumWorld,
  leadership: StateInterval,
  parts: readonly AvailabilityInterval[],
): AvailabilityInterval[] {
  return parts.flatMap((part, n) => {
    if (part.why !== undefined) return [part]
    const findEnd = n === 0 ? findIdleEndOfNewLeader : findIdleEnd
    const end = findEnd(trace, world, leadership, { from: part.at, to: part.to })
    if (!end || end.at === part.at) return [part]
    if (end.at === part.to) return [{ ...part, why: 'idle' }]
    return [
      { ...part, to: end.at, endEvent: end.event, why: 'idle' },
      { ...part, at: end.at, event: end.event },
    ]
  })
}

/** Removes the cuts that dropped no message. */
export const withEffectiveCuts = (trace: Trace, world: QuorumWorld): QuorumWorld => ({
  ...world,
  cuts: world.cuts.filter(({ fault }) => {
    const began = findFaultStartEvent(trace, fault)
    return began === undefined || faultHadEffect(trace, began)
  }),
})

/** Appends an interval, or extends the last one if it has the same reason. */
function appendMerged(parts: AvailabilityInterval[], next: AvailabilityInterval): void {
  const last = parts.at(-1)
  if (last && last.why === next.why) parts[parts.length - 1] = { ...last, to: next.to, endEvent: next.endEvent }
  else parts.push(next)
}

/**
 * When each node would be able to work as leader. This changes only when an outage or a cut begins or ends, or a node
 * starts.
 */
function nodeAvailabilityOf(
  trace: Trace,
  run: QuorumHistory,
  world: QuorumWorld,
): (node: number) => readonly AvailabilityInterval[] {
  const starts = new Map(run.states.toReversed().map(({ node, at }) => [node, at]))
  const instants = [
    ...run.outages.flatMap(({ at, to }) => [at, to]),
    ...world.cuts.flatMap(({ at, until }) => [at, until]),
    ...starts.values(),
  ].filter((at) => at > 0 && at < trace.until)
  const turns = [0, ...new Set(instants.sort((a, b) => a - b))].map((at) => ({
    at,
    event: findFaultEventAt(trace, at),
  }))
  const periods = turns.map(({ at, event }, i): EventInterval => {
    const next = turns[i + 1]
    return { at, event, to: next?.at ?? trace.until, endEvent: next?.event ?? -1 }
  })
  const byNode = new Map<number, readonly AvailabilityInterval[]>()
  return (node) => {
    const own =
      byNode.get(node) ?? periods.map((turn) => ({ why: unavailabilityReason(run, world, node, turn.at), ...turn }))
    byNode.set(node, own)
    return own
  }
}

/** Returns why a node could not work as the leader at an instant, or undefined if it could. */
export function unavailabilityReason(
  run: QuorumHistory,
  world: QuorumWorld,
  node: number,
  at: number,
): UnavailableLeader['why'] | undefined {
  const outage = outageAt(run, node, at)
  if (outage) return outage
  if (!isConnectedToMajority(run, world, node, at)) return 'cut off'
  return 2 * countReachableVoters(run, world, node, at) > world.voters.length ? undefined : 'followers paused'
}

/** The first fault or node event at an instant, or -1. */
export function findFaultEventAt(trace: Trace, at: number): EventIndex {
  for (let event = firstEventFrom(trace, at); event < trace.eventCount && timeOf(trace, event) === at; event++)
    if ([FAULT, HEALED, HAPPENED].includes(kindOf(trace, event))) return event
  return -1
}

/** Clips intervals to a leadership, and merges those with the same reason. They must be in ascending order. */
function clipToLeadership(leadership: StateInterval, periods: readonly AvailabilityInterval[]): AvailabilityInterval[] {
  const parts: AvailabilityInterval[] = []
  for (let i = countUpTo(periods, leadership.at, ({ to }) => to); i < periods.length; i++) {
    const period = periods[i]
    if (period.at >= leadership.to) break
    const [first, last] = [
      period.at > leadership.at ? period : leadership,
      period.to < leadership.to ? period : leadership,
    ]
    if (first.at < last.to)
      appendMerged(parts, { at: first.at, event: first.event, to: last.to, endEvent: last.endEvent, why: period.why })
  }
  return parts
}
