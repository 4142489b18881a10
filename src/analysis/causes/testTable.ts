// Establishes by running what a result depends on. The work is bounded by a count of events, never by the clock.

import { code, type RichText } from '../../base/core/text/richText.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Analysis, VariantAnswer } from '../results/analysis.ts'
import { withOnlyTable } from '../results/analysis.ts'
import { librdkafkaClientOf, ownerOf, realKeyOf } from '../results/applied.ts'
import { nameVariants, stateMeasure } from '../results/headline/statements.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { gradeDifference, isBad, NOT_DIFFERENT } from '../results/measures.ts'
import { findDistrust } from '../results/notes/distrust.ts'
import { pairCases } from '../results/outcomes/beyondChance.ts'
import { isBlink } from '../results/outcomes/distribution.ts'
import { judge } from '../results/outcomes/judge.ts'
import { judgmentOf } from '../results/outcomes/marks.ts'
import { listSharedHarms, ownRunOf } from '../results/outcomes/tableRuns.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { settingValue } from '../results/settingValue.ts'
import { Tester } from '../trials/tester.ts'
import { describeChanceIn, describeRoleOfChance } from './chance.ts'
import { explainGap, type GapDifference, toGap, type VariantGap } from './gap.ts'
import { RACE_TEXT } from './race.ts'
import { hasSameClients, releaseNoteOf } from './releases.ts'
import type { SampledRun, SampledVariant } from './sampleRun.ts'
import { sampleRun } from './sampleRun.ts'
import { spreadsOf } from './samples.ts'
import { findOccasionalProblem } from './sometimes.ts'
import { VariantTest } from './variantTest.ts'

/** The events for the search of the difference that explains a gap. */
const GAP_BUDGET = 300_000
const LEAST_GAP_RUNS = 8
/** The compared variants share a budget, and each other variant gets this fraction of it. */
const OTHER_SHARE = 0.25

/** `variants` has the test of each variant, or undefined if it could not be tested. */
export type TestedTable = { readonly table: Analysis; readonly variants: readonly (VariantTest | undefined)[] }

/** Analyzes all variants of a run. */
export function* testTable(run: Run, compared: Compared): Experiment<TestedTable> {
  return yield* testSampledRun(run, compared, yield* sampleRun(ownRunOf(run)))
}

/** Analyzes a run whose samples are known. `onPart` gets the causes before the rest is ready. */
export function* testSampledRun(
  run: Run,
  compared: Compared,
  { tableRuns, variants: sampledVariants }: SampledRun,
  onPart?: (analysis: Analysis) => void,
): Experiment<TestedTable> {
  const { model, until } = run
  const variants = nameVariants(run.scenario, compared)
  const indexes = variants.map(({ index }) => index)
  const shareOf = (index: number): number => (indexes.includes(index) ? 1 / indexes.length : OTHER_SHARE)

  function* beginTest(sampled: SampledVariant | undefined, index: number): Experiment<VariantTest | undefined> {
    return sampled && (yield* VariantTest.begin(run, sampled, shareOf(index)))
  }
  const tests = yield* together(sampledVariants.map(beginTest))
  yield* together(tests.filter((test) => test !== undefined).map((test) => test.findCauses()))
  onPart?.({
    tableRuns,
    answers: tests.map((test) => ({ explanations: test?.explanations() ?? {}, spreads: {}, notes: [] })),
  })

  const tabledRun = { ...run, analysis: withOnlyTable(tableRuns) }
  const sides = indexes.flatMap((index) => tests[index] ?? [])
  yield* together(
    sides.flatMap((side) => {
      const sometimes = findOccasionalProblem(ownRunOf(run), side.samples)
      const isUnexplained = sometimes && !sometimes.isShown && !isExplained(tabledRun, side, sometimes.id, indexes)
      return [side.findNearMisses(), ...(isUnexplained ? [side.explainOtherRuns(sometimes)] : [])]
    }),
  )
  const cost = Math.max(1, ...sides.map(({ subject }) => subject.cost))
  const tester = new Tester(model, { until, extend: false }, cost, Math.max(GAP_BUDGET, LEAST_GAP_RUNS * cost))
  const mainId = chooseMainMeasure(run)
  const gap =
    sides.length === 2 && differIn(run, mainId, indexes) ? yield* gapOf(tabledRun, sides, mainId, tester) : undefined
  const answers = tests.map((test, index) => variantAnswerOf(run, test, index, indexes, gap))
  const { chance, ...rest } = describeRoleOfChance(run, variants, sides, gap)
  const scope = describeScope([tester, ...sides.flatMap(({ testers }) => Object.values(testers))])
  const hasRace = sides.some(({ samples }) => samples.some(({ isOfRace }) => isOfRace))
  const race = hasRace ? RACE_TEXT : undefined
  const table = {
    tableRuns,
    answers,
    difference: gap && describeChanceIn(run, indexes, gap),
    tested: { ...rest, chance: [chance, race, scope].filter(Boolean).join(' '), race, scope },
  }
  return { table, variants: tests }
}

/**
 * Returns whether a problem of other runs needs no cause of its own. The drawn run has it too, or it is a rare harm of both
 * variants, for which a search would blame whatever changes the timing.
 */
function isExplained(run: Run, { subject }: VariantTest, id: string, compared: readonly number[]): boolean {
  const reading = run.readings[subject.index][id]
  if (isBad(reading) && !isBlink(labOf(run.scenario).measures[id], reading)) return true
  const isRace = run.analysis?.tableRuns.rareHarms.some((harm) => harm.variant === subject.index && harm.race)
  return isRace || (compared.length > 1 && listSharedHarms(run, compared).includes(id))
}

/** Returns the gap as the table judges it, or undefined if the runs cannot be trusted to compare the variants. */
function* gapOf(
  run: Run,
  sides: readonly VariantTest[],
  id: string,
  tester: Tester,
): Experiment<VariantGap | undefined> {
  const [first, second] = sides.map(({ subject }) => subject.index)
  if (findDistrust(run, [first, second])) return undefined
  // The runs of the table lack a forced order, but the gap is about the drawn run, which has it.
  const judgment = run.analysis?.tableRuns.hasRandomOrder
    ? judge(run.scenario, id, pairCases(run.scenario, sides[0].samples, sides[1].samples))
    : judgmentOf(run, id, [first, second])
  if (!judgment) return undefined

  const gap = toGap(sides, id, judgment)
  const proposed = sides.flatMap(({ keys }) => keys)
  return { ...gap, differences: gap.holds === 'chance' ? [] : yield* explainGap(sides, id, tester, proposed) }
}

/** `compared` are the variants that have the gap. */
function variantAnswerOf(
  run: Run,
  test: VariantTest | undefined,
  index: number,
  compared: readonly number[],
  gap: VariantGap | undefined,
): VariantAnswer {
  if (!test)
    return {
      explanations: {},
      spreads: {},
      notes: [['there is no result to test']],
    }
  const side = compared.indexOf(index)
  const own = side < 0 ? undefined : gap
  const explanations = test.explanations()
  const keys = Object.values(explanations).flatMap(({ decidingInputs, limit }) =>
    [...decidingInputs, limit].flatMap((each) => each?.key ?? []),
  )
  const other = compared[1 - side] ?? compared[0]
  const differences = side === own?.worse ? own.differences : []
  const notes = [
    ...releaseNoteOf(run, test.subject, other, own?.differences ?? [], keys),
    ...differences.flatMap((each) => differenceNoteOf(run.scenario, index, other, each, keys)),
  ]
  const { samples, nearMisses } = test
  return {
    explanations,
    spreads: spreadsOf(samples),
    notes,

    sometimes: findOccasionalProblem(ownRunOf(run), samples),
    nearMisses,
  }
}

/** Nothing if `keys`, the deciding settings of the variant, or the note on its release have the difference already. */
function differenceNoteOf(
  scenario: Scenario,
  variant: number,
  other: number,
  { id, kind, isDefault }: GapDifference,
  keys: readonly string[],
): RichText[] {
  if (kind === 'client') return [['the different client library causes the difference between the variants']]
  if (kind !== 'setting') return []
  const [own, others] = [variant, other].map((each) => settingValue(scenario, each, id))
  const isSameClient = hasSameClients(scenario.variants[variant], scenario.variants[other])
  const nameIn = (each: number, key = id): string =>
    librdkafkaClientOf(withOnlyVariant(scenario, each), ownerOf(scenario, id)) ? realKeyOf(key) : id
  const name = code(nameIn(variant, own?.key))
  if (isDefault) {
    if (isSameClient || !own) return []
    const isRenamed = others && realKeyOf(others.key) !== realKeyOf(own.key)
    return isRenamed
      ? [['the default of ', name, ' differs from that of ', code(nameIn(other, others.key))]]
      : [['the clients’ defaults of ', name, ' differ']]
  }
  if (keys.includes(id) || keys.includes(own?.key ?? id)) return []
  if (own || !others) return [[name, ' causes the difference between the variants']]
  return [[`this ${isSameClient ? 'release' : 'client'} does not have `, code(nameIn(other, others.key))]]
}

/** Empty if the budget allowed nearly all runs. */
function describeScope(testers: readonly Tester[]): string {
  const runs = testers.reduce((sum, tester) => sum + tester.runs, 0)
  const skipped = testers.reduce((sum, tester) => sum + tester.skipped, 0)
  return skipped > runs / 10
    ? `The scenario is large, so only ${runs} of ${runs + skipped} planned runs were made.`
    : ''
}

/** Returns whether two variants have results in a measure that read differently, by more than a little. */
function differIn(run: Run, id: string, variants: readonly number[]): boolean {
  const [first, second] = variants.map((variant) => run.readings[variant][id])
  if (!first || !second || gradeDifference(first, second) === NOT_DIFFERENT) return false
  const [ofFirst, ofSecond] = variants.map((variant) => stateMeasure(run, id, [variant]))
  return ofFirst !== ofSecond
}
