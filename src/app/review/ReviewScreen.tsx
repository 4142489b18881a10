import { useEffect, useLayoutEffect } from 'react'
import type { Headline } from '../../analysis/results/result.ts'
import { headlineNotesOf, shortHeadlineOf } from '../../analysis/review/headline.ts'
import { removedFailuresOf } from '../../analysis/review/rows.ts'
import type { Review } from '../../analysis/review/types.ts'
import { titleOf } from '../../analysis/review/words.ts'
import type { Problem } from '../../base/core/problem.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { undoOrRedo } from '../frame/shortcuts.ts'
import { useDocumentTitle } from '../frame/useDocumentTitle.ts'
import { HeadlineView } from '../results/HeadlineView.tsx'
import { followSystem, useReview } from '../state/review.ts'
import { reportDrawn } from '../state/run.ts'
import { cannotRun, useAppState } from '../state/state.ts'
import { EditedFailure } from './FailureDialog.tsx'
import { keepSelectionForSharing, useSelection } from './list/selection.ts'
import { PrintedPictures } from './PrintedPictures.tsx'
import { Results } from './Results.tsx'
import { AssumedSizes } from './system/AssumedSizes.tsx'
import { SystemSentences } from './system/SystemSentences.tsx'
import '../scenario/scenario.css'
import './review.css'

/** "Review a system": the answer, the system, and the list of failures beside the picture of the selected one. */
export function ReviewScreen() {
  const title = useAppState((state) => state.draft.scenario.title)
  const openings = useAppState((state) => state.openings)
  const { review, problems } = useReview()
  const isInvalid = useAppState(cannotRun)
  const selection = useSelection()
  const removed = review ? removedFailuresOf(review.system).length : 0
  useLayoutEffect(followSystem, [])
  useEffect(() => reportDrawn(), [])
  useEffect(listenForUndo, [])
  useEffect(keepSelectionForSharing, [])
  useDocumentTitle(review ? titleOf(review) : 'Review a system')
  return (
    <>
      <div className={review && review.variants.length > 1 ? 'answer compared' : 'answer'}>
        <div className="review-title">
          <strong>{title || 'Your system'}</strong>
          {removed > 0 && <span>{formatCount(removed, 'row')} removed</span>}
          <AssumedSizes />
          {review && <Progress review={review} />}
        </div>
        <HeadlineView sentence={review ? sentenceOf(review) : ['The review cannot run']} />
        {review && <Notes review={review} />}
        {problems.length > 0 && (
          <p>{isInvalid ? 'Correct the system below.' : withNonBreakingSpaces(problems.map(describe).join(' '))}</p>
        )}
      </div>
      <SystemSentences />
      {review && selection && <Results key={openings} {...{ review, selection }} />}
      {review && <PrintedPictures review={review} />}
      <EditedFailure />
    </>
  )
}

/** A review with a row that can hold only in part keeps room for the note, so that the list stays in place. */
function Notes({ review }: { readonly review: Review }) {
  const text = headlineNotesOf(review).join(' ')
  const hasRoom = review.variants.some(({ rows }) => rows.some(({ failure }) => failure.measures))
  return (text || hasRoom) && <p className="review-notes">{withNonBreakingSpaces(text)}</p>
}

function Progress({ review: { activity, progress } }: { readonly review: Review }) {
  return (
    <span className="review-progress">
      <span role="status">{activity ? `${activity}…` : <span className="unseen">The review is complete.</span>}</span>
      {activity && <progress aria-label="Progress of the review" value={progress} />}
    </span>
  )
}

/** The strong pieces of the headline are shares of the failures, such as `5 of 8` and `all 8`. */
const sentenceOf = (review: Review): Headline['sentence'] =>
  shortHeadlineOf(review).map((part) =>
    typeof part === 'string' ? part : { text: part.text, tone: part.isGood ? 'good' : 'bad' },
  )

const describe = ({ what, hint }: Problem): string => `${what} ${hint}`

function listenForUndo(): () => void {
  const keyed = (event: KeyboardEvent): void => {
    const act = (event.ctrlKey || event.metaKey) && undoOrRedo(event)
    if (!act) return
    event.preventDefault()
    act(event)
  }
  addEventListener('keydown', keyed)
  return () => removeEventListener('keydown', keyed)
}
