import { isTimeoutKey } from '../../src/analysis/results/wait.ts'
import { kindOf, ruleOf, type Trace } from '../../src/base/core/trace/trace.ts'
import { COMMIT_FAILED, POLL_TIMEOUT, REMOVED, STATE } from '../../src/models/group/trace/events.ts'

/** Whether an event of a consumer group, or one of `otherKinds`, is the expiry of a timeout. */
export const isGroupExpiry = (trace: Trace, row: number, otherKinds: readonly number[] = []): boolean =>
  [REMOVED, POLL_TIMEOUT, COMMIT_FAILED, STATE, ...otherKinds].includes(kindOf(trace, row)) &&
  isTimeoutKey(ruleOf(trace, row).setting ?? '')
