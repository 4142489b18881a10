// The question of `sweep`, `verify` and `review`: that of the scenario, with the command's options in its place.

import type { CardOptions } from '../../analysis/sweep/card.ts'
import { type Question, readQuestion } from '../../analysis/sweep/question.ts'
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
  help: "what must hold, such as 'lost=0' or 'outage<=10s with fault 1' (repeatable). It replaces the scenario's.",
} as const

type Given = { readonly vary?: readonly string[] | undefined; readonly require?: readonly string[] | undefined }

export const withGiven = (scenario: Scenario, { vary, require }: Given): Scenario =>
  setQuestion(scenario, { ...(vary && { vary }), ...(require && { requirements: require }) })

/** Returns what was read, or throws an InputError that lists all problems, each under its option or its place in the file. */
export function accepted<Read extends object>(
  read: Read | { readonly problems: readonly Problem[] },
  { vary, require }: Given,
): Read {
  if (!('problems' in read)) return read
  const placeOf = (path: string): string =>
    (path.startsWith('vary') ? vary && '--vary' : path.startsWith('requirements') ? require && '--require' : path) ??
    path
  throw new InputError(
    read.problems.map((each) => describeProblem({ ...each, path: placeOf(each.path) }).trim()).join('\n'),
  )
}

export const questionOf = (scenario: Scenario, given: Given): Question =>
  accepted(readQuestion(partOf(scenario.lab, 'model'), scenario), given)

export const cardOptionsOf = (base: string | undefined): CardOptions => ({
  date: today(),
  urlOf: (scenario) => shareableUrlOf(encode(scenario), base),
})
