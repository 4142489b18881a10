// What follows from a run, worked out when it is first asked for and remembered with the run.

import { atOf } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import type { SeedRange } from '../../results/card.ts'
import type { Gap, Verdict } from '../../results/result.ts'
import { between, perRun } from './perRun.ts'
import type { Run, Spread } from './state.ts'

/** The result of each variant. */
export const verdictsOf: (run: Run) => readonly Verdict[] = perRun(({ answers, scenario }) =>
  answers.map(({ trace }, variant) => labOf(scenario).results.resultOf(trace, scenario, variant)),
)

/** When each variant had its headline; of a quorum, whose headline is no instant, the moment that it leads to. undefined: never. */
export const headlinesAt = (run: Run): (number | undefined)[] =>
  verdictsOf(run).map(({ headline, of, row }, variant) => {
    const trace = run.answers[variant]?.trace
    return of === undefined || trace === undefined ? headline : row < 0 ? undefined : atOf(trace, row)
  })

/** The difference between each variant and the next. */
export const gapsOf: (run: Run) => readonly Gap[] = perRun(({ answers, scenario }) =>
  between(answers, (traces, i) => labOf(scenario).results.difference(scenario, traces, i, i + 1)),
)

/** The range of one variant's headlines, undefined where no seed has one. */
export function rangeOver(spread: Spread, variant: number): SeedRange | undefined {
  const all = spread.headlines[variant] ?? []
  const came = all.filter((headline) => headline !== undefined)
  if (came.length === 0) return undefined
  const least = came.reduce((a, b) => Math.min(a, b))
  const most = came.reduce((a, b) => Math.max(a, b))
  return { least, most, never: all.length - came.length, seeds: all.length, until: spread.scenario.until }
}
