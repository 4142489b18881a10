// Keyboard handling for sliders on the axis. A key moves the slider by a fixed number of pixels, and by at least 1 ms.

import type { Axis } from './axis.ts'

const PIXELS_PER_KEY: Readonly<Record<string, number>> = {
  ArrowLeft: -4,
  ArrowDown: -4,
  ArrowRight: 4,
  ArrowUp: 4,
  PageDown: -48,
  PageUp: 48,
}

/** The instant that a key moves the slider to, clamped to the run. Undefined if it is not a slider key. */
export function instantAfterKey(axis: Axis, at: number, key: string, until: number): number | undefined {
  const pixels = PIXELS_PER_KEY[key]
  if (pixels === undefined) return undefined
  const moved = Math.round(axis.at(axis.x(at) + pixels))
  const next = moved === at ? at + Math.sign(pixels) : moved
  return Math.min(Math.max(next, 0), until)
}
