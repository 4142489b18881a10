// What the written explanations need to know about a run of a quorum, or about one portion of its result.

import type { Portion } from '../../../analysis/results/explanations/makeup.ts'
import type { ComparedKeys, DrawnRun, ExplanationEntry } from '../../../analysis/results/explanations/table.ts'
import { lengthOf } from '../../../base/core/range.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumConfig, QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import type { Election } from '../results/elections.ts'
import { type QuorumHistory, quorumHistory, type RunInterval, type StateInterval } from '../results/history.ts'
import { quorumWorldOf } from '../results/variantWorlds.ts'
import { raftNodeName } from '../trace/queries.ts'
import { type Causes, causesOf, mechanismOf, type QuorumEpisode } from './episodes.ts'
import { followLeaderLoss, type LeaderLoss, type LossStart } from './leaderLoss.ts'
import { findSlowFetch, type SlowFetch } from './slowFetch.ts'

export type RunFacts = Pick<DrawnRun, 'measure' | 'readings'> & {
  readonly trace: Trace
  readonly world: QuorumWorld
  readonly config: QuorumConfig & ComparedKeys
  readonly history: QuorumHistory
  readonly hasPreVote: boolean
  readonly causes: Causes
  nameOf(node: number): string
}

/** The lists have only what belongs to the explained portion. */
export type Facts = RunFacts & {
  readonly elections: readonly Election[]
  /** The states that voters entered because their fetch timeout expired. */
  readonly timeouts: readonly StateInterval[]
  /** The times without a working leader. */
  readonly gaps: readonly RunInterval[]
  /** The longest gap that a fault has caused. */
  readonly loss: LeaderLoss | undefined
  /** The first time that a follower times out only because its Fetch takes too long. */
  readonly slowFetch: SlowFetch | undefined
}

export type Entry = ExplanationEntry<Facts>

export function runFactsOf({ trace, scenario, measure, readings, comparedKeys }: DrawnRun): RunFacts {
  const world = quorumWorldOf(scenario, 0)
  return {
    trace,
    measure,
    readings,
    world,
    config: { ...world.config, comparedKeys },
    history: quorumHistory(trace),
    hasPreVote: world.behavior.preVote === 'asked',
    causes: causesOf(trace, world),
    nameOf: (node) => raftNodeName(trace, node),
  }
}

/** Returns the facts about one portion of the result. Without a portion, they are about the whole run. */
export function factsAbout(run: RunFacts, portion?: Portion<QuorumEpisode>): Facts {
  const { trace, world, causes } = run
  const belongs = ({ loss }: { readonly loss: LossStart | undefined }): boolean =>
    !portion || mechanismOf(loss) === portion.main.mechanism
  const gaps = causes.gaps.filter(belongs)
  const timeouts = causes.timeouts.filter(belongs).map(({ item }) => item)
  const losses = gaps.map(({ loss }) => loss).filter((loss) => loss !== undefined)
  const longestLoss = losses.sort((a, b) => lengthOf(b.gap) - lengthOf(a.gap)).at(0)
  const loss = portion?.main.isEndless ? portion.main.loss : longestLoss
  return {
    ...run,
    elections: causes.elections.filter(belongs).map(({ item }) => item),
    timeouts,
    gaps: gaps.map(({ item }) => item),
    loss: loss && followLeaderLoss(trace, world, loss),
    slowFetch: findSlowFetch(trace, world, timeouts),
  }
}
