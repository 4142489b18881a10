// A lab reads many measures in each variant. This file ranks readings by how serious they are, and formats them.
//
// For example, if a frozen broker stops writes for 31 s in one variant and also makes records fail in another, the failed
// records are the more serious measure. An amount is a reading's value as text: `31 s`, `2 elections`. A figure is the
// amount with a few words around it: `600 ms margin`.

import { listUsualMeasures, type Measure, type Reading, severities } from '../../base/core/measure.ts'
import { formatMillis, formatResultDuration } from '../../base/core/text/duration.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber, toSignificant } from '../../base/core/text/number.ts'
import { joinWords, type ResultWords } from '../../base/core/wording.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { amountsDiffer, thresholds } from './compare.ts'
import { neverEnds, writeFigure } from './headline/readingWords.ts'
import type { Run } from './run.ts'

/** The part of a run that is enough to state its results. `question` has the measure that the page's picture is about. */
export type Results = Pick<Run, 'scenario' | 'readings' | 'question' | 'chosenPair'>

// Ranking readings

/** The rank of a measure that does not apply to a variant, and so has no reading. */
const NO_RANK = -1
export const ORDINARY_RANK = severities.indexOf('ordinary')
const PROBLEM_RANK = severities.indexOf('problem')
export const FAILURE_RANK = severities.indexOf('failure')

/** Returns the position of a reading's severity in: none, ordinary, problem, failure. */
export const rankSeverity = (reading: Reading | undefined): number =>
  reading ? severities.indexOf(reading.severity) : NO_RANK

/** Returns whether a reading is a problem or a failure. */
export const isBad = (reading: Reading | undefined): boolean => rankSeverity(reading) >= PROBLEM_RANK

/**
 * Returns whether a reading is bad, or is a count above 0 with the severity `none`. A single failed record is such a
 * count: its severity is given to another measure, the time until the record fails.
 */
export function isProblem({ unit }: Measure, reading: Reading | undefined): boolean {
  if (isBad(reading)) return true
  return unit === 'count' && reading?.severity === 'none' && reading.value > 0
}

/** Returns the rank of a reading, and one more for a wait that never ends. An error at least lets the application react. */
export function rankSeriousness(reading: Reading | undefined): number {
  // Only a count has a noun, such as "election".
  const waitsForever = neverEnds(reading) && reading?.noun === undefined && reading?.severity === 'failure'
  if (waitsForever) return FAILURE_RANK + 1
  return reading?.outlastsCaller ? FAILURE_RANK : rankSeverity(reading)
}

/** Returns the ids of the measures that apply to any of these variants, the most serious one first. One that `isOnRequest` must be asked for. */
export function measuresBySeverity(
  { scenario, readings, question }: Results,
  variants: readonly number[] = [...readings.keys()],
): string[] {
  const rankWorst = (id: string): number =>
    Math.max(...variants.map((variant) => rankSeriousness(readings[variant][id])))
  const usualIds = listUsualMeasures(labOf(scenario).measures, [scenario.measure, question?.measure])
  const measureIds = usualIds.filter((id) => rankWorst(id) > NO_RANK)
  return measureIds.sort((a, b) => rankWorst(b) - rankWorst(a))
}

/** Returns whether a wait or a count of a variant never stops. A count that `isOnRequest` can grow in a system that works. */
export function hasEndlessReading({ scenario, readings }: Results, variant: number): boolean {
  return listUsualMeasures(labOf(scenario).measures).some((id) => readings[variant][id]?.isEndless)
}

/** Two readings differ hardly or not at all. */
export const NOT_DIFFERENT = 0
/** They differ in their amounts, or in how they end. */
const DIFFERENT_IN_DEGREE = 1
/** The result occurs, finishes or is a failure in only one of them. */
const DIFFERENT_IN_KIND = 2

/** Returns how much two readings differ, as one of the three grades above. */
export function gradeDifference(a: Reading | undefined, b: Reading | undefined): 0 | 1 | 2 {
  if (!a || !b) return NOT_DIFFERENT
  const doesOnlyOneOccur = (a.severity === 'none') !== (b.severity === 'none')
  const doesOnlyOneFinish = Boolean(a.atLeast) !== Boolean(b.atLeast)
  const isOnlyOneFailure = (a.severity === 'failure') !== (b.severity === 'failure')
  if (doesOnlyOneOccur || doesOnlyOneFinish || isOnlyOneFailure) return DIFFERENT_IN_KIND
  if (amountsDiffer(thresholds.shown, a.value, b.value) || !endAlike(a, b)) return DIFFERENT_IN_DEGREE
  return NOT_DIFFERENT
}

/** Returns whether two waits end in the same way, for example with the same exception. */
export const endAlike = (a: Reading, b: Reading): boolean =>
  a.outcome === b.outcome && Boolean(a.fails) === Boolean(b.fails)

// Formatting readings

/** Returns the short name of a measure in this run. `Slowest record` is just `Record` if only one record matters in each variant. */
export function columnNameOf({ scenario, readings }: Results, id: string): string {
  const ownNames = new Set(readings.map((variantReadings) => variantReadings[id]?.column))
  const [sharedName] = ownNames.size === 1 ? ownNames : []
  return sharedName ?? labOf(scenario).measures[id].column
}

/** From this length on, a time is shown in seconds even if its milliseconds matter. */
const SHORTEST_IN_SECONDS_MS = 10_000
/** The same for a time that depends on chance. */
const SHORTEST_RANDOM_IN_SECONDS_MS = 1000

/** Returns whether the lab's times are shown in milliseconds. */
export const isExactIn = (scenario: Scenario): boolean =>
  Object.values(labOf(scenario).measures).some(({ isExact }) => isExact)

/**
 * Returns whether a measure is shown in milliseconds. All variants use the same unit. `3436 ms` would suggest a fixed
 * result, so a time that depends on chance reads `3.4 s`. The run itself says so, and other runs do not change the text.
 */
export function isInMillis({ scenario, readings }: Results, id: string): boolean {
  if (!labOf(scenario).measures[id].isExact) return false
  return readings.every((variantReadings) => {
    const { value = 0, dependsOnChance } = variantReadings[id] ?? {}
    return value < (dependsOnChance ? SHORTEST_RANDOM_IN_SECONDS_MS : SHORTEST_IN_SECONDS_MS)
  })
}

/** Returns the amount of a measure in a variant: `2 elections`, `at least 25 s`. */
export function formatMeasureAmount(results: Results, id: string, variant: number): string {
  const { value = 0, atLeast = false, noun = '', isRough = false } = results.readings[variant][id] ?? {}
  const prefix = atLeast && value > 0 ? 'at least ' : ''
  if (labOf(results.scenario).measures[id].unit === 'count') return prefix + formatCounted({ value, isRough }, noun)

  const showsMillis = isInMillis(results, id)
  // `atLeast` says that the run ends before the wait does.
  return prefix + (atLeast ? formatLowerBound(value, showsMillis) : formatResultDuration(value, showsMillis))
}

/** Formats a time without rounding it up, so the digits that are not shown are cut off: 25,900 ms is `25 s`. */
export function formatLowerBound(ms: number, showsMillis: boolean): string {
  const stepMs = showsMillis ? 1 : findShownPrecisionMs(ms)
  return formatResultDuration(ms - (ms % stepMs), showsMillis)
}

/** Returns what the last digit of a formatted time stands for: `850 ms`, `8.5 s`, `85 s`. */
export function findShownPrecisionMs(ms: number): number {
  if (ms < 1000) return 1
  return ms < 10_000 ? 100 : 1000
}

/** Returns `73 duplicates`, or `roughly 70 duplicates` for a rough count. */
export function formatCounted({ value, isRough }: Pick<Reading, 'value' | 'isRough'>, noun = ''): string {
  const format = (count: number): string => (noun ? formatCount(count, noun) : formatNumber(count))
  return isRough && value > 0 ? `roughly ${format(toSignificant(value, 1))}` : format(value)
}

/** Returns an exact value: `131,107 ms`, `3`. */
export const formatMeasured = ({ unit }: Measure, value: number): string =>
  unit === 'ms' ? formatMillis(value) : formatNumber(value)

/** Returns the figure of a measure, with its amount as a highlight. It is empty if the measure does not apply to the variant. */
export function writeFigureWords(results: Results, id: string, variant: number): ResultWords {
  const reading = results.readings[variant][id]
  return reading ? writeFigure(results.scenario, reading, formatMeasureAmount(results, id, variant)) : []
}

/** Returns that figure as plain text. */
export const formatMeasureFigure = (results: Results, id: string, variant: number): string =>
  joinWords(writeFigureWords(results, id, variant))
