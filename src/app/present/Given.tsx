import { useMemo } from 'react'
import type { Compared } from '../../analysis/results/result.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { type StoredRun, useAppState } from '../state/state.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'
import { givenValuesIn } from './givenValues.ts'
import './given.css'

/** The limits and the other values below the opening question. */
export function Given({ run, compared }: { readonly run: StoredRun; readonly compared: Compared }) {
  const was = useAppState(baselineScenarioIn)
  const groups = useMemo(() => givenValuesIn(run, compared, was), [run, compared, was])
  return (
    <dl className="present-given">
      {groups.map(({ name, variants, values }) => (
        <div key={variants.join()}>
          <dt>{name}</dt>
          <dd>
            {values.map(({ label, text, isEdited }) => (
              <span key={label}>
                {label} <b className={isEdited ? 'is-edited' : undefined}>{withNonBreakingSpaces(text)}</b>
                {isEdited && ' (changed)'}{' '}
              </span>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  )
}
