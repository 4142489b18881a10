// Draws the timeline: its canvas, its time axis, its playhead and the layers above them. React (Timeline.tsx) only creates
// the elements, because a React render for each frame would be too slow.
//
// The renderer has two inputs:
// - The content is the lanes of a run and their layout. When a slider leads to a new run, Timeline.tsx calls `update`.
// - The view state is the zoom, the playhead and the selection. It changes without React, so each frame reads it anew.
//
// Any change calls `schedule`, which asks for one animation frame. In that frame, `draw` paints the canvas, but only if it
// would look different, and then places the elements above it. So five edits within one frame paint the canvas once, and
// moving the playhead does not paint it at all.
//
// A layer is an optional part with its own elements, such as the handles by which the user drags a timer or a fault.
// A "group" is the lanes of one variant. `until` is the end of the axis, and `cursor` is the time of the playhead, both in
// ms.

import { type Axis, type AxisLayout, axisLayoutOf, axisOf } from './axis/axis.ts'
import { foldsOf } from './axis/folds.ts'
import { axisLabelsOf } from './axis/ticks.ts'
import { AxisTransition } from './axis/transition.ts'
import { clampView } from './axis/view.ts'
import { CanvasSurface } from './canvas.ts'
import { PART_NAMES, type TimelineContent, type TimelineParts, type ViewStateSource } from './content.ts'
import { type InputHost, TimelineInput } from './input.ts'
import { RIGHT_MARGIN } from './layout.ts'
import { MarkHighlighter } from './overlay/highlight.ts'
import type { LayerFactory, LayerHost, TimelineLayer } from './overlay/layer.ts'
import { findParts, renderAxis } from './overlay/overlay.ts'
import { placePlayhead, playheadGapsOf } from './overlay/playhead.ts'
import { ZoomLayer } from './overlay/zoomLayer.ts'
import { PaleFuture } from './playback/paleFuture.ts'
import { type DrawnLabel, drawScene } from './scene.ts'
import { onThemeChange } from './themeChanges.ts'

/** In pixels, from the top of the timeline. */
type VerticalRange = { readonly top: number; readonly bottom: number }

/** Lanes up to this many pixels outside the window are drawn too, so that they are ready when the user scrolls. */
const OVERSCAN = 400
/** A timeline up to this height is always drawn completely, so scrolling does not redraw it. */
const MAX_HEIGHT_DRAWN_WHOLE = 1800
/** Fits the printable width of A4 and Letter in portrait orientation, in pixels. */
const PRINT_WIDTH = 680
/** Edits often add or remove a row, and a new bitmap takes several ms. So the canvas may stay this many pixels too tall. */
const MAX_SPARE_HEIGHT = 64

// The time axis has two forms. The linear one is to scale. The elastic one folds a long idle time into a narrow strip that
// says, for example, "skips 127 s". A linearity between these two values is a step of the animation from one to the other.
const ELASTIC = 0
const LINEAR = 1

export class TimelineRenderer {
  /** The elements that Timeline.tsx has created. `marks` is the canvas, and `strip` has the labels of the axis. */
  private readonly parts: TimelineParts
  private readonly viewState: ViewStateSource
  private readonly surface: CanvasSurface
  /** Shows which mark is selected, and which one is under the pointer. */
  private readonly highlighter: MarkHighlighter
  /** During playback, it makes everything pale that has not happened yet. */
  private readonly paleFuture: PaleFuture
  /** Handles the pointer and the keyboard. */
  private readonly input: TimelineInput
  private readonly transition = new AxisTransition()
  /** Aborting it removes all listeners. */
  private readonly abortController = new AbortController()
  private readonly layers = new Set<TimelineLayer>()

  private content: TimelineContent
  private elasticLayout: AxisLayout
  private linearLayout: AxisLayout
  /** The id of the animation frame that has been requested, or 0 if there is none. */
  private frameId = 0
  /** Measured in the first frame and after a resize, so that other frames force no layout. */
  private width: number | undefined
  /** Everything that the last paint depended on. Hovering and playing do not change these values. */
  private paintInputs: readonly unknown[] = []
  /** The labels that the last paint has placed. */
  private labels: readonly DrawnLabel[] = []
  /** True from the arrival of a run until a frame has drawn it. */
  private hasNewRun = true
  /** True during a drag. The folds of the axis must not change until it ends. */
  private isDragging = false
  private isPrinting = false

  constructor(root: HTMLElement, viewState: ViewStateSource, content: TimelineContent) {
    this.parts = { root, ...findParts(root, 'timeline', PART_NAMES) }
    this.viewState = viewState
    this.content = content
    this.surface = new CanvasSurface(this.parts.marks as HTMLCanvasElement)
    this.highlighter = new MarkHighlighter(this.parts)
    this.paleFuture = new PaleFuture(this.parts.marks)
    this.elasticLayout = layOutElasticAxis(content)
    this.linearLayout = layOutLinearAxis(content)
    this.draw = this.draw.bind(this)
    this.schedule = this.schedule.bind(this)
    this.input = new TimelineInput(this.createInputHost())
    this.listen()
    this.addLayer((host) => new ZoomLayer(host, (view) => this.content.onView(view)))
    this.schedule()
  }

  /** Sets a new run, or new callbacks for the current run. */
  update(content: TimelineContent): void {
    const isNewRun = content.groups !== this.content.groups || content.until !== this.content.until
    this.content = content
    if (isNewRun) {
      if (!this.isDragging) this.updateAxisLayouts()
      this.hasNewRun = true
    }
    this.schedule()
  }

  /** Adds a layer over the timeline. Returns a function that removes it. */
  addLayer(createLayer: LayerFactory): () => void {
    const layer = createLayer(this.createLayerHost())
    this.layers.add(layer)
    this.schedule()
    return () => {
      const wasPresent = this.layers.delete(layer)
      if (wasPresent) layer.leave()
    }
  }

  /** Returns the axis, which converts between times and pixels. It is for the current view, even if that is not drawn yet. */
  axis(): Axis {
    const view = clampView(this.viewState.get().view, this.content.until)
    const plotWidth = Math.max(this.surface.width - this.content.layout.left - RIGHT_MARGIN, 1)
    const linearity = this.transition.at(this.targetLinearity())
    if (linearity === LINEAR) return axisOf(this.linearLayout, view, plotWidth)
    return axisOf(this.elasticLayout, view, plotWidth, linearity)
  }

  destroy(): void {
    cancelAnimationFrame(this.frameId)
    for (const layer of this.layers) layer.leave()
    this.layers.clear()
    this.paleFuture.remove()
    this.abortController.abort()
  }

  /** Asks for a call of `draw` in the next animation frame, unless one is coming already. */
  private schedule(): void {
    if (!this.frameId) this.frameId = requestAnimationFrame(this.draw)
  }

  /** Draws one frame. */
  private draw(now: number): void {
    this.frameId = 0
    // `spoken` describes the playhead for screen readers. `paleAfter` is how far playback has come.
    const { layout, until, spoken } = this.content
    const { cursor, selected, isCursorUnused = false, paleAfter = Infinity } = this.viewState.get()

    // Measure the page before changing it.
    this.width ??= this.parts.body.clientWidth
    const range = this.findRangeToDraw()
    this.resizeCanvas(this.width)
    const isAxisAnimating = this.transition.step(this.targetLinearity(), now)
    if (isAxisAnimating) this.schedule()

    const axis = this.axis()
    // While the future is pale, `paleFuture` draws the labels on a canvas of its own.
    const omitsLabels = paleAfter < Infinity
    this.paint(axis, range, omitsLabels)

    // Place everything else.
    this.paleFuture.show(paleAfter, { axis, layout, labels: this.labels, marks: this.surface })
    placePlayhead(this.parts, cursor, axis, { until, spoken, left: layout.left })
    // The playhead's line is hidden until the user has played, moved the playhead or selected an event.
    this.parts.line.classList.toggle('unused', isCursorUnused)
    this.highlighter.show(this.content, axis, selected)
    for (const layer of this.layers) layer.place(axis, layout, paleAfter)

    if (this.hasNewRun && this.surface.isAvailable) {
      this.hasNewRun = false
      this.content.onDrawn?.()
    }
  }

  /** Returns the whole height, or for a very tall timeline the part in the window plus OVERSCAN on each side. */
  private findRangeToDraw(): VerticalRange {
    const { height } = this.content.layout
    if (this.isPrinting || height <= MAX_HEIGHT_DRAWN_WHOLE) return { top: 0, bottom: height }
    const windowTop = -this.parts.body.getBoundingClientRect().top
    const windowBottom = windowTop + window.innerHeight
    return { top: Math.max(windowTop - OVERSCAN, 0), bottom: Math.min(windowBottom + OVERSCAN, height) }
  }

  private resizeCanvas(width: number): void {
    const { surface } = this
    const { layout } = this.content
    const spareHeight = surface.height - layout.height
    const keepsHeight = surface.width === width && spareHeight > 0 && spareHeight <= MAX_SPARE_HEIGHT
    surface.resize(width, keepsHeight ? surface.height : layout.height, layout.scale)
  }

  /** Draws the canvas and the labels of the axis, unless they would look the same as before. */
  private paint(axis: Axis, { top, bottom }: VerticalRange, omitsLabels: boolean): void {
    const { surface } = this
    const { groups, layout, runEnd } = this.content
    const layers = [...this.layers]
    // No label may go where a layer has an element, either on the axis or in a lane.
    const coveredAxisRanges = layers.flatMap((layer) => layer.covers?.(axis, layout) ?? [])
    const obstacles = layers.flatMap((layer) => layer.obstacles?.(axis, layout) ?? [])
    // If a layer draws the faults as elements that can be dragged, the canvas leaves them out.
    const omitsFaults = layers.some((layer) => layer.drawsFaults)

    // These arrays are new in each frame, so they are compared as text.
    const geometry = JSON.stringify([axis.pieces, coveredAxisRanges, obstacles, top, bottom])
    const inputs = [groups, layout, surface.theme, geometry, omitsFaults, omitsLabels]
    if (haveSameItems(inputs, this.paintInputs)) return
    this.paintInputs = inputs

    const measureText = (text: string, font = surface.theme?.quietFont ?? ''): number => surface.widthOf(text, font)
    // In a lab without time, the axis counts steps.
    const countsSteps = groups.some(({ step }) => step !== undefined)
    const axisLabels = axisLabelsOf(axis, measureText, coveredAxisRanges, countsSteps)
    const scene = { groups, layout, marking: axisLabels, obstacles, omitsFaults, omitsLabels, runEnd, top, bottom }
    // The plot starts at `left`. Marks may reach a little into the column of names, but not past `clip`.
    const area = { top, bottom, left: layout.left, clip: layout.left - RIGHT_MARGIN / 2 }
    surface.draw(area, (context) => {
      this.labels = drawScene({ ...context, axis }, scene, measureText)
    })
    // The playhead's line is behind the canvas, and must not show through a label.
    surface.fillBehind(playheadGapsOf(this.labels, groups, layout, axis))
    renderAxis(this.parts.strip, axisLabels)
  }

  private updateAxisLayouts(): void {
    this.elasticLayout = layOutElasticAxis(this.content)
    this.linearLayout = layOutLinearAxis(this.content)
  }

  /** Returns the form of the axis that the user has chosen. */
  private targetLinearity(): number {
    return this.viewState.get().axis === 'linear' ? LINEAR : ELASTIC
  }

  /** Listens to everything, apart from a new run, that needs a new frame. */
  private listen(): void {
    const { body, marks, slider } = this.parts
    const { signal } = this.abortController
    const reloadTheme = (): void => {
      this.surface.invalidateTheme()
      this.schedule()
    }
    onThemeChange(reloadTheme, signal)

    const resizeObserver = new ResizeObserver(() => {
      if (this.width === body.clientWidth) return
      this.width = body.clientWidth
      this.schedule()
    })
    resizeObserver.observe(body)
    const unsubscribe = this.viewState.subscribe(this.schedule)
    const detachInput = this.input.attach(signal)
    signal.addEventListener('abort', () => {
      unsubscribe()
      detachInput()
      resizeObserver.disconnect()
    })

    // The browser can discard the canvas to save memory. It is empty when it comes back.
    marks.addEventListener('contextrestored', reloadTheme, { signal })
    window.addEventListener('resize', this.schedule, { signal })
    window.addEventListener('beforeprint', () => this.setPrinting(true), { signal })
    window.addEventListener('afterprint', () => this.setPrinting(false), { signal })
    document.addEventListener('scroll', this.schedule, { signal, capture: true, passive: true })
    slider.addEventListener('focus', this.schedule, { signal })
    slider.addEventListener('blur', this.schedule, { signal })
  }

  /** Redraws for the paper or the screen immediately, because no animation frame runs before printing. */
  private setPrinting(isPrinting: boolean): void {
    this.isPrinting = isPrinting
    this.parts.root.style.width = isPrinting ? `${Math.min(this.surface.width, PRINT_WIDTH)}px` : ''
    this.width = undefined
    this.surface.setPrinting(isPrinting)
    cancelAnimationFrame(this.frameId)
    this.draw(performance.now())
  }

  /** Returns what the handlers of the pointer and the keyboard may use of this renderer. */
  private createInputHost(): InputHost {
    return {
      parts: this.parts,
      live: this.viewState,
      highlighter: this.highlighter,
      layers: this.layers,
      content: () => this.content,
      axis: () => this.axis(),
      redraw: this.schedule,
      setDragging: (isDragging) => {
        this.isDragging = isDragging
        if (!isDragging) this.updateAxisLayouts()
      },
    }
  }

  /** Returns what a layer may use of this renderer. */
  private createLayerHost(): LayerHost {
    const { root, body } = this.parts
    return {
      root,
      body,
      axis: () => this.axis(),
      layout: () => this.content.layout,
      groups: () => this.content.groups,
      point: (event) => this.input.pointOf(event),
      toPlayhead: () => {
        this.highlighter.hover(undefined)
        this.highlighter.focusPlayhead()
      },
      redraw: this.schedule,
    }
  }
}

const layOutElasticAxis = ({ groups, until }: TimelineContent): AxisLayout =>
  axisLayoutOf(foldsOf(groups, until), until)

/** A linear axis is one without folds. */
const layOutLinearAxis = ({ until }: TimelineContent): AxisLayout => axisLayoutOf([], until)

function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, index) => item === b[index])
}
