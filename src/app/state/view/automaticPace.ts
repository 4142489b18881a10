// Plays a run at the speed that its messages allow.

import { waitsIn } from '../../../analysis/results/run.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Range } from '../../../base/core/range.ts'
import { isLive } from '../../../base/scenario/findPreset.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { ClusterMessage } from '../../../drawing/cluster/cluster.ts'
import type { PlaybackSchedule } from '../../../drawing/cluster/pace.ts'
import { advance, scheduleOf } from '../../../drawing/cluster/pace.ts'
import { clusterIn } from '../clusters.ts'
import { comparedIn } from '../results.ts'
import type { AppState, Run } from '../state.ts'

/** The simulated instant that follows `at` in a range after `elapsed` real ms. */
export type Advance = (state: AppState, range: Range, at: number, elapsed: number) => number

/** In real ms. */
const STEP_DURATION = 1500

const schedulesOf = memoize(() => new Map<string, PlaybackSchedule>())

/** A wait is played in real time for this many ms. Then the speed grows with its length, up to a limit. */
const REAL_TIME_MS = 8000
const MAX_SPEED = 30

/**
 * A system that the user breaks runs in real time, except in a long wait. So a request timeout of 30 s takes 19 s to
 * watch, and the 15 minutes of the kernel take a minute.
 */
function liveSpeed(run: Run, variants: readonly number[], at: number): number {
  const edges = run.scenario.world.faults.flatMap((fault) => [fault.at, fault.until ?? 0]).filter((edge) => edge <= at)
  const waited = variants
    .flatMap((variant) => waitsIn(run, variant))
    .flatMap(({ parts }) => parts.filter(({ from, to }) => from <= at && at < to))
    .map(({ from }) => at - Math.max(from, ...edges))
  return Math.min(Math.max(REAL_TIME_MS, ...waited) / REAL_TIME_MS, MAX_SPEED)
}

export const advanceAutomatically: Advance = ({ run, view }, range, at, elapsed) => {
  const { compared, hideRoutine } = view.chosen
  if (!run) return at
  const { steps } = labOf(run.scenario)
  if (steps) return at + (elapsed * run.until) / (STEP_DURATION * steps.numberOf(run.until))
  const variants = comparedIn(run, compared).filter((variant) => variant !== undefined)
  if (isLive(run.scenario)) return at + elapsed * liveSpeed(run, variants, at)
  const key = JSON.stringify([variants, hideRoutine, range])
  const messages = (): ClusterMessage[] =>
    variants
      .flatMap((variant) => clusterIn(run, variant).messages)
      .filter(({ isRoutine }) => !(hideRoutine && isRoutine))
  const schedule = schedulesOf(run).get(key) ?? scheduleOf(messages(), range)
  schedulesOf(run).set(key, schedule)
  return advance(schedule, at, elapsed)
}
