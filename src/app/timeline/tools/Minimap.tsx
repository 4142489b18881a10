import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import { formatRange, formatRunEnd } from '../../../analysis/results/text/instantText.ts'
import type { AxisView } from '../../../drawing/timeline/axis/axis.ts'
import { shiftView, wholeRunView } from '../../../drawing/timeline/axis/view.ts'
import type { ViewStateSource } from '../../../drawing/timeline/content.ts'
import {
  type MinimapContent,
  type MinimapElements,
  MinimapRenderer,
} from '../../../drawing/timeline/minimap/minimap.ts'
import { zoomView } from '../../../drawing/timeline/minimap/viewBox.ts'
import { findParts } from '../../../drawing/timeline/overlay/overlay.ts'
import { headlineTimes } from '../../state/results.ts'
import type { StoredRun } from '../../state/state.ts'
import { changeView } from '../../state/view/changeView.ts'
import { seek, setVisibleRange } from '../../state/view/view.ts'
import './tools.css'

const parts = ['strip', 'canvas', 'before', 'after', 'box', 'cursor'] as const

const partsOf = (root: HTMLElement): MinimapElements => ({ root, ...findParts(root, 'minimap', parts) })

/** An overview of the whole run that shows the visible range. Screen readers treat it as the timeline's scroll bar. */
export function Minimap({ run, live }: { readonly run: StoredRun; readonly live: ViewStateSource }) {
  const root = useRef<HTMLDivElement>(null)
  const overview = useRef<MinimapRenderer>(undefined)
  const content = useMemo(() => contentOf(run), [run])
  const latest = useRef(content)
  latest.current = content
  useLayoutEffect(() => {
    if (!root.current) return undefined
    const made = new MinimapRenderer(partsOf(root.current), live, latest.current)
    overview.current = made
    return () => made.destroy()
  }, [live])
  useEffect(() => overview.current?.update(content), [content])
  return (
    <div
      className="minimap"
      role="scrollbar"
      aria-label="Minimap"
      aria-controls="picture"
      aria-orientation="horizontal"
      aria-valuemin={0}
      aria-valuenow={0}
      tabIndex={0}
      title="Drag the box to pan, or its edges to zoom. Drag outside it to show another range."
      ref={root}
      onFocus={keepOpen}
      onPointerDownCapture={keepOpen}
      onKeyDown={(event) => handleKey(event, overview.current, content.until)}
    >
      <div className="minimap-strip">
        <canvas className="minimap-canvas" aria-hidden="true" />
        <div className="minimap-before" />
        <div className="minimap-after" />
        <div className="minimap-box" />
        <div className="minimap-cursor" />
      </div>
    </div>
  )
}

/** A minimap that is in use must not disappear when it reaches the whole run. */
const keepOpen = (): void => changeView({ minimap: true })

function contentOf(run: StoredRun): MinimapContent {
  const { until } = run
  return {
    groups: run.variants.map(({ group }) => group),
    headlines: headlineTimes(run),
    until,
    spoken: ({ from, to }) =>
      to - from >= wholeRunView(until).to
        ? `Whole run, ${formatRunEnd(run.scenario, until)}`
        : `${formatRange(run.scenario, { from, to })} of ${formatRunEnd(run.scenario, until)}`,
    onView: setVisibleRange,
    onCursor: seek,
  }
}

const ZOOM = 1.5
/** How far the arrow and page keys pan, as fractions of the visible range. */
const ARROW = 0.1
const PAGE = 0.9

type Move = (view: AxisView, until: number) => AxisView | undefined

const panByFraction = (share: number): Move => {
  return (view, until) => shiftView(view, share * (view.to - view.from), until)
}
const zoom = (factor: number): Move => {
  return (view, until) => zoomView(view, factor, until)
}

const keys: { readonly [key: string]: Move } = {
  ArrowLeft: panByFraction(-ARROW),
  ArrowRight: panByFraction(ARROW),
  PageUp: panByFraction(-PAGE),
  PageDown: panByFraction(PAGE),
  '+': zoom(1 / ZOOM),
  '=': zoom(1 / ZOOM),
  ArrowUp: zoom(1 / ZOOM),
  '-': zoom(ZOOM),
  ArrowDown: zoom(ZOOM),
  Home: () => undefined,
}

/**
 * Pans and zooms on the minimap's linear scale. preventDefault() keeps the global shortcuts from handling the key
 * again.
 */
function handleKey(event: KeyboardEvent, overview: MinimapRenderer | undefined, until: number): void {
  const move = Object.hasOwn(keys, event.key) ? keys[event.key] : undefined
  if (!overview || !move || event.altKey || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  setVisibleRange(move(overview.view(), until))
}
