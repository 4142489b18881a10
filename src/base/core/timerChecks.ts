// A timer that starts again whenever it expires, and checks something each time. For example, a KRaft leader checks every
// 500 ms which voters have fetched, and announces itself again to the others. A lab reads the checks from its trace, and
// the timeline draws them in 2 lanes. All times are in ms.
//
//   ●  ●   ●────── 700 ms ──────●            the events that the timer checks, if the picture needs them
//   ░░░░░░░ ░░░░░░░ ░░░░░░░● Sent again      its periods, and the verdict of an expiry that is not routine

import type { CheckedGap, CheckPeriod } from './lanes/lane.ts'
import type { EventIndex } from './trace/trace.ts'

export type CheckedEvent = { readonly at: number; readonly event: EventIndex }

/** The lane above the timer. Its events and its gaps are in order of time. */
export type CheckedEvents = {
  /** The subtitle of the lane: `from n2, at the leader`. */
  readonly about: string
  readonly events: readonly CheckedEvent[]
  readonly gaps: readonly CheckedGap[]
  /** What the lane says while it has no events, from long to short. */
  readonly withoutEvents: readonly string[]
}

export type TimerChecks = {
  /** The periods of all nodes, in the order in which they are armed. None is left out as routine. */
  readonly all: readonly CheckPeriod[]
  /** Those of one node at a time, so that they fit into one event. */
  readonly periods: readonly CheckPeriod[]
  readonly checked: CheckedEvents
  /** The first expiry at which a node acts, with its sentence for a story. */
  readonly firstAction: { readonly event: EventIndex; readonly text: string } | undefined
}
