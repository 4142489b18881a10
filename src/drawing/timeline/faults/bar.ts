// The control of a fault: a labeled bar with a grip at each end. Sizes are in pixels.

import type { FaultBar } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import { describeTimes, type Extent, faultExtentOf, faultLabelOf, LABEL_MARGIN, LEAST_WIDTH } from '../faultBar.ts'
import type { Box } from '../laneRows.ts'
import type { Layout } from '../layout.ts'
import { createElementWithClass, placeElement } from '../overlay/overlay.ts'
import type { CurrentFault } from './actions.ts'
import type { BarPart } from './interval.ts'

const KEY_HINT =
  'The Left and Right keys move the fault. Hold Shift to move its end, or Alt to move its start. Enter opens its menu, and Delete removes it.'
const END_KEY_HINT = 'The Left and Right keys move the end of the fault. Enter goes to its form.'

/** The 2 grips of a short bar are moved this far apart. */
const GRIP_DISTANCE = 20

export class FaultBarControl {
  readonly element = createElementWithClass('div', 'fault-bar')
  readonly button = createElementWithClass('button', 'fault-label')
  private readonly name = createElementWithClass('span', 'fault-what')
  private readonly times = createElementWithClass('span', '')
  private readonly start = createElementWithClass('i', 'fault-grip start')
  private readonly end = createElementWithClass('i', 'fault-grip end')
  private placed = ''
  /** The bar ends at this instant in ms at the latest. It then has neither a length nor a grip at its end. */
  shownUntil = Infinity

  constructor(
    public bar: FaultBar,
    public fault: CurrentFault,
  ) {
    this.button.type = 'button'
    if (!fault.hasFixedStart) this.button.setAttribute('aria-haspopup', 'dialog')
    if (!fault.hasFixedStart || fault.lasts)
      this.button.setAttribute('aria-description', fault.hasFixedStart ? END_KEY_HINT : KEY_HINT)
    this.element.classList.toggle('fixed-start', fault.hasFixedStart === true)
    this.button.append(this.name, this.times)
    this.element.append(this.button, this.start, this.end)
  }

  partOf(target: EventTarget | null): BarPart {
    if (target === this.end) return 'end'
    return target === this.start && this.fault.lasts ? 'start' : 'whole'
  }

  /** The place of the bar in the plot. Undefined if it is out of view. */
  extent(axis: Axis): Extent | undefined {
    return faultExtentOf(this.bar, this.fault, axis, this.shownUntil)
  }

  /** Makes the bar pale after `paleAfter` ms. Its label is pale until the fault begins. */
  showPlayedPart(axis: Axis, paleAfter: number): void {
    const { classList, style } = this.element
    classList.toggle('later', this.fault.at > paleAfter)
    const extent = paleAfter < Infinity ? this.extent(axis) : undefined
    const x = extent ? Math.round(axis.x(paleAfter)) : 0
    const isPartlyPlayed = extent !== undefined && this.fault.at <= paleAfter && x < extent.right
    style.backgroundSize = isPartlyPlayed ? `${Math.max(x - extent.left, 0)}px 100%` : ''
  }

  /** `free` is the part of the row that no other bar takes. The label is in the bar, or else where it has most room. */
  place(axis: Axis, layout: Layout, row: Box, free: Extent): void {
    const { element, button, bar } = this
    const hidesEnd = (this.fault.until ?? Infinity) > this.shownUntil
    const fault = hidesEnd ? { ...this.fault, lasts: false } : this.fault
    const extent = this.extent(axis)
    const inputs = JSON.stringify([extent, row, free, layout.left, fault, bar.label, axis.view])
    if (inputs === this.placed) return
    this.placed = inputs
    const full = bar.label + describeTimes(fault)
    button.setAttribute('aria-label', full)
    element.classList.toggle('away', !extent)
    const { left, right } = extent ?? { left: 0, right: LEAST_WIDTH }
    placeElement(element, { x: layout.left + left, y: row.top, width: right - left, height: row.height })
    const endAt = fault.lasts ? Math.max(right - left, GRIP_DISTANCE) : right - left
    this.start.hidden = fault.hasFixedStart === true || fault.at < axis.view.from
    this.end.hidden = !fault.lasts
    element.style.setProperty('--end', `${endAt}px`)

    const { side, room, times } = faultLabelOf(bar, fault, { left, right }, free, {
      scale: layout.scale,
      end: left + endAt,
    })
    this.name.textContent = bar.label
    this.times.textContent = times
    button.dataset.side = side
    button.style.maxWidth = `${Math.max(room - LABEL_MARGIN, 0)}px`
  }
}
