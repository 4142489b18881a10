// What the files that select the events of a story share. A story explains one measure in one variant, such as the 31 s
// for which writes stop in Kafka 4.0. It is told in milestones: important events, such as a fault or a timeout.

import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Portion } from '../explanations/makeup.ts'
import type { WrittenExplanation } from '../explanations/table.ts'
import type { ShownRun } from '../view.ts'
import type { WaitPart } from '../waits/wait.ts'
import { inOrder, type Milestone, type Milestones } from './milestones.ts'

export type StorySubject = {
  readonly run: ShownRun
  readonly variant: number
  readonly measureId: string
  readonly trace: Trace
  /** All milestones of the variant's run. */
  readonly milestones: Milestones
  /** The parts of the measured wait, in order of time. Empty if the measure has no wait. */
  readonly parts: readonly WaitPart[]
  /** What the result is made of, the main portion first. The line below the headline is about the same portions. */
  readonly makeup: readonly Portion[]
  /** The text of that line, with the timers and the events that it names. */
  readonly explanation: WrittenExplanation | undefined
}

/** Returns whether a milestone comes before another. Without that other one, nothing is too late. */
export const isBefore = (milestone: Milestone, end: Milestone | undefined): boolean =>
  !end || inOrder(milestone, end) < 0
