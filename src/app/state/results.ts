// What follows from a run, worked out when it is first asked for and remembered with the run.

import { timeOfRow } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import type { SeedRange } from '../../results/card.ts'
import type { ResultDifference, VariantResult } from '../../results/result.ts'
import { mapAdjacentVariants, memoizePerRun } from './perRun.ts'
import type { Run, SeedResults } from './state.ts'

/** The result of each variant. */
export const variantResultsOf: (run: Run) => readonly VariantResult[] = memoizePerRun(({ answers, scenario }) =>
  answers.map(({ trace }, variant) => labOf(scenario).results.resultOf(trace, scenario, variant)),
)

/** When each variant had its headline; of a quorum, whose headline is no instant, the moment that it leads to. undefined: never. */
export const headlineTimes = (run: Run): (number | undefined)[] =>
  variantResultsOf(run).map(({ headline, of, row }, variant) => {
    const trace = run.answers[variant]?.trace
    return of === undefined || trace === undefined ? headline : row < 0 ? undefined : timeOfRow(trace, row)
  })

/** The difference between each variant and the next. */
export const resultDifferencesOf: (run: Run) => readonly ResultDifference[] = memoizePerRun(({ answers, scenario }) =>
  mapAdjacentVariants(answers, (traces, i) => labOf(scenario).results.difference(scenario, traces, i, i + 1)),
)

/** The range of one variant's headlines, undefined where no seed has one. */
export function seedRangeOf(spread: SeedResults, variant: number): SeedRange | undefined {
  const all = spread.headlines[variant] ?? []
  const came = all.filter((headline) => headline !== undefined)
  if (came.length === 0) return undefined
  const least = came.reduce((a, b) => Math.min(a, b))
  const most = came.reduce((a, b) => Math.max(a, b))
  return { least, most, never: all.length - came.length, seeds: all.length, until: spread.scenario.until }
}
