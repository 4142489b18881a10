import type { MouseEvent } from 'react'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { capitalize, lowerFirst } from '../../../../base/core/text/grammar.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { describeDetail, targetOf } from '../../failureCases.ts'
import { labReviewOf } from '../../failures.ts'
import { type Harm, harmsOf } from '../../shownFailures.ts'
import type { FailureResult, Review } from '../../types.ts'
import { remarkAbout } from '../../uncounted.ts'
import { buildReviewCell, shownVerdictOf } from '../../words.ts'
import { type FailureVersions, WaitCell } from './WaitCell.tsx'

type Props = FailureVersions & {
  readonly review: Review
  /** The name of the variant, if the list has several. It then takes the place of the failure's title. */
  readonly name: string | undefined
  /** Whether this is the selected variant. Only its lines have ids. */
  readonly hasId: boolean
  readonly scale: number
  /** The id of the selected measure, if this line is selected. */
  readonly measure: string | undefined
  onSelect(measure: string | undefined): void
  /** Called after a click, but not after a selection by the arrow keys. */
  onOpen(): void
}

/** One failure in one variant: its title and harm, its waits, and its verdicts. Only the selected line is a tab stop. */
export function FailureLine({ review, name, hasId, scale, measure, onSelect, onOpen, ...versions }: Props) {
  const { failure: result, proposed } = versions
  const { id, title } = result.failure
  const { measures } = labOf(review.system)
  const { waits } = labReviewOf(review.system)
  const isSelected = measure !== undefined
  const remark = remarkOf(review, result, proposed)
  const clicked = ({ target }: MouseEvent): void => {
    onSelect((target as Element).closest<HTMLElement>('[data-measure]')?.dataset.measure)
    onOpen()
  }
  return (
    <tr className={isSelected ? 'review-line selected' : 'review-line'} onClick={clicked}>
      <th scope="row">
        <button
          type="button"
          id={hasId ? `row-${id}` : undefined}
          title={`${title}: ${describeDetail(result)}`}
          aria-label={name && `${title}, ${name}`}
          aria-current={isSelected || undefined}
          tabIndex={isSelected ? 0 : -1}
        >
          {name ?? title}
        </button>
        {remark && (
          <small className={remark.tone} data-measure={remark.id}>
            {withNonBreakingSpaces(remark.text)}
          </small>
        )}
      </th>
      {waits.map((wait) => (
        <td key={wait} className="review-wait" data-measure={wait}>
          <button
            type="button"
            title="This is the worst of all runs. Click to draw that run."
            aria-pressed={measure === wait}
            tabIndex={isSelected ? 0 : -1}
          >
            <span className="unseen">{measures[wait].column} </span>
            <WaitCell {...{ review, scale }} {...versions} id={wait} />
          </button>
        </td>
      ))}
      <Verdict failure={result} />
      <Verdict failure={proposed} isChanged={proposed && shownVerdictOf(proposed) !== shownVerdictOf(result)} />
    </tr>
  )
}

/** `id` is that of the measure that it is about. */
type Remark = { readonly text: string; readonly tone: 'failed' | 'near' | 'plain'; readonly id?: string }

/** The line below the title: today's harm, or else that of the proposal, one that does not count, a limit that is near, or a length of the failure that the user has set. */
function remarkOf(review: Review, result: FailureResult, proposed: FailureResult | undefined): Remark | undefined {
  for (const each of proposed ? [result, proposed] : [result]) {
    const harms = namedHarmsOf(review, each)
    const text = `${each === result ? '' : 'Proposed: '}${harms.map((harm) => lowerFirst(harm.text)).join(', ')}`
    const target = targetOf(each.failure)
    if (harms.length > 0)
      return { text: capitalize(target ? `${text} (${target.place})` : text), tone: 'failed', id: harms[0].id }
  }
  if (result.warning) return { text: 'An extra run fails with today’s settings', tone: 'near' }
  const uncounted = result.uncounted ?? proposed?.uncounted
  if (uncounted) {
    const text = result.uncounted ? remarkAbout(uncounted) : `Proposed: ${lowerFirst(remarkAbout(uncounted))}`
    return { text, tone: 'near', id: uncounted.measures[0] }
  }
  const { measures } = labOf(review.system)
  for (const id of review.columns) {
    const { note } = buildReviewCell(review, result, id)
    // "Failed: near miss" would read as a verdict.
    const isWithoutLoss = measures[id].isLoss && result.outcomes[id]?.reading.value === 0
    if (note) return { text: capitalize(isWithoutLoss ? note : `${measures[id].column}: ${note}`), tone: 'near', id }
  }
  return result.failure.hasOwnLength ? { text: result.failure.detail, tone: 'plain' } : undefined
}

/** A wait has its own column, so the line names it only if there is no other harm. That keeps the line short. */
function namedHarmsOf(review: Review, failure: FailureResult): Harm[] {
  const { waits } = labReviewOf(review.system)
  const harms = harmsOf(review, failure)
  const withoutColumn = harms.filter(({ id }) => !waits.includes(id))
  return withoutColumn.length > 0 ? withoutColumn : harms.slice(0, 1)
}

const tones = {
  fails: 'bad',
  holds: 'good',
  depends: 'plain',
  'no problem': 'plain',
  'not tested': 'plain',
  testing: 'open',
}

/** `failure` is undefined until there is a proposal. */
function Verdict({
  failure,
  isChanged,
}: {
  readonly failure: FailureResult | undefined
  readonly isChanged?: boolean | undefined
}) {
  const verdict = failure && shownVerdictOf(failure)
  return (
    <td className={`review-verdict tone-${tones[verdict ?? 'testing']}${isChanged ? ' changed' : ''}`}>
      {verdict ?? (
        <>
          <span aria-hidden="true">…</span>
          <span className="unseen">not known yet</span>
        </>
      )}
      {verdict === 'holds' && failure?.uncounted && <small className="near"> in part</small>}
    </td>
  )
}
