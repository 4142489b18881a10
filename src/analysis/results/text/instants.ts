// Formats an instant in the unit of its lab.

import { formatDuration, formatMillis } from '../../../base/core/text/duration.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { stepName } from './names.ts'

/** `10,047 ms`, or `step 4` in a lab that counts steps. */
export function formatInstantIn(inLab: { readonly lab: string }, at: number): string {
  const { steps } = labOf(inLab)
  return steps ? stepName(steps.numberOf(at)) : formatMillis(at)
}

/** The instant at which a limit stopped a run. From 1 hour on, it reads like a duration: `23 h 50 min 2 s`. */
export const formatStop = (trace: { readonly lab: string; readonly until: number }): string =>
  trace.until < 3_600_000 ? formatInstantIn(trace, trace.until) : formatDuration(trace.until)
