// What changes gain and cost. The review has these texts only for the values on screen.

import type { Advice, Cost } from '../../../analysis/results/analysis.ts'
import type { Changes, FailureResult } from '../../../analysis/review/types.ts'
import { conditionOf, verdictOf } from '../../../analysis/review/words.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { usePrinting } from '../../frame/screenSize.ts'
import { openRun } from '../openRun.ts'

type Props = {
  readonly today: readonly FailureResult[]
  readonly changes: Changes
  /** All advice of the changes, or that of one of them. */
  readonly advice: readonly Advice[]
}

/** Further costs are folded, so that the picture below stays in view. */
const OPEN_COSTS = 2

/** A worse value of a measure that misses its requirement is more than a cost. */
export function Effects({ today, changes: { rows, isOwn, isDraft }, advice }: Props) {
  const isPrinting = usePrinting()
  const all = [...new Map(advice.flatMap(({ costs }) => costs).map((cost) => [cost.text, cost])).values()]
  const isMissed = (id: string): boolean => rows.some(({ outcomes }) => outcomes[id]?.status === 'fails')
  const harms = all.filter(({ measures }) => isOwn && measures.some(isMissed))
  const costs = all.filter((cost) => !harms.includes(cost))
  const isUnchecked = isOwn || isDraft
  const warning = isUnchecked && (advice.at(0)?.note ?? describeNewFailures(today, rows))
  const worse = [warning, ...harms.map(({ text }) => text)].filter(Boolean).join(' ')
  const gains = advice.flatMap(({ label, result, note }) => [
    ...(result ? [`${result}.`] : []),
    ...(note && !isUnchecked ? [advice.length > 1 ? `${label}: ${note}` : note] : []),
  ])
  const folded = costs.length > OPEN_COSTS + 1 && !isPrinting ? costs.slice(OPEN_COSTS) : []
  return (
    <>
      <div aria-live="polite">
        {worse && (
          <p className="proposal-worse">
            <b>Worse than today.</b> {withNonBreakingSpaces(worse)}
          </p>
        )}
      </div>
      {gains.length > 0 && <p title={advice[0].verified}>{withNonBreakingSpaces([...new Set(gains)].join(' '))}</p>}
      <Costs costs={costs.filter((cost) => !folded.includes(cost))} />
      {folded.length > 0 && (
        <details>
          <summary className="quiet">{formatCount(folded.length, 'more cost')}</summary>
          <Costs costs={folded} />
        </details>
      )}
    </>
  )
}

/** One run decides that a row fails, so this is known before the test ends. Both lists have the same order. */
function describeNewFailures(today: readonly FailureResult[], proposed: readonly FailureResult[]): string | undefined {
  const failing = proposed.filter(
    (row, n) => verdictOf(row) === 'fails' && verdictOf(today[n]) === 'holds' && !today[n].warning,
  )
  const conditions = formatList(failing.map(({ failure }) => conditionOf(failure)))
  return failing.length > 0 ? `A requirement now fails ${conditions}.` : undefined
}

const Costs = ({ costs }: { readonly costs: readonly Cost[] }) =>
  costs.map(({ text, scenario }) => (
    <p key={text} className="quiet">
      {scenario ? (
        <button type="button" className="link" title="Show this run" onClick={() => openRun(scenario)}>
          Drawback:
        </button>
      ) : (
        'Drawback:'
      )}{' '}
      {withNonBreakingSpaces(text)}
    </p>
  ))
