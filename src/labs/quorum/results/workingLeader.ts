// When a quorum had a leader that could work: who holds itself for leader while it is paused, stopped, or cut off from a majority leads
// nobody. Told from the world and not from what the leader knows; a needless election is one that such a leader was replaced by.

import { countUpTo } from '../../../core/binarySearch.ts'
import { FAULT, HEALED } from '../../../core/trace/eventKinds.ts'
import { firstRowFrom, kindOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { faultRow } from '../../../results/faultEffect.ts'
import { faultHadEffect } from '../explain/faultEffect.ts'
import type { Cut, QuorumWorld } from '../scenario/world.ts'
import { HAPPENED } from '../trace/events.ts'
import {
  gapsAndOverlaps,
  leadershipsOf,
  outageAt,
  type QuorumHistory,
  quorumHistory,
  type RunInterval,
  type StateInterval,
  totalDuration,
} from './history.ts'

/** A leader's links to a majority of the voters are open both ways, itself included; to one that does not run no link is. */
export function isConnectedToMajority(run: QuorumHistory, world: QuorumWorld, leader: number, at: number): boolean {
  const { voters } = world
  const cuts = cutsOf(world)
  const isCut = (from: number, to: number): boolean =>
    cuts
      .get(from)
      ?.get(to)
      ?.some((cut) => cut.at <= at && at < cut.until) ?? false
  const open = voters.filter(
    (voter) =>
      voter === leader || (outageAt(run, voter, at) !== 'stopped' && !isCut(leader, voter) && !isCut(voter, leader)),
  )
  return open.length > voters.length / 2
}

type CutsByLink = ReadonlyMap<number, ReadonlyMap<number, readonly Cut[]>>

const cutCache = new WeakMap<QuorumWorld, CutsByLink>()

/** The cuts of a world by the way that they cut: by sender, then by receiver. */
function cutsOf(world: QuorumWorld): CutsByLink {
  const found = cutCache.get(world) ?? groupByLink(world.cuts)
  cutCache.set(world, found)
  return found
}

function groupByLink(cuts: readonly Cut[]): CutsByLink {
  const ways = new Map<number, Map<number, Cut[]>>()
  for (const cut of cuts) {
    const from = ways.get(cut.from) ?? new Map<number, Cut[]>()
    ways.set(cut.from, from)
    from.set(cut.to, [...(from.get(cut.to) ?? []), cut])
  }
  return ways
}

/** A stretch in which a leader could lead nobody. `row`: what began it, -1: it began with the run. */
export type UnavailableLeader = {
  readonly node: number
  readonly from: number
  readonly to: number
  readonly row: number
  readonly why: 'paused' | 'stopped' | 'cut off'
}

type LeaderAvailability = ReturnType<typeof gapsAndOverlaps> & { readonly inName: readonly UnavailableLeader[] }

const availabilityCache = new WeakMap<Trace, LeaderAvailability>()

function leaderAvailabilityOf(trace: Trace, world: QuorumWorld): LeaderAvailability {
  const found = availabilityCache.get(trace) ?? computeAvailability(trace, world)
  availabilityCache.set(trace, found)
  return found
}

/** The stretches in which no leader worked: none there was, or it was paused, stopped, or cut off from a majority by a cut that something met. */
export const withoutWorkingLeader = (trace: Trace, world: QuorumWorld): readonly RunInterval[] =>
  leaderAvailabilityOf(trace, world).none

/** The stretches in which several leaders worked at once. */
export const concurrentLeaders = (trace: Trace, world: QuorumWorld): readonly RunInterval[] =>
  leaderAvailabilityOf(trace, world).several

/** The stretches in which a node took itself for the leader and could lead nobody. */
export const unavailableLeaders = (trace: Trace, world: QuorumWorld): readonly UnavailableLeader[] =>
  leaderAvailabilityOf(trace, world).inName

/** How long no leader worked in a run, in ms. */
export const leaderlessTime = (trace: Trace, world: QuorumWorld): number =>
  totalDuration(withoutWorkingLeader(trace, world))

/** A stretch of a reign, with what began and what ended it. */
type RowInterval = Pick<StateInterval, 'at' | 'row' | 'to' | 'endRow'>
/** And why its node could not lead then, undefined: it could. */
type AvailabilityInterval = RowInterval & { readonly why: UnavailableLeader['why'] | undefined }

function computeAvailability(trace: Trace, world: QuorumWorld): LeaderAvailability {
  const run = quorumHistory(trace)
  const abilities = nodeAvailabilityOf(trace, run, withEffectiveCuts(trace, world))
  const worked: RowInterval[] = []
  const inName: UnavailableLeader[] = []
  for (const reign of leadershipsOf(run))
    for (const { why, at, to, row, endRow } of clipToLeadership(reign, abilities(reign.node))) {
      if (why === undefined) worked.push({ at, to, row, endRow })
      else appendMerged(inName, { node: reign.node, from: at, to, row, why })
    }
  return { ...gapsAndOverlaps(trace, worked), inName }
}

/** A cut that no message ran into cost nobody anything: only those count that something met. */
const withEffectiveCuts = (trace: Trace, world: QuorumWorld): QuorumWorld => ({
  ...world,
  cuts: world.cuts.filter(({ fault }) => {
    const began = faultRow(trace, fault)
    return began === undefined || faultHadEffect(trace, began)
  }),
})

/** Of several stretches that follow one another for one reason, one is made. */
function appendMerged(inName: UnavailableLeader[], next: UnavailableLeader): void {
  const last = inName.at(-1)
  const goesOn = last && last.node === next.node && last.to === next.from && last.why === next.why
  if (goesOn) inName[inName.length - 1] = { ...last, to: next.to }
  else inName.push(next)
}

/** When each node could lead if it were leader, and why not else. It changes only when the world does: a process starts or stops, a cut begins or ends. */
function nodeAvailabilityOf(
  trace: Trace,
  run: QuorumHistory,
  world: QuorumWorld,
): (node: number) => readonly AvailabilityInterval[] {
  const starts = new Map(run.stays.toReversed().map(({ node, at }) => [node, at]))
  const instants = [
    ...run.outs.flatMap(({ at, to }) => [at, to]),
    ...world.cuts.flatMap(({ at, until }) => [at, until]),
    ...starts.values(),
  ].filter((at) => at > 0 && at < trace.until)
  const turns = [0, ...new Set(instants.sort((a, b) => a - b))].map((at) => ({ at, row: rowAt(trace, at) }))
  const stretches = turns.map(({ at, row }, i): RowInterval => {
    const next = turns[i + 1]
    return { at, row, to: next?.at ?? trace.until, endRow: next?.row ?? -1 }
  })
  const byNode = new Map<number, readonly AvailabilityInterval[]>()
  return (node) => {
    const own =
      byNode.get(node) ?? stretches.map((turn) => ({ ...turn, why: unavailabilityReason(run, world, node, turn.at) }))
    byNode.set(node, own)
    return own
  }
}

/** Why a node could lead nobody at an instant, undefined: it could. */
const unavailabilityReason = (
  run: QuorumHistory,
  world: QuorumWorld,
  node: number,
  at: number,
): UnavailableLeader['why'] | undefined =>
  outageAt(run, node, at) ?? (isConnectedToMajority(run, world, node, at) ? undefined : 'cut off')

/** What changed the world at an instant. */
function rowAt(trace: Trace, at: number): number {
  for (let row = firstRowFrom(trace, at); row < trace.rows && timeOfRow(trace, row) === at; row++)
    if ([FAULT, HEALED, HAPPENED].includes(kindOf(trace, row))) return row
  return -1
}

/** The parts of a reign that lie in some stretches, which ascend. */
function clipToLeadership(reign: StateInterval, stretches: readonly AvailabilityInterval[]): AvailabilityInterval[] {
  const parts: AvailabilityInterval[] = []
  for (let i = countUpTo(stretches, reign.at, ({ to }) => to); i < stretches.length; i++) {
    const stretch = stretches[i] as AvailabilityInterval
    if (stretch.at >= reign.to) break
    const [first, last] = [stretch.at > reign.at ? stretch : reign, stretch.to < reign.to ? stretch : reign]
    if (first.at < last.to)
      parts.push({ at: first.at, row: first.row, to: last.to, endRow: last.endRow, why: stretch.why })
  }
  return parts
}
