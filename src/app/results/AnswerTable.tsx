import { useMemo } from 'react'
import { asHeading } from '../../analysis/results/headline/variantNames.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { tableOf } from '../../analysis/results/table.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { useAnalysis } from '../state/analysis.ts'
import type { StoredRun } from '../state/state.ts'

/** The results as a table, for screen readers. The page shows each row as the head of a variant in the picture. */
export function AnswerTable({ run }: { readonly run: StoredRun }) {
  const { analysis, isTesting } = useAnalysis()
  const { columns, rows } = useMemo(() => tableOf({ ...run, analysis }), [run, analysis])
  const main = chooseMainMeasure(run)
  return (
    <div className="answer-table unseen" aria-busy={isTesting} data-complete={analysis?.tested && ''}>
      <table aria-label="Answer">
        <thead>
          <tr>
            <th scope="col">Variant</th>
            {columns.map(({ id, column }) => (
              <th key={id} scope="col">
                {column}
              </th>
            ))}
            <th scope="col">Decided by</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, cells, causeSentences, notes }, variant) => (
            <tr key={variant}>
              <th scope="row">{asHeading(name)}</th>
              {cells.map(({ id, value, range }) => (
                <td key={id} className={id === main ? 'main' : undefined}>
                  <span>{value}</span>
                  {range && <small> ({range} with other random timing)</small>}
                </td>
              ))}
              <td className="decided">
                {causeSentences.map(toPlainText).join(' ') || '–'}
                {notes.length > 0 && <small> {notes.map(toPlainText).join(' ')}</small>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
