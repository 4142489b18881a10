// Says what the changed settings of a review do to its requirements: first a warning if they are worse than today's, and then
// what each is proposed for.
//
// The changes are the result of the review's search, a draft that the search can still replace, or the user's own
// proposal. The review has these texts only for the values on screen.

import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { formatList } from '../../../../base/core/text/grammar.ts'
import type { Changes, FailureResult, ReviewAdvice } from '../../types.ts'
import { describeAsCondition, verdictOf } from '../../words.ts'

type Props = {
  /** The result of each failure with today's settings. */
  readonly today: readonly FailureResult[]
  readonly changes: Changes
  /** All advice of the changes, or that of one of them. */
  readonly advice: readonly ReviewAdvice[]
}

export function Effects({ today, changes, advice }: Props) {
  // The search has not checked a draft or the user's own values.
  const isUnchecked = changes.isOwn || changes.isDraft
  const warning = isUnchecked && (advice.at(0)?.warning ?? describeNewFailures(today, changes.failures))
  return (
    <>
      <div aria-live="polite">
        {warning && (
          <p className="proposal-worse">
            <b>Worse than today.</b> {withNonBreakingSpaces(warning)}
          </p>
        )}
      </div>
      {listReasons(advice).map((text) => (
        <p key={text} className="proposal-effect" title={advice[0].verified}>
          {withNonBreakingSpaces(text)}
        </p>
      ))}
    </>
  )
}

/** Returns a line for each change, with what it is for and what it leaves open. */
function listReasons(advice: readonly ReviewAdvice[]): string[] {
  const known = advice.filter(({ reason }) => reason !== '')
  return known.map(({ label, reason, note }) =>
    [advice.length > 1 && `${label}:`, `${reason}.`, note].filter(Boolean).join(' '),
  )
}

/**
 * Returns a sentence about the failures in which a requirement holds today, and fails with the changes. One run decides
 * that, so it is known before the test ends. Both lists have the same order.
 */
function describeNewFailures(today: readonly FailureResult[], proposed: readonly FailureResult[]): string | undefined {
  // A result has a `warning` if it counts as holding, although one of its runs misses a requirement. That is no new
  // failure.
  const holdsToday = (index: number): boolean => verdictOf(today[index]) === 'holds' && !today[index].warning
  const newlyFailing = proposed.filter((result, index) => verdictOf(result) === 'fails' && holdsToday(index))
  if (newlyFailing.length === 0) return undefined
  const conditions = formatList(newlyFailing.map(({ failure }) => describeAsCondition(failure)))
  return `A requirement now fails ${conditions}.`
}
