// Turns the pointer and the keys on a timeline into a drag, a selection, a zoom or a move of the playhead.

import type { Axis } from './axis/axis.ts'
import type { TimelineContent, TimelineParts, ViewStateSource } from './content.ts'
import { attachGestures, type DragHandler, type GestureTarget, type PlotPoint } from './gestures.ts'
import { zoomRangeOf } from './marks/span.ts'
import type { MarkHighlighter } from './overlay/highlight.ts'
import type { TimelineLayer } from './overlay/layer.ts'

/** What the input needs of the renderer. */
export type InputHost = {
  readonly parts: TimelineParts
  readonly live: ViewStateSource
  readonly highlighter: MarkHighlighter
  readonly layers: Iterable<TimelineLayer>
  content(): TimelineContent
  axis(): Axis
  redraw(): void
  setDragging(isDragging: boolean): void
}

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

export class TimelineInput {
  constructor(private readonly host: InputHost) {}

  /** Listens for keys until `signal` aborts. Returns the function that detaches the gestures. */
  attach(signal: AbortSignal): () => void {
    const { root, tip } = this.host.parts
    const detach = attachGestures(root, this.gestureTarget())
    // A press on the tooltip must not reach the marks behind it.
    tip.addEventListener('pointerdown', (event) => event.stopPropagation(), { signal })
    root.addEventListener('keydown', (event) => this.onKeyDown(event), { signal })
    return detach
  }

  private gestureTarget(): GestureTarget {
    return {
      axis: () => this.host.axis(),
      point: (event) => this.pointOf(event),
      grab: (point, event) => this.startDrag(point, event),
      onView: (view) => this.host.content().onView(view),
      onClick: (point, event) => this.onClick(point, event),
      onHover: (point) => {
        this.host.highlighter.hover(point)
        this.host.redraw()
      },
    }
  }

  private isOnPlayhead(event: Event): boolean {
    const { cursor, grip } = this.host.parts
    return event.target === cursor || grip.contains(event.target as Node)
  }

  /** The drag handler for a press. Undefined means that dragging pans the view. */
  private startDrag(point: PlotPoint, event: PointerEvent): DragHandler | undefined {
    const onHandle = this.host.parts.handle.contains(event.target as Node)
    const over = onHandle ? undefined : firstDragHandler(this.host.layers, point, event)
    // The playhead line crosses all lanes, so a draggable object in a lane takes priority over it.
    const grip = over ?? (this.isOnPlayhead(event) ? this.playheadDragHandler() : undefined)
    if (!grip) return undefined
    this.host.setDragging(true)
    const released = (act: () => void) => () => {
      act()
      this.host.setDragging(false)
      this.host.redraw()
    }
    return { ...grip, end: released(grip.end), cancel: released(grip.cancel) }
  }

  private playheadDragHandler(): DragHandler {
    const { cursor } = this.host.live.get()
    const to = (at: number) => this.host.content().onCursor(this.wholeInstant(at))
    return {
      cursor: 'ew-resize',
      move: ({ x }) => to(this.host.axis().at(x)),
      end: () => undefined,
      cancel: () => {
        if (this.host.live.get().cursor !== cursor) to(cursor)
      },
    }
  }

  pointOf(event: MouseEvent): PlotPoint {
    const { left, top } = this.host.parts.body.getBoundingClientRect()
    return { x: event.clientX - left - this.host.content().layout.left, y: event.clientY - top }
  }

  private wholeInstant(at: number): number {
    return Math.round(Math.min(Math.max(at, 0), this.host.content().until))
  }

  /** A click on a mark selects it, and zooms in if it is too short to see. A click on the background moves the playhead. */
  private onClick(point: PlotPoint, event: PointerEvent): void {
    if ((event.target as Element).closest('[role=slider], .fault-bar, .timeline-timer-note')) return
    const axis = this.host.axis()
    const content = this.host.content()
    const spot = this.host.highlighter.click(content, axis, point)
    const zoom = spot && zoomRangeOf(content.groups[spot.group].lanes[spot.lane].tracks[spot.track], spot.index, axis)
    if (zoom) this.host.content().onView(zoom)
    this.host.redraw()
    if (spot) this.host.content().onSelect(spot.group, spot.event)
    else if (point.x >= 0 && point.x <= axis.width) this.host.content().onCursor(this.wholeInstant(axis.at(point.x)))
    if (!spot) this.selectLaneAt(point.y)
  }

  private selectLaneAt(y: number): void {
    const { groups, layout, onLane } = this.host.content()
    if (layout.faults && y >= 0 && y < layout.faults.box.height) onLane?.(undefined, layout.faults.lane)
    for (const [group, { lanes }] of layout.groups.entries()) {
      const index = lanes.findIndex(({ top, height }) => y >= top && y < top + height)
      if (index >= 0) onLane?.(group, groups[group].lanes[index])
    }
  }

  private onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !this.host.highlighter.dismiss()) return
    event.preventDefault()
    this.host.redraw()
  }
}
