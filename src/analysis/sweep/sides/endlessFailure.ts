// Recognizes a sweep of a timeout in which no value of that timeout ends the failure.
//
// A sweep of both sides asks two things of a timeout. It must be long enough to outlast a harmless delay, and short enough
// that the system recovers from a real failure in time. Sometimes the system does not recover at all. If the only consumer
// of a group is killed, no other can take over, whether the session timeout is 6 s or 45 s. Each value would then fail, and
// the user would learn nothing about the delay. So the sweep stops counting the failure, and only the delay bounds the range.
//
// That needs evidence from all values that have been tested so far. There are two kinds:
//
//   - With each value, the wait outlasts the run, or ends in an error where it must succeed. No run meets the requirement.
//   - With each value, the wait ends in an error after the same time, so another limit ends it. For example, a producer
//     retries until its delivery timeout of 120 s, whatever its request timeout is.

import type { Requirement } from '../../results/requirementTypes.ts'
import type { CaseCheck } from '../../trials/check.ts'
import { FAILURE } from './sides.ts'

/** Equal waits are evidence only if this many values have them. The first sketch of a sweep has about as many. */
const MIN_VALUES_WITH_SAME_WAIT = 6
/** Waits that differ by at most this share are the same. */
const SAME_WAIT_SHARE = 0.02

/**
 * Returns whether the failure ends with none of the tested values. `checks` has the runs of the failure for each value, and
 * `requirement` is the limit on the time until it ends.
 */
export function isFailureEndless(checks: readonly CaseCheck[], requirement: Requirement): boolean {
  // Runs that cannot tell are no evidence, so at least one value must have none of them.
  const hasResult = checks.some((check) => check.tallyOf(FAILURE).untested === 0)
  if (!hasResult) return false
  return checks.every((check) => neverRecovers(check, requirement)) || alwaysFailsAtSameTime(checks, requirement.id)
}

/** Returns whether the first run of a value shows no recovery, and none of its runs meets the requirement. */
function neverRecovers(check: CaseCheck, { id: measureId, mustSucceed }: Requirement): boolean {
  const firstReading = check.own?.[measureId]
  const outlastsRun = firstReading?.atLeast
  const endsInError = mustSucceed && firstReading?.fails
  if (!outlastsRun && !endsInError) return false

  // `failed` includes the `untested` runs, which cannot tell. They are accepted if the worst run was too long to finish.
  const { failed, runs, untested, worst } = check.tallyOf(FAILURE)
  if (failed !== runs) return false
  return untested === 0 || worst.isCutShort
}

/** Returns whether the first run of each value ends in an error after about the same time. */
function alwaysFailsAtSameTime(checks: readonly CaseCheck[], measureId: string): boolean {
  if (checks.length < MIN_VALUES_WITH_SAME_WAIT) return false
  const readings = checks.map((check) => check.own?.[measureId])
  if (!readings.every((reading) => reading?.fails)) return false
  const waitsMs = readings.map((reading) => reading?.value ?? 0)
  return Math.max(...waitsMs) <= (1 + SAME_WAIT_SHARE) * Math.min(...waitsMs)
}
