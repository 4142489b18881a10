import type { Review, Row, VariantReview } from '../../analysis/review/types.ts'
import { cellOf, comparisonOf } from '../../analysis/review/words.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { goToFirst } from '../state/panels.ts'
import { setAppState } from '../state/state.ts'
import { Verdict } from './FailureTable.tsx'

type Props = { readonly review: Review; readonly shown: VariantReview }

/** Each failure with its result in each variant. The name of a variant opens its table and its changes. */
export function Comparison({ review, shown }: Props) {
  const { measures } = labOf(review.system)
  const show = (reviewed: number): void => {
    setAppState({ reviewed })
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
            const columns = review.columns.filter((id) => {
              const cells = rows.flatMap((row) => (row?.runs ? cellOf(review, row, id) : []))
              return cells.some(({ text, tone }) => tone === 'failed' || text !== cells[0].text)
            })
            const valuesOf = (row: Row): string[] =>
              columns.flatMap((id) =>
                row.outcomes[id] ? `${measures[id].column}: ${cellOf(review, row, id).text}` : [],
              )
            return (
              <tr key={failure.id}>
                <th scope="row">{failure.title}</th>
                {rows.map((row, n) => (
                  <td key={n}>
                    {row ? (
                      <>
                        <Verdict row={row} /> <small>{withNonBreakingSpaces(valuesOf(row).join(', '))}</small>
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
    </section>
  )
}
