import { hidesFuture } from '../state/view/hiddenFuture.ts'
import './events.css'
import {
  type KeyboardEvent,
  type RefObject,
  useDeferredValue,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatExactInstant } from '../../analysis/results/text/instantText.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { type AppState, type EventRef, type StoredRun, useAppState } from '../state/state.ts'
import { cursorTime, eventAtCursor, selectEvent } from '../state/view/view.ts'
import {
  type EventFilter,
  type EventList,
  lineAt,
  lineOf,
  listEvents,
  mainEvents,
  matchingLines,
  noFilter,
  onlyLines,
} from './eventList.ts'
import { Filters } from './Filters.tsx'
import { Search } from './Search.tsx'

/** The Events panel: a list of the run's events with search and filters. It shares its cursor with the timeline. */
export function Events() {
  // Deferred so that the timeline renders first.
  const run = useDeferredValue(useAppState((state) => state.run))

  return <div className="events">{run && <EventsOfRun run={run} />}</div>
}

/** The time in ms at which the list ends while the future is hidden. During playback, it advances by whole seconds. */
function listedUntil(state: AppState): number | undefined {
  if (!hidesFuture(state)) return undefined
  const at = cursorTime(state)
  return state.playing ? at - (at % 1000) : at
}

function EventsOfRun({ run }: { readonly run: StoredRun }) {
  const [filter, setFilter] = useState<EventFilter>(mainEvents)
  const [text, setText] = useState('')
  const wanted = useDeferredValue(text)
  const variants = run.variants.length
  const { topics } = run.model.events
  // Ignore a filter on a removed variant, or on a topic that this lab does not have.
  const held = useMemo(() => {
    const topic = topics.includes(filter.topic) ? filter.topic : mainEvents.topic
    const variant = filter.variant !== undefined && filter.variant >= variants ? undefined : filter.variant
    return { ...filter, topic, variant }
  }, [filter, topics, variants])
  const end = useDeferredValue(useAppState(listedUntil))
  const passing = useMemo(() => listEvents(run, held, end), [run, held, end])
  const marks = useMemo(() => matchingLines(run, passing, wanted), [run, passing, wanted])
  const [alone, setAlone] = useState(false)
  const isSearch = wanted.trim() !== ''
  const events = useMemo(
    () => (alone && isSearch ? onlyLines(passing, marks) : passing),
    [alone, isSearch, passing, marks],
  )
  const found = events === passing ? marks : [...marks.keys()]
  const hidden = useMemo(
    () => (end === undefined ? hiddenMatchCount(run, found, wanted) : 0),
    [run, found, wanted, end],
  )
  const place = useDeferredValue(useAppState((state) => eventAtCursor(state)))
  const here = place ? lineAt(run, events, place.variant, place.event) : -1
  const cycle = (direction: 1 | -1) => {
    // Enter searches for the field's current text, even if the deferred list still shows the previous matches.
    const list = wanted === text ? events : passing
    const finds = wanted === text ? found : matchingLines(run, passing, text)
    const from = place ? lineAt(run, list, place.variant, place.event) : -1
    const next =
      direction === 1
        ? (finds.find((line) => line > from) ?? finds[0])
        : (finds.findLast((line) => line < from) ?? finds.at(-1))
    if (next !== undefined) selectLine(run, list, next)
  }
  return (
    <>
      <Search total={passing.length} text={text} found={found} here={here} onText={setText} onCycle={cycle} />
      <Filters run={run} filter={held} onFilter={setFilter} />
      {isSearch && (
        <label className="filters">
          <input type="checkbox" checked={alone} onChange={(event) => setAlone(event.target.checked)} />
          Show only matches
        </label>
      )}
      {hidden > 0 && <HiddenMatches count={hidden} onShow={() => setFilter(everything)} />}
      <Lines run={run} events={events} here={here} place={place} wanted={wanted} />
      {events.more > 0 && (
        <p className="quiet more-lines">
          {formatNumber(events.more)} later events are not listed. Use a filter to see them.
        </p>
      )}
    </>
  )
}

/** Matches all events, including polls and random draws. */
const everything: EventFilter = { ...noFilter, topic: 'everything' }

/** How many matches the filter hides. Counted only when the search has no visible match. */
const hiddenMatchCount = (run: StoredRun, found: readonly number[], wanted: string): number =>
  found.length > 0 || wanted.trim() === '' ? 0 : matchingLines(run, listEvents(run, everything), wanted).length

function HiddenMatches({ count, onShow }: { readonly count: number; readonly onShow: () => void }) {
  return (
    <p className="quiet more-lines" role="status">
      {formatNumber(count)} hidden by the filter.{' '}
      <button type="button" className="link" onClick={onShow}>
        Show everything
      </button>
    </p>
  )
}

function selectLine(run: StoredRun, events: EventList, line: number): void {
  const { variant, event } = lineOf(run, events, line)
  selectEvent(variant, event)
}

/** The user's root font size relative to 16 px. */
const fontScale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1

/** In pixels. It has room for a sentence of 3 lines. */
const MIN_LINE_HEIGHT = Math.round(80 * fontScale)
/** Extra lines rendered above and below the viewport. */
const OVERSCAN_LINES = 6

type LinesProps = {
  readonly run: StoredRun
  readonly events: EventList
  readonly here: number
  readonly place: EventRef | undefined
  readonly wanted: string
}

/** A virtualized list. Only the visible lines are in the DOM, and ARIA attributes report the total. */
function Lines({ run, events, here, place, wanted }: LinesProps) {
  const box = useRef<HTMLDivElement>(null)
  const [top, setTop] = useState(0)
  const [height, setHeight] = useState(400)
  const lineHeight = useLineHeight(box, top, setTop)
  useEffect(() => {
    const element = box.current
    if (element === null) return undefined
    const measure = () => setHeight(element.clientHeight || 400)
    measure()
    if (typeof ResizeObserver === 'undefined') return undefined
    const resized = new ResizeObserver(measure)
    resized.observe(element)
    return () => resized.disconnect()
  }, [])
  const seen = useRef({ top, lineHeight })
  seen.current = { top, lineHeight }
  useEffect(() => {
    const to = here < 0 ? undefined : scrollTopFor(seen.current, height, here)
    if (box.current === null || to === undefined) return
    box.current.scrollTop = to
    setTop(to)
    // A height change can move the selected line out of view.
  }, [here, height])

  const first = Math.max(Math.floor(top / lineHeight) - OVERSCAN_LINES, 0)
  const last = Math.min(Math.ceil((top + height) / lineHeight) + OVERSCAN_LINES, events.length)
  const lines = Array.from({ length: Math.max(last - first, 0) }, (_, i) => first + i)
  return (
    <div
      className="lines"
      role="listbox"
      aria-label="Events"
      tabIndex={0}
      aria-activedescendant={here >= first && here < last ? `line-${here}` : undefined}
      ref={box}
      onScroll={(event) => setTop(event.currentTarget.scrollTop)}
      onKeyDown={(event) => handleListKey(event, run, events, here, Math.max(Math.floor(height / lineHeight) - 1, 1))}
    >
      <div className="lines-room" role="presentation" style={{ height: events.length * lineHeight }}>
        {lines.map((line) => (
          <Line
            key={line}
            run={run}
            events={events}
            line={line}
            lineHeight={lineHeight}
            chosen={line === here}
            exact={isExact(events, line, place)}
            wanted={wanted}
          />
        ))}
        {events.length === 0 && <p className="quiet nothing">No events match the filter.</p>}
      </div>
    </div>
  )
}

/**
 * Returns the height of a line in pixels. All lines have the same, so that the list can compute the position of any. It
 * grows when a longer sentence is rendered, and the line at the top of the list stays there.
 */
function useLineHeight(box: RefObject<HTMLElement | null>, top: number, setTop: (top: number) => void): number {
  const [lineHeight, setLineHeight] = useState(MIN_LINE_HEIGHT)
  const keptTop = useRef<number>(undefined)
  useLayoutEffect(() => {
    const list = box.current
    if (!list) return
    // The list can scroll that far only now that it has its new height.
    if (keptTop.current !== undefined) list.scrollTop = keptTop.current
    keptTop.current = undefined
    const neededHeight = Math.max(...[...list.querySelectorAll<HTMLElement>('.line')].map((line) => line.offsetHeight))
    if (neededHeight <= lineHeight) return
    keptTop.current = (top * neededHeight) / lineHeight
    setTop(keptTop.current)
    setLineHeight(neededHeight)
  })
  return lineHeight
}

const isExact = (events: EventList, line: number, place: EventRef | undefined): boolean =>
  events.variant[line] === place?.variant && events.event[line] === place?.event

/** The scroll offset that centers a line, or undefined if the line is already visible. */
function scrollTopFor(
  { top, lineHeight }: Record<'top' | 'lineHeight', number>,
  height: number,
  line: number,
): number | undefined {
  const from = line * lineHeight
  return from >= top && from + lineHeight <= top + height ? undefined : Math.max(from - height / 2 + lineHeight / 2, 0)
}

function handleListKey(event: KeyboardEvent, run: StoredRun, events: EventList, here: number, page: number): void {
  const steps: { readonly [key: string]: number } = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: page,
    PageUp: -page,
    Home: -events.length,
    End: events.length,
  }
  const step = steps[event.key]
  if (step === undefined || event.ctrlKey || event.metaKey || event.altKey || events.length === 0) return
  event.preventDefault()
  selectLine(run, events, Math.min(Math.max(here + step, 0), events.length - 1))
}

type LineProps = {
  readonly run: StoredRun
  readonly events: EventList
  readonly line: number
  readonly lineHeight: number
  readonly chosen: boolean
  readonly exact: boolean
  readonly wanted: string
}

function Line({ run, events, line, lineHeight, chosen, exact, wanted }: LineProps) {
  const { variant, event, at, description } = lineOf(run, events, line)
  const name = variantName(run.scenario, variant)
  const chosenClass = exact ? 'line chosen' : 'line near'
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list box has the keys of all its lines.
    <div
      id={`line-${line}`}
      className={chosen ? chosenClass : 'line'}
      role="option"
      aria-selected={chosen}
      aria-setsize={events.length}
      aria-posinset={line + 1}
      tabIndex={-1}
      title={description}
      style={{ top: line * lineHeight, minHeight: lineHeight }}
      onClick={() => selectEvent(variant, event)}
    >
      <span className="at">{formatExactInstant(run.scenario, at)}</span>{' '}
      {run.variants.length > 1 && (
        <>
          <b title={name}>{name}</b>
          <span className="unseen">: </span>
        </>
      )}
      <span className="says">
        <Highlighted text={description} wanted={wanted} />
      </span>
    </div>
  )
}

/** Highlights the first search match in a text. */
function Highlighted({ text, wanted }: { readonly text: string; readonly wanted: string }) {
  const from = wanted.trim() === '' ? -1 : text.toLowerCase().indexOf(wanted.trim().toLowerCase())
  if (from < 0) return text
  const to = from + wanted.trim().length
  return (
    <>
      {text.slice(0, from)}
      <mark>{text.slice(from, to)}</mark>
      {text.slice(to)}
    </>
  )
}
