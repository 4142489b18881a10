// Pan and zoom gestures: wheel, drag and touch. A vertical wheel without modifier keys and a vertical swipe scroll the
// page instead.

import type { Axis, AxisView } from './axis/axis.ts'
import { pan, zoomAt } from './axis/view.ts'

/** The object that gestures act on. Points are in plot pixels. */
export type GestureTarget = {
  /** The current axis, including the effect of all earlier gestures. */
  readonly axis: () => Axis
  readonly point: (event: MouseEvent) => PlotPoint
  /** Returns a handler if something at the point can be dragged. Undefined means that dragging pans the view. */
  readonly grab: (point: PlotPoint, event: PointerEvent) => DragHandler | undefined
  readonly onView: (view: AxisView) => void
  /** Called for a press and release without movement. */
  readonly onClick: (point: PlotPoint, event: PointerEvent) => void
  /** Called with the pointer position, or with undefined when the pointer leaves. */
  readonly onHover: (point: PlotPoint | undefined) => void
}

export type PlotPoint = { readonly x: number; readonly y: number }

/**
 * Handles one drag. A press without movement is a click and calls only `cancel`. `cancel` reverts the effect of `move`.
 * It is also called on Escape, on undo, on a second touch and when the page starts to scroll.
 */
export type DragHandler = {
  /** The CSS cursor during the drag. */
  readonly cursor: string
  readonly move: (point: PlotPoint, event: PointerEvent) => void
  readonly end: () => void
  readonly cancel: () => void
}

/** A movement of fewer pixels counts as a click. */
const DRAG_THRESHOLD = 4
/** A wheel notch of 100 pixels zooms by about 20%. */
const ZOOM_PER_PIXEL = 0.0022
/** Limits the zoom per wheel event, because some mice report hundreds of pixels at once. */
const MAX_ZOOM_PER_EVENT = 0.5
const WHEEL_LINE_HEIGHT = 16

/** Adds the gesture listeners to an element. Returns a function that removes them. */
export function attachGestures(element: HTMLElement, target: GestureTarget): () => void {
  const ending = new AbortController()
  const { signal } = ending
  const drag = createPointerHandlers(element, target)
  // React's wheel listener is passive, so it could not stop the page from zooming too.
  element.addEventListener('wheel', (event) => handleWheel(event, target), { passive: false, signal })
  element.addEventListener('pointerdown', drag.down, { signal })
  element.addEventListener('pointermove', drag.move, { signal })
  element.addEventListener('pointerup', drag.up, { signal })
  element.addEventListener('pointercancel', drag.cancel, { signal })
  element.addEventListener('click', drag.click, { capture: true, signal })
  element.addEventListener('pointerleave', drag.leave, { signal })
  return () => ending.abort()
}

function handleWheel(event: WheelEvent, target: GestureTarget): void {
  const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : WHEEL_LINE_HEIGHT
  const along = (event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX) * unit
  const axis = target.axis()
  if (event.ctrlKey || event.metaKey) {
    event.preventDefault()
    const amount = Math.min(Math.max(event.deltaY * unit * ZOOM_PER_PIXEL, -MAX_ZOOM_PER_EVENT), MAX_ZOOM_PER_EVENT)
    target.onView(zoomAt(axis, Math.exp(amount), axis.at(target.point(event).x)))
  } else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
    event.preventDefault()
    target.onView(pan(axis, along))
  }
}

type ActivePointer = { readonly startX: number; readonly startY: number; x: number }

/** Whether a movement starts a drag. A mostly vertical touch does not, because it scrolls the page. */
function hasMoved({ pointerType }: PointerEvent, x: number, y: number): boolean {
  return Math.hypot(x, y) >= DRAG_THRESHOLD && (pointerType !== 'touch' || Math.abs(x) > Math.abs(y))
}

/** Whether the event is on a control. The marks behind a control are not hovered. */
const isOnControl = ({ target }: Event): boolean =>
  target instanceof Element &&
  target.closest('button, select, [role=toolbar], .timeline-timer, .timeline-timer-note, .fault-bar') !== null

/** Undo or redo during a drag cancels the drag, because the scenario must not change while the drag edits it. */
const isUndo = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  (ctrlKey || metaKey) && ['z', 'y'].includes(key.toLowerCase())

/** One pointer pans the view or drags an object. Two pointers pinch to zoom. */
function createPointerHandlers(element: HTMLElement, target: GestureTarget) {
  const held = new Map<number, ActivePointer>()
  let grip: DragHandler | undefined
  let moved = false
  /** True after the drag was canceled. The rest of the gesture is ignored. */
  let over = false

  /** True from the end of a drag until its click, or the next press. */
  let hasDragged = false

  const letGo = (): DragHandler | undefined => {
    const gripped = grip
    grip = undefined
    element.style.cursor = ''
    window.removeEventListener('keydown', escaped, true)
    return gripped
  }

  const escaped = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' && !isUndo(event)) return
    event.preventDefault()
    event.stopPropagation()
    over = true
    letGo()?.cancel()
  }

  const pinch = (pointer: ActivePointer, x: number) => {
    const other = [...held.values()].find((each) => each !== pointer)
    if (!other) return
    const before = Math.max(Math.abs(pointer.x - other.x), 1)
    const after = Math.max(Math.abs(x - other.x), 1)
    const axis = target.axis()
    target.onView(zoomAt(axis, before / after, axis.at(other.x)))
  }

  const down = (event: PointerEvent) => {
    hasDragged = false
    if (event.button !== 0 || (event.target as Element).closest('.timeline-header')) return
    const point = target.point(event)
    if (held.size === 0) {
      moved = false
      over = false
      grip = target.grab(point, event)
      if (grip) window.addEventListener('keydown', escaped, true)
    } else {
      moved = true
      letGo()?.cancel()
    }
    held.set(event.pointerId, { startX: point.x, startY: point.y, x: point.x })
  }

  const move = (event: PointerEvent) => {
    // A mouse is captured only once it drags, so an earlier release outside is never reported here.
    if (event.pointerType === 'mouse' && event.buttons === 0) (moved ? up : cancel)(event)
    const pointer = held.get(event.pointerId)
    const point = target.point(event)
    if (!pointer) return target.onHover(event.pointerType === 'touch' || isOnControl(event) ? undefined : point)
    if (over || (!moved && !hasMoved(event, point.x - pointer.startX, point.y - pointer.startY))) return
    if (!moved) {
      element.setPointerCapture(event.pointerId)
      element.style.cursor = grip?.cursor ?? ''
    }
    moved = true
    target.onHover(undefined)
    if (held.size > 1) pinch(pointer, point.x)
    else if (grip) grip.move(point, event)
    else target.onView(pan(target.axis(), pointer.x - point.x))
    pointer.x = point.x
  }

  /** A fast drag along the axis can leave the element in its first move. */
  const leave = (event: PointerEvent) => {
    const pointer = held.get(event.pointerId)
    const { x, y } = target.point(event)
    if (pointer && Math.abs(x - pointer.startX) > Math.abs(y - pointer.startY)) move(event)
    else target.onHover(undefined)
  }

  const up = (event: PointerEvent) => {
    if (!held.delete(event.pointerId)) return
    const gripped = letGo()
    hasDragged = moved
    if (moved) gripped?.end()
    else gripped?.cancel()
    if (!moved && !over) target.onClick(target.point(event), event)
  }

  const cancel = (event: PointerEvent) => {
    if (held.delete(event.pointerId)) letGo()?.cancel()
  }

  /** WebKit ends a drag with a click on the dragged element, despite the capture. A keyboard click has `detail` 0. */
  const click = (event: MouseEvent) => {
    if (hasDragged && event.detail > 0) event.stopPropagation()
    hasDragged = false
  }

  return { down, move, leave, up, cancel, click }
}
