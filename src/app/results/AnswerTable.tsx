import type { CSSProperties, KeyboardEvent } from 'react'
import { lazy, useMemo, useState } from 'react'
import { formatMeasured, measureOf, measuresBySeverity } from '../../analysis/results/measures.ts'
import { explainedIn, tableOf } from '../../analysis/results/table.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { setMeasure } from '../../base/scenario/edit/edit.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { edit } from '../state/edits.ts'
import { explainCell } from '../state/explained.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { includeInCompared } from '../state/view/compared.ts'
import { useChanges } from './useChanges.ts'
import './answerTable.css'

const HowTested = lazy(() => import('./HowTested.tsx'))

/** The table below the headline. Its ranges and causes need many runs, so they follow, in space that is reserved. */
export function AnswerTable({ run, isEditable }: { readonly run: Run; readonly isEditable: boolean }) {
  const { analysis, isTesting, error } = useAnalysis()
  const [added, setAdded] = useState<readonly string[]>([])
  const { columns, rows } = useMemo(() => tableOf({ ...run, analysis }, added), [run, analysis, added])
  const previous = useChanges()?.results
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const main = measureOf(run)
  const others = measuresBySeverity(run).filter((id) => columns.every((column) => column.id !== id))
  const choose = (id: string): void =>
    edit((scenario) => setMeasure(scenario, scenario.measure === id ? undefined : id))
  return (
    <div className="card answer-table" aria-busy={isTesting} data-complete={analysis?.tested && ''}>
      {/* biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a data grid is a table with this role. */}
      <table role="grid" aria-label="Answer" onKeyDown={onKeyDown}>
        <thead>
          <tr>
            <td style={{ '--name': `${Math.max(...rows.map(({ name }) => name.length))}ch` } as CSSProperties}>
              <Lazy>
                <Menu isLazy label="How this was tested" button="How this was tested" className="link">
                  {(close) => <HowTested {...{ run, isEditable, close }} />}
                </Menu>
              </Lazy>
            </td>
            {columns.map(({ id, column, label, unit }) => (
              <th
                key={id}
                scope="col"
                className={unit}
                title={label}
                aria-selected={id === main}
                {...(isEditable && { tabIndex: id === main ? 0 : -1, onClick: () => choose(id) })}
              >
                {column}
              </th>
            ))}
            <th scope="col" className="decided">
              <span>Decided by</span>
              {isEditable && others.length > 0 && (
                <Menu label="Add a column" button="+" className="link">
                  {(close) =>
                    others.map((id) => (
                      <button
                        key={id}
                        type="button"
                        onClick={() => {
                          close()
                          setAdded([...added, id])
                        }}
                      >
                        {labOf(run.scenario).measures[id].label}
                      </button>
                    ))
                  }
                </Menu>
              )}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, cells, decidedBy }, variant) => (
            <tr
              key={variant}
              aria-selected={rows.length > 2 ? compared.includes(variant) : undefined}
              style={{ '--causes': explainedIn(run, variant).length } as CSSProperties}
            >
              <th
                scope="row"
                {...(rows.length > 2 && {
                  tabIndex: -1,
                  title: 'Compare and draw this variant',
                  onClick: () => includeInCompared(variant),
                })}
              >
                <span>{withNonBreakingSpaces(/^(\S*[.=_]|acks|n\d)/.test(name) ? name : capitalize(name))}</span>{' '}
                <small>{previous?.[variant]}</small>
              </th>
              {cells.map(({ id, value, range, tone }, n) => (
                // biome-ignore lint/a11y/useKeyWithClickEvents: the grid handles the keys.
                <td
                  key={id}
                  data-column={columns[n].column}
                  className={id === main ? 'main' : undefined}
                  title={formatMeasured(columns[n], run.readings[variant][id]?.value ?? 0)}
                  tabIndex={!isEditable && variant + n === 0 ? 0 : -1}
                  onClick={() => explainCell(run, variant, id)}
                >
                  {tone === 'good' || value === '0' ? (
                    <span>{withNonBreakingSpaces(value)}</span>
                  ) : (
                    <b className={`tone-${tone}`}>{withNonBreakingSpaces(value)}</b>
                  )}{' '}
                  <small>{range && columns[n].unit === 'count' ? `(${range})` : range}</small>
                </td>
              ))}
              <td className="decided" data-column="Decided by">
                {decidedBy.map((text, n) => (
                  <span key={n}>
                    <RichTextView richText={text} />
                    {n < decidedBy.length - 1 && '; '}
                  </span>
                ))}
                {decidedBy.length === 0 && (
                  <small>{error ? `The test failed: ${error}` : isTesting && !analysis ? 'Testing…' : '–'}</small>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

const steps: { readonly [key: string]: readonly [rows: number, columns: number] | undefined } = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}

/** The grid is one tab stop. The arrow keys move between its cells, and Enter or Space acts as a click. */
function onKeyDown(event: KeyboardEvent<HTMLTableElement>): void {
  const { target: cell, currentTarget: table, key } = event
  const step = steps[key]
  if (!(cell instanceof HTMLTableCellElement) || !(step || key === 'Enter' || key === ' ')) return
  event.preventDefault()
  event.stopPropagation()
  if (!step) return cell.click()
  table.rows[(cell.parentElement as HTMLTableRowElement).rowIndex + step[0]]?.cells[cell.cellIndex + step[1]]?.focus()
}
