import { type KeyboardEvent, useRef, useState } from 'react'
import { changeView } from '../../../../app/state/view/changeView.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { labReviewOf } from '../../failures.ts'
import { findWaitScaleMs } from '../../shownFailures.ts'
import type { FailureResult, Review } from '../../types.ts'
import { FailureLine } from './FailureLine.tsx'
import { type ListOrder, nextOrder } from './order.ts'
import { keepSelection, type Selection } from './selection.ts'
import './list.css'

type Props = {
  readonly review: Review
  /** The review before the last edit. */
  readonly earlier: Review | undefined
  readonly selection: Selection
  onOpen(): void
}

const failureIn = (failures: readonly FailureResult[] | undefined, id: string): FailureResult | undefined =>
  failures?.find(({ failure }) => failure.id === id)

/** A line for each failure. With several variants, a failure has one line per variant, so that their bars can be compared. */
export function FailureList({ review, earlier, selection, onOpen }: Props) {
  const [hasPointer, setPointer] = useState(false)
  const [hasFocus, setFocus] = useState(false)
  const order = useRef<ListOrder>(undefined)
  order.current = nextOrder(order.current, review, hasPointer || hasFocus)
  const { variants, system } = review
  const { waits } = labReviewOf(system)
  const scale = findWaitScaleMs(review)
  const isCompared = variants.length > 1

  function select(reviewed: number, failureId: string, rowMeasure: string | undefined): void {
    changeView({ reviewed, row: failureId, rowMeasure })
    keepSelection()
  }

  function keyed(event: KeyboardEvent<HTMLElement>): void {
    const target = buttonAfter(event)
    if (!target) return
    event.preventDefault()
    const lines = order.current?.ids.flatMap((id) =>
      variants.flatMap(({ failures }, n) => (failureIn(failures, id) ? { id, n } : [])),
    )
    const { id, n } = lines?.[target.line] ?? {}
    if (id !== undefined && n !== undefined) select(n, id, waits[target.column - 1])
    target.button.focus()
  }

  return (
    <table
      className={isCompared ? 'review-list compared' : 'review-list'}
      aria-busy={review.activity !== undefined}
      onPointerEnter={() => setPointer(true)}
      onPointerLeave={() => setPointer(false)}
      onFocus={({ target }) => setFocus(target.matches(':focus-visible'))}
      onBlur={() => setFocus(false)}
      onKeyDown={keyed}
    >
      <thead>
        <tr>
          <th scope="col">Failure, with the worst of all its runs</th>
          {waits.map((id) => (
            <th key={id} scope="col" className="review-wait">
              {labOf(system).measures[id].column}
            </th>
          ))}
          <th scope="col" className="review-today">
            {isCompared ? 'As it is' : 'Today'}
          </th>
          <th scope="col" className="review-proposed">
            {isCompared ? 'Changed' : 'Proposed'}
          </th>
        </tr>
      </thead>
      {order.current.ids.map((id) => (
        <tbody key={id}>
          {isCompared && (
            <tr className="review-group">
              <th scope="rowgroup" colSpan={waits.length + 3}>
                {variants.map(({ failures }) => failureIn(failures, id)).find(Boolean)?.failure.title}
              </th>
            </tr>
          )}
          {variants.map((variant, n) => {
            const failure = failureIn(variant.failures, id)
            return failure ? (
              <FailureLine
                key={n}
                {...{ review, failure, scale, onOpen }}
                proposed={failureIn(variant.changes?.failures, id)}
                earlier={failureIn(earlier?.variants[n]?.failures, id)}
                name={isCompared ? variant.name : undefined}
                hasId={variant === selection.variant}
                measure={failure === selection.failure ? selection.measure : undefined}
                onSelect={(measure) => select(n, id, measure)}
              />
            ) : (
              <tr key={n} className="review-absent">
                <th scope="row">{variant.name}</th>
                <td colSpan={waits.length + 2}>does not apply</td>
              </tr>
            )
          })}
        </tbody>
      ))}
    </table>
  )
}

/** The button that an arrow key, Home or End leads to, with its place. Column 0 is the title, and the waits follow. */
function buttonAfter(
  event: KeyboardEvent<HTMLElement>,
): { button: HTMLElement; line: number; column: number } | undefined {
  if (event.altKey || event.ctrlKey || event.metaKey) return undefined
  const grid = [...event.currentTarget.querySelectorAll('.review-line')].map((line) => [
    ...line.querySelectorAll<HTMLElement>('button'),
  ])
  const y = grid.findIndex((buttons) => buttons.includes(event.target as HTMLElement))
  const x = grid[y]?.indexOf(event.target as HTMLElement)
  const places: Record<string, [line: number, column: number] | undefined> = {
    ArrowUp: [y - 1, x],
    ArrowDown: [y + 1, x],
    ArrowLeft: [y, x - 1],
    ArrowRight: [y, x + 1],
    Home: [0, x],
    End: [grid.length - 1, x],
  }
  const [line, column] = places[event.key] ?? [-1, -1]
  const button = grid[line]?.[column]
  return button && { button, line, column }
}
