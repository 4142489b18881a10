import { type KeyboardEvent, useRef } from 'react'
import { formatNumber } from '../../base/core/text/number.ts'
import { MAX_SEARCHED_LINES } from './eventList.ts'
import { onSearchMounted } from './focusSearch.ts'

type SearchProps = {
  readonly text: string
  readonly found: readonly number[]
  /** The number of events that pass the filter. */
  readonly total: number
  readonly here: number
  readonly onText: (text: string) => void
  readonly onCycle: (direction: 1 | -1) => void
}

/** Returns `3 of 12` if the selected line is a match, or else only `12`. */
function describeMatches(matchingLines: readonly number[], selectedLine: number): string {
  if (matchingLines.length === 0) return 'no matches'
  const total = formatNumber(matchingLines.length)
  const selectedIndex = matchingLines.indexOf(selectedLine)
  return selectedIndex >= 0 ? `${formatNumber(selectedIndex + 1)} of ${total}` : total
}

/** The search field of the event list. It shows the number of matches and which one is selected. */
export function Search({ text, found, total, here, onText, onCycle }: SearchProps) {
  const from = useRef<Element>(null)
  const count = describeMatches(found, here)
  const keyed = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter') onCycle(event.shiftKey ? -1 : 1)
    if (event.key !== 'Escape') return
    onText('')
    event.currentTarget.blur()
    if (from.current instanceof HTMLElement) from.current.focus()
  }
  return (
    <>
      <search className="search">
        <input
          type="search"
          id="search"
          ref={onSearchMounted}
          aria-label="Search events"
          placeholder="Search events"
          value={text}
          onChange={(event) => onText(event.target.value)}
          onFocus={(event) => {
            from.current = event.relatedTarget
          }}
          onKeyDown={keyed}
        />
        {text.trim() !== '' && <output className="quiet">{count}</output>}
        {text === '' && <kbd>/</kbd>}
      </search>
      {text.trim() !== '' && total > MAX_SEARCHED_LINES && (
        <p className="quiet more-lines" role="status">
          Only the first {formatNumber(MAX_SEARCHED_LINES)} events were searched. Use a filter to search later ones.
        </p>
      )}
    </>
  )
}
