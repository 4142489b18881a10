// The timeline: one group of lanes per variant, on a shared time axis. React mounts the elements and renders the names.
// TimelineRenderer draws the rest.

import './timeline.css'
import {
  type KeyboardEvent,
  memo,
  type ReactNode,
  type Ref,
  type RefObject,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { assert } from '../core/assert.ts'
import type { Lane, LaneGroup } from '../core/lanes/lane.ts'
import type { Axis, View } from './axis/axis.ts'
import { instantAfterKey } from './axis/sliderKeys.ts'
import { type GroupBox, HEADER_HEIGHT, layoutOf, NARROW_BREAKPOINT } from './layout.ts'
import type { SelectedRow } from './overlay/highlight.ts'
import type { LayerFactory } from './overlay/layer.ts'
import type { TooltipContent } from './overlay/overlay.ts'
import { scrollOffsetFor } from './overlay/scrollTo.ts'
import { type TimelineContent, TimelineRenderer, type ViewStateSource } from './renderer.ts'
import type { Ribbon } from './scene.ts'

export type TimelineGroup = {
  readonly name: string
  /** The letter that identifies the variant on the page. */
  readonly letter: string
  readonly group: LaneGroup
  /** Fills the band above the lanes, instead of the letter and the name. */
  readonly header?: ReactNode
}

/** The imperative API of the timeline. */
export type TimelineHandle = {
  /** The axis of the current view, as needed by `zoomAt`, `pan` and `panToCenter`. */
  readonly axis: () => Axis
  /**
   * Scrolls to the mark of an event unless it is already visible. With `jumps`, it scrolls immediately, before the
   * frame is drawn.
   */
  readonly reveal: (chosen: SelectedRow, jumps?: boolean) => void
  readonly focus: () => void
  /** Adds an interactive layer over the timeline. Returns a function that removes it. */
  readonly join: (make: LayerFactory) => () => void
}

export type TimelineProps = {
  readonly groups: readonly TimelineGroup[]
  /** The ribbon between each group and the next. */
  readonly ribbons?: readonly (Ribbon | undefined)[]
  /** The indexes of the groups from top to bottom. */
  readonly order?: readonly number[] | undefined
  /** What happens in each step, from step 1 on, for an axis that counts steps. */
  readonly stepLabels?: readonly string[] | undefined
  /** The indexes of two groups that are overlaid. */
  readonly overlay?: readonly [first: number, second: number] | undefined
  /** Renders a control next to the name of a lane. */
  readonly tool?: ((lane: Lane) => ReactNode) | undefined
  readonly until: number
  /** The view, axis, playhead and selection. They are read in each frame, without a React render. */
  readonly live: ViewStateSource
  readonly tooltip: (group: number, row: number) => TooltipContent
  readonly spoken: (at: number) => string
  readonly onView: (view: View) => void
  readonly onCursor: (at: number) => void
  readonly onSelect: (group: number, row: number) => void
  readonly onDrawn: () => void
  /**
   * Goes to the explanation of the selected mark. Undefined if the explanation is already shown next to the timeline.
   */
  readonly onWhy?: (() => void) | undefined
  readonly ref?: Ref<TimelineHandle>
  /** The id of an element that describes the run as text. */
  readonly describedBy?: string
}

/** The height of the playback controls, which cover the bottom of the window when the whole page scrolls. */
const PLAYBACK_BAR_HEIGHT = 64

export function Timeline(props: TimelineProps) {
  const { groups, live, overlay, order } = props
  const root = useRef<HTMLElement>(null)
  const stage = useRef<TimelineRenderer>(undefined)
  const narrow = useNarrow(root)
  const laneGroups = useMemo(() => groups.map(({ group }) => group), [groups])
  const layout = useMemo(() => layoutOf(laneGroups, [], narrow, overlay, order), [laneGroups, narrow, overlay, order])
  const content: TimelineContent = { ribbons: [], ...props, groups: laneGroups, layout }

  const latest = useRef(content)
  latest.current = content
  useLayoutEffect(() => {
    if (!root.current) return undefined
    const made = new TimelineRenderer(root.current, live, latest.current)
    stage.current = made
    return () => made.destroy()
  }, [live])
  useEffect(() => stage.current?.update(content))
  useImperativeHandle(props.ref, () => createHandle(root, stage, latest), [])

  return (
    <section
      className={narrow ? 'timeline narrow' : 'timeline'}
      aria-label="Timelines"
      aria-describedby={props.describedBy}
      ref={root}
    >
      <div className="timeline-axis" aria-hidden="true">
        <div className="timeline-strip" style={{ left: layout.left }} />
      </div>
      <div className="timeline-body" style={{ minHeight: layout.height }}>
        <canvas className="timeline-marks" role="img" aria-label="The lanes; the list of events tells the same run" />
        {(order ?? [...groups.keys()]).map((i) => (
          <LaneNames
            key={i}
            group={groups[i] as TimelineGroup}
            box={layout.groups[i]}
            over={overlay?.[1] === i ? groups[overlay[0]] : undefined}
            under={overlay?.[0] === i ? groups[overlay[1]] : undefined}
            tool={props.tool}
          />
        ))}
        <div className="timeline-hovered" hidden />
        <div className="timeline-selected" hidden />
      </div>
      <div className="timeline-cursor" />
      <div className="timeline-grip">
        <div
          className="timeline-slider"
          role="slider"
          tabIndex={0}
          aria-label="Playhead"
          aria-valuenow={0}
          onKeyDown={(event) => moveCursor(event, stage.current, latest.current, live)}
        >
          <span className="timeline-badge" />
        </div>
      </div>
      <div className="timeline-tip" role="tooltip" hidden />
    </section>
  )
}

type LaneNamesProps = {
  readonly group: TimelineGroup
  readonly box: GroupBox | undefined
  /** In an overlay, the other group, which is drawn above (`over`) or below (`under`) this one. */
  readonly over: TimelineGroup | undefined
  readonly under: TimelineGroup | undefined
} & Pick<TimelineProps, 'tool'>

/**
 * The header of a group and the names of its lanes, next to or above the lanes. A lane that two overlaid groups share
 * is named once.
 */
const LaneNames = memo(function Names({ group, box, over, under, tool }: LaneNamesProps) {
  const top = box?.top ?? 0
  const other = over ?? under
  return (
    <div className={`timeline-group${over ? ' under' : under ? ' over' : ''}`} style={{ top, height: box?.height }}>
      <div className="timeline-header">{group.header ?? <h3>{`${group.letter} ${group.name}`}</h3>}</div>
      <ul>
        {group.group.lanes.map((lane, i) => {
          const shared = other?.group.lanes.find(({ id }) => id === lane.id)
          const named = over && shared
          const alike = shared?.about === lane.about
          return (
            <li key={lane.id} className="timeline-name" style={{ top: (box?.lanes[i]?.top ?? top) - top }}>
              {other && <b className="timeline-letter">{group.letter}</b>}
              <span className={named && 'unseen'}>{lane.name}</span>
              {!(named && alike) && <small>{lane.about}</small>}
              {!named && tool?.(lane)}
              {under && shared && !alike && (
                <small className="timeline-also">
                  {under.letter}: {shared.about}
                </small>
              )}
            </li>
          )
        })}
      </ul>
    </div>
  )
})

/** Whether the timeline is so narrow that names must go above their lanes. */
function useNarrow(root: RefObject<HTMLElement | null>): boolean {
  const [narrow, setNarrow] = useState(false)
  useLayoutEffect(() => {
    const element = root.current
    if (!element) return undefined
    const look = () => setNarrow(element.clientWidth > 0 && element.clientWidth < NARROW_BREAKPOINT)
    look()
    const resized = new ResizeObserver(look)
    resized.observe(element)
    return () => resized.disconnect()
  }, [root])
  return narrow
}

function createHandle(
  root: RefObject<HTMLElement | null>,
  stage: RefObject<TimelineRenderer | undefined>,
  latest: RefObject<TimelineContent>,
): TimelineHandle {
  return {
    axis: () => mountedRenderer(stage).axis(),
    join: (make) => mountedRenderer(stage).addLayer(make),
    reveal: (chosen, jumps = false) => root.current && reveal(root.current, latest.current, chosen, jumps),
    focus: () => root.current?.querySelector<HTMLElement>('.timeline-slider')?.focus({ preventScroll: true }),
  }
}

/**
 * Scrolls the selected mark into view. If the timeline has its own scroll container, that container scrolls. Otherwise
 * the page scrolls, but only if part of the timeline is visible and `jumps` is false.
 */
function reveal(root: HTMLElement, { groups, layout }: TimelineContent, chosen: SelectedRow, jumps: boolean): void {
  const { parentElement: window, firstElementChild: axis } = root
  const body = root.querySelector('.timeline-body')?.getBoundingClientRect()
  if (!window || !axis || !body) return
  const own = window.scrollHeight > window.clientHeight && getComputedStyle(window).overflowY === 'auto'
  const [scroller, frame] = own
    ? [window, window.getBoundingClientRect()]
    : [document.documentElement, { top: 0, bottom: innerHeight - PLAYBACK_BAR_HEIGHT }]
  const head = Number.parseFloat(getComputedStyle(axis).top) + axis.clientHeight + HEADER_HEIGHT
  const seen = { from: frame.top + head - body.top, to: frame.bottom - body.top }
  if (!own && (jumps || seen.to < 0 || seen.from > body.height)) return
  const to = scrollOffsetFor(groups, layout, chosen, seen, jumps)
  if (to === undefined) return
  const behavior = jumps || matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth'
  scroller.scrollBy({ top: to - seen.from, behavior })
}

function mountedRenderer(stage: RefObject<TimelineRenderer | undefined>): TimelineRenderer {
  assert(stage.current !== undefined, 'the timeline is not mounted')
  return stage.current
}

/**
 * Handles keys on the playhead slider. It calls preventDefault on handled keys so that the page's shortcuts ignore
 * them.
 */
function moveCursor(
  event: KeyboardEvent,
  stage: TimelineRenderer | undefined,
  { until, onCursor }: TimelineContent,
  live: ViewStateSource,
): void {
  if (!stage || event.altKey || event.ctrlKey || event.metaKey) return
  const next = instantAfterKey(stage.axis(), live.get().cursor, event.key, until)
  if (next === undefined) return
  event.preventDefault()
  onCursor(next)
}
