// Says what the runs of the table amount to, for each variant and measure. That is its target, which the drawn run
// should show and the headline should state.
//
// A target is usually the median. But suppose that records are lost in 9 of 50 runs. The median then has no loss, and would
// hide what matters most. So the target is the median of those nine runs, and comes with their share.

import type { Reading } from '../../../base/core/measure.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { RepeatedRun } from '../analysis.ts'
import { askAbout } from '../mainMeasure.ts'
import type { Results } from '../measures.ts'
import type { Run } from '../run.ts'
import { findMiddle } from './amount.ts'
import type { Distribution, MeasuredRun } from './distribution.ts'
import { distributionOf, RARE_SHARE } from './distribution.ts'
import { findLargeChange, isSeriousHarm } from './judge.ts'
import { markOf } from './marks.ts'

export type OutcomeTarget = {
  readonly reading: Reading | undefined
  /** The run that has this reading. Undefined for the drawn run. */
  readonly run?: RepeatedRun | undefined
  /** If only some runs are like this: how many of how many. Both are absent if nobody knows the odds. */
  readonly share?: { readonly count?: number; readonly total?: number } | undefined
}

/** Above this share, it is the usual result. */
const USUAL_SHARE = 0.6
/** The median of fewer runs is too much a matter of chance itself. */
export const FEWEST_RUNS = 5

/** Returns the targets of one variant, or of two in the order of the table. With too few runs, they are the drawn readings. */
export function targetsOf(run: Run, id: string, variants: readonly number[]): OutcomeTarget[] {
  return variants.map((variant): OutcomeTarget => {
    const distribution = distributionOf(run, id, variant)
    if (!distribution || distribution.runs.length < FEWEST_RUNS) return { reading: run.readings[variant][id] }
    const { runs, typical, hasOdds } = distribution
    const harmedRuns =
      findWorstRuns(run, id, variants, distribution) ?? findUnluckyRuns(run, id, variants, distribution)
    if (!harmedRuns?.length) return { reading: typical.reading ?? run.readings[variant][id], run: typical.run }

    const example = findMiddle(harmedRuns)
    const share = hasOdds ? { count: harmedRuns.length, total: runs.length } : {}
    return { reading: example.reading, run: example.run, share }
  })
}

/**
 * Returns the worst runs of a variant, if a mark is about some runs only. Both variants have as many, so that bad luck is
 * compared with bad luck. It is empty for the better variant if those runs are like its typical one.
 */
function findWorstRuns(
  run: Run,
  id: string,
  [first, second]: readonly number[],
  { runs, typical }: Distribution,
): readonly MeasuredRun[] | undefined {
  const mark = second === undefined ? undefined : markOf(run, id, [first, second])
  if (!mark?.isOfSomeRuns) return undefined

  const measure = labOf(run.scenario).measures[id]
  const listFromWorst = (each: readonly MeasuredRun[]) => (measure.better === 'more' ? each : each.toReversed())
  const [worseRuns, betterRuns] = (mark.direction === 'worse' ? [second, first] : [first, second]).map((variant) =>
    listFromWorst(distributionOf(run, id, variant)?.runs ?? []),
  )
  const isWorse = (before?: MeasuredRun, after?: MeasuredRun): boolean =>
    findLargeChange(measure, before?.reading, after?.reading) === 'worse'
  const count = worseRuns.filter((each) => isWorse(betterRuns[0], each)).length
  if (count === 0) return undefined
  const worstRuns = listFromWorst(listFromWorst(runs).slice(0, count))
  const isWorseVariant = isWorse(betterRuns[0], worstRuns[0])
  return isWorseVariant || isWorse(typical, findMiddle(worstRuns)) ? worstRuns : []
}

/** Returns the runs that go clearly worse than the others, unless they are the usual ones or too rare to lead with. */
function findUnluckyRuns(
  run: Run,
  id: string,
  variants: readonly number[],
  { runs, unlucky, hasOdds }: Distribution,
): readonly MeasuredRun[] | undefined {
  if (!hasOdds) return unlucky
  const share = unlucky.length / runs.length
  if (share > USUAL_SHARE) return undefined
  if (share > RARE_SHARE) return unlucky

  // A single variant has no marks. Its loss counts however rare it is, unless that is the lab's known race.
  const measure = labOf(run.scenario).measures[id]
  const isRace = run.analysis?.tableRuns.rareHarms.some((harm) => harm.id === id && harm.race)
  if (variants.length > 1 || !measure.isLoss || isRace) return undefined
  return unlucky.filter(({ reading }) => isSeriousHarm(measure, reading))
}

/** Returns results whose main measure is `id`, with these readings in place of the variants' own. */
export function withTargets(
  results: Results,
  id: string,
  variants: readonly number[],
  targets: readonly OutcomeTarget[],
): Results {
  const readings = results.readings.map((own, variant) => {
    const reading = targets[variants.indexOf(variant)]?.reading
    return reading ? { ...own, [id]: reading } : own
  })
  return askAbout({ ...results, readings }, id)
}

/** Returns results that have the target of each outcome, and of the measure `id`. */
export function withAllTargets(run: Run, variants: readonly number[], id: string): Results {
  let results: Results = run
  for (const each of new Set([...labOf(run.scenario).outcomes.map((outcome) => outcome.id), id])) {
    results = withTargets(results, each, variants, targetsOf(run, each, variants))
  }
  return askAbout(results, id)
}
