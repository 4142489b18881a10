// Establishes by running what a result depends on. The work is bounded by a count of events, never by the clock.

import type { RichTextParts } from '../core/text/richText.ts'
import type { Analysis, VariantAnalysis } from '../results/analysis.ts'
import { nameCompared, topicsOf, withWorstVariant } from '../results/headline.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import type { Experiment } from '../results/trial.ts'
import { together } from '../results/trial.ts'
import { Tester } from '../trials/tester.ts'
import { preferring } from './cause.ts'
import { chanceOf } from './chance.ts'
import type { Gap } from './gap.ts'
import { explainGap, judgeGap } from './gap.ts'
import { describeReason } from './reason.ts'
import { VariantTest } from './variantTest.ts'

/** The events for the search of the difference that explains a gap. */
const GAP_BUDGET = 300_000
/** The compared variants share a budget, and each other variant gets this fraction of it. */
const OTHER_SHARE = 0.25

const untested: VariantAnalysis = {
  cause: { kind: 'none', inputs: [] },
  spread: undefined,
  range: undefined,
  changes: [],
}

/**
 * Analyzes all variants of a run. `onReason` gets the reason as soon as it is known. Until it is final, it may lack
 * the difference between the variants.
 */
export function* analysisOf(
  run: Run,
  compared: Compared,
  onReason?: (analysis: Analysis, isFinal: boolean) => void,
): Experiment<Analysis> {
  const { variants } = nameCompared(run.scenario, withWorstVariant(run, compared))
  const indexes = variants.map(({ index }) => index)
  const tests = yield* together(indexes.map((index) => VariantTest.begin(run, index, 1 / indexes.length)))
  const sides = tests.filter((test) => test !== undefined)
  const cost = Math.max(1, ...sides.map(({ subject }) => subject.cost))
  const gapTester = new Tester(run.model, { until: run.until, extend: false }, cost, GAP_BUDGET)
  const contrasted = sides.length === 2 ? topicsOf(run, indexes)?.contrasted : undefined

  function* explain(measure: string | undefined): Experiment<{ gap: Gap | undefined; reason: RichTextParts }> {
    const pair = sides.map(({ subject, samples }) => ({ scenario: subject.scenario, samples }))
    const judged = measure === undefined ? undefined : judgeGap(pair, measure)
    const proposed = sides.flatMap(({ finding }) => finding.keys)
    const isReal = judged && judged.holds !== 'chance'
    const gap = judged && {
      ...judged,
      differences: isReal ? yield* explainGap(pair, judged.measure, gapTester, proposed) : [],
    }
    const ids = gap?.differences.map(({ id }) => id) ?? []
    for (const [n, side] of sides.entries())
      side.finding = preferring(side.finding, ids, n === gap?.worse && gap.measure === side.subject.measure)
    const named = variants.map((variant, n) => ({ ...variant, subject: tests[n]?.subject, finding: tests[n]?.finding }))
    return { gap, reason: describeReason(run, named, gap) }
  }

  // The difference between the variants has to wait for all seeds.
  const first = yield* explain(undefined)
  onReason?.({ reason: first.reason }, false)
  yield* together(sides.map((side) => side.tryChanges()))
  if (contrasted !== undefined) yield* together(sides.map((side) => side.trySeeds()))
  const { gap, reason } = yield* explain(contrasted)
  onReason?.({ reason }, true)

  function* finishVariant(index: number): Experiment<VariantAnalysis> {
    const isCompared = indexes.includes(index)
    const test = isCompared ? tests[indexes.indexOf(index)] : yield* VariantTest.begin(run, index, OTHER_SHARE)
    if (!test) return untested
    yield* test.tryChanges()
    yield* test.trySeeds()
    return yield* test.finish()
  }

  const analyses = yield* together(run.scenario.variants.map((_, index) => finishVariant(index)))
  const { chance, ...rest } = chanceOf(run, variants, sides, gap)
  const scope = describeScope([gapTester, ...sides.flatMap(({ testers }) => Object.values(testers))])
  return { reason, details: { ...rest, chance: `${chance} ${scope}`.trim(), variants: analyses } }
}

/** Empty if the budget allowed nearly all runs. */
function describeScope(testers: readonly Tester[]): string {
  const runs = testers.reduce((sum, tester) => sum + tester.runs, 0)
  const skipped = testers.reduce((sum, tester) => sum + tester.skipped, 0)
  return skipped > runs / 10
    ? `The scenario is large, so only ${runs} of ${runs + skipped} planned runs were made.`
    : ''
}
