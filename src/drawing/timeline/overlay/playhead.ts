// The playhead: a line behind the marks, a strip to drag it by, a handle below the axis labels, and a slider for screen readers.

import type { Axis } from '../axis/axis.ts'
import { placeElement } from './overlay.ts'

type Parts = Readonly<Record<'line' | 'cursor' | 'grip' | 'slider', HTMLElement>>

/** The inputs for the slider's value, and the left edge of the plot. */
type PlayheadOptions = { readonly until: number; readonly left: number; readonly spoken: (at: number) => string }

/** Moves the playhead to an instant. If the instant is out of view, the playhead is dimmed and stays at the edge. */
export function placePlayhead(
  { line, cursor, grip, slider }: Parts,
  at: number,
  axis: Axis,
  { until, left, spoken }: PlayheadOptions,
): void {
  const x = axis.x(at)
  for (const part of [line, cursor, grip]) {
    part.classList.toggle('away', x < -0.5 || x > axis.width + 0.5)
    placeElement(part, { x: left + Math.min(Math.max(Math.round(x), 0), axis.width) })
  }
  slider.setAttribute('aria-valuemin', '0')
  slider.setAttribute('aria-valuemax', String(until))
  slider.setAttribute('aria-valuenow', String(Math.round(at)))
  slider.setAttribute('aria-valuetext', spoken(at))
}
