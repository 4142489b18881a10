// The error that the library throws. The package ships the types of this file.

import { describeProblem } from '../../base/scenario/parse/reader.ts'
import type { Problem } from './types.ts'

/** The input is not a valid scenario. The message has a line per problem. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError'
  readonly problems: readonly Problem[]

  constructor(problems: readonly Problem[]) {
    super(problems.map((problem) => describeProblem(problem).trim()).join('\n'))
    this.problems = problems
  }
}
