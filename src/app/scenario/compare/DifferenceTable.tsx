import { useEffect, useId, useLayoutEffect, useRef } from 'react'
import { asHeading, variantName } from '../../../analysis/results/headline/variantNames.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { releaseInput } from '../../../base/scenario/inputs/inputs.ts'
import type { VariantDifference, VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { focusField, useFocusAfterRemoval } from '../../controls/focus.ts'
import { Icon } from '../../controls/Icon.tsx'
import { InputField } from '../../controls/InputField.tsx'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { keepRows, useComparePanel } from '../../state/comparePanel.ts'
import { InputMessages } from '../drawer/InputMessages.tsx'
import { drawTimersOf } from '../drawer/pictured.ts'
import { subtitleOf } from '../inputs/InputSlider.tsx'
import { ReleasePicker } from '../VariantFields.tsx'
import { removeRow } from './comparison.ts'

type Props = {
  readonly scenario: Scenario
  readonly pair: VariantPair
  readonly rows: readonly VariantDifference[]
  /** Those of the rows that come with a release or a client, and so cannot be removed. */
  readonly defaultRows: readonly VariantDifference[]
}

/** Each difference between the two drawn variants, with a field for both values. */
export function DifferenceTable({ scenario, pair, rows, defaultRows }: Props) {
  const table = useRef<HTMLTableElement>(null)
  const goToNext = useFocusAfterRemoval(table, '.remove-row')
  const focusedPath = useComparePanel((state) => state.focusedPath)
  useEffect(() => {
    if (focusedPath === undefined) return
    focusField(focusedPath)
    useComparePanel.setState({ focusedPath: undefined })
  }, [focusedPath])
  const paths = rows
    .flatMap(({ input }) => (input ? pair.map((variant) => input.path(scenario, variant)) : []))
    .join('\n')
  useLayoutEffect(() => {
    useComparePanel.setState({ shownPaths: paths.split('\n') })
    return () => useComparePanel.setState({ shownPaths: [] })
  }, [paths])

  const ownRows = rows.filter((row) => !defaultRows.includes(row))
  const remove = (row: VariantDifference, index: number): void => {
    // The table goes with its last row.
    if (ownRows.length === 1)
      table.current?.closest('.compare')?.querySelector<HTMLElement>('.compare-entry input')?.focus()
    else goToNext(index)
    removeRow(row, pair)
  }
  return (
    // A row whose values become equal while the user types must not vanish.
    <table className="compare-table" ref={table} onFocus={() => keepRows(ownRows.map(({ id }) => id))}>
      <thead>
        <tr>
          <td />
          {pair.map((variant) => (
            <th key={variant} scope="col">
              {withNonBreakingSpaces(asHeading(variantName(scenario, variant)))}
            </th>
          ))}
        </tr>
      </thead>
      {rows.map((row, index) => (
        <Row
          key={row.id}
          {...{ row, scenario, pair }}
          onRemove={defaultRows.includes(row) ? undefined : () => remove(row, index)}
        />
      ))}
    </table>
  )
}

type RowProps = Pick<Props, 'scenario' | 'pair'> & {
  readonly row: VariantDifference
  readonly onRemove: (() => void) | undefined
}

function Row({ row, scenario, pair, onRemove }: RowProps) {
  const errorId = useId()
  const { label, input } = row
  const key = input?.keyIn && subtitleOf(input, scenario, pair)
  const owners = pair.filter((variant) => input?.get(scenario, variant) !== undefined)
  return (
    <tbody>
      <tr>
        <th scope="row" title={key || undefined}>
          {label} {!onRemove && <small>(default)</small>}
        </th>
        {pair.map((variant, column) => (
          <td key={variant}>
            <div className="compare-value">
              {row.input ? (
                <Value
                  {...{ scenario, variant, errorId }}
                  input={row.input}
                  isChanged={column === 1 && onRemove !== undefined}
                />
              ) : (
                <span>{row.texts[column]}</span>
              )}
              {column === 1 && onRemove && (
                <button
                  type="button"
                  className="icon bare remove-row"
                  aria-label={`Remove the difference in ${label}`}
                  onClick={onRemove}
                >
                  <Icon name="remove" />
                </button>
              )}
            </div>
          </td>
        ))}
      </tr>
      <tr>
        <td colSpan={3} id={errorId}>
          {input &&
            owners.map((variant) => <InputMessages key={variant} {...{ input, scenario }} variants={[variant]} />)}
        </td>
      </tr>
    </tbody>
  )
}

type ValueProps = {
  readonly input: Input
  readonly scenario: Scenario
  readonly variant: number
  readonly errorId: string
  readonly isChanged: boolean
}

function Value({ input, scenario, variant, errorId, isChanged }: ValueProps) {
  const label = `${input.label} in ${variantName(scenario, variant)}`
  if (input === releaseInput)
    return <ReleasePicker variant={scenario.variants[variant]} index={variant} label={label} />
  if (input.get(scenario, variant) === undefined) return <span className="quiet">Does not exist</span>
  return (
    <InputField
      {...{ input, label, errorId, isChanged }}
      variants={[variant]}
      onEdited={() => drawTimersOf([input.id])}
    />
  )
}
