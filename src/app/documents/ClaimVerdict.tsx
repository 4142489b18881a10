// A verdict has two forms: a label in the list of claims, and a whole sentence that its reason follows.

import type { ClaimOutcome } from '../../analysis/documents/document.ts'
import type { ClaimJudgment } from '../../analysis/documents/judge.ts'
import { verdictLabels } from '../../analysis/documents/verdictLabels.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import './claimVerdict.css'

export function VerdictLabel({ verdict }: { readonly verdict: ClaimOutcome | undefined }) {
  if (!verdict) return <span className="claim-verdict tone-plain">No verdict</span>
  const { label, tone } = verdictLabels[verdict]
  return <span className={`claim-verdict tone-${tone}`}>{label}</span>
}

export function VerdictAndReason({ verdict, conclusion, reason }: ClaimJudgment) {
  return (
    <>
      <strong className={`claim-conclusion tone-${verdictLabels[verdict].tone}`}>
        {withNonBreakingSpaces(conclusion)}
      </strong>{' '}
      {withNonBreakingSpaces(reason)}
    </>
  )
}
