import {
  type ReactNode,
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import type { Lane, LaneGroup } from '../../core/lanes/lane.ts'
import { letterOf } from '../../core/text/letter.ts'
import { faultKindsIn } from '../../scenario/faultFields.ts'
import { Timeline, type TimelineGroup, type TimelineHandle } from '../../timeline/Timeline.tsx'
import { Icon, type IconName } from '../controls/Icon.tsx'
import { useScreenSize } from '../frame/screenSize.ts'
import { reportDrawn } from '../state/run.ts'
import { appState, type Run, useAppState } from '../state/state.ts'
import {
  activeOverlay,
  cursorTime,
  markedRange,
  seek,
  selectEvent,
  selectedEvent,
  setVisibleRange,
  toggleAxis,
  visibleRange,
} from '../state/view/view.ts'
import { visibleLaneGroups } from '../state/view/visibleLanes.ts'
import Compare from './Compare.tsx'
import { describeCursor } from './cursor/cursorText.ts'
import { followPlayhead } from './cursor/followPlayhead.ts'
import { stepBy } from './cursor/stepping.ts'
import FaultTool from './FaultTool.tsx'
import LaneOpener from './LaneOpener.tsx'
import Overview from './Overview.tsx'
import { ribbonsOf } from './ribbons.ts'
import { tooltipOf } from './tooltip.ts'
import { centerSelection, fitAll, registerTimeline, scrollToSelection, zoomBy } from './zoom.ts'

/** The expand button next to a lane's name, if the lane has inner lanes. */
const openerOf = (lane: Lane): ReactNode => lane.inside && <LaneOpener lane={lane} />

/** The time of each pair's first difference, where already known. */
type FirstDifferenceTimes = { readonly run: Run; readonly instants: readonly (number | undefined)[] }

/** The timeline and its tools. Space for the minimap is reserved to avoid a layout shift. */
export function Timelines() {
  const run = useAppState((state) => state.run)
  const [parted, part] = useState<FirstDifferenceTimes>()
  const [picture, setPicture] = useRefState<TimelineHandle>()
  const [way, setWay] = useRefState<HTMLElement>()
  const [tool, setTool] = useRefState<HTMLElement>()
  useEffect(() => registerTimeline(picture), [picture])
  useEffect(() => picture && followPlayhead(picture), [picture])
  // For a newly opened scenario, scroll to the selected event.
  useLayoutEffect(() => {
    if (!run || !picture || !column.current || appState().before) return undefined
    return repeatUntilInteraction(column.current, () => scrollToSelection(picture, true))
  }, [run, picture])
  const column = useRef<HTMLElement>(null)
  useEffect(() => scaleForPrint(column), [])
  return (
    <section className="column timelines" aria-labelledby="timelines" ref={column}>
      <header className="column-head">
        <h2 id="timelines">The timelines</h2>
        <div className="way" ref={setWay} />
        <Tools picture={picture} markTool={setTool}>
          {run && run.answers.length > 1 && <Compare run={run} picture={picture} onParted={part} />}
        </Tools>
      </header>
      <div className="minimap-place">
        {run && picture && way && tool && <Overview {...{ run, live, picture, way, tool }} />}
      </div>
      <div className="column-body" id="picture">
        {run && (
          <RunTimeline
            run={run}
            held={setPicture}
            firstDifferences={parted?.run === run ? parted.instants : undefined}
          />
        )}
      </div>
    </section>
  )
}

/** Calls `act` now and on every resize, until the user interacts with the page or the returned function is called. */
function repeatUntilInteraction(within: HTMLElement, act: () => void): () => void {
  const ending = new AbortController()
  const settling = new ResizeObserver(act)
  for (const part of within.querySelectorAll('.column-body, .timeline-body')) settling.observe(part)
  ending.signal.addEventListener('abort', () => settling.disconnect())
  for (const event of ['pointerdown', 'wheel', 'keydown', 'touchmove'])
    window.addEventListener(event, () => ending.abort(), { capture: true, passive: true, signal: ending.signal })
  act()
  return () => ending.abort()
}

/** The printable width of A4 and Letter in portrait orientation, in pixels. */
const PRINT_WIDTH = 700

/** Chromium scales a printed canvas in steps of this size, regardless of the surrounding zoom. */
const PRINT_ZOOM_STEP = 1 / 32

/** Scales the timeline down to the paper's width, because it is not redrawn for printing. */
function scaleForPrint({ current: column }: RefObject<HTMLElement | null>): () => void {
  const keep = () => {
    if (!column) return
    const width = column.offsetWidth
    column.style.setProperty('--printed-width', `${width}px`)
    column.style.setProperty(
      '--printed-zoom',
      String(Math.min(Math.floor(PRINT_WIDTH / width / PRINT_ZOOM_STEP) * PRINT_ZOOM_STEP, 1)),
    )
  }
  window.addEventListener('beforeprint', keep)
  return () => window.removeEventListener('beforeprint', keep)
}

/** A ref stored as state, so that the component renders again when it is set. */
function useRefState<T>(): [held: T | undefined, hold: (held: T | null) => void] {
  const [held, setHeld] = useState<T>()
  return [held, useCallback((next: T | null) => setHeld(() => next ?? undefined), [])]
}

/** The state that the timeline reads on every frame. */
const live = {
  get: () => {
    const state = appState()
    const place = selectedEvent(state)
    return {
      view: visibleRange(state),
      axis: state.axis,
      cursor: cursorTime(state),
      selected: place && { group: place.variant, row: place.row },
      marked: markedRange(state),
    }
  },
  subscribe: (changed: () => void) => useAppState.subscribe(changed),
}

type RunTimelineProps = {
  readonly run: Run
  readonly held: (picture: TimelineHandle | null) => void
  readonly firstDifferences: FirstDifferenceTimes['instants'] | undefined
}

function RunTimeline({ run, held, firstDifferences }: RunTimelineProps) {
  const narrow = useScreenSize() === 'narrow'
  const lanes = useAppState((state) => visibleLaneGroups({ run, opened: state.opened }))
  const groups = useMemo(() => groupsOf(run, lanes), [run, lanes])
  const ribbons = useMemo(() => ribbonsOf(run, firstDifferences), [run, firstDifferences])
  const overlay = useAppState((state) => activeOverlay(state))
  return (
    <Timeline
      ref={held}
      groups={groups}
      ribbons={ribbons}
      overlay={overlay}
      until={run.scenario.until}
      live={live}
      tooltip={(group, row) => tooltipOf(run, group, row)}
      spoken={describeCursor}
      onView={setVisibleRange}
      onCursor={seek}
      onSelect={selectEvent}
      onDrawn={() => reportDrawn(run)}
      tool={openerOf}
      onWhy={narrow ? scrollToWhy : undefined}
      describedBy="transcript"
    />
  )
}

/** In the narrow layout, the Why panel is below the timeline. */
const scrollToWhy = (): void => document.getElementById('reasons')?.scrollIntoView({ block: 'start' })

const groupsOf = (run: Run, lanes: readonly LaneGroup[]): readonly TimelineGroup[] =>
  lanes.flatMap((group, index) => {
    const variant = run.scenario.variants[index]
    return variant ? [{ name: variant.name, letter: letterOf(index), group }] : []
  })

type ToolsProps = {
  readonly picture: TimelineHandle | undefined
  readonly markTool: (place: HTMLElement | null) => void
  readonly children: ReactNode
}

function Tools({ picture, markTool, children }: ToolsProps) {
  const axis = useAppState((state) => state.axis)
  const zoomed = useAppState((state) => state.range !== undefined)
  const hasFaults = useAppState((state) => faultKindsIn(state.draft.scenario).length > 0)
  return (
    <div className="tools" role="toolbar" aria-label="View of the timelines">
      {hasFaults && <FaultTool picture={picture} />}
      {children}
      <button
        type="button"
        className="axis-switch"
        aria-pressed={axis === 'linear'}
        title="Elastic or true linear axis (L)"
        onClick={toggleAxis}
      >
        {axis === 'elastic' ? 'elastic' : 'linear'} <span className="axis-word">axis</span> <kbd>L</kbd>
      </button>
      <Tool name="zoomOut" label="Zoom out" keys="-" onClick={() => zoomBy(1.5)} />
      <Tool name="zoomIn" label="Zoom in" keys="+" onClick={() => zoomBy(1 / 1.5)} />
      <Tool name="fit" label="Show the whole run" keys="0" onClick={fitAll} disabled={!zoomed} />
      <Tool name="center" label="Show the selection in the middle" keys="F" onClick={centerSelection} />
      <span className="mark-tool" ref={markTool} />
      <Tool name="previous" label="Step to the previous event" keys="," onClick={() => stepBy(-1)} />
      <Tool name="next" label="Step to the next event" keys="." onClick={() => stepBy(1)} />
    </div>
  )
}

type ToolProps = {
  readonly name: IconName
  readonly label: string
  readonly keys: string
  readonly onClick: () => void
  readonly disabled?: boolean
}

function Tool({ name, label, keys, onClick, disabled = false }: ToolProps) {
  return (
    <button
      type="button"
      className="icon bare"
      aria-label={label}
      title={`${label} ( ${keys} )`}
      disabled={disabled}
      onClick={onClick}
    >
      <Icon name={name} />
    </button>
  )
}
