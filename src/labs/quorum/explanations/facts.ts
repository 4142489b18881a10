// What the written explanations need to know about a run of a quorum.

import type { ComparedKeys, DrawnRun, ExplanationEntry } from '../../../analysis/results/explanations/table.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumConfig, QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { type Election, electionsOf, fetchTimeouts } from '../results/elections.ts'
import { type QuorumHistory, quorumHistory, type RunInterval, type StateInterval } from '../results/history.ts'
import { quorumWorldOf } from '../results/variantWorlds.ts'
import { listLeaderlessGaps } from '../results/workingLeader.ts'
import { raftNodeName } from '../trace/queries.ts'
import { findLeaderLoss, type LeaderLoss } from './leaderLoss.ts'
import { findSlowFetch, type SlowFetch } from './slowFetch.ts'

export type Facts = Pick<DrawnRun, 'measure' | 'readings'> & {
  readonly trace: Trace
  readonly world: QuorumWorld
  readonly config: QuorumConfig & ComparedKeys
  readonly history: QuorumHistory
  readonly hasPreVote: boolean
  readonly elections: readonly Election[]
  /** The states that voters entered because their fetch timeout expired. */
  readonly timeouts: readonly StateInterval[]
  /** The times without a working leader. */
  readonly gaps: readonly RunInterval[]
  /** The longest gap that a fault has caused. */
  readonly loss: LeaderLoss | undefined
  /** The first time that a follower times out only because its Fetch takes too long. */
  readonly slowFetch: SlowFetch | undefined
  nameOf(node: number): string
}

export type Entry = ExplanationEntry<Facts>

export function factsOf({ trace, scenario, measure, readings, comparedKeys }: DrawnRun): Facts {
  const world = quorumWorldOf(scenario, 0)
  return {
    trace,
    measure,
    readings,
    world,
    config: { ...world.config, comparedKeys },
    history: quorumHistory(trace),
    hasPreVote: world.behavior.preVote === 'asked',
    elections: electionsOf(trace, world),
    timeouts: fetchTimeouts(trace),
    gaps: listLeaderlessGaps(trace, world),
    loss: findLeaderLoss(trace, world),
    slowFetch: findSlowFetch(trace, world),
    nameOf: (node) => raftNodeName(trace, node),
  }
}
