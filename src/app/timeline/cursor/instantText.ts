// Formats instants as times, or as steps in the replication lab, where steps take no time.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { labOf } from '../../../labs/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'

type ScenarioTiming = Pick<Scenario, 'lab' | 'until'> | undefined

/** Whether the lab measures a run in steps rather than time. */
export const isStepBased = <T extends Pick<Scenario, 'lab'>>(asked: T | undefined): asked is T =>
  asked !== undefined && labOf(asked).events.steps !== undefined

/**
 * The last step at or before an instant: `step 4`, `the start`. The padding at the end of a run belongs to the last
 * step.
 */
const stepNameAt = (asked: Pick<Scenario, 'lab' | 'until'>, at: number): string =>
  labOf(asked).events.steps?.nameOf(Math.min(at, asked.until - 1)) ?? ''

/** The length of a run, such as `150 s`, or the name of its last step. */
export const formatRunLength = (asked: ScenarioTiming, until: number): string =>
  isStepBased(asked) ? stepNameAt(asked, until) : formatDuration(until)

/** For example, `10 047 ms` or `step 4`. */
export const formatExactInstant = (asked: ScenarioTiming, at: number): string =>
  isStepBased(asked) ? stepNameAt(asked, at) : `${formatNumber(at)} ms`

/** For example, `10.05 s` or `step 4`. */
export const formatShortInstant = (asked: ScenarioTiming, at: number): string =>
  isStepBased(asked) ? stepNameAt(asked, at) : formatDuration(at)

/** For example, `10.047 s` or `step 4`. Fixed decimals keep the digits aligned during playback. */
export const formatClockInstant = (asked: ScenarioTiming, at: number): string =>
  isStepBased(asked) ? stepNameAt(asked, at) : `${formatNumber(at / 1000, 3)} s`
