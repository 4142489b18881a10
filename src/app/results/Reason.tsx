import { useLayoutEffect, useMemo, useRef } from 'react'
import { reasonOf } from '../../results/reason.ts'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import { useAppState } from '../state/state.ts'
import { showCase } from '../state/suggestedEdits.ts'
import { Referral } from './Referral.tsx'

/** The lines below the headline. They need many runs, so they follow it, in space that is reserved for them. */
export function Reason({ isEditable }: { readonly isEditable: boolean }) {
  const run = useAppState((state) => state.run)
  const compared = useAppState((state) => state.compared)
  const { analysis, isTesting, error } = useAnalysis()
  const reason = useMemo(
    () => run && reasonOf({ ...run, analysis }, comparedIn(run, compared)),
    [run, analysis, compared],
  )
  const { chance, worst } = analysis?.details ?? {}
  // The picture must not jump up and down while the user edits.
  const text = useRef<HTMLParagraphElement>(null)
  const lastHeight = useRef(0)
  useLayoutEffect(() => {
    if (!isTesting) lastHeight.current = text.current?.offsetHeight ?? 0
    text.current?.style.setProperty('--held', `${isTesting ? lastHeight.current : 0}px`)
  }, [isTesting])
  return (
    <p className="reason" aria-busy={isTesting} ref={text}>
      {isTesting && !analysis ? (
        <span className="quiet">Testing the cause…</span>
      ) : (
        reason && <RichTextView richText={reason} />
      )}
      {error && ` The test failed: ${error}`}
      {chance && <span className="chance"> {withNonBreakingSpaces(chance)}</span>}
      {worst && isEditable && (
        <>
          {' '}
          <button type="button" className="link" onClick={() => showCase(worst)}>
            Show the worst run
          </button>
        </>
      )}
      {run && isEditable && (analysis || !isTesting) && <Referral run={run} />}
    </p>
  )
}
