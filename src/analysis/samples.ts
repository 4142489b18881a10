// Repeats a variant with other seeds, to show what is chance.

import type { Measure, Measures, Reading, Readings } from '../core/measure.ts'
import type { Spread } from '../results/analysis.ts'
import { rankOf } from '../results/measures.ts'
import type { Experiment } from '../results/trial.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Tester } from '../trials/tester.ts'
import { median, readingGain } from './gain.ts'

/** A run of a variant. The first sample of a list is the run that is shown. */
export type Sample = { readonly seed: number; readonly readings: Readings }

/** The seed matters if it changes a measure by more than this fraction. */
const NOTABLE_SPREAD = 0.1

/** Adds samples with the seeds from 1 on, until there are `count`. The scenario's own is left out. */
export function* sampleSeeds(
  scenario: Scenario,
  tester: Tester,
  known: readonly Sample[],
  count: number,
): Experiment<readonly Sample[]> {
  const last = known.length > 1 ? known[known.length - 1].seed : 0
  const seeds = Array.from({ length: count }, (_, n) => n + 1)
    .filter((seed) => seed !== scenario.seed)
    .slice(0, count - 1)
    .filter((seed) => seed > last)
  const results = yield* tester.measure(seeds.map((seed) => ({ scenario, seed })))
  return [...known, ...results.flatMap((result, n) => (result ? { seed: seeds[n], readings: result.readings } : []))]
}

export function spreadOf(samples: readonly Sample[], id: string): Spread | undefined {
  const values = samples.flatMap(({ readings }) => readings[id]?.value ?? [])
  return values.length > 0
    ? { runs: values.length, min: Math.min(...values), median: median(values), max: Math.max(...values) }
    : undefined
}

export function isWide(samples: readonly Sample[], id: string): boolean {
  const { min = 0, max = 0 } = spreadOf(samples, id) ?? {}
  return max - min > NOTABLE_SPREAD * min
}

/** 0 if a run is fine, 1 if it has a problem, 2 for a failure. */
const outcomeOf = (reading: Reading | undefined): number => Math.max(0, rankOf(reading) - 1)

/** If the seed changes the outcome: the measure that shows it, and the runs with the worst outcome. */
export function badRunsOf(
  samples: readonly Sample[],
  main: string,
): { id: string; runs: readonly Sample[] } | undefined {
  const overall = samples.map(({ readings }) => Math.max(...Object.values(readings).map(outcomeOf)))
  const ids = new Set(overall).size > 1 ? [main, ...Object.keys(samples[0].readings)] : [main]
  for (const id of ids) {
    const outcomes = samples.map(({ readings }) => outcomeOf(readings[id]))
    const worst = id === main ? Math.max(...outcomes) : Math.max(...overall)
    const runs = samples.filter((_, n) => outcomes[n] === worst)
    if (runs.length > 0 && runs.length < samples.length) return { id, runs }
  }
  return undefined
}

/** Of equally bad runs, the first. */
export function worstOf(samples: readonly Sample[], measures: Measures, main: string): Sample {
  const { id, runs } = badRunsOf(samples, main) ?? { id: main, runs: samples }
  return runs.reduce((worst, each) =>
    readingGain(measures[id], worst.readings[id], each.readings[id]) < 0 ? each : worst,
  )
}

/** In how many runs with the same seed each of 2 variants does better. */
export type Tally = { readonly runs: number; readonly wins: readonly [number, number] }

export function tallyOf(a: readonly Sample[], b: readonly Sample[], measure: Measure, id: string): Tally {
  const gains = pairsOf(a, b).map(([x, y]) => readingGain(measure, x.readings[id], y.readings[id]))
  return {
    runs: gains.length,
    wins: [gains.filter((gain) => gain < 0).length, gains.filter((gain) => gain > 0).length],
  }
}

/** The shown runs, and then the runs that have the same seed. */
export const pairsOf = (
  [shownA, ...a]: readonly Sample[],
  [shownB, ...b]: readonly Sample[],
): (readonly [Sample, Sample])[] => [
  [shownA, shownB],
  ...a.flatMap((x) => b.filter(({ seed }) => seed === x.seed).map((y) => [x, y] as const)),
]
