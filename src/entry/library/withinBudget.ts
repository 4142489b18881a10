// The library's `sweep`, `verify` and `review`, with the budget of cases as an argument. The package does not export these.

import { perform, runScenario } from '../../analysis/results/runScenario.ts'
import {
  readQuestion,
  readSweepQuestion,
  readVerifyQuestion,
  type SweepQuestion,
} from '../../analysis/sweep/question.ts'
import { sweepReportOf, verifyReportOf } from '../../analysis/sweep/report.ts'
import { isIncomplete, withSuggestions } from '../../analysis/sweep/suggest.ts'
import { sweepOf } from '../../analysis/sweep/sweep.ts'
import type { SweepReport, VerifyReport } from '../../analysis/sweep/types.ts'
import type { CaseBudget } from '../../analysis/trials/budget.ts'
import { omittedSizesIn } from '../../base/scenario/file.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { Scenario as ParsedScenario } from '../../base/scenario/scenario.ts'
import { reviewReportOf } from '../../tools/review/formats/report.ts'
import type { ReviewReport } from '../../tools/review/formats/reportTypes.ts'
import { type ReviewQuestion, readReview } from '../../tools/review/question.ts'
import { reviewOf } from '../../tools/review/review.ts'
import { withTables } from '../../tools/review/tables.ts'
import { systemOf } from '../reviewedSystem.ts'
import { copyOf, inputError, scenarioOfInput } from './input.ts'
import { ScenarioError } from './scenarioError.ts'
import type { Problem, ReviewOptions, Scenario, ScenarioInput } from './types.ts'

export function sweepWithin(
  budget: CaseBudget,
  input: ScenarioInput,
  given: Pick<Scenario, 'vary' | 'requirements'> = {},
): SweepReport {
  const { scenario } = questionOf(input, given)
  const complete = isIncomplete(scenario) ? withSuggestions(runScenario(scenario)) : scenario
  const question = accepted<SweepQuestion>(readSweepQuestion(partOf(complete.lab, 'model'), complete))
  return sweepReportOf(perform(sweepOf({ ...question, budget })))
}

export function verifyWithin(
  budget: CaseBudget,
  input: ScenarioInput,
  { requirements }: Pick<Scenario, 'requirements'> = {},
): VerifyReport {
  const { scenario } = questionOf(input, { vary: [], ...(requirements && { requirements }) })
  const question = accepted<SweepQuestion>(readVerifyQuestion(partOf(scenario.lab, 'model'), scenario))
  if (question.requirements.length === 0) throw inputError('The scenario has no requirements.', 'Add at least one.')
  return verifyReportOf(perform(sweepOf({ ...question, budget })))
}

export function reviewWithin(
  budget: CaseBudget,
  input: ScenarioInput,
  { requirements, configs = [], quick = false }: ReviewOptions = {},
): ReviewReport {
  const given = accepted<ParsedScenario>(systemOf(scenarioOfInput(input)))
  const configured =
    configs.length > 0
      ? partOf(given.lab, 'withConfigurations')?.(given, configs, { omitted: omittedSizesIn(input) })
      : undefined
  if (configured?.problems.length) throw new ScenarioError(configured.problems)
  const system = configured?.system ?? given
  const question = accepted<ReviewQuestion>(
    readReview(requirements ? scenarioOfInput({ ...system, requirements }) : system),
  )
  const review = perform(reviewOf({ ...question, isQuick: quick, budget }))
  return copyOf(reviewReportOf(perform(withTables(review, budget)), configured?.notes))
}

function accepted<Read extends object>(read: Read | { readonly problems: readonly Problem[] }): Read {
  if ('problems' in read) throw new ScenarioError(read.problems)
  return read
}

function questionOf(input: ScenarioInput, given: Pick<Scenario, 'vary' | 'requirements'>): SweepQuestion {
  const { vary, requirements, ...scenario } = scenarioOfInput(input)
  const complete = scenarioOfInput({
    ...scenario,
    vary: given.vary ?? vary ?? [],
    requirements: given.requirements ?? requirements ?? [],
  })
  return accepted<SweepQuestion>(readQuestion(partOf(complete.lab, 'model'), complete))
}
