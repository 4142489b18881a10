// How instants are told: to the millisecond, or of a partition, whose steps take no time, by their steps.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { labOf } from '../../../labs/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'

type ScenarioTiming = Pick<Scenario, 'lab' | 'until'> | undefined

/** True where a run is counted in steps. */
export const isStepBased = <T extends Pick<Scenario, 'lab'>>(asked: T | undefined): asked is T =>
  asked !== undefined && labOf(asked).events.steps !== undefined

/** The last step at an instant: `step 4`, `the start`. Behind the last one of a run there is room, and no other step. */
const stepNameAt = (asked: Pick<Scenario, 'lab' | 'until'>, at: number): string =>
  labOf(asked).events.steps?.nameOf(Math.min(at, asked.until - 1)) ?? ''

/** How long a run is: `150 s`; of steps, the last one. */
export const formatRunLength = (asked: ScenarioTiming, until: number): string =>
  isStepBased(asked) ? stepNameAt(asked, until) : formatDuration(until)

/** `10 047 ms`, `step 4`. */
export const formatExactInstant = (asked: ScenarioTiming, at: number): string =>
  isStepBased(asked) ? stepNameAt(asked, at) : `${formatNumber(at)} ms`

/** `10.05 s`, `step 4`. */
export const formatShortInstant = (asked: ScenarioTiming, at: number): string =>
  isStepBased(asked) ? stepNameAt(asked, at) : formatDuration(at)

/** `10.047 s`, `step 4`: figures that stand still while they run. */
export const formatClockInstant = (asked: ScenarioTiming, at: number): string =>
  isStepBased(asked) ? stepNameAt(asked, at) : `${formatNumber(at / 1000, 3)} s`
