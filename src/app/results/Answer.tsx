import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { caveatsOf, lengthWarningOf } from '../../analysis/results/caveats.ts'
import { joinRichText } from '../../base/core/text/richText.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { edit } from '../state/edits.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState, useIsSweep } from '../state/state.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'
import { AnswerTable } from './AnswerTable.tsx'
import { HeadlineView } from './HeadlineView.tsx'
import { Referral } from './Referral.tsx'
import { ScenarioBar } from './ScenarioBar.tsx'
import { useHeadline } from './useHeadline.ts'
import './answer.css'

/** The top of the page: the scenario's title, the headline of the run, and its table. */
export function Answer({ top, hasTable = true }: { readonly top?: ReactNode; readonly hasTable?: boolean }) {
  const headline = useHeadline()
  const run = useAppState((state) => state.run)
  return (
    <div className="answer">
      {top === undefined ? <ScenarioBar /> : top}
      {useIsSweep() ? (
        <WithSweep show={({ SweepAnswer }) => <SweepAnswer />} />
      ) : (
        <>
          <HeadlineView sentence={headline?.sentence ?? ['No result']} />
          {run && hasTable && <AnswerTable key={run.scenario.lab} run={run} isEditable={top === undefined} />}
          {run && <Caveats run={run} isEditable={top === undefined} />}
        </>
      )}
    </div>
  )
}

/** What changes the meaning of the result, such as an outcome that is open when the run ends. */
function Caveats({ run, isEditable }: { readonly run: Run; readonly isEditable: boolean }) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const caveats = useMemo(() => caveatsOf(run, compared), [run, compared])
  const note = lengthWarningOf(run, compared)
  if (!note && caveats.length === 0) return null
  return (
    <p className="run-note">
      <RichTextView richText={joinRichText(caveats, ' ')} />
      {isEditable && <Referral run={run} />} {note && withNonBreakingSpaces(note)}{' '}
      {note && isEditable && run.longer && (
        <button type="button" className="link" onClick={() => edit((scenario) => setUntil(scenario, 'auto'))}>
          Show the longer run
        </button>
      )}
    </p>
  )
}
