// Renders the moving parts of Timeline.tsx without React and handles their input. It draws at most once per animation
// frame, when the view, the run, the theme or the size has changed.

import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { type Axis, type AxisLayout, type AxisView, axisLayoutOf, axisOf } from './axis/axis.ts'
import { foldsOf } from './axis/folds.ts'
import { axisLabelsOf } from './axis/ticks.ts'
import { AxisTransition } from './axis/transition.ts'
import { clampView } from './axis/view.ts'
import { CanvasSurface } from './canvas.ts'
import { attachGestures, type DragHandler, type GestureTarget, type PlotPoint } from './gestures.ts'
import { LINE_HEIGHT } from './labels.ts'
import { RIGHT_MARGIN } from './layout.ts'
import { zoomRangeOf } from './marks/span.ts'
import { MarkHighlighter, type SelectableContent, type SelectedRow } from './overlay/highlight.ts'
import type { LayerFactory, LayerHost, TimelineLayer } from './overlay/layer.ts'
import { findParts, renderAxis } from './overlay/overlay.ts'
import { placePlayhead, playheadGapsOf } from './overlay/playhead.ts'
import { ZoomLayer } from './overlay/zoomLayer.ts'
import { type DrawnLabel, drawScene } from './scene.ts'
import { type MessageChoice, withShownMessages } from './shownMessages.ts'

/** The state that changes without a React render. It is read in each frame. */
export type TimelineViewState = MessageChoice & {
  readonly view: AxisView
  readonly axis: 'elastic' | 'linear'
  /** The instant of the playhead. */
  readonly cursor: number
  /** Nobody has played, moved the playhead or selected an event yet. Its line is then not drawn. */
  readonly isCursorUnused?: boolean
  readonly selected: SelectedRow | undefined
  /** The range that the user has marked, to measure it or zoom into it. */
  readonly marked?: AxisView | undefined
}

/** A subscribable source of the view state, such as a store. */
export type ViewStateSource = {
  readonly get: () => TimelineViewState
  readonly subscribe: (changed: () => void) => () => void
}

/** The data and callbacks that change with the run. */
export type TimelineContent = SelectableContent & {
  readonly until: number
  readonly runEnd?: number | undefined
  /** Describes the playhead position for screen readers, such as `12.4 s, broker 2 stopped`. */
  readonly spoken: (at: number) => string
  readonly onView: (view: AxisView) => void
  readonly onCursor: (at: number) => void
  readonly onSelect: (group: number, row: number) => void
  readonly onLane?: ((group: number | undefined, lane: Lane) => void) | undefined
  /** Called in the first frame that draws new groups. */
  readonly onDrawn?: (() => void) | undefined
}

/** The elements that the renderer updates, by CSS class without the `timeline-` prefix. */
const PART_NAMES = [
  'strip',
  'body',
  'marks',
  'line',
  'cursor',
  'grip',
  'slider',
  'handle',
  'selected',
  'hovered',
  'tip',
] as const

type Parts = Readonly<Record<(typeof PART_NAMES)[number] | 'root', HTMLElement>>

type VerticalRange = { readonly top: number; readonly bottom: number }

/** Lanes up to this many pixels outside the window are drawn too, so that they are ready when the user scrolls. */
const OVERSCAN = 400
/** A timeline up to this height is always drawn completely, so scrolling does not redraw it. */
const MAX_HEIGHT_DRAWN_WHOLE = 1800
/** Fits the printable width of A4 and Letter in portrait orientation, in pixels. */
const PRINT_WIDTH = 680
/** Edits often add or remove a row, and a new bitmap takes several ms. So the canvas may stay this many pixels too tall. */
const MAX_SPARE_HEIGHT = 64

const areSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((each, i) => each === b[i])

const foldedLayoutOf = ({ groups, until }: TimelineContent): AxisLayout => axisLayoutOf(foldsOf(groups, until), until)

/** The drag handler of the first layer that accepts the press. */
function firstDragHandler(
  layers: Iterable<TimelineLayer>,
  point: PlotPoint,
  event: PointerEvent,
): DragHandler | undefined {
  for (const layer of layers) {
    const grip = layer.grab(point, event)
    if (grip) return grip
  }
  return undefined
}

export class TimelineRenderer {
  private readonly parts: Parts
  private readonly live: ViewStateSource
  private readonly surface: CanvasSurface
  private readonly highlighter: MarkHighlighter
  private readonly transition = new AxisTransition()
  private readonly abortController = new AbortController()
  private readonly layers = new Set<TimelineLayer>()
  private content: TimelineContent
  private foldedLayout: AxisLayout
  private linearLayout: AxisLayout
  private frame = 0
  /** Measured in the first frame and after a resize, so that other frames force no layout. */
  private width: number | undefined
  private isPrinting = false
  private shownGroups: readonly LaneGroup[] = []
  /** The inputs of the last paint. Hovering and playing do not change them. */
  private painted: readonly unknown[] = []
  private labels: readonly DrawnLabel[] = []
  private hasNewRun = true
  /** True during a drag. The folds of the axis must not change until it ends. */
  private isDragging = false

  constructor(root: HTMLElement, live: ViewStateSource, content: TimelineContent) {
    this.parts = { root, ...findParts(root, 'timeline', PART_NAMES) }
    this.live = live
    this.content = content
    this.surface = new CanvasSurface(this.parts.marks as HTMLCanvasElement)
    this.highlighter = new MarkHighlighter(this.parts)
    this.foldedLayout = foldedLayoutOf(content)
    this.linearLayout = axisLayoutOf([], content.until)
    this.draw = this.draw.bind(this)
    this.schedule = this.schedule.bind(this)
    this.listen()
    this.addLayer((host) => new ZoomLayer(host, (view) => this.content.onView(view)))
    this.schedule()
  }

  /** Sets a new run, or new callbacks for the current run. */
  update(content: TimelineContent): void {
    const { groups, until } = this.content
    this.content = content
    if (groups !== content.groups || until !== content.until) {
      if (!this.isDragging) this.updateAxisLayouts()
      this.hasNewRun = true
    }
    this.schedule()
  }

  /** Adds a layer over the timeline. Returns a function that removes it. */
  addLayer(make: LayerFactory): () => void {
    const layer = make(this.layerHost())
    this.layers.add(layer)
    this.schedule()
    return () => {
      if (this.layers.delete(layer)) layer.leave()
    }
  }

  /** The content with only the messages that are drawn. */
  private selectableContent(axis: Axis): SelectableContent {
    const groups = withShownMessages(this.content.groups, axis, this.live.get())
    if (!areSame(groups, this.shownGroups)) this.shownGroups = groups
    return { ...this.content, groups: this.shownGroups }
  }

  destroy(): void {
    cancelAnimationFrame(this.frame)
    for (const layer of this.layers) layer.leave()
    this.layers.clear()
    this.abortController.abort()
  }

  private updateAxisLayouts(): void {
    this.foldedLayout = foldedLayoutOf(this.content)
    this.linearLayout = axisLayoutOf([], this.content.until)
  }

  /** The axis for the current view, even if that view has not been drawn yet. */
  axis(): Axis {
    const view = clampView(this.live.get().view, this.content.until)
    const width = Math.max(this.surface.width - this.content.layout.left - RIGHT_MARGIN, 1)
    const straight = this.transition.at(this.targetLinearity())
    return straight === 1 ? axisOf(this.linearLayout, view, width) : axisOf(this.foldedLayout, view, width, straight)
  }

  private targetLinearity(): number {
    return this.live.get().axis === 'linear' ? 1 : 0
  }

  private schedule(): void {
    if (!this.frame) this.frame = requestAnimationFrame(this.draw)
  }

  private listen(): void {
    const { root, body, slider, tip } = this.parts
    const { signal } = this.abortController
    const retheme = () => {
      this.surface.invalidateTheme()
      this.schedule()
    }
    const forcedColors = matchMedia('(forced-colors: active)')
    forcedColors.onchange = retheme
    const rethemed = new MutationObserver(retheme)
    rethemed.observe(document.documentElement, { attributeFilter: ['data-theme', 'class', 'style'] })
    const resized = new ResizeObserver(() => {
      if (this.width === body.clientWidth) return
      this.width = body.clientWidth
      this.schedule()
    })
    resized.observe(body)
    const ends = [this.live.subscribe(this.schedule), attachGestures(root, this.gestureTarget())]
    signal.addEventListener('abort', () => {
      for (const end of ends) end()
      forcedColors.onchange = null
      rethemed.disconnect()
      resized.disconnect()
    })
    this.parts.marks.addEventListener('contextrestored', retheme, { signal })
    window.addEventListener('resize', this.schedule, { signal })
    window.addEventListener('beforeprint', () => this.setPrinting(true), { signal })
    window.addEventListener('afterprint', () => this.setPrinting(false), { signal })
    document.addEventListener('scroll', this.schedule, { signal, capture: true, passive: true })
    slider.addEventListener('focus', this.schedule, { signal })
    slider.addEventListener('blur', this.schedule, { signal })
    // A press on the tooltip must not reach the marks behind it.
    tip.addEventListener('pointerdown', (event) => event.stopPropagation(), { signal })
    root.addEventListener('keydown', (event) => this.onKeyDown(event), { signal })
  }

  private gestureTarget(): GestureTarget {
    return {
      axis: () => this.axis(),
      point: (event) => this.pointOf(event),
      grab: (point, event) => this.startDrag(point, event),
      onView: (view) => this.content.onView(view),
      onClick: (point, event) => this.onClick(point, event),
      onHover: (point) => {
        this.parts.root.classList.toggle('zooms', point !== undefined && this.zoomRangeAt(point) !== undefined)
        this.highlighter.hover(point)
        this.schedule()
      },
    }
  }

  private layerHost(): LayerHost {
    const { root, body } = this.parts
    return {
      root,
      body,
      axis: () => this.axis(),
      layout: () => this.content.layout,
      groups: () => this.selectableContent(this.axis()).groups,
      point: (event) => this.pointOf(event),
      toPlayhead: () => {
        this.highlighter.hover(undefined)
        this.highlighter.focusPlayhead()
      },
      redraw: this.schedule,
    }
  }

  private isOnPlayhead(event: Event): boolean {
    const { cursor, grip } = this.parts
    return event.target === cursor || grip.contains(event.target as Node)
  }

  /** The drag handler for a press. Undefined means that dragging pans the view. */
  private startDrag(point: PlotPoint, event: PointerEvent): DragHandler | undefined {
    const onHandle = this.parts.handle.contains(event.target as Node)
    const over = onHandle ? undefined : firstDragHandler(this.layers, point, event)
    // The playhead line crosses all lanes, so a draggable object in a lane takes priority over it.
    const grip = over ?? (this.isOnPlayhead(event) ? this.playheadDragHandler() : undefined)
    if (!grip) return undefined
    this.isDragging = true
    const released = (act: () => void) => () => {
      act()
      this.isDragging = false
      this.updateAxisLayouts()
      this.schedule()
    }
    return { ...grip, end: released(grip.end), cancel: released(grip.cancel) }
  }

  private playheadDragHandler(): DragHandler {
    const { cursor } = this.live.get()
    const to = (at: number) => this.content.onCursor(this.wholeInstant(at))
    return {
      cursor: 'ew-resize',
      move: ({ x }) => to(this.axis().at(x)),
      end: () => undefined,
      cancel: () => {
        if (this.live.get().cursor !== cursor) to(cursor)
      },
    }
  }

  private pointOf(event: MouseEvent): PlotPoint {
    const { left, top } = this.parts.body.getBoundingClientRect()
    return { x: event.clientX - left - this.content.layout.left, y: event.clientY - top }
  }

  private wholeInstant(at: number): number {
    return Math.round(Math.min(Math.max(at, 0), this.content.until))
  }

  /** The range that a click on the label at this point zooms to. */
  private zoomRangeAt(point: PlotPoint): AxisView | undefined {
    const reach = (LINE_HEIGHT * this.content.layout.scale) / 2
    return this.labels.find(
      ({ x, y, width, zoom }) => zoom && point.x >= x && point.x <= x + width && Math.abs(point.y - y) <= reach,
    )?.zoom
  }

  /** A click on a mark selects it, and zooms in if it is too short to see. A click on the background moves the playhead. */
  private onClick(point: PlotPoint, event: PointerEvent): void {
    if ((event.target as Element).closest('[role=slider], .fault-bar, .timeline-timer-note')) return
    const labeled = this.zoomRangeAt(point)
    if (labeled) return this.content.onView(labeled)
    const axis = this.axis()
    const content = this.selectableContent(axis)
    const spot = this.highlighter.click(content, axis, point)
    const zoom = spot && zoomRangeOf(content.groups[spot.group].lanes[spot.lane].tracks[spot.track], spot.index, axis)
    if (zoom) this.content.onView(zoom)
    this.schedule()
    if (spot) this.content.onSelect(spot.group, spot.row)
    else if (point.x >= 0 && point.x <= axis.width) this.content.onCursor(this.wholeInstant(axis.at(point.x)))
    if (!spot) this.selectLaneAt(point.y)
  }

  private selectLaneAt(y: number): void {
    const { groups, layout, onLane } = this.content
    if (layout.faults && y >= 0 && y < layout.faults.box.height) onLane?.(undefined, layout.faults.lane)
    for (const [group, { lanes }] of layout.groups.entries()) {
      const index = lanes.findIndex(({ top, height }) => y >= top && y < top + height)
      if (index >= 0) onLane?.(group, groups[group].lanes[index])
    }
  }

  private onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !this.highlighter.dismiss()) return
    event.preventDefault()
    this.schedule()
  }

  private draw(now: number): void {
    this.frame = 0
    const { layout, until, spoken } = this.content
    const { cursor, selected, isCursorUnused = false } = this.live.get()
    this.width ??= this.parts.body.clientWidth
    const range = this.rangeToDraw()
    const spare = this.surface.height - layout.height
    const keepsHeight = this.surface.width === this.width && spare > 0 && spare <= MAX_SPARE_HEIGHT
    this.surface.resize(this.width, keepsHeight ? this.surface.height : layout.height, layout.scale)
    if (this.transition.step(this.targetLinearity(), now)) this.schedule()
    const axis = this.axis()
    const shown = this.selectableContent(axis)
    this.paint(axis, shown, range)
    placePlayhead(this.parts, cursor, axis, { until, spoken, left: layout.left })
    this.parts.line.classList.toggle('unused', isCursorUnused)
    this.highlighter.show(shown, axis, selected)
    for (const layer of this.layers) layer.place(axis, layout)
    if (!this.hasNewRun || !this.surface.isAvailable) return
    this.hasNewRun = false
    this.content.onDrawn?.()
  }

  /** Redraws for the paper or the screen immediately, because no animation frame runs before printing. */
  private setPrinting(isPrinting: boolean): void {
    this.isPrinting = isPrinting
    this.parts.root.style.width = isPrinting ? `${Math.min(this.surface.width, PRINT_WIDTH)}px` : ''
    this.width = undefined
    this.surface.setPrinting(isPrinting)
    cancelAnimationFrame(this.frame)
    this.draw(performance.now())
  }

  /** The whole height, or for a very tall timeline the part in the window plus OVERSCAN on each side. */
  private rangeToDraw(): VerticalRange {
    const { height } = this.content.layout
    if (this.isPrinting || height <= MAX_HEIGHT_DRAWN_WHOLE) return { top: 0, bottom: height }
    const { top } = this.parts.body.getBoundingClientRect()
    return { top: Math.max(-top - OVERSCAN, 0), bottom: Math.min(window.innerHeight - top + OVERSCAN, height) }
  }

  /** Draws the canvas and the axis, unless they would look the same as before. */
  private paint(axis: Axis, { groups, layout }: SelectableContent, { top, bottom }: VerticalRange): void {
    const { surface } = this

    const covered = [...this.layers].flatMap((layer) => layer.covers?.(axis, layout) ?? [])
    const obstacles = [...this.layers].flatMap((layer) => layer.obstacles?.(axis, layout) ?? [])
    const geometry = JSON.stringify([axis.pieces, covered, obstacles, top, bottom])
    const omitsFaults = [...this.layers].some((layer) => layer.drawsFaults)
    const inputs = [groups, layout, surface.theme, geometry, omitsFaults]
    if (areSame(inputs, this.painted)) return
    this.painted = inputs
    const widthOf = (text: string, font = surface.theme?.quietFont ?? '') => surface.widthOf(text, font)
    const marking = axisLabelsOf(
      axis,
      widthOf,
      covered,
      groups.some(({ step }) => step !== undefined),
    )
    surface.draw({ top, bottom, left: layout.left, clip: layout.left - RIGHT_MARGIN / 2 }, (paint) => {
      this.labels = drawScene(
        { ...paint, axis },
        { groups, layout, marking, obstacles, omitsFaults, runEnd: this.content.runEnd, top, bottom },
        widthOf,
      )
    })
    surface.fillBehind(playheadGapsOf(this.labels, groups, layout, axis))
    renderAxis(this.parts.strip, marking)
  }
}
