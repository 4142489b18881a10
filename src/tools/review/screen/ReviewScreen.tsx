// The screen "Review a system". A review runs the user's system through a list of failures, such as the loss of a broker,
// and proposes better settings. From top to bottom, the screen has the headline, the description of the system, and the
// list of failures beside the picture of the selected one.

import { useEffect, useLayoutEffect } from 'react'
import type { Headline } from '../../../analysis/results/result.ts'
import { withNonBreakingSpaces } from '../../../app/controls/RichTextView.tsx'
import { listenForUndo } from '../../../app/frame/shortcuts.ts'
import { useDocumentTitle } from '../../../app/frame/useDocumentTitle.ts'
import { HeadlineView } from '../../../app/results/HeadlineView.tsx'
import { goToFirst } from '../../../app/state/panels.ts'
import { reportDrawn } from '../../../app/state/run.ts'
import { cannotRun, useAppState } from '../../../app/state/state.ts'
import type { Problem } from '../../../base/core/problem.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { removedFailuresOf } from '../failures.ts'
import { headlineOf } from '../headline/headline.ts'
import { headlineNotesOf } from '../headline/notes.ts'
import { unlimitedStopOf } from '../headline/unlimitedStop.ts'
import type { Review, VariantReview } from '../types.ts'
import { titleOf } from '../words.ts'
import { EditedFailure } from './FailureDialog.tsx'
import { Findings } from './Findings.tsx'
import { useDraftInView, useSelection } from './list/selection.ts'
import { PrintedPictures } from './PrintedPictures.tsx'
import { Results } from './Results.tsx'
import { followSystem, useReview } from './state/review.ts'
import { AssumedSizes } from './system/AssumedSizes.tsx'
import { OfferedSystem } from './system/OfferedSystem.tsx'
import { SystemSentences } from './system/SystemSentences.tsx'
import '../../../app/scenario/scenario.css'
import './review.css'

export function ReviewScreen() {
  const title = useAppState((state) => state.draft.scenario.title)
  const openedScenarioCount = useAppState((state) => state.openings)
  const { review, problems } = useReview()
  const isSystemInvalid = useAppState(cannotRun)
  const selection = useSelection()
  // The review runs while this screen is shown, and starts again after each edit.
  useLayoutEffect(followSystem, [])
  useEffect(() => reportDrawn(), [])
  useEffect(listenForUndo, [])
  // This keeps the proposed settings and the run that is drawn in the view, so that a link to the review has them.
  useDraftInView(review, selection)
  useDocumentTitle(review ? titleOf(review) : 'Review a system')

  const removedFailureCount = review ? removedFailuresOf(review.system).length : 0
  const comparesVariants = review && review.variants.length > 1
  return (
    <>
      <div className={comparesVariants ? 'answer compared' : 'answer'}>
        <div className="review-title">
          <strong>{title || 'Your system'}</strong>
          {removedFailureCount > 0 && <span>{formatCount(removedFailureCount, 'failure')} left out</span>}
          <AssumedSizes />
          <OfferedSystem />
          {review && <Progress review={review} />}
        </div>
        <HeadlineView sentence={writeHeadline(review)} />
        {selection && <Findings variant={selection.variant} />}
        {review && selection && <Notes review={review} variant={selection.variant} />}
        {problems.length > 0 && <p>{isSystemInvalid ? 'Correct the system below.' : describeProblems(problems)}</p>}
      </div>
      <SystemSentences />
      {/* The key resets the list when another system is opened. */}
      {review && selection && <Results key={openedScenarioCount} review={review} selection={selection} />}
      {review && <PrintedPictures review={review} />}
      <EditedFailure />
    </>
  )
}

/**
 * The line below the headline. It names the longest stop that no requirement limits, and offers to set a limit. The line
 * is there even without a text, so that the list stays in place.
 */
function Notes({ review, variant }: { readonly review: Review; readonly variant: VariantReview }) {
  // A stop is a wait of the application, such as the time for which writes stop. The button goes to the field for its
  // limit.
  const stop = unlimitedStopOf(review, variant)
  const variantPrefix = review.variants.length > 1 ? `${variant.name}: ` : ''
  return (
    <p className="review-notes">
      {stop && (
        <>
          {withNonBreakingSpaces(variantPrefix + stop.text)}{' '}
          <button type="button" className="link" onClick={() => goToFirst(`[name="limit.${stop.id}"]`, 'nearest')}>
            Set a limit for {stop.subject}
          </button>{' '}
        </>
      )}
      <small>{withNonBreakingSpaces(headlineNotesOf(review).join(' '))}</small>
    </p>
  )
}

/** Shows what the review is doing. When it is done, only screen readers are told. */
function Progress({ review: { activity, progress } }: { readonly review: Review }) {
  return (
    <span className="review-progress">
      <span role="status">{activity ? `${activity}…` : <span className="unseen">The review is complete.</span>}</span>
      {activity && <progress aria-label="Progress of the review" value={progress} />}
    </span>
  )
}

/** Returns the parts of the headline. The problem and the fix are colored as good or bad. */
function writeHeadline(review: Review | undefined): Headline['sentence'] {
  if (!review) return ['The review cannot run']
  return headlineOf(review).map((part) => {
    if (typeof part === 'string') return part
    return { text: part.text, tone: part.isGood ? 'good' : 'bad' }
  })
}

function describeProblems(problems: readonly Problem[]): string {
  const sentences = problems.map(({ what, hint }) => `${what} ${hint}`)
  return withNonBreakingSpaces(sentences.join(' '))
}
