// The layer for moving, resizing, drawing and removing faults on the timeline by mouse, touch or keyboard. It tracks
// where faults are shown and what is being dragged. The page applies the changes to the scenario.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import { roundInstant } from '../axis/snap.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import type { Layout } from '../layout.ts'
import type { MarkRef } from '../marks/nearMarks.ts'
import type { LayerHost, TimelineLayer } from '../overlay/layer.ts'
import type { FaultActions } from './actions.ts'
import { createElementWithClass, FaultBand, KEY_HINT_ID, type TimelineFault } from './band.ts'
import { FaultCommands, KEY_HINT } from './commands.ts'
import { FaultDrag } from './drag.ts'
import { type FaultDragTarget, FaultHitTester, type FaultLane } from './hitTest.ts'
import { FaultToolbar } from './toolbar.ts'

/** The width in pixels of a fault that is added without dragging. */
const DEFAULT_WIDTH = 80
/** The duration of a long press, which adds a fault. */
const LONG_PRESS_MS = 500
/** Moving more than this many pixels cancels a long press. */
const LONG_PRESS_TOLERANCE = 8

export class FaultLayer implements TimelineLayer {
  private readonly timeline: LayerHost
  private readonly actions: FaultActions
  private readonly abortController = new AbortController()
  private readonly status = createElementWithClass('p', 'unseen')
  private readonly hint = createElementWithClass('p', 'unseen')
  private readonly toolbar: FaultToolbar
  private readonly hitTester: FaultHitTester
  private readonly drag: FaultDrag
  private readonly commands: FaultCommands
  private faults: readonly TimelineFault[] = []
  private bands: FaultBand[] = []
  private builtFor: readonly LaneGroup[] = []
  private selected: FaultBand | undefined
  private hovered: FaultBand | undefined
  private drawingMode = false
  private gestureCount = 0
  /** The lane where the current press has added a fault. */
  private addedInLane: FaultLane | undefined
  /** The fault on whose edge the last touch started. */
  private touched: FaultBand | undefined
  private longPress:
    | { readonly timer: ReturnType<typeof setTimeout>; readonly x: number; readonly y: number }
    | undefined

  constructor(timeline: LayerHost, actions: FaultActions) {
    this.timeline = timeline
    this.actions = actions
    this.commands = new FaultCommands(timeline, actions, {
      nextGesture: () => this.nextGesture(),
      choose: (fault, group) => this.focusFault(fault, group),
      say: (words) => this.announce(words),
      wordsOf: (fault) => this.descriptionOf(fault),
    })
    this.toolbar = new FaultToolbar(actions.kinds, actions.labelOf, {
      become: (kind) => this.withSelected(({ of }) => actions.setKind(of.fault, kind)),
      turn: () => this.withSelected((band) => this.commands.turn(band)),
      copy: () => this.withSelected((band) => this.commands.copy(band)),
      open: () => this.withSelected(({ of }) => actions.open(of.fault)),
      remove: () => this.withSelected((band) => this.commands.remove(band)),
      leave: () => this.withSelected(({ focusTarget }) => focusTarget.focus()),
    })
    this.status.setAttribute('role', 'status')
    this.hint.id = KEY_HINT_ID
    this.hint.textContent = KEY_HINT
    this.hitTester = new FaultHitTester(timeline, actions.host, () => ({ bands: this.bands, chosen: this.selected }))
    this.drag = new FaultDrag(timeline, actions, {
      nextGesture: () => this.nextGesture(),
      choose: (fault, group, lane) => this.focusFault(fault, group, lane),
      ended: (fault, group, lane) => {
        actions.endGesture()
        this.focusFault(fault, group, lane)
        this.announce(this.descriptionOf(fault))
      },
      stopDrawing: () => this.setDrawingMode(false),
      toTools: () => this.toolbar.focus(),
    })
    timeline.body.append(this.hint, this.status)
    this.listen()
  }

  /** Shows the current faults, given in scenario order. */
  show(faults: readonly TimelineFault[]): void {
    this.faults = faults
    this.build()
    this.timeline.redraw()
  }

  /** Turns drawing mode on or off. In drawing mode, the next drag on a lane that can have faults draws a new one. */
  setDrawingMode(drawing: boolean): void {
    if (this.drawingMode === drawing) return
    this.drawingMode = drawing
    this.timeline.root.classList.toggle('drawing', drawing)
    this.actions.onDrawing(drawing)
    if (drawing)
      this.announce(`Drag along the lane of a ${this.actions.host()} to draw a fault. Press Escape to cancel.`)
    this.timeline.redraw()
  }

  /** Drawing needs a linear axis, because the user aims at specific instants and most of a healthy run is folded. */
  straightens(): boolean {
    return this.drawingMode
  }

  /** Adds a fault of the default width at an instant and focuses it. This is the alternative to dragging. */
  addFaultAt(lane: string, at: number): void {
    const axis = this.timeline.axis()
    const start = roundInstant(axis, Math.min(at, axis.axisLayout.until - 1))
    const later = roundInstant(axis, axis.at(axis.x(start) + DEFAULT_WIDTH))
    const until = later >= axis.axisLayout.until ? undefined : Math.max(later, start + 1)
    const gesture = this.nextGesture()
    const fault = this.actions.add(lane, { at: start, until }, gesture)
    this.actions.endGesture()
    if (fault === undefined) return
    this.focusFault(fault, this.addedInLane?.group ?? 0)
    this.announce(`Fault added: ${this.descriptionOf(fault)}`)
  }

  leave(): void {
    this.abortController.abort()
    this.cancelLongPress()
    for (const { element } of this.bands) element.remove()
    this.drag.destroy()
    for (const element of [this.status, this.hint]) element.remove()
    this.timeline.root.classList.remove('drawing')
  }

  place(axis: Axis, layout: Layout): void {
    if (this.builtFor !== this.timeline.groups()) this.build()
    for (const band of this.bands) band.place(axis, layout)
    if (this.selected) this.toolbar.place(this.selected, axis)
  }

  grab(point: PlotPoint, event: PointerEvent): DragHandler | undefined {
    const place = this.hitTester.laneAt(point)
    if (!place || event.shiftKey) return undefined
    if (this.drawingMode) return this.drag.startDrawing(place, point)
    const touch = event.pointerType === 'touch'
    const held = this.hitTester.dragTargetAt(point, place, touch)
    this.touched = touch && held?.part !== 'whole' ? held?.band : undefined
    return held && this.drag.startDrag(held, point, event.altKey)
  }

  /** The fault of a long press can change the headline, which moves other marks and controls under the finger. */
  takesRelease(): boolean {
    const place = this.addedInLane
    if (!place) return false
    this.addedInLane = undefined
    this.focusFault(this.faults.at(-1)?.fault ?? 0, place.group)
    // The browser would follow the end of the touch with a click.
    addEventListener('touchend', (event) => event.preventDefault(), {
      once: true,
      passive: false,
      signal: this.abortController.signal,
    })
    return true
  }

  clicked(point: PlotPoint, spot: MarkRef | undefined): void {
    const place = this.hitTester.laneAt(point)
    if (!place) return
    if (this.drawingMode) {
      this.addedInLane = place
      this.setDrawingMode(false)
      this.addFaultAt(place.name, this.timeline.axis().at(point.x))
    } else if (this.touched || !spot || this.hitTester.isBand(spot))
      (this.touched ?? this.hitTester.bandAt(point, place))?.focusTarget.focus({ preventScroll: true })
    this.addedInLane = undefined
  }

  // Rendering.

  /** Existing bands are reused by index, so that the focus keeps its position in the list. */
  private build(): void {
    const { timeline } = this
    const groups = timeline.groups()
    const { until: end } = timeline.axis().axisLayout
    const had = this.selected
    // Check the focus first. Removing an element from the DOM blurs it and detaches its toolbar.
    const focused = had?.element.contains(document.activeElement) ?? false
    const before = new Map(this.bands.map((band) => [`${band.group} ${band.lane} ${band.of.fault}`, band]))
    this.bands = groups.flatMap(({ lanes }, group) =>
      this.faults.flatMap((of) =>
        of.lanes.flatMap((name) => {
          const lane = lanes.findIndex(({ id }) => id === name)
          if (lane < 0 || of.at >= end) return []
          const key = `${group} ${lane} ${of.fault}`
          const band = before.get(key) ?? new FaultBand(of, group, lane)
          before.delete(key)
          band.show(of)
          return [band]
        }),
      ),
    )
    this.builtFor = groups
    for (const { element } of before.values()) element.remove()
    for (const [i, { element }] of this.bands.entries()) {
      const after = this.bands[i - 1]?.element ?? this.status
      if (after.nextElementSibling !== element) after.after(element)
    }
    if (this.hovered && !this.bands.includes(this.hovered)) this.hovered = undefined
    if (had && !this.bands.includes(had)) this.moveFocusFrom(had, focused)
    this.setTabStop(this.selected ?? this.bands[0])
    this.toolbar.show(this.selected)
  }

  /** If the removed band had the focus, moves it to the band that now has the same index, or else to the last band. */
  private moveFocusFrom(gone: FaultBand, focused: boolean): void {
    this.selected = undefined
    if (!focused) return
    const near = this.bands.filter(({ group }) => group === gone.group)
    const next = near.find(({ of }) => of.fault >= gone.of.fault) ?? near.at(-1)
    if (next) next.focusTarget.focus({ preventScroll: true })
    else this.timeline.toPlayhead()
  }

  /** Makes one band the only tab stop (roving tabindex). */
  private setTabStop(stop: FaultBand | undefined): void {
    for (const { focusTarget } of this.bands) focusTarget.tabIndex = focusTarget === stop?.focusTarget ? 0 : -1
  }

  /** Focuses a fault. If it has several bands, prefers the one in `lane`, then the one in the fault's own lane. */
  private focusFault(fault: number, group: number, lane?: number): void {
    const own = this.bands.filter((each) => each.of.fault === fault)
    const here = own.filter((each) => each.group === group)
    const band = here.find((each) => each.lane === lane) ?? here[0] ?? own[0]
    band?.focusTarget.focus({ preventScroll: true })
  }

  private announce(words: string): void {
    this.status.textContent = words
  }

  private descriptionOf(fault: number): string {
    return this.faults.find((each) => each.fault === fault)?.words ?? ''
  }

  private withSelected(act: (band: FaultBand) => void): void {
    if (this.selected) act(this.selected)
  }

  private nextGesture(): string {
    this.gestureCount += 1
    return `fault ${this.gestureCount}`
  }

  // Keyboard events and the remaining pointer events.

  private listen(): void {
    const { root, body } = this.timeline
    const { signal } = this.abortController
    body.addEventListener('focusin', (event) => this.onFocusIn(event), { signal })
    body.addEventListener('focusout', (event) => this.onFocusOut(event), { signal })
    body.addEventListener('keydown', (event) => this.onKeyDown(event), { signal })
    body.addEventListener('keyup', (event) => event.key.startsWith('Arrow') && this.actions.endGesture(), { signal })
    body.addEventListener('click', (event) => this.onBandClick(event), { signal })
    root.addEventListener('mousedown', (event) => takesFocusOnPress(event.target) || event.preventDefault(), { signal })
    root.addEventListener('pointermove', (event) => this.onPointerMove(event), { signal })
    root.addEventListener('pointerleave', () => this.hover(undefined), { signal })
    root.addEventListener('pointerdown', (event) => this.startLongPress(event), { signal })
    for (const name of ['pointerup', 'pointercancel'] as const) {
      root.addEventListener(name, () => this.cancelLongPress(), { signal })
    }
    root.addEventListener('dblclick', (event) => this.onDoubleClick(event), { signal })
    window.addEventListener('keydown', (event) => event.key === 'Escape' && this.setDrawingMode(false), { signal })
  }

  /** The band whose focusable element is the event target. */
  private bandOf(target: EventTarget | null): FaultBand | undefined {
    return this.bands.find(({ focusTarget }) => focusTarget === target)
  }

  private onFocusIn({ target }: FocusEvent): void {
    const band = this.bands.find(({ element }) => element.contains(target as Node))
    if (!band) return
    this.selected?.element.classList.remove('chosen')
    this.selected = band
    band.element.classList.add('chosen')
    this.setTabStop(band)
    this.toolbar.show(band)
    if (!band.extent(this.timeline.axis())) this.actions.panTo(band.of.at)
    this.timeline.redraw()
  }

  private onFocusOut({ relatedTarget }: FocusEvent): void {
    const { selected } = this
    if (!selected || selected.element.contains(relatedTarget as Node)) return
    selected.element.classList.remove('chosen')
    this.selected = undefined
    this.toolbar.show(undefined)
    this.actions.endGesture()
  }

  /** Handles clicks sent by assistive technology. */
  private onBandClick(event: MouseEvent): void {
    const band = this.bandOf(event.target)
    if (band) this.actions.open(band.of.fault)
  }

  private onKeyDown(event: KeyboardEvent): void {
    const band = this.bandOf(event.target)
    const act = band && this.commands.actOf(event, band, this.bands)
    if (!act) return
    event.preventDefault()
    event.stopPropagation()
    act()
  }

  /** Highlights what a drag would move and sets the cursor. */
  private onPointerMove(event: PointerEvent): void {
    if (
      this.longPress &&
      Math.hypot(event.clientX - this.longPress.x, event.clientY - this.longPress.y) > LONG_PRESS_TOLERANCE
    )
      this.cancelLongPress()
    if (event.buttons !== 0 || event.pointerType === 'touch') return
    const point = this.timeline.point(event)
    const place = this.hitTester.laneAt(point)
    const held =
      place && !this.drawingMode && !this.toolbar.contains(event.target)
        ? this.hitTester.dragTargetAt(point, place, false)
        : undefined
    this.hover(held)
    this.timeline.root.style.cursor =
      this.drawingMode && place ? 'crosshair' : held ? (held.part === 'whole' ? 'move' : 'ew-resize') : ''
  }

  private hover(held: FaultDragTarget | undefined): void {
    if (this.hovered === held?.band) return
    this.hovered?.element.classList.remove('hovered')
    this.hovered = held?.band
    this.hovered?.element.classList.add('hovered')
  }

  /** A long press on an empty part of a lane adds a fault. */
  private startLongPress(event: PointerEvent): void {
    this.cancelLongPress()
    this.addedInLane = undefined
    if (event.pointerType !== 'touch' || this.drawingMode || isOnTimerGrip(event)) return
    const point = this.timeline.point(event)
    const place = this.hitTester.laneAt(point)
    if (!place || this.hitTester.markAt(point) || this.hitTester.dragTargetAt(point, place, true)) return
    const timer = setTimeout(() => {
      this.cancelLongPress()
      this.addedInLane = place
      this.addFaultAt(place.name, this.timeline.axis().at(point.x))
    }, LONG_PRESS_MS)
    this.longPress = { timer, x: event.clientX, y: event.clientY }
  }

  private cancelLongPress(): void {
    clearTimeout(this.longPress?.timer)
    this.longPress = undefined
  }

  private onDoubleClick(event: MouseEvent): void {
    if (this.toolbar.contains(event.target) || isOnTimerGrip(event)) return
    const point = this.timeline.point(event)
    const place = this.hitTester.laneAt(point)
    if (!place || point.x < 0 || !this.hitTester.isBackground(point)) return
    const band = this.hitTester.bandAt(point, place)
    if (band) return this.actions.open(band.of.fault)
    this.addedInLane = place
    this.addFaultAt(place.name, this.timeline.axis().at(point.x))
    this.addedInLane = undefined
  }
}

/**
 * By default, a press moves the focus. After a tap, that would blur the fault that the tap has just selected. Only
 * these targets keep the default behavior.
 */
const takesFocusOnPress = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('button, select, .timeline-tip') !== null

const isOnTimerGrip = ({ target }: Event): boolean => target instanceof Element && target.matches('.timeline-timer')
