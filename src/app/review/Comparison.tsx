import { comparedValuesOf } from '../../analysis/review/shownRows.ts'
import type { Review, VariantReview } from '../../analysis/review/types.ts'
import { comparisonOf, describeUpgrade } from '../../analysis/review/words.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { goToFirst } from '../state/panels.ts'
import { changeView } from '../state/view/changeView.ts'
import { Verdict } from './FailureTable.tsx'

type Props = { readonly review: Review; readonly shown: VariantReview }

/** Each failure with its result in each variant. The name of a variant opens its table and its changes. */
export function Comparison({ review, shown }: Props) {
  const upgrade = describeUpgrade(review)
  const show = (reviewed: number): void => {
    changeView({ reviewed })
    goToFirst('.review-rows', 'nearest')
  }
  return (
    <section className="review-comparison" aria-label="Comparison of the variants">
      <table className="review-table">
        <thead>
          <tr>
            <th scope="col">Failure</th>
            {review.variants.map((variant, n) => (
              <th key={n} scope="col">
                <button
                  type="button"
                  title="Show its table and its changes"
                  aria-pressed={variant === shown}
                  onClick={() => show(n)}
                >
                  {variant.name}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {comparisonOf(review).map(({ failure, rows }) => {
            const values = comparedValuesOf(review, rows)
            return (
              <tr key={failure.id}>
                <th scope="row">{failure.title}</th>
                {rows.map((row, n) => (
                  <td key={n}>
                    {row ? (
                      <>
                        <Verdict row={row} /> <small>{withNonBreakingSpaces(values[n])}</small>
                      </>
                    ) : (
                      <small>does not apply</small>
                    )}
                  </td>
                ))}
              </tr>
            )
          })}
        </tbody>
      </table>
      {upgrade && <p className="quiet">{upgrade}</p>}
    </section>
  )
}
