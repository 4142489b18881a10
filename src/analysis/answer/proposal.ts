// A piece of advice is a proposal that the product makes. It has no figures of its own. Its gain and its cost are those of
// the table that the user would get by entering the same change under Compare.
//
// That table takes more runs than the search for the value. So the search only names the comparison, and whoever shows the
// advice runs it.

import { addProposal } from '../../base/scenario/edit/proposal.ts'
import { FROM_NEW } from '../../base/scenario/findPreset.ts'
import { TODAY } from '../../base/scenario/proposalNames.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Applied, ValueChange } from '../results/applied.ts'
import { applyValueChanges } from '../results/applied.ts'
import type { AnswerVerdict } from './types.ts'

/** New values that the product proposes, or that the user of a review does. */
export type ProposedChange = {
  readonly settings: readonly ValueChange[]
  /** The same change as an operator applies it. */
  readonly applied: readonly Applied[]
  /** `Delivery timeout 60 s`. */
  readonly label: string
  /** Sentences about what it needs, and about what it leaves open. */
  readonly note?: string | undefined
  /** If it avoids a problem: a sentence about its test. */
  readonly verified?: string | undefined
  apply(scenario: Scenario, variant: number): Scenario
}

/** The table of a change. */
export type ProposalTable = {
  /** It has the variants Today and Proposal. Undefined if variants cannot differ in the changed input. */
  readonly comparison: Scenario | undefined
  /** Absent until the table has run. */
  readonly verdict?: AnswerVerdict | undefined
}

/** An entry of What to set. `requirement` is one for a sweep of its value. */
export type Advice = ProposedChange & ProposalTable & { readonly requirement: string }

/**
 * Returns the comparison of a system with one variant and the same system with new values, if variants can differ in those.
 * `measure` is the id of the one that the user's scenario is about.
 */
export function proposeIn(system: Scenario, settings: readonly ValueChange[], measure?: string): Scenario | undefined {
  if (settings.length === 0 || settings.some(({ input }) => input.isShared)) return undefined
  const alone = withOnlyVariant(system, 0)
  const { proposal: _, ...today } = alone.variants[0]
  const own = { ...alone, preset: FROM_NEW, ...(measure && { measure }) }
  const comparison = addProposal({ ...own, variants: [{ ...today, name: TODAY }] }, 0)
  return applyValueChanges(comparison, 1, settings)
}
