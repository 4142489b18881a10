// Renders the moving parts of Timeline.tsx without React. It draws at most once per animation frame,
// when the view, the run, the theme or the size has changed.

import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { type Axis, type AxisLayout, axisLayoutOf, axisOf } from './axis/axis.ts'
import { foldsOf } from './axis/folds.ts'
import { axisLabelsOf } from './axis/ticks.ts'
import { AxisTransition } from './axis/transition.ts'
import { clampView } from './axis/view.ts'
import { CanvasSurface } from './canvas.ts'
import { PART_NAMES, type TimelineContent, type TimelineParts, type ViewStateSource } from './content.ts'
import { type InputHost, TimelineInput } from './input.ts'
import { RIGHT_MARGIN } from './layout.ts'
import { MarkHighlighter, type SelectableContent } from './overlay/highlight.ts'
import type { LayerFactory, LayerHost, TimelineLayer } from './overlay/layer.ts'
import { findParts, renderAxis } from './overlay/overlay.ts'
import { placePlayhead, playheadGapsOf } from './overlay/playhead.ts'
import { ZoomLayer } from './overlay/zoomLayer.ts'
import { PaleFuture } from './playback/paleFuture.ts'
import { type DrawnLabel, drawScene } from './scene.ts'
import { withShownMessages } from './shownMessages.ts'
import { onThemeChange } from './themeChanges.ts'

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

export class TimelineRenderer {
  private readonly parts: TimelineParts
  private readonly live: ViewStateSource
  private readonly surface: CanvasSurface
  private readonly highlighter: MarkHighlighter
  private readonly paleFuture: PaleFuture
  private readonly input: TimelineInput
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
    this.paleFuture = new PaleFuture(this.parts.marks)
    this.foldedLayout = foldedLayoutOf(content)
    this.linearLayout = axisLayoutOf([], content.until)
    this.draw = this.draw.bind(this)
    this.schedule = this.schedule.bind(this)
    this.input = new TimelineInput(this.inputHost())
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
    this.paleFuture.remove()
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
    const { body, slider } = this.parts
    const { signal } = this.abortController
    const retheme = () => {
      this.surface.invalidateTheme()
      this.schedule()
    }
    onThemeChange(retheme, signal)
    const resized = new ResizeObserver(() => {
      if (this.width === body.clientWidth) return
      this.width = body.clientWidth
      this.schedule()
    })
    resized.observe(body)
    const ends = [this.live.subscribe(this.schedule), this.input.attach(signal)]
    signal.addEventListener('abort', () => {
      for (const end of ends) end()
      resized.disconnect()
    })
    this.parts.marks.addEventListener('contextrestored', retheme, { signal })
    window.addEventListener('resize', this.schedule, { signal })
    window.addEventListener('beforeprint', () => this.setPrinting(true), { signal })
    window.addEventListener('afterprint', () => this.setPrinting(false), { signal })
    document.addEventListener('scroll', this.schedule, { signal, capture: true, passive: true })
    slider.addEventListener('focus', this.schedule, { signal })
    slider.addEventListener('blur', this.schedule, { signal })
  }

  private inputHost(): InputHost {
    const { parts, live, highlighter, layers } = this
    return {
      ...{ parts, live, highlighter, layers },
      content: () => this.content,
      selectableContent: (axis) => this.selectableContent(axis),
      labels: () => this.labels,
      axis: () => this.axis(),
      redraw: this.schedule,
      setDragging: (isDragging) => {
        this.isDragging = isDragging
        if (!isDragging) this.updateAxisLayouts()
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
      point: (event) => this.input.pointOf(event),
      toPlayhead: () => {
        this.highlighter.hover(undefined)
        this.highlighter.focusPlayhead()
      },
      redraw: this.schedule,
    }
  }

  private draw(now: number): void {
    this.frame = 0
    const { layout, until, spoken } = this.content
    const { cursor, selected, isCursorUnused = false, paleAfter = Infinity } = this.live.get()
    this.width ??= this.parts.body.clientWidth
    const range = this.rangeToDraw()
    const spare = this.surface.height - layout.height
    const keepsHeight = this.surface.width === this.width && spare > 0 && spare <= MAX_SPARE_HEIGHT
    this.surface.resize(this.width, keepsHeight ? this.surface.height : layout.height, layout.scale)
    if (this.transition.step(this.targetLinearity(), now)) this.schedule()
    const axis = this.axis()
    const shown = this.selectableContent(axis)
    this.paint(axis, shown, range, paleAfter < Infinity)
    this.paleFuture.show(paleAfter, { axis, layout, labels: this.labels, marks: this.surface })
    placePlayhead(this.parts, cursor, axis, { until, spoken, left: layout.left })
    this.parts.line.classList.toggle('unused', isCursorUnused)
    this.highlighter.show(shown, axis, selected)
    for (const layer of this.layers) layer.place(axis, layout, paleAfter)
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
  private paint(
    axis: Axis,
    { groups, layout }: SelectableContent,
    { top, bottom }: VerticalRange,
    omitsLabels: boolean,
  ): void {
    const { surface } = this

    const covered = [...this.layers].flatMap((layer) => layer.covers?.(axis, layout) ?? [])
    const obstacles = [...this.layers].flatMap((layer) => layer.obstacles?.(axis, layout) ?? [])
    const geometry = JSON.stringify([axis.pieces, covered, obstacles, top, bottom])
    const omitsFaults = [...this.layers].some((layer) => layer.drawsFaults)
    const inputs = [groups, layout, surface.theme, geometry, omitsFaults, omitsLabels]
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
        { groups, layout, marking, obstacles, omitsFaults, omitsLabels, runEnd: this.content.runEnd, top, bottom },
        widthOf,
      )
    })
    surface.fillBehind(playheadGapsOf(this.labels, groups, layout, axis))
    renderAxis(this.parts.strip, marking)
  }
}
