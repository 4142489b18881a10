// The layer that draws the faults as controls, in place of their bars on the canvas. It handles the mouse, touch and the
// keyboard. The page applies the changes to the scenario.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Axis } from '../axis/axis.ts'
import { roundingStepAt, roundTimeNear } from '../axis/snap.ts'
import { type Gesture, nextGesture } from '../editGesture.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import type { Layout } from '../layout.ts'
import { type LayerHost, placedLanes, type TimelineLayer } from '../overlay/layer.ts'
import { createElementWithClass } from '../overlay/overlay.ts'
import type { FaultActions } from './actions.ts'
import { FaultBarControl } from './bar.ts'
import { FaultDrag } from './drag.ts'
import { type BarPart, moveBarPart } from './interval.ts'
import '../grips/grips.css'
import './faults.css'

export class FaultLayer implements TimelineLayer {
  readonly drawsFaults = true
  private readonly abortController = new AbortController()
  private readonly container = createElementWithClass('div', 'fault-bars')
  private readonly drag: FaultDrag
  /** The controls by their group and their first fault, so that one keeps the focus from run to run. */
  private controls = new Map<string, FaultBarControl>()
  /** The gesture of a key that is held down. */
  private keyGesture: Gesture | undefined

  constructor(
    private readonly timeline: LayerHost,
    private readonly actions: FaultActions,
  ) {
    const { container } = this
    const { signal } = this.abortController
    this.drag = new FaultDrag(timeline, actions)
    timeline.body.prepend(container)
    container.addEventListener('click', (event) => this.onClick(event), { signal })
    container.addEventListener('keydown', (event) => this.onKeyDown(event), { signal })
    container.addEventListener('focusin', (event) => this.onFocus(event), { signal })
    for (const type of ['keyup', 'focusout']) container.addEventListener(type, () => this.endKeyGesture(), { signal })
    // On a touch screen, a long press asks for the context menu.
    for (const type of ['dblclick', 'contextmenu'] as const)
      timeline.root.addEventListener(type, (event) => this.addAt(event), { signal })
  }

  leave(): void {
    this.abortController.abort()
    this.drag.destroy()
    this.container.remove()
  }

  place(axis: Axis, layout: Layout, paleAfter = Infinity): void {
    const before = this.controls
    this.controls = new Map()
    for (const { group, lane, box } of placedLanes(this.timeline)) {
      if (!lane.bars) continue
      const shownUntil = this.actions.shownUntil(group)
      const controls = lane.bars.flatMap((bar) => {
        const key = `${group} ${bar.faults[0]}`
        const known = before.get(key)
        const fault = this.actions.faultOf(bar.faults) ?? known?.fault
        if (!fault || fault.at > shownUntil) return []
        const control = Object.assign(known ?? new FaultBarControl(bar, fault), { bar, fault, shownUntil })
        if (!known) this.container.append(control.element)
        this.controls.set(key, control)
        return control
      })
      for (const [track, row] of groupBy(controls, ({ bar }) => bar.track))
        for (const [n, control] of row.entries()) {
          // The room after a bar belongs to its label, so only the first in view can have its label before it.
          const left = row[n - 1]?.extent(axis) ? axis.width : 0
          control.place(axis, layout, box.tracks[track], { left, right: row[n + 1]?.extent(axis)?.left ?? axis.width })
          control.showPlayedPart(axis, paleAfter)
        }
    }
    for (const [key, { element }] of before) {
      if (this.controls.has(key)) continue
      if (element.contains(document.activeElement)) this.timeline.toPlayhead()
      element.remove()
    }
  }

  grab(point: PlotPoint, event: PointerEvent): DragHandler | undefined {
    const control = this.controlOf(event)
    const part = control?.partOf(event.target)
    if (!control || !part || (control.fault.hasFixedStart && part !== 'end')) return undefined
    return this.drag.start(control, part, point, nextGesture())
  }

  /** The control of an event. A bar whose run is outdated takes no input. */
  private controlOf({ target }: Event): FaultBarControl | undefined {
    const control = [...this.controls.values()].find(({ element }) => element.contains(target as Node))
    const fault = control && this.actions.faultOf(control.bar.faults)
    return fault && Object.assign(control, { fault })
  }

  private onClick(event: MouseEvent): void {
    const control = this.controlOf(event)
    control?.button.focus({ preventScroll: true })
    if (control) this.actions.open(control.bar.faults, event)
  }

  private onFocus(event: FocusEvent): void {
    const control = this.controlOf(event)
    if (control && !control.extent(this.timeline.axis())) this.actions.panTo(control.fault.at)
  }

  private addAt(event: MouseEvent): void {
    const { x, y } = this.timeline.point(event)
    const placed = placedLanes(this.timeline).find(({ box }) => y >= box.top && y < box.top + box.height)
    if (event.defaultPrevented || !placed || x < 0) return
    if ((event.target as Element).closest('.timeline-timer, .timeline-tip, .dropdown')) return
    event.preventDefault()
    if (this.controlOf(event)) return this.onClick(event)
    // This closes the tooltip of the first click.
    this.timeline.toPlayhead()
    const axis = this.timeline.axis()
    this.actions.add(placed.lane.id, roundTimeNear(axis, axis.at(Math.min(x, axis.width))), event)
  }

  private onKeyDown(event: KeyboardEvent): void {
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event
    const control = this.controlOf(event)
    if (!control || ctrlKey || metaKey) return
    if (key === 'Delete' || key === 'Backspace') this.actions.remove(control.bar.faults)
    else if (key === 'Escape' && this.keyGesture) this.actions.cancelGesture(this.keyGesture)
    else if (key === 'ArrowLeft' || key === 'ArrowRight') {
      let part: BarPart = 'whole'
      if (shiftKey || control.fault.hasFixedStart) part = 'end'
      else if (altKey) part = 'start'
      this.nudge(control, part, key === 'ArrowRight')
    } else return
    event.preventDefault()
    event.stopPropagation()
  }

  /** Moves a part to the next round time. */
  private nudge({ bar, fault }: FaultBarControl, part: BarPart, isLater: boolean): void {
    if (part === 'end' && !fault.lasts) return
    const axis = this.timeline.axis()
    const edge = part === 'end' ? (fault.until ?? axis.view.to) : fault.at
    const step = roundingStepAt(axis, edge)
    const to = step * (isLater ? Math.floor(edge / step) + 1 : Math.ceil(edge / step) - 1)
    this.keyGesture ??= nextGesture()
    this.actions.setTimes(bar.faults, moveBarPart(fault, part, to, axis.axisLayout.until), this.keyGesture)
    if (to < axis.view.from || to > axis.view.to) this.actions.panTo(to)
  }

  private endKeyGesture(): void {
    if (this.keyGesture) this.actions.endGesture()
    this.keyGesture = undefined
  }
}
