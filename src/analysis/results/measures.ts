// Chooses the measure that a run is about and the variants to compare, and formats readings.

import { type Measure, type Reading, severities } from '../../base/core/measure.ts'
import { formatMillis, formatResultDuration } from '../../base/core/text/duration.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber, toSignificant } from '../../base/core/text/number.ts'
import type { RunEndReason } from '../../base/core/trace/trace.ts'
import { joinWords, type ResultWords } from '../../base/core/wording.ts'
import { differsFromPreset, keepsPremise, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { amountsDiffer, thresholds } from './compare.ts'
import { neverEnds, writeFigure } from './headline/readingWords.ts'
import { toneOf } from './headline/resultTone.ts'
import type { Compared, ShortResult } from './result.ts'
import { isStopped, type Run } from './run.ts'
import { formatStop } from './text/instants.ts'

export type Results = Pick<Run, 'scenario' | 'readings' | 'question'>

export const rankOf = (reading: Reading | undefined): number => (reading ? severities.indexOf(reading.severity) : -1)

/** Returns the rank of a reading, and one more for a wait that never ends. An error at least lets the application react. */
export function seriousnessOf(reading: Reading | undefined): number {
  const waitsForever = neverEnds(reading) && reading?.noun === undefined && reading?.severity === 'failure'
  return waitsForever ? severities.length : rankOf(reading)
}

/** The ids of the measures that apply to any of these variants, the most serious one first. */
export function measuresBySeverity(
  { scenario, readings }: Results,
  variants: readonly number[] = [...readings.keys()],
): string[] {
  const worst = (id: string): number => Math.max(...variants.map((variant) => seriousnessOf(readings[variant][id])))
  return Object.keys(labOf(scenario).measures)
    .filter((id) => worst(id) >= 0)
    .sort((a, b) => worst(b) - worst(a))
}

/**
 * The measure that all variants are compared on: the user's choice, else that of the run's question, else that of the
 * preset, else the most serious one. The preset's measure gives way if an edit removes its premise, makes it 0, or
 * causes a failure of another kind.
 */
export function measureOf(results: Results): string {
  const { scenario, readings, question } = results
  const ranked = measuresBySeverity(results)
  if (scenario.measure !== undefined && ranked.includes(scenario.measure)) return scenario.measure
  if (question && ranked.includes(question.measure)) return question.measure
  const preset = sourcePresetOf(scenario)
  if (preset?.measure === undefined || !ranked.includes(preset.measure)) return ranked[0]
  if (!differsFromPreset(preset.scenario, scenario)) return preset.measure
  const worst = (id: string): number => Math.max(...readings.map((each) => rankOf(each[id])))
  const needed = !preset.expectsFailure && worst(ranked[0]) === severities.indexOf('failure') ? worst(ranked[0]) : 1
  return keepsPremise(preset, scenario) && worst(preset.measure) >= needed ? preset.measure : ranked[0]
}

/** Whether the user, the question or the preset asks for a measure. Otherwise only the most serious one is compared. */
export const isChosenMeasure = ({ scenario, question }: Results, id: string): boolean =>
  id === (scenario.measure ?? question?.measure ?? sourcePresetOf(scenario)?.measure)

export const endAlike = (a: Reading, b: Reading): boolean => a.outcome === b.outcome && !a.fails === !b.fails

/** How much two readings differ: 2 in kind, 1 in amount or in how they end, 0 hardly or not at all. */
export function differenceOf(a: Reading | undefined, b: Reading | undefined): 0 | 1 | 2 {
  if (!a || !b) return 0
  if ((a.severity === 'none') !== (b.severity === 'none') || Boolean(a.atLeast) !== Boolean(b.atLeast)) return 2
  if (a.severity !== b.severity && [a, b].some(({ severity }) => severity === 'failure')) return 2
  const isNotable = amountsDiffer(thresholds.shown, a.value, b.value)
  return isNotable || !endAlike(a, b) ? 1 : 0
}

/** The two variants that differ most, on the main measure if they can. Among equal choices, the preset's pair comes first. */
export function chooseCompared(results: Results): Compared {
  const { scenario, readings } = results
  if (readings.length < 3) return readings.length === 1 ? [0] : [0, 1]
  const preset = sourcePresetOf(scenario)
  if (preset?.compare && !scenario.measure && !differsFromPreset(preset.scenario, scenario)) return preset.compare
  const main = measureOf(results)
  const others = measuresBySeverity(results)
  const scoresOf = (pair: readonly [number, number]): number[] => {
    const [a, b] = pair.map((variant) => readings[variant])
    return [
      differenceOf(a[main], b[main]),
      Number(pair.join() === preset?.compare?.join() && differenceOf(a[main], b[main]) > 0),
      Math.max(...others.map((id) => differenceOf(a[id], b[id]))),
      Math.abs((a[main]?.value ?? 0) - (b[main]?.value ?? 0)),
    ]
  }
  const pairs = readings.flatMap((_, second) => readings.slice(0, second).map((_, first) => [first, second] as const))
  return pairs.reduce((best, pair) => {
    const before = scoresOf(best)
    const gain = scoresOf(pair)
      .map((score, n) => score - before[n])
      .find((each) => each !== 0)
    return gain !== undefined && gain > 0 ? pair : best
  })
}

/** Whether the lab's times are shown in milliseconds. */
export const isExactIn = (scenario: Scenario): boolean =>
  Object.values(labOf(scenario).measures).some(({ isExact }) => isExact)

/** Whether a measure is shown in milliseconds, in all variants. */
export const isInMillis = ({ scenario, readings }: Results, id: string): boolean =>
  labOf(scenario).measures[id].isExact === true && readings.every((each) => (each[id]?.value ?? 0) < 10_000)

/** The amount of a measure in a variant: `2 elections`, `at least 25 s`. */
export function amountOf({ scenario, readings }: Results, id: string, variant: number): string {
  const { value = 0, atLeast = false, noun = '', isRough = false } = readings[variant][id] ?? {}
  const { unit } = labOf(scenario).measures[id]
  const isShort = isInMillis({ scenario, readings }, id)
  // A lower bound must not be rounded up.
  const step = !atLeast || isShort || value < 1000 ? 1 : value < 10_000 ? 100 : 1000
  const amount =
    unit === 'ms' ? formatResultDuration(value - (value % step), isShort) : formatCounted({ value, isRough }, noun)
  return atLeast && value > 0 ? `at least ${amount}` : amount
}

/** Returns a measure in a few words, with its amount as a highlight. They are empty if it does not apply to the variant. */
export function figureWordsOf(results: Results, id: string, variant: number): ResultWords {
  const reading = results.readings[variant][id]
  return reading ? writeFigure(results.scenario, reading, amountOf(results, id, variant)) : []
}

/** A measure in a few words: `600 ms margin`. Empty if it does not apply to the variant. */
export const figureOf = (results: Results, id: string, variant: number): string =>
  joinWords(figureWordsOf(results, id, variant))

/** The result of each variant: the main measure, and the most serious other one. */
export function shortResultsOf(run: Run): readonly ShortResult[] {
  const main = measureOf(run)
  return run.traces.map((trace, variant) => {
    if (isStopped(run, variant))
      return {
        figure: `stopped at ${formatStop(trace)}`,
        outcome: stopReasons[trace.ended],
        tone: 'plain',
      }
    const figure = figureOf(run, main, variant)
    const others = measuresBySeverity(run, [variant]).map((id) => (id === main ? '' : figureOf(run, id, variant)))
    const outcome = others.find((each) => each !== '' && each !== figure) ?? ''
    return { figure: figure || 'does not apply', outcome, tone: toneOf(run, main, variant) }
  })
}

const stopReasons: { readonly [reason in RunEndReason]: string } = {
  until: '',
  rows: 'event limit reached',
  'events an instant': 'event limit reached',
  steps: 'step limit reached',
  thrown: 'poll() threw an exception',
}

/** An exact value: `131,107 ms`, `3`. */
export const formatMeasured = ({ unit }: Measure, value: number): string =>
  unit === 'ms' ? formatMillis(value) : formatNumber(value)

export const isBad = (reading: Reading | undefined): boolean => rankOf(reading) >= severities.indexOf('problem')

/** The variants that a link or file compares: those of its view, or else the default. */
export function comparedOf(results: Results): Compared {
  const pair = results.scenario.view?.overlay ?? results.scenario.view?.compared
  return pair ? [Math.min(...pair), Math.max(...pair)] : chooseCompared(results)
}

/** A single failed record has no severity of its own, because its time has it. */
export const isProblem = ({ unit }: Measure, reading: Reading | undefined): boolean =>
  isBad(reading) || (unit === 'count' && reading?.severity === 'none' && reading.value > 0)

/** `73 duplicates`, or `roughly 70 duplicates` for a rough count. */
export function formatCounted({ value, isRough }: Pick<Reading, 'value' | 'isRough'>, noun = ''): string {
  const format = (count: number): string => (noun ? formatCount(count, noun) : formatNumber(count))
  return isRough && value > 0 ? `roughly ${format(toSignificant(value, 1))}` : format(value)
}
