// Tells the user's own comparisons from those of the examples. An example is written around its difference, and its texts
// say what that shows. Nobody has written anything about an own comparison, so the page must find the answer: what is
// proposed, which result it changes, and whether that is more than chance.

import { isProposal } from '../../../base/scenario/edit/proposal.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Compared } from '../result.ts'

/** Returns the compared variants, or undefined if there is only one, or if both are those of an example. */
export function findOwnComparison(scenario: Scenario, compared: Compared | readonly number[]): VariantPair | undefined {
  const [first, second] = compared
  if (second === undefined) return undefined
  if (isProposal(scenario.variants[second])) return [first, second]
  if (isProposal(scenario.variants[first])) return [second, first]
  const exampleVariantCount = sourcePresetOf(scenario)?.scenario.variants.length ?? 0
  return second >= exampleVariantCount ? [first, second] : undefined
}

/** Returns whether the user has built what is shown: a scenario that is no example, or a comparison of their own in one. */
export const isOwnScenario = (scenario: Scenario, compared: Compared): boolean =>
  sourcePresetOf(scenario) === undefined || findOwnComparison(scenario, compared) !== undefined
