// The names of the variants with which the user compares a change.

import { limits } from './limits.ts'

export const TODAY = 'Today'
export const PROPOSAL = 'Proposal'

/** `Proposal`, `Proposal 2` and so on. */
export const PROPOSAL_NAMES: readonly string[] = Array.from({ length: limits.variants }, (_, index) =>
  index === 0 ? PROPOSAL : `${PROPOSAL} ${index + 1}`,
)
