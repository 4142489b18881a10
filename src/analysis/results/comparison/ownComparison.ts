// Tells the user's own comparisons from those of the examples. An example is written around its difference, and its texts
// say what that shows. Nobody has written anything about an own comparison, so the page must find the answer: what is
// proposed, which result it changes, and whether that is more than chance.

import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { PROPOSAL } from '../../../base/scenario/proposalNames.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Compared } from '../result.ts'

/** The indexes of two variants: the one to compare with, and the one with the changes. They can have any names. */
export type VariantPair = readonly [today: number, proposal: number]

/** Matches `Proposal` and `Proposal 2`. */
const PROPOSAL_NAME = new RegExp(`^${PROPOSAL}( \\d+)?$`)

export const isProposal = ({ variants }: Scenario, variant: number): boolean =>
  PROPOSAL_NAME.test(variants[variant].name)

/** Returns the compared variants, or undefined if there is only one, or if both are those of an example. */
export function findOwnComparison(scenario: Scenario, compared: Compared | readonly number[]): VariantPair | undefined {
  const [first, second] = compared
  if (second === undefined) return undefined
  if (isProposal(scenario, second)) return [first, second]
  if (isProposal(scenario, first)) return [second, first]
  const exampleVariantCount = sourcePresetOf(scenario)?.scenario.variants.length ?? 0
  return second >= exampleVariantCount ? [first, second] : undefined
}
