import { lazy, useLayoutEffect, useMemo, useRef } from 'react'
import { answerOf, causeSentenceOf } from '../../analysis/results/answer.ts'
import { caveatsOf, lengthWarningOf } from '../../analysis/results/caveats.ts'
import { sometimesIn } from '../../analysis/results/headline.ts'
import { joinRichText } from '../../base/core/text/richText.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { edit } from '../state/edits.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState, useIsSweep } from '../state/state.ts'
import { showCase } from '../state/suggestedEdits.ts'
import { isDrag } from '../state/view/view.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'
import { AnswerTable } from './AnswerTable.tsx'
import { HeadlineView } from './HeadlineView.tsx'
import { Referral } from './Referral.tsx'
import { useHeadline } from './useHeadline.ts'
import './answer.css'

const HowSimulated = lazy(() => import('./HowSimulated.tsx'))

/** The top of the page: the headline of the run, one sentence, and the caveats. An embedded or presented one has no edits. */
export function Answer({ isEditable = true }: { readonly isEditable?: boolean }) {
  const headline = useHeadline()
  const run = useAppState((state) => state.run)
  const box = useRef<HTMLDivElement>(null)
  const isDragging = useAppState((state) => isDrag(state.gesture))
  // A longer or shorter text must not move the slider or the timer under the pointer.
  useLayoutEffect(() => {
    if (box.current) box.current.style.height = isDragging ? `${box.current.offsetHeight}px` : ''
  }, [isDragging])
  return (
    <div className={isDragging ? 'answer held' : 'answer'} ref={box}>
      {useIsSweep() ? (
        <WithSweep show={({ SweepAnswer }) => <SweepAnswer />} />
      ) : (
        <>
          <HeadlineView sentence={headline?.sentence ?? ['No result']} />
          <div className="answer-details">
            {run && <AnswerSentence {...{ run, isEditable }} />}
            {run && <Caveats {...{ run, isEditable }} />}
          </div>
          {run && <AnswerTable run={run} />}
        </>
      )}
    </div>
  )
}

type Props = { readonly run: Run; readonly isEditable: boolean }

/** The preset's own answer while the run bears it out, or else the tested cause. */
function AnswerSentence({ run, isEditable }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const { analysis, isTesting, error } = useAnalysis()
  const own = useMemo(() => answerOf({ ...run, analysis }, compared), [run, analysis, compared])
  const sentence = own ? [withQuestion(run, own)] : causeSentenceOf({ ...run, analysis }, compared)
  return (
    <div className="answer-line">
      <p className="answer-sentence">
        {sentence ? (
          <RichTextView richText={sentence} />
        ) : error ? (
          `The test of the cause failed: ${error}`
        ) : (
          isTesting && 'Testing the cause…'
        )}
      </p>{' '}
      <Lazy>
        <Menu isLazy label="How this was simulated" button="How this was simulated" className="link">
          {(close) => <HowSimulated {...{ run, isEditable, close }} />}
        </Menu>
      </Lazy>
    </div>
  )
}

/** A yes or a no needs its question. */
const withQuestion = ({ scenario }: Run, answer: string): string =>
  /^(Yes|No)[,.:]/.test(answer) ? `${sourcePresetOf(scenario)?.question} ${answer}` : answer

/** What changes the meaning of the result, such as an outcome that is open when the run ends. */
function Caveats({ run, isEditable }: Props) {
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
