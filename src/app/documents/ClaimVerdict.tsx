// A verdict has two forms: a label in the list of claims, and a whole sentence that its reason follows.

import type { ClaimOutcome } from '../../analysis/documents/document.ts'
import type { ClaimJudgment } from '../../analysis/documents/judge.ts'
import type { ResultTone } from '../../analysis/results/result.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import './claimVerdict.css'

const verdicts: Record<ClaimOutcome, { readonly label: string; readonly tone: ResultTone }> = {
  holds: { label: 'Holds', tone: 'good' },
  'shipped differently': { label: 'Shipped differently', tone: 'plain' },
  'holds only if': { label: 'Holds in part', tone: 'plain' },
  'does not hold': { label: 'Does not hold', tone: 'bad' },
}

export function VerdictLabel({ verdict }: { readonly verdict: ClaimOutcome | undefined }) {
  if (!verdict) return <span className="claim-verdict tone-plain">No verdict</span>
  const { label, tone } = verdicts[verdict]
  return <span className={`claim-verdict tone-${tone}`}>{label}</span>
}

export function VerdictAndReason({ verdict, conclusion, reason }: ClaimJudgment) {
  return (
    <>
      <strong className={`claim-conclusion tone-${verdicts[verdict].tone}`}>{withNonBreakingSpaces(conclusion)}</strong>{' '}
      {withNonBreakingSpaces(reason)}
    </>
  )
}
