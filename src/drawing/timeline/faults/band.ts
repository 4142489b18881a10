// The DOM elements of a fault's band over its lane: an outline, a handle at each end and one focusable element.

import type { Axis } from '../axis/axis.ts'
import type { Box, Layout } from '../layout.ts'
import type { FaultInterval } from './interval.ts'

/** The data that the timeline needs to show a fault. */
export type TimelineFault = FaultInterval & {
  /** The index of the fault in the scenario. */
  readonly fault: number
  /** The ids of the fault's lanes in every group, such as `broker 1`. Its own lane comes first, then its peer's. */
  readonly lanes: readonly string[]
  readonly kind: string
  /** True if the fault has or can have an end. False if it is instantaneous. */
  readonly lasts: boolean
  /** Whether the fault is enabled, per group. */
  readonly on: readonly boolean[]
  /** A description, such as `Broker 1 drops all packets from 3 s to 9 s`. */
  readonly words: string
}

/** The width of an instantaneous fault, in pixels. */
const INSTANT_WIDTH = 6

/** Elements for one fault in one group. */
export class FaultBand {
  readonly element = createElementWithClass('div', 'timeline-fault')
  readonly focusTarget = createElementWithClass('div', 'timeline-fault-hold')
  private readonly handles = [
    createElementWithClass('i', 'timeline-fault-end start'),
    createElementWithClass('i', 'timeline-fault-end end'),
  ] as const
  private lastPlacement = ''

  constructor(
    public of: TimelineFault,
    readonly group: number,
    readonly lane: number,
  ) {
    this.focusTarget.setAttribute('role', 'button')
    this.focusTarget.setAttribute('aria-roledescription', 'fault')
    this.focusTarget.setAttribute('aria-describedby', KEY_HINT_ID)
    this.focusTarget.tabIndex = -1
    this.element.append(this.focusTarget, ...this.handles)
    this.show(of)
  }

  get on(): boolean {
    return this.of.on[this.group] ?? false
  }

  show(of: TimelineFault): void {
    this.of = of
    this.focusTarget.setAttribute('aria-label', `${of.words}${this.on ? '' : ', disabled'}`)
    this.element.classList.toggle('off', !this.on)
  }

  box(layout: Layout): Box | undefined {
    return layout.groups[this.group]?.lanes[this.lane]
  }

  /** The pixel range of the band, clipped to the plot. Undefined if it is out of view. */
  extent(axis: Axis): { left: number; right: number; start: boolean; end: boolean } | undefined {
    const { at, until, lasts } = this.of
    const left = axis.x(at)
    const right = lasts ? axis.x(Math.min(until ?? axis.axisLayout.until, axis.axisLayout.until)) : left + INSTANT_WIDTH
    if (right < 0 || left > axis.width) return undefined
    const shows = (x: number) => x >= -1 && x <= axis.width + 1
    const inside = (x: number) => Math.min(Math.max(x, 0), axis.width)
    return { left: inside(left), right: inside(right), start: shows(left), end: lasts && shows(right) }
  }

  place(axis: Axis, layout: Layout): void {
    const box = this.box(layout)
    const extent = this.extent(axis)
    const { style } = this.element
    const now =
      box && extent
        ? [layout.left + extent.left, extent.right - extent.left, box.top, box.height].map(Math.round).join()
        : ''
    if (box && extent) {
      this.handles[0].hidden = !extent.start
      this.handles[1].hidden = !extent.end
    }
    if (now === this.lastPlacement) return
    this.lastPlacement = now
    this.element.classList.toggle('away', now === '')
    if (!box || !extent) return
    style.transform = `translate(${Math.round(layout.left + extent.left)}px, ${Math.round(box.top)}px)`
    style.width = `${Math.max(Math.round(extent.right - extent.left), 2)}px`
    style.height = `${box.height - 1}px`
  }
}

/** The id of the element that describes the keyboard shortcuts of a band. */
export const KEY_HINT_ID = 'fault-keys'

export function createElementWithClass<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string,
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag)
  element.className = className
  return element
}
