// The whole analysis of a run: its table, and then what to set. The page loads this file once the table is complete.

import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Advice, Analysis } from '../results/analysis.ts'
import type { Compared } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { adviceFor } from './advice.ts'
import { type TestedTable, testTable } from './testTable.ts'
import type { VariantTest } from './variantTest.ts'

export function* withAdvice(run: Run, { table, variants }: TestedTable): Experiment<Analysis> {
  function* adviceOf(test: VariantTest | undefined, index: number): Experiment<Advice[]> {
    return test ? yield* adviceFor(run, index, table.answers[index]) : []
  }
  return { ...table, advice: yield* together(variants.map(adviceOf)) }
}

export function* analysisOf(run: Run, compared: Compared): Experiment<Analysis> {
  return yield* withAdvice(run, yield* testTable(run, compared))
}
