// Remembers how far down each part of a diagram's width is taken. Sizes are in pixels.
//
// Whatever is placed next starts below that line, so nothing can overlap what is already there.

import type { XSpan } from './frame.ts'

export class Skyline {
  private readonly bottoms: Float64Array

  constructor(width: number) {
    this.bottoms = new Float64Array(Math.ceil(width) + 1)
  }

  /** Returns the y from which a span is free. */
  freeFrom({ left, right }: XSpan): number {
    let lowest = 0
    for (const bottom of this.columnsOf({ left, right })) lowest = Math.max(lowest, bottom)
    return lowest
  }

  /** Reserves a span down to `bottom`. */
  reserve(span: XSpan, bottom: number): void {
    const columns = this.columnsOf(span)
    for (let n = 0; n < columns.length; n++) columns[n] = Math.max(columns[n], bottom)
  }

  private columnsOf({ left, right }: XSpan): Float64Array {
    return this.bottoms.subarray(Math.max(Math.floor(left), 0), Math.ceil(right))
  }
}
