// A track of spans in which each state lasts until the next one begins.

import { type Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { LabelSource } from '../../../base/core/lanes/label.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'

export class StateColumns extends TrackColumns {
  constructor(labels: Labels) {
    super('span', labels)
  }

  /** Ends the current state, and drops it if it took no time. */
  enter(at: number, tone: Tone, label: LabelSource, event: EventIndex): void {
    const last = this.length - 1
    if (last >= 0 && this.startOf(last) === at) this.dropLast()
    else if (last >= 0) this.setEnd(last, at)
    this.push(at, Number.POSITIVE_INFINITY, tone, label, event)
  }
}
