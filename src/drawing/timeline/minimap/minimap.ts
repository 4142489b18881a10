// Renders the minimap and handles its input. The canvas is redrawn only when the run, the theme or the size changes.
// Otherwise only the view box and the playhead move, at most once per frame.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { AxisView } from '../axis/axis.ts'
import { clampView, wholeRunView } from '../axis/view.ts'
import { CanvasSurface } from '../canvas.ts'
import type { ViewStateSource } from '../content.ts'
import { placeElement } from '../overlay/overlay.ts'
import { drawMinimap } from './draw.ts'
import {
  centerViewOn,
  instantAtX,
  type MinimapScale,
  type ViewBoxPart,
  viewAfterDrag,
  viewBoxOf,
  viewBoxPartAt,
  xOf,
} from './viewBox.ts'

export type MinimapContent = {
  readonly groups: readonly LaneGroup[]
  readonly headlines: readonly (number | undefined)[]
  readonly until: number
  /** Describes the view for screen readers, such as `10 s to 14 s of 150 s`. */
  readonly spoken: (view: AxisView) => string
  readonly onView: (view: AxisView) => void
  readonly onCursor: (at: number) => void
}

/** The elements of the minimap, by CSS class. */
export type MinimapElements = Readonly<
  Record<'root' | 'strip' | 'canvas' | 'before' | 'after' | 'box' | 'cursor', HTMLElement>
>

type Drag = {
  readonly pointer: number
  readonly hold: ViewBoxPart
  readonly startX: number
  readonly view: AxisView
  moved: boolean
}

/** A movement of fewer pixels counts as a click. */
const DRAG_THRESHOLD = 3
const CURSORS: Record<ViewBoxPart, string> = { start: 'ew-resize', end: 'ew-resize', box: 'grab', ground: 'crosshair' }

export class MinimapRenderer {
  private readonly parts: MinimapElements
  private readonly live: ViewStateSource
  private readonly surface: CanvasSurface
  private readonly abortController = new AbortController()
  private content: MinimapContent
  private frame = 0
  private stale = true
  private width = 1
  private height = 1
  private drag: Drag | undefined

  constructor(parts: MinimapElements, live: ViewStateSource, content: MinimapContent) {
    this.parts = parts
    this.live = live
    this.content = content
    this.surface = new CanvasSurface(parts.canvas as HTMLCanvasElement)
    this.draw = this.draw.bind(this)
    this.schedule = this.schedule.bind(this)
    this.measure()
    this.listen()
    this.schedule()
  }

  update(content: MinimapContent): void {
    const before = this.content
    this.content = content
    this.stale ||= before.groups !== content.groups || before.until !== content.until
    this.schedule()
  }

  destroy(): void {
    cancelAnimationFrame(this.frame)
    this.abortController.abort()
  }

  /** The current view, clamped to an allowed length. */
  view(): AxisView {
    return clampView(this.live.get().view, this.content.until)
  }

  private strip(): MinimapScale {
    return { until: this.content.until, width: this.width }
  }

  /** Reads the size only when it changes. Reading it in each frame would force an extra page layout. */
  private measure(): void {
    this.width = Math.max(this.parts.strip.clientWidth, 1)
    this.height = this.parts.strip.clientHeight
  }

  private schedule(): void {
    if (!this.frame) this.frame = requestAnimationFrame(this.draw)
  }

  private redraw(): void {
    this.stale = true
    this.schedule()
  }

  private listen(): void {
    const { strip } = this.parts
    const { signal } = this.abortController
    const rethemed = new MutationObserver(() => {
      this.surface.invalidateTheme()
      this.redraw()
    })
    rethemed.observe(document.documentElement, { attributeFilter: ['data-theme', 'class', 'style'] })
    const resized = new ResizeObserver(() => {
      this.measure()
      this.redraw()
    })
    resized.observe(strip)
    const stop = this.live.subscribe(this.schedule)
    signal.addEventListener('abort', () => {
      stop()
      rethemed.disconnect()
      resized.disconnect()
    })
    // Redraw in the print colors immediately, because no animation frame runs before printing.
    const print = () => {
      this.surface.invalidateTheme()
      this.drawRun()
    }
    window.addEventListener('beforeprint', print, { signal })
    strip.addEventListener('pointerdown', (event) => this.onPointerDown(event), { signal })
    strip.addEventListener('pointermove', (event) => this.onPointerMove(event), { signal })
    strip.addEventListener('pointerup', (event) => this.onPointerUp(event), { signal })
    strip.addEventListener('pointercancel', () => this.cancelDrag(), { signal })
    window.addEventListener('keydown', (event) => this.onKeyDown(event), { signal, capture: true })
  }

  private xOfEvent(event: PointerEvent): number {
    return event.clientX - this.parts.strip.getBoundingClientRect().left
  }

  private onPointerDown(event: PointerEvent): void {
    if (event.button !== 0 || this.drag) return
    const startX = this.xOfEvent(event)
    const view = this.view()
    const strip = this.strip()
    const hold = viewBoxPartAt(strip, viewBoxOf(strip, view), startX)
    this.drag = { pointer: event.pointerId, hold, startX, view, moved: false }
  }

  private onPointerMove(event: PointerEvent): void {
    const x = this.xOfEvent(event)
    const strip = this.strip()
    const { drag } = this
    if (!drag) {
      const hold = viewBoxPartAt(strip, viewBoxOf(strip, this.view()), x)
      this.parts.strip.style.cursor = CURSORS[hold]
      return
    }
    if (drag.pointer !== event.pointerId || (!drag.moved && Math.abs(x - drag.startX) < DRAG_THRESHOLD)) return
    if (!drag.moved) this.parts.strip.setPointerCapture(event.pointerId)
    drag.moved = true
    this.content.onView(viewAfterDrag(strip, drag.hold, drag.view, drag.startX, x))
  }

  private onPointerUp(event: PointerEvent): void {
    const { drag } = this
    if (drag?.pointer !== event.pointerId) return
    this.drag = undefined
    if (!drag.moved) this.onClick(drag)
  }

  /** Centers the view on the click. If the whole run is in view, moves the playhead instead. */
  private onClick({ startX, view }: Drag): void {
    const { until, onView, onCursor } = this.content
    const at = instantAtX(this.strip(), startX)
    if (view.to - view.from >= wholeRunView(until).to) onCursor(Math.min(Math.round(at), until))
    else onView(centerViewOn(view, at, until))
  }

  private onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !this.drag?.moved) return
    event.preventDefault()
    event.stopPropagation()
    this.cancelDrag()
  }

  private cancelDrag(): void {
    const { drag } = this
    this.drag = undefined
    if (!drag?.moved) return
    this.content.onView(drag.view)
  }

  private draw(): void {
    this.frame = 0
    const { root } = this.parts
    const strip = this.strip()
    if (this.stale) this.drawRun()
    const { cursor } = this.live.get()
    const view = this.view()
    this.placeBox(strip, view)
    placeElement(this.parts.cursor, { x: Math.min(xOf(strip, cursor), strip.width - 1) })
    root.setAttribute('aria-valuemax', String(this.content.until))
    root.setAttribute('aria-valuenow', String(Math.round(Math.min(view.from, this.content.until))))
    root.setAttribute('aria-valuetext', this.content.spoken(view))
  }

  private placeBox(strip: MinimapScale, view: AxisView): void {
    const { before, after, box } = this.parts
    const { left, right } = viewBoxOf(strip, view)
    placeElement(box, { x: left, width: right - left })
    placeElement(before, { x: 0, width: left })
    placeElement(after, { x: right, width: Math.max(strip.width - right, 0) })
  }

  private drawRun(): void {
    this.stale = false
    const { width, height } = this
    const { groups, headlines, until } = this.content
    this.surface.resize(width, height)
    this.surface.draw({ top: 0, bottom: height, left: 0, clip: 0 }, (paint) =>
      drawMinimap(paint, { groups, headlines, until, width, height }),
    )
  }
}
