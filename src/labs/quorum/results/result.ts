// Returns the main figure of a quorum's run, with the event that explains it.
//
// If nothing times out, the figure is the smallest margin of a fetch timer. For example, a timer of 2000 ms that is reset
// after 600 ms has a margin of 1400 ms. Otherwise, the figure is the time without a working leader.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { type EventIndex, NO_EVENT, type Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { findLimitEvent } from '../trace/queries.ts'
import { electionsOf, fetchTimeouts, type Trigger } from './elections.ts'
import { quorumMetric } from './metric.ts'
import { listLeaderlessGaps } from './workingLeader.ts'

/** Returns the figure in ms as `headline`, its label as `of`, and its `event`. */
export function quorumResult(trace: Trace, world: QuorumWorld): VariantResult {
  // `metric.of` says which of the two figures applies. A margin comes with the `reset` at which it was smallest.
  const metric = quorumMetric(trace, world)
  const event = metric.of === 'margin' ? metric.reset.event : findStartOfTrouble(trace, world)
  // If a limit of the simulation has stopped the run before anything happened, there is no value. 0 ms would be
  // misleading.
  const isStoppedEarly = event === NO_EVENT && findLimitEvent(trace) !== NO_EVENT
  return { headline: isStoppedEarly ? undefined : metric.ms, of: metric.of, event, facts: [] }
}

/**
 * Returns the event that began the first time without a working leader. If there is no such time, or the run begins with
 * it, returns the first trigger instead. Returns `NO_EVENT` if there is none either.
 */
function findStartOfTrouble(trace: Trace, world: QuorumWorld): EventIndex {
  const firstGap = listLeaderlessGaps(trace, world).at(0)
  if (firstGap && firstGap.event !== NO_EVENT) return firstGap.event
  return firstTrigger(trace, world)?.event ?? NO_EVENT
}

/** Returns the first fetch timeout, or the timer or action that started the first election, whichever is earlier. */
function firstTrigger(trace: Trace, world: QuorumWorld): Trigger | undefined {
  const electionTrigger = electionsOf(trace, world).at(0)?.trigger
  const timeout = fetchTimeouts(trace).at(0)
  if (!timeout) return electionTrigger
  if (electionTrigger && electionTrigger.event < timeout.event) return electionTrigger
  return { by: 'fetch timer', node: timeout.node, event: timeout.event, at: timeout.at }
}
