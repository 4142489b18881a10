// Finds the times without a working leader that a fault has caused, and what happens during one.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import type { Range } from '../../../base/core/range.ts'
import { hasKind, hasRule, type Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { ROLE } from '../../../simulation/quorum/trace/events.ts'
import { RESIGN_REQUESTED } from '../../../simulation/quorum/trace/rules.ts'
import { type Election, electionsOf, fetchTimeouts } from '../results/elections.ts'
import { leadershipsOf, type QuorumHistory, quorumHistory, type StateInterval } from '../results/history.ts'
import { majorityAt } from '../results/waits.ts'
import {
  listLeaderlessGaps,
  type UnavailableLeader,
  unavailabilityReason,
  unavailableLeaders,
} from '../results/workingLeader.ts'

export type LossStart = {
  readonly gap: Range
  /** The old leader, and how it was lost. `stopped` means killed, and `paused` means frozen. */
  readonly leader: number
  readonly how: UnavailableLeader['why'] | 'resigned'
}

export type LeaderLoss = LossStart & {
  /** The first fetch timeout during the gap. */
  readonly timeout: StateInterval | undefined
  /** The elections during the gap that nobody wins. */
  readonly failed: readonly Election[]
  /** The state of the new leader, if an election ends the gap. */
  readonly won: StateInterval | undefined
  /** The time in which the old leader is back, but no majority fetches from it. */
  readonly idle: UnavailableLeader | undefined
  /** The parts of the gap in which no voter can reach a majority. */
  readonly withoutMajority: readonly Range[]
}

/** Returns whether the timer that starts an election has expired while the leader was still healthy. */
export function startsBeforeFault({ trigger }: Election, { how, gap }: LossStart): boolean {
  return how !== 'resigned' && trigger.at <= gap.from
}

/** Returns what happens after a leader is lost. */
export function followLeaderLoss(trace: Trace, world: QuorumWorld, start: LossStart): LeaderLoss {
  const { gap, leader } = start
  const isDuring = ({ at }: { readonly at: number }): boolean => gap.from <= at && at <= gap.to
  const elections = electionsOf(trace, world)
  const winners = elections.map(({ won }) => won)
  const idleLeaders = unavailableLeaders(trace, world).filter(({ why }) => why === 'idle')
  const isNew = ({ from }: UnavailableLeader): boolean => winners.some((won) => won?.at === from)
  // After a long cut, the winner can still have to wait for the connections of its followers.
  const electedAt = idleLeaders.find((idle) => idle.to === gap.to && isNew(idle))?.from ?? gap.to
  return {
    ...start,
    timeout: fetchTimeouts(trace).find((timeout) => isDuring(timeout) && timeout.before?.leader === leader),
    failed: elections.filter((election) => isDuring(election) && !election.won),
    won: winners.find((won) => won?.at === electedAt),
    idle: idleLeaders.find(
      (idle) => idle.node === leader && gap.from <= idle.from && idle.from < gap.to && !isNew(idle),
    ),
    withoutMajority: findTimesWithoutMajority(trace, world, gap),
  }
}

/** Returns the gaps that begin with a fault of the leader. It is empty if the quorum loses no leader, or only healthy ones. */
export function listLeaderLosses(trace: Trace, world: QuorumWorld): LossStart[] {
  const leaderships = leadershipsOf(quorumHistory(trace))
  const losses: LossStart[] = []
  for (const gap of listLeaderlessGaps(trace, world)) {
    const leadership = leaderships[countUpTo(leaderships, gap.from, ({ at }) => at) - 1]
    const how = leadership && findFaultOf(trace, world, leadership, gap.from)
    if (how) losses.push({ gap, leader: leadership.node, how })
  }
  return losses
}

/** Returns what is wrong with a leader at an instant. Returns undefined if it has only lost its role to a timeout. */
function findFaultOf(
  trace: Trace,
  world: QuorumWorld,
  { node, to, endEvent }: StateInterval,
  at: number,
): LossStart['how'] | undefined {
  const changesRole = to === at && hasKind(trace, endEvent, ROLE)
  if (changesRole) return hasRule(trace, endEvent, RESIGN_REQUESTED) ? 'resigned' : undefined
  return unavailabilityReason(quorumHistory(trace), world, node, at)
}

/** Returns the instants at which an outage or a cut begins or ends, in order. */
export function faultTimesOf({ outages }: QuorumHistory, { cuts }: QuorumWorld): number[] {
  const times = [...outages.flatMap(({ at, to }) => [at, to]), ...cuts.flatMap(({ at, until }) => [at, until])]
  return [...new Set(times)].sort((a, b) => a - b)
}

function findTimesWithoutMajority(trace: Trace, world: QuorumWorld, gap: Range): Range[] {
  const changes = faultTimesOf(quorumHistory(trace), world).filter((at) => gap.from < at && at < gap.to)
  return [gap.from, ...changes]
    .map((from, n) => ({ from, to: changes[n] ?? gap.to }))
    .filter(({ from }) => !majorityAt(trace, world, from).exists)
}
