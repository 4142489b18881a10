// Moves, resizes, copies or draws a fault by dragging. Edges snap to nearby events, and a thin line shows the snap
// target.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { type FindSnapTargets, nearestSnapTarget, roundInstant, type SnapTarget } from '../axis/snap.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import type { LayerHost } from '../overlay/layer.ts'
import type { FaultActions } from './actions.ts'
import { createElementWithClass } from './band.ts'
import type { FaultDragTarget, FaultLane } from './hitTest.ts'
import { type BandPart, edgeOf, type FaultInterval, moveBandPart } from './interval.ts'

/** The callbacks that the fault layer provides to a drag. */
type DragCallbacks = {
  readonly nextGesture: () => string
  /** Focuses a fault, in the given group and lane if it is shown there. */
  readonly choose: (fault: number, group: number, lane: number) => void
  /** Called when a drag ends without being canceled. */
  readonly ended: (fault: number, group: number, lane?: number) => void
  /** Turns drawing mode off. */
  readonly stopDrawing: () => void
  /** Focuses the toolbar of the selected fault. */
  readonly toTools: () => void
}

type DragActions = Pick<FaultActions, 'setTimes' | 'copy' | 'add' | 'cancelGesture' | 'snaps'>

export class FaultDrag {
  private readonly snapLine = createElementWithClass('div', 'timeline-snap')

  constructor(
    private readonly timeline: LayerHost,
    private readonly actions: DragActions,
    private readonly callbacks: DragCallbacks,
  ) {
    this.snapLine.hidden = true
    this.snapLine.append(createElementWithClass('span', ''))
    timeline.body.append(this.snapLine)
  }

  destroy(): void {
    this.snapLine.remove()
  }

  /** Starts dragging a part of an existing fault from the point that was pressed. */
  startDrag({ band, part }: FaultDragTarget, pressed: PlotPoint, copies: boolean): DragHandler {
    const { timeline, actions, callbacks } = this
    const { of, group, lane } = band
    const offset = pressed.x - timeline.axis().x(edgeOf(of, part, timeline.axis().axisLayout.until))
    const gesture = callbacks.nextGesture()
    let { fault } = of
    let snaps: FindSnapTargets | undefined
    return {
      cursor: part !== 'whole' ? 'ew-resize' : copies ? 'copy' : 'move',
      move: ({ x }, event) => {
        if (!snaps) {
          snaps = actions.snaps(of.fault)
          if (copies) fault = actions.copy(of.fault, of, gesture) ?? fault
          else callbacks.choose(fault, group, lane)
          this.start()
        }
        const free = event.ctrlKey || event.metaKey || (event.altKey && !copies)
        const { shape, snap } = this.snappedInterval(of, part, x - offset, free ? undefined : snaps)
        actions.setTimes(fault, shape, gesture)
        this.showSnap(snap)
      },
      end: () => {
        this.stop()
        callbacks.ended(fault, group, lane)
      },
      cancel: () => {
        if (snaps) actions.cancelGesture(gesture)
        this.stop()
        if (snaps) callbacks.choose(of.fault, group, lane)
      },
    }
  }

  /** Starts drawing a new fault from the pressed point to the pointer, in either direction. */
  startDrawing(place: FaultLane, pressed: PlotPoint): DragHandler {
    const { timeline, actions, callbacks } = this
    const gesture = callbacks.nextGesture()
    const snaps = actions.snaps(undefined)
    const from = this.snappedInterval({ at: 0, until: undefined }, 'start', pressed.x, snaps).shape.at
    let fault: number | undefined
    return {
      cursor: 'crosshair',
      move: ({ x }, event) => {
        const free = event.ctrlKey || event.metaKey || event.altKey
        const forward = from === 0 || timeline.axis().at(x) > from
        const { shape, snap } = this.snappedInterval(
          forward ? { at: from, until: undefined } : { at: 0, until: from },
          forward ? 'end' : 'start',
          x,
          free ? undefined : snaps,
        )
        if (fault === undefined) {
          this.start()
          fault = actions.add(place.name, shape, gesture)
        } else actions.setTimes(fault, shape, gesture)
        this.showSnap(snap)
      },
      end: () => {
        callbacks.stopDrawing()
        this.stop()
        if (fault === undefined) return
        callbacks.ended(fault, place.group)
        callbacks.toTools()
      },
      cancel: () => {
        if (fault !== undefined) {
          actions.cancelGesture(gesture)
          callbacks.stopDrawing()
        }
        this.stop()
      },
    }
  }

  /**
   * The interval that results from dragging a part to `x`. A moving edge snaps to a nearby target. If there is none,
   * the instant is rounded to pixel resolution.
   */
  private snappedInterval(
    shape: FaultInterval,
    part: BandPart,
    x: number,
    snaps: FindSnapTargets | undefined,
  ): { shape: FaultInterval; snap: SnapTarget | undefined } {
    const axis = this.timeline.axis()
    const { until: end } = axis.axisLayout
    const at = axis.at(x)
    const length = part === 'whole' && shape.until !== undefined ? shape.until - shape.at : 0
    const found =
      snaps &&
      [0, ...(length > 0 ? [length] : [])].flatMap((ahead) => {
        const snap = nearestSnapTarget(axis, at + ahead, snaps)
        return snap ? [{ snap, to: snap.at - ahead, away: Math.abs(axis.x(snap.at) - axis.x(at + ahead)) }] : []
      })
    const best = found?.sort((a, b) => a.away - b.away)[0]
    return { shape: moveBandPart(shape, part, best?.to ?? roundInstant(axis, at), end), snap: best?.snap }
  }

  private start(): void {
    this.timeline.root.classList.add('dragging')
  }

  private stop(): void {
    this.timeline.root.classList.remove('dragging')
    this.showSnap(undefined)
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
