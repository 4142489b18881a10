// The gestures on a diagram. A click beside its marks moves the playhead, a drag pans, and the wheel zooms or pans.

import type { DiagramFrame } from '../../drawing/messages/frame.ts'
import { type Axis, axisLayoutOf, axisOf } from '../../drawing/timeline/axis/axis.ts'
import { pan, zoomAt } from '../../drawing/timeline/axis/view.ts'
import { appState } from '../state/state.ts'
import { seek, setVisibleRange, visibleRange } from '../state/view/view.ts'

/** A pointer that moves less than this many pixels clicks. */
const CLICK_DISTANCE = 4
/** The turn of the wheel that doubles the range, in pixels. */
const WHEEL_PER_DOUBLING = 200

/** The visible range as an axis of a length in pixels, so that the timeline's code can zoom and pan it. */
export const currentAxis = (length: number): Axis =>
  axisOf(axisLayoutOf([], appState().run?.until ?? 1), visibleRange(appState()), length)

/** `element` has the size of the diagram. Returns a function that stops listening. */
export function listenForGestures(element: HTMLElement, frameOf: () => DiagramFrame): () => void {
  const listeners = new AbortController()
  const { signal } = listeners
  let press: { readonly y: number; readonly axis: Axis; isDrag: boolean } | undefined
  const yOf = ({ clientY }: MouseEvent): number => {
    const { top, height } = element.getBoundingClientRect()
    return ((clientY - top) / height) * frameOf().height
  }
  const onDown = (event: PointerEvent): void => {
    const isOnMark = event.target instanceof Element && event.target.closest('[role=button], .timeline-timer')
    if (event.button !== 0 || isOnMark) return
    press = { y: yOf(event), axis: currentAxis(frameOf().plot.height), isDrag: false }
    element.setPointerCapture(event.pointerId)
  }
  const onMove = (event: PointerEvent): void => {
    if (!press) return
    press.isDrag ||= Math.abs(press.y - yOf(event)) >= CLICK_DISTANCE
    if (press.isDrag) setVisibleRange(pan(press.axis, press.y - yOf(event)))
  }
  const onEnd = (event: PointerEvent): void => {
    if (press && !press.isDrag && event.type === 'pointerup') seek(frameOf().y.invert(press.y))
    press = undefined
  }
  const onWheel = (event: WheelEvent): void => {
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey) return
    event.preventDefault()
    const { plot, y } = frameOf()
    const [axis, turn] = [currentAxis(plot.height), event.deltaY || event.deltaX]
    setVisibleRange(
      event.shiftKey ? pan(axis, turn) : zoomAt(axis, 2 ** (turn / WHEEL_PER_DOUBLING), y.invert(yOf(event))),
    )
  }
  element.addEventListener('pointerdown', onDown, { signal })
  element.addEventListener('pointermove', onMove, { signal })
  element.addEventListener('pointerup', onEnd, { signal })
  element.addEventListener('pointercancel', onEnd, { signal })
  element.addEventListener('wheel', onWheel, { signal, passive: false })
  return () => listeners.abort()
}

/** Time runs down, so the keys that point down move a slider to a later time. */
export const downwardKey = (key: string): string =>
  ({ ArrowUp: 'ArrowDown', ArrowDown: 'ArrowUp', PageUp: 'PageDown', PageDown: 'PageUp' })[key] ?? key
