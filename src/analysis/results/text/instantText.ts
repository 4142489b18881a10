// Formats instants as times, or as steps in the replication lab, where steps take no time.

import type { Range } from '../../../base/core/range.ts'
import { formatDuration, formatMillis, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { formatInstantIn } from './instants.ts'

type ScenarioTiming = Pick<Scenario, 'lab' | 'until'> | undefined

/** Whether the lab measures a run in steps rather than time. */
export const isStepBased = <T extends Pick<Scenario, 'lab'>>(scenario: T | undefined): scenario is T =>
  scenario !== undefined && labOf(scenario).steps !== undefined

/**
 * The last step at or before an instant: `step 4`, `the start`. The padding at the end of a run belongs to the last
 * step.
 */
const stepNameAt = (scenario: Pick<Scenario, 'lab' | 'until'>, at: number): string =>
  formatInstantIn(scenario, Math.min(at, endOf(scenario) - 1))

/** The length of a run, such as `150 s`, or the name of its last step. */
export const formatRunEnd = (scenario: ScenarioTiming, until: number): string =>
  isStepBased(scenario) ? stepNameAt(scenario, until) : formatDuration(until)

/** For example, `847 ms`, `10.047 s` or `step 4`. */
export const formatExactInstant = (scenario: ScenarioTiming, at: number): string =>
  isStepBased(scenario) ? stepNameAt(scenario, at) : formatPreciseDuration(at)

/** For example, `20.3 s` or `step 4`. */
export const formatShortInstant = (scenario: ScenarioTiming, at: number): string =>
  isStepBased(scenario) ? stepNameAt(scenario, at) : formatDuration(at)

/** For example, `0.5 s to 2 s` or `step 2 to step 4`. A shorter range gets more decimals. */
export function formatRange(scenario: ScenarioTiming, { from, to }: Range): string {
  const precision = to - from < 1000 ? 1 : 100
  const format = (at: number): string =>
    isStepBased(scenario) ? stepNameAt(scenario, at) : `${(Math.round(at / precision) * precision) / 1000} s`
  return `${format(from)} to ${format(to)}`
}

/** For example, `10.047 s` or `step 4`. Fixed decimals keep the digits aligned during playback. */
export const formatClockInstant = (scenario: ScenarioTiming, at: number): string =>
  isStepBased(scenario) ? stepNameAt(scenario, at) : `${formatNumber(at / 1000, 3)} s`

/**
 * Formats instants in ms for a column, all in one unit and with the same decimals: `5.0 s`, `14.1 s`. With `isExact`,
 * they keep their milliseconds.
 */
export function formatInstantColumn(scenario: ScenarioTiming, instants: readonly number[], isExact: boolean): string[] {
  if (isStepBased(scenario)) return instants.map((at) => stepNameAt(scenario, at))
  const last = Math.max(...instants)
  const span = last - Math.min(...instants)
  const keepsMillis = isExact || (span < 1000 && instants.some((at) => at % 1000 !== 0))
  if (keepsMillis && last < 10_000) return instants.map(formatMillis)
  const hasTenths = span < 20_000 && instants.some((at) => Math.round(at / 100) % 10 !== 0)
  // In whole seconds, a fault at 0.5 s would seem to start together with one at 1 s.
  const hasEarlyTenths = instants.some((at) => at < 1000 && at % 100 === 0 && at > 0)
  const usualDecimals = hasTenths || hasEarlyTenths ? 1 : 0
  const decimals = keepsMillis ? 3 : usualDecimals
  return instants.map((at) => `${formatNumber(at / 1000, decimals)} s`)
}
