// Formats an instant in the unit of its lab.

import { formatMillis } from '../core/text/duration.ts'
import { labOf } from '../labs/index.ts'
import { stepName } from './names.ts'

/** `10,047 ms`, or `step 4` in a lab that counts steps. */
export function formatInstantIn(inLab: { readonly lab: string }, at: number): string {
  const { steps } = labOf(inLab)
  return steps ? stepName(steps.numberOf(at)) : formatMillis(at)
}
