// The system that the command and the library review.

import type { Problem } from '../base/core/problem.ts'
import { allOf, labOf, partOf } from '../base/scenario/labs.ts'
import type { Scenario } from '../base/scenario/scenario.ts'
import { pickQualifyingFields } from '../base/scenario/variantWorld.ts'

export const usualSystem = (): Scenario => allOf('review')[0].usualSystem

/** A scenario of another lab is converted, if that is possible. It keeps its requirements and `bothSides`, so that none is skipped without a word. */
export function systemOf(scenario: Scenario): Scenario | { readonly problems: readonly Problem[] } {
  if (partOf(scenario.lab, 'review')) return scenario
  const [usual, { requirements, bothSides }] = [usualSystem(), scenario]
  const converted = partOf(usual.lab, 'convert')?.(scenario)
  if (converted)
    return {
      ...converted,
      ...(requirements && { requirements }),
      ...(bothSides && { bothSides }),
      ...pickQualifyingFields(scenario),
    }
  const what = `A review needs a scenario of the ${labOf(usual).title} lab.`
  return {
    problems: [{ path: '', what, hint: `This one is from the ${labOf(scenario).title} lab, and cannot be converted.` }],
  }
}
