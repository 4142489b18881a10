import type { MouseEvent } from 'react'
import { flushSync } from 'react-dom'
import { measureOf } from '../../results/measures.ts'
import { variantName } from '../../results/variantNames.ts'
import { Icon } from '../controls/Icon.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useChanges } from '../results/useChanges.ts'
import { bandResultsOf, comparedIn } from '../state/results.ts'
import { appState, type Run, setAppState, useAppState } from '../state/state.ts'
import { includeInCompared } from '../state/view/compared.ts'
import { selectEvent } from '../state/view/view.ts'
import { isVariantOpen } from '../state/view/visibleLanes.ts'
import './variantBand.css'

/** With more characters than this, a narrow band uses a smaller font. */
const LONG_TEXT = 34

/** Keeps a count on the same line as its noun. */
const withCountsJoined = (name: string): string => name.replace(/ (\d+) /g, ' $1\u00a0')

/** The band above a variant's lanes: its name and its result. */
export function VariantBand({ run, variant }: { readonly run: Run; readonly variant: number }) {
  const compared = useAppState((state) => comparedIn(run, state.compared).includes(variant))
  const isOpen = useAppState((state) => state.tab !== undefined || isVariantOpen(state, variant))
  const name = variantName(run.scenario, variant)
  const { outcome, figure, tone } = bandResultsOf(run)[variant]
  const previous = useChanges()?.results[variant]
  const isLong = name.length + Math.max(figure.length, previous?.length ?? 0) > LONG_TEXT
  const onClick = ({ currentTarget }: MouseEvent): void => {
    if (compared && isOpen) return selectResult(run, variant)
    flushSync(() => {
      includeInCompared(variant)
      if (!isVariantOpen(appState(), variant))
        setAppState(({ revealed }) => ({ revealed: [...revealed, { variant, lanes: [] }] }))
    })
    // The band moves when another variant closes.
    currentTarget.scrollIntoView?.({ block: 'nearest' })
  }
  return (
    <h3 className={`band tone-${tone}${isLong ? ' band-long' : ''}`}>
      <button
        type="button"
        title={compared && isOpen ? 'Show the event behind this result' : 'Open and compare this variant'}
        onClick={onClick}
      >
        <span className="band-name">{withCountsJoined(name)}</span> {!isOpen && <Icon name="down" />}
        <span className="band-outcome">{withNonBreakingSpaces(outcome)}</span>{' '}
        <span className="band-result">
          <strong>{withNonBreakingSpaces(figure)}</strong> {previous && <small>{previous}</small>}
        </span>
      </button>
    </h3>
  )
}

/** Selects the event of a variant's result. If that event never occurred, selects the one that explains why. */
function selectResult(run: Run, variant: number): void {
  const row = run.readings[variant][measureOf(run)]?.row ?? -1
  if (row >= 0) return selectEvent(variant, row)
  const event = run.model.firstEvent(run, measureOf(run), [{ index: variant, name: '' }])
  selectEvent(variant, event?.variant === variant ? event.row : run.traces[variant].rows - 1)
}
