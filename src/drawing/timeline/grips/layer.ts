// The layer for dragging a timer by its end, by mouse, touch or keyboard. The page applies the changes to the scenario.
//
// Each move starts a new run, in which the dragged timer can be another one, or gone. So a drag keeps the timer that it
// began with. For example, an attempt starts at 10 s and times out at 22 s, with a setting of 10 s and some jitter. A
// pointer at 16 s halves the timer, so the setting becomes 5 s, wherever the attempt starts in the new run. A grip that
// has the focus stays too, so that the arrow keys can bring back a limit that has left the axis.

import { type Gesture, nextGesture } from '../editGesture.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import type { Obstacle } from '../labels.ts'
import type { LayerHost, TimelineLayer } from '../overlay/layer.ts'
import { createElementWithClass } from '../overlay/overlay.ts'
import { GRIP_RADIUS, TimerGrip } from './grip.ts'
import {
  chooseGripEnds,
  findNearestTimerEnd,
  gripKeyOf,
  listTimerEnds,
  movedWithLane,
  type TimerEnd,
} from './timerEnds.ts'
import './grips.css'
import type { Axis } from '../axis/axis.ts'
import type { Layout } from '../layout.ts'
import type { GripActions } from './actions.ts'

export class TimerGripLayer implements TimelineLayer {
  private readonly abortController = new AbortController()
  private readonly container = createElementWithClass('div', 'timeline-timers')
  /** Shown at the end of another timer of a setting while the pointer is on it. */
  private readonly preview = createElementWithClass('div', 'timeline-timer preview')
  private readonly note = createElementWithClass('p', 'timeline-timer-note')
  private readonly offer = createElementWithClass('u', 'timeline-timer-offer')
  private readonly status = createElementWithClass('p', 'unseen')
  private readonly grips = new Map<string, TimerGrip>()
  private ends: readonly TimerEnd[] = []
  private chosen: readonly TimerEnd[] = []
  /** The inputs of `ends` and `chosen`. */
  private foundFor: readonly unknown[] = []
  private dragged: TimerGrip | undefined
  private hovered: TimerGrip | undefined
  /** The gesture of a key that is held down. */
  private keyGesture: Gesture | undefined

  constructor(
    private readonly timeline: LayerHost,
    private readonly actions: GripActions,
  ) {
    this.status.setAttribute('role', 'status')
    this.preview.hidden = true
    this.offer.textContent = 'Raise the cap (Enter)'
    this.note.hidden = true
    this.note.setAttribute('aria-hidden', 'true')
    this.container.append(this.status)
    timeline.body.append(this.container, this.preview, this.note)
    this.listen()
  }

  leave(): void {
    this.abortController.abort()
    for (const element of [this.container, this.preview, this.note]) element.remove()
  }

  obstacles(axis: Axis, layout: Layout): Obstacle[] {
    this.update(axis, layout)
    return [...this.grips.values()].map(({ x, end }) => ({ y: end.y, from: x - GRIP_RADIUS, to: x + GRIP_RADIUS }))
  }

  place(axis: Axis, layout: Layout): void {
    for (const grip of this.grips.values()) grip.render(axis, layout, this.actions.format(grip.setting))
    const focused = this.focused()
    const isNoted = focused?.setting.cap || focused?.setting.raised || focused?.element.matches(':focus-visible')
    this.showNote(this.dragged ?? this.hovered ?? (isNoted ? focused : undefined), axis, layout)
  }

  grab(point: PlotPoint, { target }: PointerEvent): DragHandler | undefined {
    const axis = this.timeline.axis()
    const pressed = this.gripOf(target)
    const end = pressed?.end ?? findNearestTimerEnd(this.ends, axis, point, GRIP_RADIUS)
    if (!end) return undefined
    const offset = point.x - (pressed?.x ?? axis.x(end.deadline))
    const gesture = nextGesture()
    const stop = (): void => {
      this.dragged = undefined
      this.status.textContent = ''
      this.timeline.redraw()
    }
    return {
      cursor: 'ew-resize',
      move: ({ x }) => {
        const grip = this.dragged ?? pressed ?? this.gripAt(end)
        if (!grip) return
        this.dragged = grip
        this.preview.hidden = true
        grip.element.focus({ preventScroll: true })
        this.set(grip, grip.valueNear(x - offset, this.timeline.axis()), gesture)
      },
      end: () => {
        this.actions.endGesture()
        stop()
      },
      cancel: () => {
        this.actions.cancelGesture(gesture)
        pressed?.element.focus({ preventScroll: true })
        stop()
      },
    }
  }

  /** Matches the grips to the timers that are drawn, and to the present values. */
  private update(axis: Axis, layout: Layout): void {
    const inputs = [this.timeline.groups(), layout, JSON.stringify(axis.pieces)]
    if (inputs.some((each, i) => each !== this.foundFor[i])) {
      this.foundFor = inputs
      this.ends = listTimerEnds(this.timeline.groups(), layout, axis)
      this.chosen = chooseGripEnds(this.ends, axis)
      for (const grip of this.grips.values()) grip.end = movedWithLane(grip.end, this.timeline.groups(), layout)
    }
    const wanted = this.chosen.map(gripKeyOf)
    const focused = this.focused()
    for (const [key, grip] of this.grips) {
      const setting = this.actions.settingOf(grip.end.group, grip.end.setting)
      if (setting && (wanted.includes(key) || grip === this.dragged || grip === focused)) grip.setting = setting
      else this.remove(grip)
    }
    for (const end of this.chosen)
      if (gripKeyOf(end) !== (this.dragged && gripKeyOf(this.dragged.end))) this.gripAt(end)
    for (const grip of this.grips.values()) grip.locate(axis)
  }

  /** Moves the grip of a timer's setting to that timer. Undefined if the setting cannot be changed. */
  private gripAt(end: TimerEnd): TimerGrip | undefined {
    const known = this.grips.get(gripKeyOf(end))
    known?.attachTo(end)
    const setting = known ? undefined : this.actions.settingOf(end.group, end.setting)
    if (!setting) return known
    const grip = new TimerGrip(end, setting)
    // The Tab key goes from top to bottom.
    const below = [...this.container.children].find((each) => (this.gripOf(each)?.end.y ?? 0) > end.y)
    this.container.insertBefore(grip.element, below ?? null)
    this.grips.set(gripKeyOf(end), grip)
    return grip
  }

  private remove(grip: TimerGrip): void {
    if (this.hovered === grip) this.hovered = undefined
    this.grips.delete(gripKeyOf(grip.end))
    grip.element.remove()
  }

  private gripOf(target: EventTarget | null): TimerGrip | undefined {
    return [...this.grips.values()].find(({ element }) => element === target)
  }

  private focused(): TimerGrip | undefined {
    return this.gripOf(document.activeElement)
  }

  private set({ end }: TimerGrip, wanted: number, gesture: Gesture): void {
    const refusal = this.actions.set(end.group, end.setting, wanted, gesture) ?? ''
    if (this.status.textContent !== refusal) this.status.textContent = refusal
    this.timeline.redraw()
  }

  /** The note has the setting as in a properties file, and the reason why the grip goes no further. */
  private showNote(grip: TimerGrip | undefined, axis: Axis, { left }: Layout): void {
    const { note } = this
    note.hidden = !grip
    if (!grip) return
    const { key, value, cap, raised, isShared } = grip.setting
    const remark = cap?.says ?? raised ?? (isShared ? 'Also changes the other variants with this value.' : '')
    const text = `${key}=${value}\n${this.status.textContent || remark}`.trim()
    if (note.firstChild?.textContent !== text) note.replaceChildren(text, ...(cap ? [this.offer] : []))
    // The note moves from the grip's right to its left along the axis, so that it stays inside the timeline.
    const x = left + grip.x
    note.style.transform = `translate(calc(${x}px - ${(100 * x) / (left + axis.width)}%), calc(${grip.end.y}px - 100%))`
  }

  private listen(): void {
    const { container, timeline } = this
    const { signal } = this.abortController
    container.addEventListener('keydown', (event) => this.onKeyDown(event), { signal })
    // The grip keeps the focus, and so its note.
    this.offer.addEventListener('mousedown', (event) => event.preventDefault(), { signal })
    this.offer.addEventListener('click', () => this.focused()?.setting.cap?.raise(), { signal })
    container.addEventListener('keyup', () => this.endKeyGesture(), { signal })
    container.addEventListener('focusin', timeline.redraw, { signal })
    container.addEventListener('focusout', () => this.onFocusOut(), { signal })
    timeline.root.addEventListener('pointermove', (event) => this.onPointerMove(event), { signal })
    timeline.root.addEventListener('pointerleave', () => this.hover(undefined, undefined), { signal })
  }

  private onKeyDown(event: KeyboardEvent): void {
    const grip = this.gripOf(event.target)
    if (!grip || this.dragged || event.altKey || event.ctrlKey || event.metaKey) return
    if (event.key === 'Escape' && this.keyGesture) this.actions.cancelGesture(this.keyGesture)
    const setting = this.actions.settingOf(grip.end.group, grip.end.setting)
    if (event.key === 'Enter') setting?.cap?.raise()
    const wanted = setting && this.actions.valueAfterKey(event.key, setting)
    if (wanted === undefined) return
    event.preventDefault()
    event.stopPropagation()
    this.keyGesture ??= nextGesture()
    this.set(grip, wanted, this.keyGesture)
  }

  private endKeyGesture(): void {
    if (this.keyGesture) this.actions.endGesture()
    this.keyGesture = undefined
  }

  private onFocusOut(): void {
    this.endKeyGesture()
    this.status.textContent = ''
    this.timeline.redraw()
  }

  private onPointerMove(event: PointerEvent): void {
    if (event.buttons !== 0 || event.pointerType === 'touch') return
    const grip = this.gripOf(event.target)
    const end = grip
      ? undefined
      : findNearestTimerEnd(this.ends, this.timeline.axis(), this.timeline.point(event), GRIP_RADIUS)
    this.hover(grip, end && this.actions.settingOf(end.group, end.setting) && end)
  }

  private hover(grip: TimerGrip | undefined, end: TimerEnd | undefined): void {
    const { preview, timeline } = this
    preview.hidden = !end
    if (end)
      preview.style.transform = `translate(${timeline.layout().left + timeline.axis().x(end.deadline)}px, ${end.y}px)`
    if (grip !== this.hovered) timeline.redraw()
    this.hovered = grip
  }
}
