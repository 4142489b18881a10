// The whole analysis of a run: its table, and then what to set. The page loads this file once the table is complete.

import type { Experiment } from '../../base/runs/trial.ts'
import { together } from '../../base/runs/trial.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Advice, Analysis } from '../results/analysis.ts'
import { isOutcomeKnown } from '../results/notes/runLength.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { adviceFor } from './advice.ts'
import type { TestedTable } from './testTable.ts'
import { testTable } from './testTable.ts'

export function* withAdvice(run: Run, { table, variants }: TestedTable): Experiment<Analysis> {
  const { model, scenario, traces, readings } = run
  function* adviceOf(isTested: boolean, index: number): Experiment<Advice[]> {
    if (!isTested) return []
    const alone = withOnlyVariant(scenario, index)
    const differsFromTrials = !traces[index].reduction && model.reductionOf?.(alone) !== undefined
    const exact = differsFromTrials && isOutcomeKnown(run, index) ? readings[index] : undefined
    return yield* adviceFor(model, alone, table.answers[index], scenario.requirements, exact)
  }
  return { ...table, advice: yield* together(variants.map(adviceOf)) }
}

export function* analysisOf(run: Run, compared: Compared): Experiment<Analysis> {
  return yield* withAdvice(run, yield* testTable(run, compared))
}
