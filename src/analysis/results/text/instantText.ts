// Formats the instants of a run for the page. In most labs, an instant is a time, such as `10.047 s`. In the replication
// lab, steps take no time, so an instant is named after its step, such as `step 4`. All arguments are in ms.

import type { Range } from '../../../base/core/range.ts'
import { formatDuration, formatMillis, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { formatInstantIn } from './instants.ts'

/** A scenario's lab and length. Without a scenario, instants are times. */
type ScenarioTiming = Pick<Scenario, 'lab' | 'until'> | undefined

/** A column is in milliseconds only if all its instants are below this. */
const MAX_MILLIS_COLUMN_MS = 10_000
/** A column that covers less than this time shows tenths of a second. */
const MAX_SPAN_WITH_TENTHS_MS = 20_000

/** Returns whether the lab measures a run in steps rather than time. */
export const isStepBased = <T extends Pick<Scenario, 'lab'>>(scenario: T | undefined): scenario is T =>
  scenario !== undefined && labOf(scenario).steps !== undefined

/** Returns the last step at or before an instant: `step 4`, or `the start`. */
function nameStepAt(scenario: Pick<Scenario, 'lab' | 'until'>, at: number): string {
  // The padding at the end of a run belongs to the last step.
  const lastInstant = endOf(scenario) - 1
  return formatInstantIn(scenario, Math.min(at, lastInstant))
}

/** Returns the length of a run, such as `150 s`, or the name of its last step. */
export const formatRunEnd = (scenario: ScenarioTiming, until: number): string => formatShortInstant(scenario, until)

/** Returns an instant to the millisecond: `847 ms`, `10.047 s` or `step 4`. */
export const formatExactInstant = (scenario: ScenarioTiming, at: number): string =>
  isStepBased(scenario) ? nameStepAt(scenario, at) : formatPreciseDuration(at)

/** Returns a rounded instant: `20.3 s` or `step 4`. */
export const formatShortInstant = (scenario: ScenarioTiming, at: number): string =>
  isStepBased(scenario) ? nameStepAt(scenario, at) : formatDuration(at)

/** Returns an instant for a clock: `10.047 s` or `step 4`. Fixed decimals keep the digits aligned during playback. */
export const formatClockInstant = (scenario: ScenarioTiming, at: number): string =>
  isStepBased(scenario) ? nameStepAt(scenario, at) : formatSeconds(at, 3)

/** Returns `0.5 s to 2 s` or `step 2 to step 4`. A range below one second keeps its milliseconds. */
export function formatRange(scenario: ScenarioTiming, { from, to }: Range): string {
  if (isStepBased(scenario)) return `${nameStepAt(scenario, from)} to ${nameStepAt(scenario, to)}`
  const precisionMs = to - from < 1000 ? 1 : 100
  const toRoundedSeconds = (at: number): number => (Math.round(at / precisionMs) * precisionMs) / 1000
  return `${toRoundedSeconds(from)} s to ${toRoundedSeconds(to)} s`
}

/**
 * Formats instants for a column, all in one unit and with the same decimals: `5.0 s`, `14.1 s`. With `isExact`, they
 * keep their milliseconds.
 */
export function formatInstantColumn(scenario: ScenarioTiming, instants: readonly number[], isExact: boolean): string[] {
  if (isStepBased(scenario)) return instants.map((at) => nameStepAt(scenario, at))
  const latestAt = Math.max(...instants)
  const spanMs = latestAt - Math.min(...instants)

  const areWholeSeconds = instants.every((at) => at % 1000 === 0)
  const keepsMillis = isExact || (spanMs < 1000 && !areWholeSeconds)
  if (keepsMillis && latestAt < MAX_MILLIS_COLUMN_MS) return instants.map(formatMillis)
  if (keepsMillis) return instants.map((at) => formatSeconds(at, 3))

  const decimals = needsTenths(instants, spanMs) ? 1 : 0
  return instants.map((at) => formatSeconds(at, decimals))
}

function needsTenths(instants: readonly number[], spanMs: number): boolean {
  // In whole seconds, a fault at 0.5 s would seem to start together with one at 1 s.
  const hasTenthsInFirstSecond = instants.some((at) => at > 0 && at < 1000 && at % 100 === 0)
  if (hasTenthsInFirstSecond) return true
  return spanMs < MAX_SPAN_WITH_TENTHS_MS && instants.some((at) => roundToTenthsDigit(at) !== 0)
}

/** Returns the first decimal of a time in seconds, after rounding: 1 for 14,070 ms, and 0 for 14,970 ms. */
const roundToTenthsDigit = (ms: number): number => Math.round(ms / 100) % 10

const formatSeconds = (ms: number, decimals: number): string => `${formatNumber(ms / 1000, decimals)} s`
