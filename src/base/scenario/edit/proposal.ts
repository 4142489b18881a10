// Adds and removes the variant in which the user proposes a change. It starts as a copy of the variant that it is compared with.

import { limits } from '../limits.ts'
import { PROPOSAL, PROPOSAL_NAMES, TODAY } from '../proposalNames.ts'
import type { Scenario, Variant } from '../scenario.ts'
import { automaticNameOf, hasAutomaticName } from '../variantClients.ts'
import { setVariantName } from './edit.ts'
import { removeVariant } from './removeVariant.ts'

/** A proposal gets its flag when the user renames it. Until then, its name is enough. */
export const isProposal = ({ name, proposal }: Variant): boolean => proposal === true || PROPOSAL_NAMES.includes(name)

/** Appends a copy of a variant as a proposal, unless the limit is reached. A single variant without a name becomes "Today". */
export function addProposal(scenario: Scenario, original: number): Scenario {
  const { variants } = scenario
  if (variants.length >= limits.variants) return scenario
  const name = PROPOSAL_NAMES.find((candidate) => variants.every((variant) => variant.name !== candidate)) ?? PROPOSAL
  const added = { ...scenario, variants: [...variants, { ...variants[original], name }] }
  const isUnnamed = hasAutomaticName(variants[original]) || variants[original].name.trim() === ''
  return variants.length === 1 && isUnnamed ? setVariantName(added, original, TODAY) : added
}

/** Removes a proposal. If only "Today" is left, that gets the name of its release again. */
export function removeProposal(scenario: Scenario, proposal: number): Scenario {
  const rest = removeVariant(scenario, proposal)
  const [first, second] = rest.variants
  return !second && first.name === TODAY ? setVariantName(rest, 0, automaticNameOf(first, rest)) : rest
}
