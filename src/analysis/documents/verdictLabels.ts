import type { ResultTone } from '../results/result.ts'
import type { ClaimOutcome } from './document.ts'

export type VerdictLook = { readonly label: string; readonly tone: ResultTone }

/** How each verdict appears in a list of claims. */
export const verdictLabels: Record<ClaimOutcome, VerdictLook> = {
  holds: { label: 'Holds', tone: 'good' },
  'shipped differently': { label: 'Shipped differently', tone: 'plain' },
  'holds only if': { label: 'Holds in part', tone: 'plain' },
  'does not hold': { label: 'Does not hold', tone: 'bad' },
}
