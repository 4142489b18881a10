import { useEffect, useLayoutEffect } from 'react'
import type { Headline } from '../../analysis/results/result.ts'
import { headlineNotesOf } from '../../analysis/review/headline.ts'
import { shortHeadlineOf, unlimitedStopOf } from '../../analysis/review/pageHeadline.ts'
import { removedFailuresOf } from '../../analysis/review/rows.ts'
import type { Review, VariantReview } from '../../analysis/review/types.ts'
import { titleOf } from '../../analysis/review/words.ts'
import type { Problem } from '../../base/core/problem.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { listenForUndo } from '../frame/shortcuts.ts'
import { useDocumentTitle } from '../frame/useDocumentTitle.ts'
import { HeadlineView } from '../results/HeadlineView.tsx'
import { goToFirst } from '../state/panels.ts'
import { followSystem, useReview } from '../state/review.ts'
import { reportDrawn } from '../state/run.ts'
import { cannotRun, useAppState } from '../state/state.ts'
import { EditedFailure } from './FailureDialog.tsx'
import { useDraftInView, useSelection } from './list/selection.ts'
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
  useDraftInView(review, selection)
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
        {review && selection && <Notes review={review} variant={selection.variant} />}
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

/** The line is there even without a text, so that the list stays in place. */
function Notes({ review, variant }: { readonly review: Review; readonly variant: VariantReview }) {
  const stop = unlimitedStopOf(review, variant)
  const name = review.variants.length > 1 ? `${variant.name}: ` : ''
  return (
    <p className="review-notes">
      {stop && (
        <>
          {withNonBreakingSpaces(name + stop.text)}{' '}
          <button type="button" className="link" onClick={() => goToFirst(`[name="limit.${stop.id}"]`, 'nearest')}>
            Set a limit for {stop.subject}
          </button>{' '}
        </>
      )}
      <small>{withNonBreakingSpaces(headlineNotesOf(review).join(' '))}</small>
    </p>
  )
}

function Progress({ review: { activity, progress } }: { readonly review: Review }) {
  return (
    <span className="review-progress">
      <span role="status">{activity ? `${activity}…` : <span className="unseen">The review is complete.</span>}</span>
      {activity && <progress aria-label="Progress of the review" value={progress} />}
    </span>
  )
}

/** The strong pieces of the headline are such as `2 of 12` and `1 change`. */
const sentenceOf = (review: Review): Headline['sentence'] =>
  shortHeadlineOf(review).map((part) =>
    typeof part === 'string' ? part : { text: part.text, tone: part.isGood ? 'good' : 'bad' },
  )

const describe = ({ what, hint }: Problem): string => `${what} ${hint}`
