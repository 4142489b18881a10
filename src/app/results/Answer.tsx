import type { ReactNode } from 'react'
import { useMemo } from 'react'
import { answerOf } from '../../analysis/results/answer.ts'
import { caveatsOf, lengthWarningOf } from '../../analysis/results/caveats.ts'
import { sometimesIn } from '../../analysis/results/headline.ts'
import { joinRichText } from '../../base/core/text/richText.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { edit } from '../state/edits.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState, useIsSweep } from '../state/state.ts'
import { showCase } from '../state/suggestedEdits.ts'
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
          {run && <AnswerSentence run={run} />}
          {run && hasTable && <AnswerTable key={run.scenario.lab} run={run} isEditable={top === undefined} />}
          {run && <Caveats run={run} isEditable={top === undefined} />}
        </>
      )}
    </div>
  )
}

function AnswerSentence({ run }: { readonly run: Run }) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const analysis = useAnalysis((state) => state.analysis)
  const answer = useMemo(() => answerOf({ ...run, analysis }, compared), [run, analysis, compared])
  return answer && <p className="answer-sentence">{withNonBreakingSpaces(answer)}</p>
}

/** What changes the meaning of the result, such as an outcome that is open when the run ends. */
function Caveats({ run, isEditable }: { readonly run: Run; readonly isEditable: boolean }) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const analysis = useAnalysis((state) => state.analysis)
  const caveats = useMemo(() => caveatsOf({ ...run, analysis }, compared), [run, analysis, compared])
  const sometimes = isEditable ? sometimesIn({ ...run, analysis }, compared) : undefined
  const example = sometimes?.isShown === false ? sometimes.example : undefined
  const note = lengthWarningOf(run, compared)
  if (!note && !example && caveats.length === 0) return null
  return (
    <p className="run-note">
      {example && (
        <>
          The run below does not have that problem.{' '}
          <button type="button" className="link" onClick={() => showCase(example)}>
            Show a run that does
          </button>{' '}
        </>
      )}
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
