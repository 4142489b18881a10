// The grip of one setting in one variant: a slider at the end of a timer.

import type { Axis } from '../axis/axis.ts'
import type { Layout } from '../layout.ts'
import { createElementWithClass } from '../overlay/overlay.ts'
import { lengthWith, roundestBetween, type TimerSetting, valueFor } from './actions.ts'
import type { TimerEnd } from './timerEnds.ts'

/** A dragged grip takes a round value within this many pixels of the pointer. */
const SNAP_REACH = 5
/** The radius of a grip's circle, in pixels. */
export const GRIP_RADIUS = 9

export class TimerGrip {
  readonly element = createElementWithClass('div', 'timeline-timer')
  /** In plot pixels. */
  x = 0
  /** The setting's value in the run that `end` is from. */
  private valueAtEnd: number

  constructor(
    public end: TimerEnd,
    public setting: TimerSetting,
  ) {
    this.valueAtEnd = setting.drawnValue
    this.element.setAttribute('role', 'slider')
    this.element.tabIndex = 0
  }

  /** Moves the grip to a timer of the run that is drawn. */
  attachTo(end: TimerEnd): void {
    this.end = end
    this.valueAtEnd = this.setting.drawnValue
  }

  /** Jitter and backoff make a timer longer or shorter than its setting. */
  private get lengthPerValue(): number {
    return (this.end.deadline - this.end.start) / lengthWith(this.setting, this.valueAtEnd)
  }

  /** The value with which the timer would end at an instant. */
  valueEndingAt(at: number): number {
    return valueFor(this.setting, (at - this.end.start) / this.lengthPerValue)
  }

  /** The round value for a pointer at `x`, in plot pixels. */
  valueNear(x: number, { at, width, view }: Axis): number {
    // The grip of a limit beyond the axis waits at its end, and changes nothing until it leaves that.
    if (this.end.deadline > view.to && x > width - SNAP_REACH) return this.valueAtEnd
    if (this.setting.lengths) return this.valueEndingAt(at(x))
    return roundestBetween(this.valueEndingAt(at(x - SNAP_REACH)), this.valueEndingAt(at(x + SNAP_REACH)))
  }

  /** Finds the place where the timer ends with the present value. */
  locate(axis: Axis): void {
    const x = axis.x(this.end.start + lengthWith(this.setting, this.setting.value) * this.lengthPerValue)
    this.x = Math.min(Math.max(x, 0), axis.width)
  }

  /** `spoken` is the value with its unit. */
  render(axis: Axis, { left }: Layout, spoken: string): void {
    const { element, end, x } = this
    const { name, value, range, cap, raised } = this.setting
    const attributes = {
      'aria-label': end.timerName !== this.setting.key ? `${end.timerName}: ${name}` : name,
      'aria-valuenow': value,
      'aria-valuemin': Math.min(range[0], value),
      'aria-valuemax': Math.max(range[1], value),
      'aria-valuetext': spoken,
      'aria-description': cap ? `${cap.says} Press Enter to raise the cap.` : (raised ?? ''),
    }
    for (const [key, text] of Object.entries(attributes))
      if (element.getAttribute(key) !== String(text)) element.setAttribute(key, String(text))
    element.style.transform = `translate(${Math.round(left + x)}px, ${Math.round(end.y)}px)`
    const timeLeft = end.stoppedAt < end.deadline ? x - axis.x(end.stoppedAt) : Infinity
    element.classList.toggle('split', end.hasTick || timeLeft < GRIP_RADIUS)
  }
}
