// Repeats a variant in other cases, to show what is chance.

import type { Measure, Measures, Reading } from '../../base/core/measure.ts'
import type { Experiment, Measurement } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { RepeatedRun, Spread, VariantAnswer } from '../results/analysis.ts'
import { compareReadings, thresholds } from '../results/compare.ts'
import { rankSeverity } from '../results/measures.ts'
import { hasAssumedTiming, hasOdds, isLeadUnproven } from '../results/outcomes/tableRuns.ts'
import type { Case, Cases } from '../trials/cases.ts'
import type { Tester, TrialRequest } from '../trials/tester.ts'
import { median, readingGain } from './gain.ts'

/** A run of a variant. The first sample of a list is the run that is shown. */
export type Sample = Case &
  RepeatedRun & {
    /** Whether it has jitter although the scenario has none. */
    readonly addsJitter?: boolean
    arrange(scenario: Scenario): Scenario
  }

/** A sample before it has run. */
export type PlannedSample = Omit<Sample, 'readings'>

/** The seed matters if it changes a measure by more than this fraction. */
const NOTABLE_SPREAD = 0.1

/** A scenario in the case of a sample. */
export const toTrialInSample = ({ arrange, seed, delay }: PlannedSample, scenario: Scenario): TrialRequest => ({
  scenario: arrange(scenario),
  seed,
  delay,
})

/** Adds those of `wanted` that follow the known samples. `adapt` changes each of them before it runs. */
export function* addSamples(
  cases: Cases,
  tester: Tester,
  known: readonly Sample[],
  wanted: readonly Case[],
  adapt: (planned: PlannedSample) => PlannedSample = (same) => same,
): Experiment<readonly Sample[]> {
  const added = wanted
    .map((each, index) => ({
      ...each,
      index,
      hasHostTiming: cases.hasAssumedTiming(each),
      hasAssumedOdds: cases.hasAssumedOdds,
      addsJitter: cases.addsJitter,
      arrange: (scenario: Scenario) => cases.arranged(each, scenario),
    }))
    .slice(known[known.length - 1].index + 1)
    .map(adapt)
  const results = yield* tester.measure(added.map((each) => toTrialInSample(each, cases.scenario)))
  const samples = [...known]
  for (const [n, result] of results.entries()) {
    if (result) samples.push(withMeasurement(added[n], result))
  }
  return samples
}

export function withMeasurement(
  planned: PlannedSample,
  { readings, until, isSettled, routineAt }: Measurement,
): Sample {
  return { ...planned, readings, end: { until, isSettled, routineAt } }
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

export function spreadsOf(samples: readonly Sample[]): VariantAnswer['spreads'] {
  const all = Object.keys(samples[0].readings).map((id) => {
    const spread = spreadOf(samples, id)
    const open = samples.flatMap(({ readings: { [id]: reading } }) => (reading?.atLeast ? reading.value : []))
    const occurs = samples.some(({ readings }) => rankSeverity(readings[id]) > 0) && open.length < samples.length
    return [id, spread && { ...spread, isWide: occurs && isWide(samples, id), isOpen: open.includes(spread.max) }]
  })
  return Object.fromEntries(all)
}

/** 0 if a run is fine, 1 if it has a problem, 2 for a failure or a wait that causes one. Only the shown run knows what a longer one shows. */
const outcomeOf = (reading: Reading | undefined): number =>
  reading?.isCutOff || reading?.outlastsCaller ? 2 : Math.max(0, rankSeverity(reading) - 1)

/** If the seed changes the outcome: the measure that shows it, and the runs with the worst outcome. */
export function badRunsOf(
  samples: readonly Sample[],
  main: string,
): { id: string; runs: readonly Sample[] } | undefined {
  const overall = samples.map(({ readings }) => Math.max(...Object.values(readings).map(outcomeOf)))
  const ids = new Set(overall).size > 1 ? Object.keys(samples[0].readings) : [main]
  // A count or an error says best what goes wrong.
  const isClear = (id: string): number =>
    Number(samples.some(({ readings }) => readings[id]?.value === 0 || readings[id]?.fails))
  for (const id of [...ids].sort((a, b) => isClear(b) - isClear(a))) {
    const outcomes = samples.map(({ readings }) => outcomeOf(readings[id]))
    const worst = id === main ? Math.max(...outcomes) : Math.max(...overall)
    const runs = samples.filter((_, n) => outcomes[n] === worst)
    if (runs.length > 0 && runs.length < samples.length) return { id, runs }
  }
  // Next to a problem that all runs have, another one may occur only in some.
  const runsWith = (id: string): Sample[] => samples.filter(({ readings }) => outcomeOf(readings[id]) > 0)
  const [{ readings }] = samples
  const id = Object.keys(readings).find((each) => readings[each]?.value === 0 && runsWith(each).length > 0)
  return id === undefined ? undefined : { id, runs: runsWith(id) }
}

/** Of equally bad runs, the first. */
export function worstOf(samples: readonly Sample[], measures: Measures, main: string): Sample {
  const { id, runs } = badRunsOf(samples, main) ?? { id: main, runs: samples }
  return runs.reduce((worst, each) =>
    readingGain(measures[id], worst.readings[id], each.readings[id]) < 0 ? each : worst,
  )
}

/** In how many runs with the same seed each of 2 variants does better. */
export type WinCount = { readonly runs: number; readonly wins: readonly [number, number]; readonly hasOdds: boolean }

export function winsOf(a: readonly Sample[], b: readonly Sample[], measure: Measure, id: string): WinCount {
  const pairs = pairsOf(a, b)
  const unequal = pairs.filter((pair) => {
    const [x, y] = pair.map(({ readings }) => readings[id])
    return !x || !y || compareReadings(measure, x, y, thresholds.shown) !== 'same'
  })
  const decided = unequal.filter((pair) => !isLeadUnproven(pair, measure, id))
  const won = [-1, 1].map((sign) =>
    decided.flatMap(([x, y]) => (sign * readingGain(measure, x.readings[id], y.readings[id]) > 0 ? x : [])),
  )
  const all = pairs.map(([x]) => x)
  const areOddsKnown = !hasAssumedTiming(b) && won.every((some) => hasOdds(some, all))
  return { runs: all.length, wins: [won[0].length, won[1].length], hasOdds: areOddsKnown }
}

/** The runs of the same cases. */
export const pairsOf = (a: readonly Sample[], b: readonly Sample[]): (readonly [Sample, Sample])[] =>
  a.flatMap((x) => b.filter(({ index }) => index === x.index).map((y) => [x, y] as const))
