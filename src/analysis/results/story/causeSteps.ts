// Tells the chain of causes of an event, as Why shows it after a click on a step.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { ShownRun } from '../view.ts'
import { findCauseChain } from './causeChain.ts'
import { eventAt, milestonesIn } from './milestones.ts'
import type { ToldMilestone } from './sentences.ts'
import { tell } from './sentences.ts'

/** A longer chain keeps its origin and its latest milestones. */
const MAX_STEPS = 6

/** `omitted` is the number of causes that are left out before the step. */
export type CauseStep = ToldMilestone & { readonly omitted: number }

/** Returns the causes of an event, and then the event itself. Each has the words and the color that it has in a story. */
export function tellCauses(run: ShownRun, variant: number, event: EventIndex): CauseStep[] {
  const milestones = milestonesIn(run, variant)
  const chain = findCauseChain(run, variant, event).toReversed()
  const [origin, ...later] = chain
  const isLong = chain.length > MAX_STEPS
  const notable = isLong ? later.filter((cause) => cause === event || milestones.ofEvent(cause)) : later
  const listed = [origin, ...notable.slice(1 - MAX_STEPS)]

  return listed.map((cause, index) => {
    const milestone = milestones.ofEvent(cause)
    const routine = { ...eventAt(run.traces[variant], cause), role: 'change' } as const
    const omitted = index === 0 ? 0 : chain.indexOf(cause) - chain.indexOf(listed[index - 1]) - 1
    return { ...tell(run, variant, milestone?.event === cause ? milestone : routine), omitted }
  })
}
