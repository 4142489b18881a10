// Builds bars and groups. Each function returns a list, which is empty if a time is not known (NaN). Times are in ms.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../../base/kafka/verdicts/types.ts'
import { numberIn } from '../../../base/kafka/verdicts/verdict.ts'
import { compareVersions, lastPatchOf } from '../../../base/kafka/versions.ts'
import { isSetByFile } from '../frameworkDefaults.ts'
import type { Bar, BarGroup } from '../report.ts'

type Details = { readonly conflict?: string | false; readonly inside?: readonly Bar[] }

const DAY = 86_400_000
/** Longer times come from values such as Long.MAX_VALUE, which mean no limit. */
const LONGEST = 3650 * DAY

/** Like `formatDuration`, but in days where minutes would be hard to read. */
export function formatLimit(ms: number): string {
  if (ms > LONGEST) return 'more than 10 years'
  return ms < 2 * DAY ? formatDuration(ms) : `${formatNumber(ms / DAY, ms % DAY === 0 ? 0 : 1)} days`
}

export const hasSetting = ({ component, kafka }: GivenConfig, key: string): boolean =>
  definitionOf(component, kafka, key) !== undefined

/** Whether the release is older than `version`. */
export const isBefore = ({ kafka }: GivenConfig, version: string): boolean =>
  compareVersions(lastPatchOf(kafka), version) < 0

/** NaN if the release ignores the key, or if the value is no whole number. */
export const usedNumber = (config: GivenConfig, key: string): number =>
  hasSetting(config, key) && /^[+-]?\d+$/.test(config.given[key]?.trim() ?? '0') ? numberIn(config, key) : Number.NaN

function bar(head: Omit<Bar, 'ms' | 'inside'>, ms: number, { conflict, inside = [] }: Details): readonly Bar[] {
  if (Number.isNaN(ms)) return inside
  return [{ ...head, ms: ms > LONGEST ? undefined : ms, ...(conflict && { conflict }), inside }]
}

export const derivedBar = (label: string, ms: number, details: Details = {}): readonly Bar[] =>
  bar({ label, origin: 'derived' }, ms, details)

export function settingBar(
  config: GivenConfig,
  label: string,
  key: string,
  details: Details & { readonly ms?: number } = {},
): readonly Bar[] {
  const ms = details.ms ?? usedNumber(config, key)
  const written = config.given[key] ?? definitionOf(config.component, config.kafka, key)?.default
  const origin = Number(written) !== ms ? 'adjusted' : isSetByFile(config, key) ? 'file' : 'default'
  return bar({ label, key, origin }, ms, details)
}

/** The worst case reads `{does} up to {ms}.` */
export function group(title: string, does: string, ms: number, bars: readonly Bar[]): readonly BarGroup[] {
  if (bars.length === 0) return []
  if (!(ms >= 0)) return [{ title, worstCase: 'The worst case depends on an invalid value.', bars }]
  return [{ title, worstCase: ms > LONGEST ? 'No timeout limits this.' : `${does} up to ${formatLimit(ms)}.`, bars }]
}
