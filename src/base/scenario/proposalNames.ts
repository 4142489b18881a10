// The names of the two variants with which the user compares a change.

export const TODAY = 'Today'
export const PROPOSAL = 'Proposal'
