// Plays a run at the speed that its messages allow.

import { memoize } from '../../../base/core/memoize.ts'
import type { Range } from '../../../base/core/range.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { ClusterMessage } from '../../../drawing/cluster/cluster.ts'
import { advance, type PlaybackSchedule, scheduleOf } from '../../../drawing/cluster/pace.ts'
import { clusterIn } from '../clusters.ts'
import { comparedIn } from '../results.ts'
import type { AppState } from '../state.ts'

/** The simulated instant that follows `at` in a range after `elapsed` real ms. */
export type Advance = (state: AppState, range: Range, at: number, elapsed: number) => number

/** In real ms. */
const STEP_DURATION = 1500

const schedulesOf = memoize(() => new Map<string, PlaybackSchedule>())

export const advanceAutomatically: Advance = ({ run, view }, range, at, elapsed) => {
  const { compared, hideRoutine } = view.chosen
  if (!run) return at
  const { steps } = labOf(run.scenario)
  if (steps) return at + (elapsed * run.until) / (STEP_DURATION * steps.numberOf(run.until))
  const variants = comparedIn(run, compared).filter((variant) => variant !== undefined)
  const key = JSON.stringify([variants, hideRoutine, range])
  const messages = (): ClusterMessage[] =>
    variants
      .flatMap((variant) => clusterIn(run, variant).messages)
      .filter(({ isRoutine }) => !(hideRoutine && isRoutine))
  const schedule = schedulesOf(run).get(key) ?? scheduleOf(messages(), range)
  schedulesOf(run).set(key, schedule)
  return advance(schedule, at, elapsed)
}
