// The whole analysis of a run, for the command and the library: its table, the run that is drawn, the causes in that run,
// and what to set. The page takes these steps one by one (app/state/analysis.ts).

import type { Experiment } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { AnsweredRun } from '../answer/answer.ts'
import { answerComparison, answerEdit } from '../answer/compare.ts'
import { chooseDrawnRun, type DrawnChoice } from '../answer/drawnRun.ts'
import { findEditComparison } from '../answer/editComparison.ts'
import { sampleRun } from '../causes/sampleRun.ts'
import { testSampledRun } from '../causes/testTable.ts'
import { withOnlyTable } from '../results/analysis.ts'
import { findComparedColumns } from '../results/comparison/ownComparison.ts'
import { comparedOf } from '../results/mainMeasure.ts'
import type { Run } from '../results/run.ts'
import { withAdvice } from './whatToSet.ts'

type AnalysisOptions = {
  /** The scenario before the user's edits. */
  readonly baseline?: Scenario | undefined
  /** It gets a comparison as soon as its answer is complete. If it returns false, no causes and no advice are tested. */
  onComparison?(run: AnsweredRun): boolean
}

/** Returns the run to show, with its analysis. `draw` gets the scenario's own run with its table and the choice of that, and returns the run. */
export function* analyzeRun(
  ownRun: Run,
  draw: (run: Run, choice: DrawnChoice) => Run,
  options: AnalysisOptions = {},
): Experiment<AnsweredRun> {
  const sampled = yield* sampleRun(ownRun)
  const tabled = { ...ownRun, analysis: withOnlyTable(sampled.tableRuns) }
  let run: AnsweredRun = draw(tabled, yield* chooseDrawnRun(tabled, comparedOf(tabled)))
  if (findComparedColumns(ownRun.scenario)) {
    run = { ...run, comparison: yield* answerComparison(run) }
    if (options.onComparison?.(run) === false) return run
  }
  const tested = yield* testSampledRun(run, comparedOf(run), sampled)
  const analyzed = { ...run, analysis: yield* withAdvice(run, tested) }
  const scenario = findEditComparison(ownRun, comparedOf(run), options.baseline)
  return scenario ? { ...analyzed, edit: { scenario, answer: yield* answerEdit(ownRun, scenario) } } : analyzed
}
