import { variantName } from '../../results/variantNames.ts'
import { DottedName, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { addChange, variantToReplace } from '../state/suggestedEdits.ts'

/** The changes with the largest effect on a variant's result. Each was run. */
export function WhatChanges({ run, variant }: { readonly run: Run; readonly variant: number }) {
  const changes = useAnalysis(({ analysis }) => analysis?.details?.variants[variant]?.changes)
  const isCurrent = useAppState((state) => state.run === run && state.draft.scenario === run.scenario)
  const compared = useAppState((state) => state.compared)
  if (!isCurrent || !changes?.length) return null
  const replaced = variantToReplace(run.scenario, [variant, ...comparedIn(run, compared)])
  const adds = `Adds a variant${replaced === undefined ? '' : ` in place of ${variantName(run.scenario, replaced)}`}`
  return (
    <section className="what-changes" aria-labelledby="what-changes">
      <h3 id="what-changes">What changes the result</h3>
      <ul>
        {changes.map((change) => (
          <li key={change.label}>
            <button
              type="button"
              title={change.isShared ? 'Changes all variants' : adds}
              onClick={() => addChange(run, variant, change)}
            >
              <span>
                <DottedName text={withNonBreakingSpaces(change.label)} />
              </span>{' '}
              <span className={change.advice === undefined ? undefined : 'avoids'}>
                {withNonBreakingSpaces(change.figure)}
              </span>
              <i style={{ width: `${100 * change.share}%` }} />
            </button>
            {change.advice && <small>{withNonBreakingSpaces(change.advice)}</small>}
          </li>
        ))}
      </ul>
    </section>
  )
}
