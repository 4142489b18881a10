// The playhead: a line across all lanes, a badge that shows its time, and a slider for screen readers.

import type { Axis } from '../axis/axis.ts'
import { axisUnitOf, type CoveredRange, formatTimestamp } from '../axis/ticks.ts'
import { placeElement } from './overlay.ts'

type Parts = Readonly<Record<'cursor' | 'grip' | 'slider' | 'badge', HTMLElement>>

/** The inputs for the playhead's text, and the left edge of the plot. */
export type PlayheadOptions = {
  readonly until: number
  readonly left: number
  readonly spoken: (at: number) => string
  /** Whether the axis counts steps instead of time. */
  readonly byStep: boolean
}

/** The margin between the badge and the edge of the timeline. */
const EDGE = 2

export class Playhead {
  private readonly parts: Parts
  private badgeWidth = 0

  constructor(parts: Parts) {
    this.parts = parts
  }

  /**
   * Moves the playhead to an instant. If the instant is out of view, the playhead is dimmed and stays at the edge.
   * Returns the range of the axis that the badge covers.
   */
  show(at: number, axis: Axis, { until, left, spoken, byStep }: PlayheadOptions): CoveredRange {
    const { cursor, grip, slider } = this.parts
    const x = axis.x(at)
    const shown = Math.min(Math.max(Math.round(x), 0), axis.width)
    for (const part of [cursor, grip]) {
      part.classList.toggle('away', x < -0.5 || x > axis.width + 0.5)
      placeElement(part, { x: left + shown })
    }
    // The end of the run still belongs to the last step.
    this.setBadgeText(formatTimestamp(byStep ? Math.min(at, until - 1) : at, axisUnitOf(axis, byStep)))
    const middle = this.keepBadgeInside(left + shown, left + axis.width) - left
    slider.setAttribute('aria-valuemin', '0')
    slider.setAttribute('aria-valuemax', String(until))
    slider.setAttribute('aria-valuenow', String(Math.round(at)))
    slider.setAttribute('aria-valuetext', spoken(at))
    return { from: middle - this.badgeWidth / 2, to: middle + this.badgeWidth / 2 }
  }

  private setBadgeText(text: string): void {
    const { badge } = this.parts
    const before = badge.textContent
    if (before === text) return
    badge.textContent = text
    // All characters have the same width, so measure only when the length changes.
    if (before?.length !== text.length) this.badgeWidth = badge.offsetWidth
  }

  /** Centers the badge on the line but keeps it within the timeline. Returns the x position of its center. */
  private keepBadgeInside(x: number, right: number): number {
    const half = this.badgeWidth / 2
    const shift = Math.min(Math.max(x, half + EDGE), right - half + EDGE) - x
    this.parts.badge.style.translate = `calc(-50% + ${Math.round(shift)}px) 0`
    return x + shift
  }
}
