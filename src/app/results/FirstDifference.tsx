import { letterOf } from '../../core/text/letter.ts'
import { toPlainText } from '../../core/text/richText.ts'
import type { Comparison } from '../../results/firstDifference.ts'
import { Icon } from '../controls/Icon.tsx'
import { RichTextView } from '../controls/RichTextView.tsx'
import { type EventRef, type Run, setAppState, useAppState } from '../state/state.ts'
import { formatExactInstant } from '../timeline/cursor/instantText.ts'
import { firstDifferenceText, goToFirstDifference, isFirstDifference, useComparisons } from './differences.ts'

const setOnlyDifferences = (on: boolean): void => setAppState({ only: on ? 'differences' : undefined })

/** Toggles the filter that lists only events in which adjacent variants differ. */
export function DifferencesToggle() {
  const on = useAppState((state) => state.only === 'differences')
  return (
    <button
      type="button"
      className="bare"
      aria-label="Only differences"
      aria-pressed={on}
      title="Only where neighbouring variants differ"
      onClick={() => setOnlyDifferences(!on)}
    >
      ≠
    </button>
  )
}

/** Shown while the differences filter is on. It links to each pair's first difference and can turn the filter off. */
export function DifferencesBanner({ run }: { readonly run: Run }) {
  const on = useAppState((state) => state.only === 'differences')
  const comparisons = useComparisons(run)
  if (!on || comparisons.length === 0) return null
  return (
    <section className="only" aria-label="Only differences">
      <p>
        Only differences
        {comparisons.some(({ isDone }) => !isDone) && <span role="status">, still being looked for</span>}. The first:{' '}
        {comparisons.map((comparison, pair) => (
          <span key={pair}>
            {pair > 0 && ' · '}
            <FirstDifferenceLink run={run} comparison={comparison} pair={pair} among={comparisons.length} />
          </span>
        ))}
      </p>
      <button
        type="button"
        className="icon bare"
        aria-label="Show more than differences"
        title="Show all"
        onClick={() => setOnlyDifferences(false)}
      >
        <Icon name="remove" />
      </button>
    </section>
  )
}

type FirstDifferenceLinkProps = {
  readonly run: Run
  readonly comparison: Comparison
  readonly pair: number
  /** The number of pairs. */
  readonly among: number
}

/** A link to the first difference of a pair of variants. */
function FirstDifferenceLink({ run, comparison: { firstDifference, isDone }, pair, among }: FirstDifferenceLinkProps) {
  const between = among > 1 ? `${letterOf(pair)} → ${letterOf(pair + 1)} ` : ''
  if (!firstDifference) return `${between}${isDone ? 'none' : '…'}`
  return (
    <button
      type="button"
      className="link"
      title={toPlainText(firstDifferenceText(run, pair))}
      onClick={() => goToFirstDifference(run, pair)}
    >
      {between}at {formatExactInstant(run.scenario, firstDifference.at)}
    </button>
  )
}

/** Describes the first difference of two adjacent variants if it is the selected event. */
export function FirstDifferenceNote({ run, place }: { readonly run: Run; readonly place: EventRef }) {
  const comparisons = useComparisons(run)
  return comparisons.map(
    (comparison, pair) =>
      isFirstDifference(comparison, pair, place) && (
        <p key={pair} className="parting">
          <span>
            First difference of {letterOf(pair)} and {letterOf(pair + 1)}.{' '}
            <RichTextView richText={firstDifferenceText(run, pair)} />
          </span>
        </p>
      ),
  )
}
