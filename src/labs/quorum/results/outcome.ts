// Classifies the outcome of a run for the line below the headline.

import type { Trace } from '../../../core/trace/trace.ts'
import { electionsOf } from './elections.ts'
import { busyLoopDuration, quorumMetric } from './metric.ts'
import { type QuorumVariantRun, stopRow } from './result.ts'
import { leaderlessTime } from './workingLeader.ts'

/**
 * From best to worst.
 * `margin`: no fetch timer expires and there is no election. The leader may be unavailable for a while.
 * `kept`: the first leader works for the whole run, but there is no margin to report.
 * `replaced`: the leader changes while the old one still works.
 * `leaderless`: there is a time without a working leader.
 * `stopped`: the run reached its event limit.
 */
export const outcomeKinds = ['margin', 'kept', 'replaced', 'leaderless', 'stopped'] as const

export type Outcome = {
  readonly kind: (typeof outcomeKinds)[number]
  /** The margin, the time without a working leader, or when the run stopped. */
  readonly ms: number

  /** The duration of the first busy loop in ms, or 0. */
  readonly busyLoop: number
}

const outcomeCache = new WeakMap<Trace, Outcome>()

export function outcomeOf(run: QuorumVariantRun): Outcome {
  const found = outcomeCache.get(run.trace) ?? readOutcome(run)
  outcomeCache.set(run.trace, found)
  return found
}

function readOutcome({ trace, world }: QuorumVariantRun): Outcome {
  const common = { ms: leaderlessTime(trace, world), busyLoop: busyLoopDuration(trace) }
  const metric = quorumMetric(trace, world)
  if (stopRow(trace) >= 0) return { ...common, kind: 'stopped', ms: trace.until }
  if (metric.of === 'margin') return { ...common, kind: 'margin', ms: metric.ms }
  if (common.ms > 0) return { ...common, kind: 'leaderless' }
  return { ...common, kind: electionsOf(trace, world).some(({ won }) => won) ? 'replaced' : 'kept' }
}
