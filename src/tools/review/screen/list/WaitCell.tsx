// One cell in a review's list of failures: how long the application waits in that failure, as a bar and a figure.
//
// If the proposed settings change the wait, the figure is like `30 s → 10 s`. The bar is then the proposed wait, and today's
// is an outline. Otherwise an outline is the wait before the user's last edit. That has no figure, because it is not current.

import type { CSSProperties } from 'react'
import type { WaitBar } from '../../../../analysis/export/document/blocks.ts'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { formatResultDuration } from '../../../../base/core/text/duration.ts'
import { differsIn, hasArrow, waitBarOf } from '../../shownFailures.ts'
import type { FailureResult, Review } from '../../types.ts'
import { buildReviewCell } from '../../words.ts'

/** The results of one failure in one variant. */
export type FailureVersions = {
  /** With today's settings. */
  readonly failure: FailureResult
  readonly proposed: FailureResult | undefined
  /** Before the last edit of the system. */
  readonly earlier: FailureResult | undefined
}

type Props = FailureVersions & {
  readonly review: Review
  /** The id of the measure. */
  readonly id: string
  /** The wait in ms that fills the cell. */
  readonly scale: number
}

export function WaitCell({ review, id: measureId, scale: scaleMs, failure: today, proposed, earlier }: Props) {
  const changedByProposal = hasArrow(review, measureId, today, proposed) ? proposed : undefined
  const bar = findBar(changedByProposal ?? today, measureId, scaleMs)

  let outline: WaitBar | undefined
  if (changedByProposal) outline = findBar(today, measureId, scaleMs)
  else if (showsEarlierWait(measureId, today, earlier)) outline = findBar(earlier, measureId, scaleMs)

  const renderFigure = (result: FailureResult) => {
    const { text, tone } = buildReviewCell(review, result, measureId)
    const reading = result.outcomes[measureId]?.reading
    // Beside an arrow, the cell has no room for `over 259 s`.
    const isShortened = changedByProposal && reading?.atLeast && !reading.isEndless
    let figure = isShortened ? `>${formatResultDuration(reading.value)}` : text
    // A later run can be worse.
    if (!result.isFinal && reading && !reading.atLeast) figure = `at least ${figure}`
    return <span className={canBeCompared(result) ? tone : `${tone} unfinished`}>{withNonBreakingSpaces(figure)}</span>
  }
  return (
    <>
      {(bar || outline) && (
        <span className="review-bars">
          {bar && <Bar kind="now" {...bar} />}
          {outline && <Bar kind="was" {...outline} />}
        </span>
      )}
      <span className="review-figure">
        {today.runs > 0 && renderFigure(today)}
        {changedByProposal && <> → {renderFigure(changedByProposal)}</>}
      </span>
    </>
  )
}

/** The wait before the edit is outlined until the first new run is there, and again once it is known to differ. */
function showsEarlierWait(measureId: string, today: FailureResult, earlier: FailureResult | undefined): boolean {
  if (today.runs === 0) return true
  return canBeCompared(today) && differsIn(measureId, earlier, today)
}

/**
 * Two results can be compared only over the same timings of the failure. `sharedRuns` has those runs, once they are
 * done.
 */
const canBeCompared = (result: FailureResult): boolean => result.sharedRuns !== undefined

/** Returns the bar of a wait, or undefined if there is no wait that matters. */
function findBar(result: FailureResult | undefined, measureId: string, scaleMs: number): WaitBar | undefined {
  const reading = result?.outcomes[measureId]?.reading
  if (!reading || reading.severity === 'none') return undefined
  return waitBarOf(reading, scaleMs)
}

/**
 * `now` is a filled bar and `was` an outline. `share` is its part of the cell, and `isCut` says that the wait goes
 * beyond that.
 */
const Bar = ({ kind, share, isCut }: WaitBar & { readonly kind: 'now' | 'was' }) => (
  <i className={isCut ? `${kind} cut` : kind} style={{ '--share': share } as CSSProperties} />
)
