// Remarks on things about a fault that are easy to miss.

import { formatPreciseDuration } from '../core/text/duration.ts'

export type FaultRemark = {
  /** Index in world.faults. */
  readonly fault: number
  /** One sentence. */
  readonly text: string
}

/** The remark for a fault that starts at or after the end of the run. Otherwise undefined. */
export function lateFaultRemark(at: number, until: number): string | undefined {
  if (at > until)
    return `This fault has no effect. It starts at ${formatPreciseDuration(at)}, but the run ends at ${formatPreciseDuration(until)}.`
  return at === until
    ? `This fault starts at ${formatPreciseDuration(at)}, in the last millisecond of the run.`
    : undefined
}
