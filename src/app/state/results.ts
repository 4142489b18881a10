// Results derived from a run. They are computed on first use and cached per run.

import type { LaneGroup } from '../../core/lanes/lane.ts'
import type { Trace } from '../../core/trace/trace.ts'
import { timeOfRow } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import { chooseCompared } from '../../results/answer.ts'
import type { SeedRange } from '../../results/card.ts'
import type { Compared, ShortResult, VariantResult } from '../../results/result.ts'
import { runInputOf } from '../../scenario/compile.ts'
import { memoizePerRun } from './perRun.ts'
import type { Run, SeedResults } from './state.ts'

/** The result of each variant. */
export const variantResultsOf: (run: Run) => readonly VariantResult[] = memoizePerRun(({ answers, scenario }) =>
  answers.map(({ trace }, variant) => labOf(scenario).results.resultOf(trace, scenario, variant)),
)

/**
 * The time at which each variant reached its headline, or undefined if it never did. For a headline that is not an
 * instant, such as a quorum's, this is the time of its event.
 */
export const headlineTimes = (run: Run): (number | undefined)[] =>
  variantResultsOf(run).map(({ headline, of, row }, variant) => {
    const trace = run.answers[variant]?.trace
    return of === undefined || trace === undefined ? headline : row < 0 ? undefined : timeOfRow(trace, row)
  })

/** The range of a variant's headlines, or undefined if no seed reached one. */
export function seedRangeOf(spread: SeedResults, variant: number): SeedRange | undefined {
  const all = spread.headlines[variant] ?? []
  const came = all.filter((headline) => headline !== undefined)
  if (came.length === 0) return undefined
  const least = came.reduce((a, b) => Math.min(a, b))
  const most = came.reduce((a, b) => Math.max(a, b))
  return { least, most, never: all.length - came.length, seeds: all.length, until: spread.scenario.until }
}

export const tracesOf: (run: Run) => readonly Trace[] = memoizePerRun(({ answers }) =>
  answers.map(({ trace }) => trace),
)

/** The lanes of each variant, including those that the worker has left out. */
export const allLanesOf: (run: Run) => readonly LaneGroup[] = memoizePerRun(({ answers, scenario }) => {
  const { allLanes } = labOf(scenario)
  return answers.map(({ trace, group }, variant) =>
    group.isPartial && allLanes ? allLanes(trace, runInputOf(scenario, variant)) : group,
  )
})

/** The result of each variant in a few words. */
export const shortResultsOf: (run: Run) => readonly ShortResult[] = memoizePerRun((run) =>
  labOf(run.scenario).results.shortResults(run.scenario, tracesOf(run)),
)

const defaultCompared: (run: Run) => Compared = memoizePerRun((run) => chooseCompared(run.scenario, tracesOf(run)))

/** The variants that the headline is about: the user's choice if the run has both, else the default. */
export const comparedIn = (run: Run, chosen?: Compared): Compared =>
  chosen?.[1] !== undefined && chosen[1] < run.answers.length ? chosen : defaultCompared(run)
