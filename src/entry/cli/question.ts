// Reads the question that the commands `sweep`, `verify` and `review` answer. A question says which settings to vary, and
// what must hold, such as `lost=0`.
//
// A scenario can have both, as `vary` and `requirements`, and the options --vary and --require replace them. A mistake is
// reported where the user has made it: under `--require` if that option was given, and else under its path in the file.

import type { CardOptions } from '../../analysis/sweep/card.ts'
import { readQuestion, type SweepQuestion } from '../../analysis/sweep/question.ts'
import type { Problem } from '../../base/core/problem.ts'
import { setQuestion } from '../../base/scenario/edit/edit.ts'
import { partOf } from '../../base/scenario/labs.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { describeProblem } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { InputError } from './command.ts'
import { shareableUrlOf } from './pageAddress.ts'
import { today } from './snapshot.ts'

export const requireOption = {
  value: 'CONDITION',
  multiple: true,
  help: "what must hold, such as 'lost=0' or 'outage<=10s with fault 1' (repeatable). This replaces the scenario's requirements.",
} as const

/** The values of --vary and --require. Each is undefined if that option is absent. */
type QuestionOptions = {
  readonly vary?: readonly string[] | undefined
  readonly require?: readonly string[] | undefined
}

/** Returns the scenario with the options in the place of its own lists. A list without an option stays as it is. */
export function applyQuestionOptions(scenario: Scenario, { vary, require }: QuestionOptions): Scenario {
  const replacements: { vary?: readonly string[]; requirements?: readonly string[] } = {}
  if (vary) replacements.vary = vary
  if (require) replacements.requirements = require
  return setQuestion(scenario, replacements)
}

/** Returns the question of a scenario that already has the options. Throws an InputError if it is not valid. */
export function questionOf(scenario: Scenario, options: QuestionOptions): SweepQuestion {
  const model = partOf(scenario.lab, 'model')
  return throwIfProblems(readQuestion(model, scenario), options)
}

/** Returns the result of a reader if it has succeeded. Otherwise it throws an InputError with a line for each problem. */
export function throwIfProblems<Result extends object>(
  result: Result | { readonly problems: readonly Problem[] },
  options: QuestionOptions,
): Result {
  if (!('problems' in result)) return result
  const lines = result.problems.map((problem) => {
    const path = locateProblem(problem.path, options)
    return describeProblem({ ...problem, path }).trim()
  })
  throw new InputError(lines.join('\n'))
}

/** Returns the option that has supplied the value at a path of the scenario, or the path itself if none has. */
function locateProblem(path: string, { vary, require }: QuestionOptions): string {
  if (vary && path.startsWith('vary')) return '--vary'
  if (require && path.startsWith('requirements')) return '--require'
  return path
}

/** Returns what a written answer needs: today's date, and a way to link to a scenario on the page at `pageAddress`. */
export function cardOptionsOf(pageAddress: string | undefined): CardOptions {
  return { date: today(), urlOf: (scenario) => shareableUrlOf(encode(scenario), pageAddress) }
}
