// The answer on the first screen: a headline about two variants, what decides, and a short result for each variant.

import { formatSecondsOrMillis } from '../core/text/duration.ts'
import { capitalize } from '../core/text/grammar.ts'
import { letterOf } from '../core/text/letter.ts'
import { formatNumber } from '../core/text/number.ts'
import type { Trace } from '../core/trace/trace.ts'
import { labOf } from '../labs/lab.ts'
import { basePresetOf } from '../scenario/findPreset.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { variantName } from './names.ts'
import type { Compared, ComparedVariant, Headline } from './result.ts'
/**
 * Chooses the variants to compare. A different outcome comes before a different figure. Among equal choices, the
 * preset's pair comes first, then the pair with the largest difference.
 */
export function chooseCompared(scenario: Scenario, traces: readonly Trace[]): Compared {
  if (traces.length < 3) return traces.length === 1 ? [0] : [0, 1]
  const { results } = labOf(scenario)
  const short = results.shortResults(scenario, traces)
  const pairs = traces.flatMap((_, second) =>
    traces.slice(0, second).map((_, first): [number, number] => [first, second]),
  )
  const level = ([a, b]: [number, number]): number =>
    short[a].kind !== short[b].kind ? 2 : Number(short[a].figure !== short[b].figure)
  const highest = Math.max(...pairs.map(level))
  const candidates = pairs.filter((pair) => level(pair) === highest)
  const preferred = basePresetOf(scenario)?.compare?.join()
  const ofPreset = candidates.find((pair) => pair.join() === preferred)
  if (ofPreset) return ofPreset
  const sizes = candidates
    .map(([a, b]) => results.difference(scenario, traces, a, b))
    .map(({ tells, ms }) => tells ?? Math.abs(ms))
  return candidates[Math.max(sizes.indexOf(Math.max(...sizes)), 0)]
}

/** The headline about the compared variants. */
export function headlineOf(scenario: Scenario, traces: readonly Trace[], compared: Compared): Headline {
  const { context, variants } = nameCompared(scenario, compared)
  const { sentence, reason } = labOf(scenario).results.headline(scenario, traces, variants[0], variants[1])
  const parts = sentence.map((part, index) => (index === 0 && typeof part === 'string' ? capitalize(part) : part))
  return { sentence: context ? [`${capitalize(context)}: `, ...parts] : parts, reason }
}

export const headlineText = ({ sentence }: Headline): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('')

/**
 * Shortens names such as `Kafka 3.9, acks=1` to the parts in which the two differ. `context` is what they share with
 * each other, but not with all variants.
 */
function nameCompared(scenario: Scenario, [first, second]: Compared): { context: string; variants: ComparedVariant[] } {
  const parts = scenario.variants.map((_, index) =>
    (variantName(scenario, index).trim() || `Variant ${letterOf(index)}`).split(', '),
  )
  const indexes = second === undefined ? [first] : [first, second]
  const common = parts[first].filter((part) => indexes.every((index) => parts[index].includes(part)))
  const dropped = indexes.every((index) => parts[index].some((part) => !common.includes(part))) ? common : []
  return {
    context: dropped.filter((part) => !parts.every((name) => name.includes(part))).join(', '),
    variants: indexes.map((index) => {
      const [head, ...rest] = parts[index].filter((part) => !dropped.includes(part))
      return { index, name: rest.length > 0 ? `${head} (${rest.join(', ')})` : head }
    }),
  }
}

/**
 * Formats a duration in ms for a headline or a band: `1250 ms`, `5 s`, `131 s`. From 10 s on, it and `others` all get
 * the same number of decimals: the fewest that tell different values apart.
 */
export function formatResultDuration(ms: number, others: readonly (number | undefined)[] = []): string {
  if (Math.abs(ms) < 10_000) return formatSecondsOrMillis(ms)
  const seconds = (value: number, decimals: number): string => `${formatNumber(value / 1000, decimals)} s`
  const values = [...new Set([ms, ...others])].filter((value): value is number => Math.abs(value ?? 0) >= 10_000)
  const isDistinct = (decimals: number): boolean =>
    new Set(values.map((value) => seconds(value, decimals))).size === values.length
  return seconds(ms, [0, 1].find(isDistinct) ?? 3)
}
