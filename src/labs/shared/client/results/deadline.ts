// The limit at which a record or a call fails.

import { isTimeoutKey, type Timer, timerOfRule } from '../../../../base/core/timers.ts'
import { causeOf, ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'

/**
 * The key of the limit, or the id of its input if it is an argument of the call. `ended` is the event of the failure.
 * Undefined if no time limit causes it, as when the retries run out.
 */
export function failingLimitOf(trace: Trace, timers: readonly Timer[], ended: number): string | undefined {
  const rule = ruleOf(trace, ended)
  const key =
    rule.setting ?? timerOfRule(timers, rule)?.input ?? ruleOf(trace, Math.max(causeOf(trace, ended), 0)).setting
  return isTimeoutKey(timers, key) ? key : undefined
}
