// Builds the bars that show the timeouts of a configuration. A bar is one length of time, and contains the bars that it
// limits. A group has the bars of one call or timer, and a sentence about its worst case:
//
//   Delivery: After send(), a record takes up to 120 s.      <- a group
//     Delivery: 120 s (delivery.timeout.ms)                  <- a bar
//       Request: 30 s (request.timeout.ms)                   <- a bar inside it
//
// A time is NaN if the release lacks its setting, or if the value is invalid. Such a bar is left out, and the bars inside
// take its place. That is why each builder returns a list.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../../base/kafka/verdicts/types.ts'
import { numberIn } from '../../../base/kafka/verdicts/verdict.ts'
import { compareVersions, lastPatchOf } from '../../../base/kafka/versions.ts'
import { isSetByFile } from '../frameworkDefaults.ts'
import type { Bar, BarGroup } from '../report.ts'

type BarDetails = {
  /** How the bar conflicts with the one that contains it, such as "Longer than the whole call". */
  readonly conflict?: string | undefined
  readonly inside?: readonly Bar[]
}

const DAY_MS = 86_400_000
/** Longer times come from values such as Long.MAX_VALUE, which mean no limit. */
const LONGEST_LIMIT_MS = 3650 * DAY_MS
const WHOLE_NUMBER = /^[+-]?\d+$/

/** Returns the bar of a setting. `details.ms` replaces the setting's value. */
export function settingBar(
  config: GivenConfig,
  label: string,
  key: string,
  details: BarDetails & { readonly ms?: number } = {},
): readonly Bar[] {
  const ms = details.ms ?? usedNumber(config, key)
  return buildBar({ label, key, origin: findOrigin(config, key, ms) }, ms, details)
}

/** Returns the bar of a time that is no setting, such as the sum of all backoffs. */
export function derivedBar(label: string, ms: number, details: BarDetails = {}): readonly Bar[] {
  return buildBar({ label, origin: 'derived' }, ms, details)
}

/** Returns a group, unless it has no bars. `sentenceStart` is such as "A request takes", and "up to 30 s" follows it. */
export function groupBars(
  title: string,
  sentenceStart: string,
  worstCaseMs: number,
  bars: readonly Bar[],
): readonly BarGroup[] {
  if (bars.length === 0) return []
  return [{ title, worstCase: describeWorstCase(sentenceStart, worstCaseMs), bars }]
}

function describeWorstCase(sentenceStart: string, ms: number): string {
  if (Number.isNaN(ms) || ms < 0) return 'The worst case depends on an invalid value.'
  if (ms > LONGEST_LIMIT_MS) return 'No timeout limits this.'
  return `${sentenceStart} up to ${formatLimit(ms)}.`
}

function buildBar(
  naming: Omit<Bar, 'ms' | 'inside'>,
  ms: number,
  { conflict, inside = [] }: BarDetails,
): readonly Bar[] {
  if (Number.isNaN(ms)) return inside
  const limitMs = ms > LONGEST_LIMIT_MS ? undefined : ms
  if (conflict) return [{ ...naming, ms: limitMs, conflict, inside }]
  return [{ ...naming, ms: limitMs, inside }]
}

/** Returns where the value of a setting comes from. It is `adjusted` if Kafka uses another one than it was given. */
function findOrigin(config: GivenConfig, key: string, usedMs: number): Bar['origin'] {
  const givenOrDefault = config.given[key] ?? definitionOf(config.component, config.kafka, key)?.default
  if (Number(givenOrDefault) !== usedMs) return 'adjusted'
  return isSetByFile(config, key) ? 'file' : 'default'
}

/** Formats a time as `formatDuration` does, but in days where minutes would be hard to read. */
export function formatLimit(ms: number): string {
  if (ms > LONGEST_LIMIT_MS) return 'more than 10 years'
  if (ms < 2 * DAY_MS) return formatDuration(ms)
  const decimals = ms % DAY_MS === 0 ? 0 : 1
  return `${formatNumber(ms / DAY_MS, decimals)} days`
}

/** Returns whether the release has this setting, whether or not the file sets it. */
export const hasSetting = ({ component, kafka }: GivenConfig, key: string): boolean =>
  definitionOf(component, kafka, key) !== undefined

export const isReleaseBefore = ({ kafka }: GivenConfig, version: string): boolean =>
  compareVersions(lastPatchOf(kafka), version) < 0

/** Returns the value that Kafka uses. Returns NaN if the release ignores the key, or if the file's value is no whole number. */
export function usedNumber(config: GivenConfig, key: string): number {
  if (!hasSetting(config, key)) return Number.NaN
  const givenText = config.given[key]?.trim()
  const isInvalid = givenText !== undefined && !WHOLE_NUMBER.test(givenText)
  return isInvalid ? Number.NaN : numberIn(config, key)
}
