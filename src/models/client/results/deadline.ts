// The limit at which a record or a call fails.

import { isTimeoutKey } from '../../../analysis/results/waits/wait.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { causeOf, ruleOf } from '../../../base/core/trace/trace.ts'

/** `ended` is the event of the failure. Undefined if no time limit causes it, as when the retries run out. */
export function failingLimitOf(trace: Trace, ended: number): string | undefined {
  const key = ruleOf(trace, ended).setting ?? ruleOf(trace, Math.max(causeOf(trace, ended), 0)).setting
  return key !== undefined && isTimeoutKey(key) ? key : undefined
}
