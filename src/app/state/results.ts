// Results derived from a run. They are computed on first use and cached per run.

import { shortResultsOf } from '../../analysis/results/headline/shortResults.ts'
import { chooseCompared } from '../../analysis/results/mainMeasure.ts'
import type { Compared, ShortResult, VariantResult } from '../../analysis/results/result.ts'
import { memoize } from '../../base/core/memoize.ts'
import { timeOf } from '../../base/core/trace/trace.ts'
import type { StoredRun } from './state.ts'

/** The result of each variant. */
export const variantResultsOf: (run: StoredRun) => readonly VariantResult[] = memoize(
  ({ model, traces, scenario }: StoredRun) => traces.map((trace, variant) => model.resultOf(trace, scenario, variant)),
)

/**
 * The time at which each variant reached its headline, or undefined if it never did. For a headline that is not an
 * instant, such as a quorum's, this is the time of its event.
 */
export const headlineTimes = (run: StoredRun): (number | undefined)[] =>
  variantResultsOf(run).map(({ headline, of, event }, variant) => {
    if (of === undefined) return headline
    return event < 0 ? undefined : timeOf(run.traces[variant], event)
  })

/** The result of each variant in a few words. */
export const bandResultsOf: (run: StoredRun) => readonly ShortResult[] = memoize(shortResultsOf)

const defaultCompared: (run: StoredRun) => Compared = memoize(chooseCompared)

/** The variants that the headline is about: the user's choice if the run has both, else the default. */
export const comparedIn = (run: StoredRun, chosen?: Compared): Compared =>
  chosen?.[1] !== undefined && chosen[1] < run.variants.length ? chosen : defaultCompared(run)
