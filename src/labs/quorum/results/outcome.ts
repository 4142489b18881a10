// Classifies the outcome of a run, and states it in a few words.

import { formatCount } from '../../../core/text/grammar.ts'
import { kindOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { formatResultDuration } from '../../../results/answer.ts'
import type { ResultTone, ShortResult } from '../../../results/result.ts'
import { busyLoopOf } from '../explain/busyLoop.ts'
import { SPIN } from '../trace/events.ts'
import { firstRow } from './clauses.ts'
import { electionsOf, failedPreVotes, fetchTimeouts } from './elections.ts'
import { quorumMetric } from './metric.ts'
import { isGood, type QuorumVariantRun, stopRow } from './result.ts'
import { leaderlessTime, withoutWorkingLeader } from './workingLeader.ts'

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
  /** The run ends without a working leader, so `ms` is a lower bound. */
  readonly isOngoing: boolean
  /** `no election`, `2 unnecessary elections`. */
  readonly elections: string
  /** The duration of the first busy loop in ms, or 0. */
  readonly busyLoop: number
  readonly tone: ResultTone
}

const outcomeCache = new WeakMap<Trace, Outcome>()

export function outcomeOf(run: QuorumVariantRun): Outcome {
  const found = outcomeCache.get(run.trace) ?? readOutcome(run)
  outcomeCache.set(run.trace, found)
  return found
}

function readOutcome({ trace, world }: QuorumVariantRun): Outcome {
  const all = electionsOf(trace, world)
  const noun = all.every(({ need }) => need === 'unnecessary') ? 'unnecessary election' : 'election'
  const common = {
    ms: leaderlessTime(trace, world),
    isOngoing: withoutWorkingLeader(trace, world).at(-1)?.to === trace.until,
    elections:
      all.length === 0 ? 'no election' : formatCount(all.length, all.some(({ won }) => won) ? noun : 'failed election'),
    busyLoop: busyLoopDuration(trace),
  }
  const metric = quorumMetric(trace, world)
  if (stopRow(trace) >= 0) return { ...common, kind: 'stopped', ms: trace.until, tone: 'plain' }
  if (metric.of === 'margin' && !common.isOngoing)
    return { ...common, kind: 'margin', ms: metric.ms, tone: common.ms > 0 ? 'plain' : 'good' }
  const tone = isGood(trace, world) ? 'plain' : 'bad'
  if (common.ms > 0) return { ...common, kind: 'leaderless', tone }
  return all.some(({ won }) => won) ? { ...common, kind: 'replaced', tone } : { ...common, kind: 'kept', tone: 'good' }
}

function busyLoopDuration(trace: Trace): number {
  const start = firstRow(trace, (row) => kindOf(trace, row) === SPIN)
  return start < 0 ? 0 : (busyLoopOf(trace, start)?.until ?? trace.until) - timeOfRow(trace, start)
}

/** The result for a variant's band. `all` sets the precision. */
export function shortResult(run: QuorumVariantRun, all: readonly QuorumVariantRun[]): ShortResult {
  const { kind, ms, tone } = outcomeOf(run)
  const time = formatResultDuration(
    ms,
    all.map((other) => outcomeOf(other).ms),
  )
  const figures = {
    margin: `${time} margin`,
    kept: 'leader kept',
    replaced: 'leader replaced',
    leaderless: `${time} without a leader`,
    stopped: `stopped at ${time}`,
  }
  return { kind, outcome: describeEvents(run), figure: figures[kind], tone }
}

function describeEvents(run: QuorumVariantRun): string {
  const { trace, world } = run
  const { kind, elections, busyLoop } = outcomeOf(run)
  if (kind === 'stopped') return 'event limit reached'
  if (electionsOf(trace, world).length > 0) return elections
  const [preVotes, timeouts] = [failedPreVotes(trace).length, fetchTimeouts(trace).length]
  if (preVotes > 0) return formatCount(preVotes, 'failed pre-vote')
  if (timeouts > 0) return formatCount(timeouts, 'fetch timeout')
  const unavailable = kind === 'margin' ? leaderlessTime(trace, world) : 0
  if (unavailable > 0) return `leader unavailable for ${formatResultDuration(unavailable)}`
  return busyLoop > 0 ? `${formatResultDuration(busyLoop)} busy loop` : elections
}
