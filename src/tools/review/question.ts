// What a review is asked: a system, its failures and its requirements.

import type { LabModel } from '../../analysis/results/labModel.ts'
import type { Requirement } from '../../analysis/results/requirementTypes.ts'
import { readQuestion } from '../../analysis/sweep/question.ts'
import type { CaseBudget } from '../../analysis/trials/budget.ts'
import { formatScope } from '../../analysis/trials/requirement.ts'
import type { Problem } from '../../base/core/problem.ts'
import { labOf, partOf } from '../../base/scenario/labs.ts'
import { Reader } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { failuresIn } from './failures.ts'
import type { Failure } from './types.ts'

export type ReviewQuestion = {
  readonly model: LabModel
  readonly system: Scenario
  readonly requirements: readonly Requirement[]
  /** By variant. */
  readonly failures: readonly (readonly Failure[])[]
  /** True if each failure gets only a few runs, so that none can hold. */
  readonly isQuick?: boolean
  /** The budget of each failure. By default, it is the full one. */
  readonly budget?: CaseBudget
}

const NONE: readonly string[] = []

/** Returns the system's own requirements, or else those that a review starts with. */
export const requirementTextsOf = (system: Scenario): readonly string[] =>
  system.requirements ?? partOf(system.lab, 'review')?.usualRequirements ?? NONE

/** Needs the lab's parts `model` and `review`. The path of a problem is like `requirements.0`. */
export function readReview(system: Scenario): ReviewQuestion | { readonly problems: readonly Problem[] } {
  const review = partOf(system.lab, 'review')
  if (!review) {
    const what = `A scenario of ${labOf(system).title} cannot be reviewed.`
    return {
      problems: [
        { path: 'lab', what, hint: 'Describe the system as a scenario of Broker failover ("lab": "failover").' },
      ],
    }
  }
  const model = partOf(system.lab, 'model')
  const question = readQuestion(
    model,
    {
      ...system,
      vary: [],
      requirements: requirementTextsOf(system),
    },
    labOf(system).measures,
  )
  const reader = new Reader()
  const failures = system.variants.map((_, variant) => failuresIn(system, variant, variant === 0 ? reader : undefined))
  if ('problems' in question) return { problems: [...question.problems, ...reader.problems] }
  const { requirements } = question
  for (const [n, { faults }] of requirements.entries())
    if (faults && !failures.flat().some((failure) => isAbout(requirements[n], failure)))
      reader.add(
        `requirements.${n}`,
        `None of the review’s failures consists of exactly ${formatScope(faults)}.`,
        `Add "${formatScope(faults)}" to review.own, or remove the condition.`,
      )
  return reader.problems.length > 0 ? { problems: reader.problems } : { model, system, requirements, failures }
}

/**
 * Returns whether a failure tests a requirement. A requirement `with fault 2` is about the failure of that fault, and one
 * `with no faults` about the first failure.
 */
export function isAbout({ faults, id }: Requirement, failure: Failure): boolean {
  if (faults === undefined) return failure.measures?.includes(id) ?? true
  if (faults.length === 0) return failure.faults.length === 0
  return String(faults) === String(failure.own)
}
