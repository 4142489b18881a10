// The whole analysis of a run, for the command and the library: its table, the run that is drawn, the causes in that run,
// and what to set. The page takes these steps one by one (app/state/analysis.ts).

import type { Experiment } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { AnsweredRun } from '../answer/answer.ts'
import { answerComparison, answerEdit } from '../answer/compare.ts'
import { chooseDrawnRun, type DrawnChoice } from '../answer/drawnRun.ts'
import { findEditComparison } from '../answer/editComparison.ts'
import type { Advice } from '../answer/proposal.ts'
import { sampleRun } from '../causes/sampleRun.ts'
import { type TestedTable, testSampledRun } from '../causes/testTable.ts'
import { withOnlyTable } from '../results/analysis.ts'
import { findComparedColumns } from '../results/comparison/ownComparison.ts'
import { comparedOf } from '../results/mainMeasure.ts'
import type { Run } from '../results/run.ts'
import type { CaseBudget } from '../trials/budget.ts'
import { withVerdict } from './tables.ts'
import { findAdvice } from './whatToSet.ts'

/** A run with its causes. `tested` has what the search for advice starts from, unless the analysis has ended early. */
type AnalyzedRun = { readonly run: AnsweredRun; readonly tested?: TestedTable }

type AnalysisOptions = {
  /** The scenario before the user's edits. */
  readonly baseline?: Scenario | undefined
  /** It gets a comparison as soon as its answer is complete. If it returns false, the analysis ends there. */
  onComparison?(run: AnsweredRun): boolean
}

/** Returns the run to show, with its analysis. `draw` gets the scenario's own run with its table and the choice of that, and returns the run. */
export function* analyzeRun(
  ownRun: Run,
  draw: (run: Run, choice: DrawnChoice) => Run,
  { baseline, onComparison }: AnalysisOptions = {},
): Experiment<AnalyzedRun> {
  const sampled = yield* sampleRun(ownRun)
  const tabled = { ...ownRun, analysis: withOnlyTable(sampled.tableRuns) }
  let run: AnsweredRun = draw(tabled, yield* chooseDrawnRun(tabled, comparedOf(tabled)))
  if (findComparedColumns(ownRun.scenario)) {
    run = { ...run, comparison: yield* answerComparison(run) }
    if (onComparison?.(run) === false) return { run }
  }
  const tested = yield* testSampledRun(run, comparedOf(run), sampled)
  run = { ...run, analysis: tested.table }
  const scenario = findEditComparison(ownRun, comparedOf(run), baseline)
  if (scenario) run = { ...run, edit: { scenario, answer: yield* answerEdit(ownRun, scenario) } }
  return { run, tested }
}

/** Returns the run with What to set, and with the gain and the cost of each entry. `budget` limits their tables. */
export function* withAdvice({ run, tested }: AnalyzedRun, budget?: CaseBudget): Experiment<AnsweredRun> {
  if (!tested) return run
  const advice: Advice[][] = []
  for (const entries of yield* findAdvice(run, tested)) {
    const judged: Advice[] = []
    // One table after the other, so that the later ones reuse today's runs.
    for (const entry of entries) judged.push(yield* withVerdict(entry, budget))
    advice.push(judged)
  }
  return { ...run, advice }
}
