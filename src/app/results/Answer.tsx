import { lazy, useLayoutEffect, useMemo, useRef } from 'react'
import { answerOf, causeSentenceOf } from '../../analysis/results/answer.ts'
import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import { RichTextView } from '../controls/RichTextView.tsx'
import { DocumentLink } from '../documents/DocumentLink.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState, useIsSweep } from '../state/state.ts'
import { isDrag } from '../state/view/view.ts'
import { WithSweep } from '../sweep/WithSweep.tsx'
import { AnswerTable } from './AnswerTable.tsx'
import { Caveats } from './Caveats.tsx'
import { HeadlineView } from './HeadlineView.tsx'
import { useHeadline } from './useHeadline.ts'
import './answer.css'

const HowSimulated = lazy(() => import('./HowSimulated.tsx'))

/** The top of the page: the headline of the run, one sentence, and the caveats. An embedded or presented one has no edits. */
export function Answer({ isEditable = true }: { readonly isEditable?: boolean }) {
  const headline = useHeadline()
  const run = useAppState((state) => state.run)
  const hasNotice = useAppState((state) => state.notice !== undefined)
  const isNarrow = useScreenSize() === 'narrow'
  const box = useRef<HTMLDivElement>(null)
  const isDragging = useAppState((state) => isDrag(state.gesture))
  // A longer or shorter text must not move the slider or the timer under the pointer.
  useLayoutEffect(() => {
    if (box.current) box.current.style.height = isDragging ? `${box.current.getBoundingClientRect().height}px` : ''
  }, [isDragging])
  return (
    <div className={isDragging ? 'answer held' : 'answer'} ref={box}>
      {useIsSweep() ? (
        <WithSweep show={({ SweepAnswer }) => <SweepAnswer />} />
      ) : (
        <>
          <HeadlineView sentence={headline?.sentence ?? [hasNotice ? 'No result' : 'Computing…']} />
          <div className="answer-details">
            {run && <AnswerSentence {...{ run, isEditable }} />}
            {run && <Caveats {...{ run, isEditable }} only={isEditable && isNarrow ? 'run' : undefined} />}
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
      {isEditable && <DocumentLink scenario={run.scenario} />}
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
