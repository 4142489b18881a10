// Moves or resizes a fault by dragging. Edges snap to round times, and with Ctrl, Cmd or Alt to events. A thin line shows
// the event.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { type FindSnapTargets, nearestSnapTarget, roundInstant, roundTimeNear, type SnapTarget } from '../axis/snap.ts'
import type { Gesture } from '../editGesture.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import type { LayerHost } from '../overlay/layer.ts'
import { createElementWithClass } from '../overlay/overlay.ts'
import type { FaultActions } from './actions.ts'
import type { FaultBarControl } from './bar.ts'
import { type BarPart, edgeOf, type FaultInterval, moveBarPart } from './interval.ts'

/** An edge this close to the end of the axis goes there, whether or not that is a round time. */
const END_PIXELS = 6

export class FaultDrag {
  private readonly snapLine = createElementWithClass('div', 'timeline-snap')

  constructor(
    private readonly timeline: LayerHost,
    private readonly actions: FaultActions,
  ) {
    this.snapLine.hidden = true
    this.snapLine.append(createElementWithClass('span', ''))
    timeline.body.append(this.snapLine)
  }

  destroy(): void {
    this.snapLine.remove()
  }

  /** Starts dragging a part of a bar from the point that was pressed. */
  start(
    { bar: { faults }, fault, button }: FaultBarControl,
    part: BarPart,
    pressed: PlotPoint,
    gesture: Gesture,
  ): DragHandler {
    const { timeline, actions } = this
    const axis = timeline.axis()
    const offset = pressed.x - axis.x(edgeOf(fault, part, axis.view.to))
    const snaps = actions.snaps(faults)
    const numbering = actions.numbering()
    let isOver = false
    return {
      cursor: part === 'whole' ? 'grabbing' : 'ew-resize',
      move: ({ x }, { ctrlKey, metaKey, altKey }) => {
        isOver ||= actions.numbering() !== numbering
        if (isOver) return this.showSnap(undefined)
        if (document.activeElement !== button) button.focus({ preventScroll: true })
        const { shape, snap } = this.snappedInterval(
          fault,
          part,
          x - offset,
          ctrlKey || metaKey || altKey ? snaps : undefined,
        )
        actions.setTimes(faults, shape, gesture)
        this.showSnap(snap)
      },
      end: () => {
        actions.endGesture()
        this.showSnap(undefined)
      },
      cancel: () => {
        actions.cancelGesture(gesture)
        this.showSnap(undefined)
      },
    }
  }

  /**
   * The interval that results from dragging a part to `x`. Without `snaps`, the edge goes to a round time.
   * With them, it goes to a nearby target, or else to the time of its pixel.
   */
  private snappedInterval(
    shape: FaultInterval,
    part: BarPart,
    x: number,
    snaps: FindSnapTargets | undefined,
  ): { shape: FaultInterval; snap: SnapTarget | undefined } {
    const axis = this.timeline.axis()
    const end = Math.floor(axis.view.to)
    const at = axis.at(x)
    const length = part === 'whole' && shape.until !== undefined ? shape.until - shape.at : 0
    if (!snaps)
      return {
        shape: moveBarPart(shape, part, x >= axis.width - END_PIXELS ? end : roundTimeNear(axis, at), end),
        snap: undefined,
      }
    const found = [0, ...(length > 0 ? [length] : [])].flatMap((ahead) => {
      const snap = nearestSnapTarget(axis, at + ahead, snaps)
      return snap ? [{ snap, to: snap.at - ahead, away: Math.abs(axis.x(snap.at) - axis.x(at + ahead)) }] : []
    })
    const best = found.sort((a, b) => a.away - b.away).at(0)
    return { shape: moveBarPart(shape, part, best?.to ?? roundInstant(axis, at), end), snap: best?.snap }
  }

  /** Shows a thin line and a label at the snap target. Undefined hides them. */
  private showSnap(snap: SnapTarget | undefined): void {
    const { snapLine, timeline } = this
    snapLine.hidden = !snap
    if (!snap) return
    const x = timeline.axis().x(snap.at)
    snapLine.style.transform = `translate(${Math.round(timeline.layout().left + x)}px, 0)`
    snapLine.classList.toggle('late', x > timeline.axis().width / 2)
    const word = snapLine.firstElementChild
    if (word) word.textContent = snap.at > 0 ? `${snap.text} at ${formatPreciseDuration(snap.at)}` : snap.text
  }
}
