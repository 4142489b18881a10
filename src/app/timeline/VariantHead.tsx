import { useLayoutEffect } from 'react'
import { formatMeasured, measureOf } from '../../analysis/results/measures.ts'
import { type Cell, type Table, tableOf } from '../../analysis/results/table.ts'
import { asHeading, variantName } from '../../analysis/results/variantNames.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { cellAt } from '../../drawing/cluster/counters.ts'
import { Icon } from '../controls/Icon.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { releaseHeight, useKeptHeight } from '../controls/useKeptHeight.ts'
import { useWidth } from '../controls/useWidth.ts'
import { VariantNumber } from '../controls/VariantNumber.tsx'
import { VariantMenu } from '../scenario/VariantMenu.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { explainCell } from '../state/explained.ts'
import { changePrefix } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { includeInCompared } from '../state/view/compared.ts'
import { HeadCause } from './HeadCause.tsx'
import { withZerosJoined } from './headColumns.ts'
import { causeWidthOf, headSizesOf } from './headSizes.ts'
import './variantHead.css'
import { type CSSProperties, type KeyboardEvent, useMemo, useRef } from 'react'

type Props = {
  readonly run: Run
  readonly variant: number
  /** The variant is not drawn, and has only this line. */
  readonly isLine?: boolean
  readonly isEditable: boolean
  /** The cursor's time in ms, if the figures are those that the run has reached by then. */
  readonly at?: number
}

/** The head of a variant in the picture, which is its row of the table: its name, its results, and what decides them. */
export function VariantHead({ run, variant, isLine = false, isEditable, at }: Props) {
  const analysis = useAnalysis((state) => state.analysis)
  const before = useAppState((state) => (at === undefined ? state.before : undefined))
  const table = useMemo(() => {
    // A count that an edit has brought to 0 shows its earlier value.
    const earlier =
      before?.readings.flatMap((readings) => Object.keys(readings).filter((id) => readings[id]?.value)) ?? []
    return withZerosJoined(tableOf({ ...run, analysis }), [measureOf(run), ...earlier])
  }, [run, analysis, before])
  const root = useRef<HTMLDivElement>(null)
  const width = useWidth(root)
  const { name, cells } = table.rows[variant]
  const main = measureOf(run)
  const edits = editTextsOf(table, before, run)
  const sizes = headSizesOf(table, at !== undefined, edits)
  // An edit can add a column, which must not change the form of the head.
  const isEdited = useAppState((state) => state.view.fitted.kept !== undefined)
  const form = useRef({ width: -1, isWide: false })
  if (!isEdited || form.current.width !== width) form.current = { width, isWide: width >= sizes.least }
  const { isWide } = form.current
  useKeptHeight(root, countLines)
  useLayoutEffect(() => (width > 0 ? releaseHeight(root.current) : undefined), [width])
  const style = { '--name': `${sizes.name / 16}rem` } as CSSProperties
  return (
    <div className={`band ${isWide ? 'wide-band' : 'compact-band'}${isLine ? ' line' : ''}`} style={style} ref={root}>
      <Name {...{ run, variant, isLine, isEditable }} />
      <div className="band-cells" role="toolbar" aria-label={`Results of ${name}`} onKeyDown={moveAlong}>
        {cells.map((cell, n) => {
          const { value, tone } = (at === undefined || isLine ? undefined : cellAt(run, variant, cell.id, at)) ?? cell
          const style = isWide ? { minWidth: `${sizes.cells[n] / 16}rem` } : undefined
          const [earlier, remark] = edits[variant][n]
          const figure = (
            <>
              <small>{table.columns[n].column}</small>{' '}
              <span>
                {earlier && <span className="earlier">{withNonBreakingSpaces(earlier)}</span>}
                <b className={`tone-${tone === 'good' || value === '0' ? 'plain' : tone}`}>
                  {withNonBreakingSpaces(value)}
                </b>
                {remark && <small> {remark}</small>}
              </span>
            </>
          )
          // The other figures of a variant can be clicked once it is drawn.
          return isLine && cell.id !== main ? (
            <span key={cell.id} style={style}>
              {figure}
            </span>
          ) : (
            <button
              key={cell.id}
              type="button"
              className={cell.id === main ? 'main' : undefined}
              style={style}
              tabIndex={n === 0 || isLine ? 0 : -1}
              title={titleOf(run, variant, table.columns[n], cell)}
              onClick={() => explainCell(run, variant, cell.id)}
            >
              {figure}
            </button>
          )
        })}
      </div>
      <HeadCause {...{ run, variant, table }} width={causeWidthOf(sizes, width)} />
      {!isLine && width >= sizes.withRange && <OtherRuns {...{ table, variant, main }} />}
    </div>
  )
}

/** The texts before and after each figure of each variant that tell what the last edit did. */
function editTextsOf({ rows }: Table, before: Run | undefined, run: Run): string[][][] {
  const main = before?.variants.length === run.variants.length ? measureOf(run) : undefined
  // A scope that the variants share is in the headline.
  const scopes = run.readings.map((readings) => readings[measureOf(run)]?.scope)
  const hasOwnScopes = new Set(scopes.filter(Boolean)).size > 1
  return rows.map(({ cells }, variant) => {
    const prefixes = cells.map(({ id }) => changePrefix(before, run, variant, id))
    return prefixes.map((prefix, n) => [
      prefix,
      cells[n].id === main && !prefixes.some(Boolean)
        ? 'no change'
        : cells[n].id === measureOf(run) && hasOwnScopes
          ? (scopes[variant] ?? '')
          : '',
    ])
  })
}

/** Figures that are on 1 line stay on it after an edit. */
function countLines(head: HTMLElement): void {
  const tops = [...head.querySelectorAll<HTMLElement>('.band-cells > *')].map(({ offsetTop }) => offsetTop)
  head.dataset.lines = String(new Set(tops).size)
}

const titleOf = (run: Run, variant: number, measure: Table['columns'][number], { id, range }: Cell): string =>
  `${measure.label}: ${formatMeasured(measure, run.readings[variant][id]?.value ?? 0)}${range && `\nOther runs: ${range}`}`

/** The name opens the variant's menu. That of a variant which is not drawn draws it. */
function Name({ run, variant, isLine, isEditable }: Omit<Props, 'at'>) {
  const { variants } = run.scenario
  const name = asHeading(variantName(run.scenario, variant))
  const release = releaseName(variants[variant].kafka)
  const note = name.includes(variants[variant].kafka) || name.includes(release) ? '' : release
  const text = (
    <>
      {variants.length > 1 && <VariantNumber variant={variant} />}
      <span className="band-text">
        <span className="band-name">{withNonBreakingSpaces(name)}</span> {!isLine && note && <small>{note}</small>}
      </span>
    </>
  )
  return (
    <h3>
      {isLine ? (
        <button
          type="button"
          className="band-title"
          title="Draw and compare this variant"
          onClick={() => includeInCompared(variant)}
        >
          {text}
        </button>
      ) : isEditable ? (
        <VariantMenu
          index={variant}
          className="band-title"
          label={`${name} ${note}`.trim()}
          button={
            <>
              {text}
              <Icon name="down" />
            </>
          }
        />
      ) : (
        <span className="band-title">{text}</span>
      )}
    </h3>
  )
}

/** The range of the headline's measure over seeds and fault times, if chance matters. */
function OtherRuns({
  table,
  variant,
  main,
}: {
  readonly table: Table
  readonly variant: number
  readonly main: string
}) {
  const cell = table.rows[variant].cells.find(({ id, range }) => id === main && range)
  const column = table.columns.find(({ id }) => id === main)?.column
  return (
    <p className="band-range">
      {cell && (
        <>
          <small>{column} in other runs</small> <span>{withNonBreakingSpaces(cell.range)}</span>
        </>
      )}
    </p>
  )
}

/** The figures of a variant are one tab stop. The arrow keys move between them. */
function moveAlong(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return
  event.preventDefault()
  const { nextElementSibling, previousElementSibling } = event.target as HTMLElement
  const next = event.key === 'ArrowRight' ? nextElementSibling : previousElementSibling
  if (next instanceof HTMLButtonElement) next.focus()
}
