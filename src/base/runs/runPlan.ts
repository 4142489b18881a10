// Runs a plan, and then checks each wait that seems never to end.
//
// To say "never", a run must outlast each timer that could end the wait. Extending the shown run would change its checksum,
// so a separate run decides. For example, writes are blocked when a run ends at 270 s. The separate run shows that the
// rebootstrap trigger lets them resume. The result is then "at least 254 s", and `outcome.longer` has the 333 s.
//
// `until` is always the length of a run in ms. The functions are generators, so that a caller can pause or stop them.
//
// Three runs are involved. The `outcome` is the run that is shown. `outcome.longer` can be a longer run of all
// variants, and the longer of these two is called the longest run. The separate run has only one variant, and is not
// kept.

import { planForCase } from './caseLength.ts'
import type { LabEngine } from './labEngine.ts'
import { chooseFollowedLength, outlastsTimers } from './lastTimers.ts'
import { type Measured, withLaterOutcome } from './laterOutcome.ts'
import {
  isReduced,
  MARGIN_FACTOR,
  type Outcome,
  Runner,
  reachesLimit,
  roundUpLength,
  runToOutcome,
  type Steps,
} from './outcome.ts'
import type { Plan } from './plan.ts'

/** What is known about the seemingly endless waits of one variant. A wait is named by the id of its measure. */
type WaitCheck = {
  /** The waits that have ended in the separate run, or that could not be followed long enough. */
  readonly mayEnd: readonly string[]
  /** The length in ms of a run that shows their end. Absent if no end was seen. */
  readonly endsBy?: number
}

/** Returns the run to show, in which only the waits that have passed the check are marked as endless. */
export function* runPlan(engine: LabEngine, plan: Plan): Steps<Outcome> {
  const outcome = yield* runToOutcome(engine, yield* planForCase(engine, plan))

  const checks: WaitCheck[] = []
  for (const [variant, waits] of findSeeminglyEndlessWaits(outcome).entries()) {
    if (waits.length === 0) checks.push({ mayEnd: [] })
    else checks.push(yield* checkWaits(engine, plan, outcome, variant, waits))
  }

  // If a wait has ended in a separate run, all variants are run for that long, so that the user can be told when it
  // ends.
  const endsBy = Math.max(...checks.map((check) => check.endsBy ?? 0))
  const runToEndOfWaits = endsBy > 0 ? yield* runAllVariants(engine, plan, endsBy) : undefined
  const longer = runToEndOfWaits ?? outcome.longer
  const readings = withLaterOutcome(outcome, longer ?? outcome, (variant, id) => checks[variant].mayEnd.includes(id))
  return longer ? { ...outcome, longer, readings } : { ...outcome, readings }
}

/** Returns, for each variant, the waits that last through the longest run so far. */
function findSeeminglyEndlessWaits(outcome: Outcome): string[][] {
  return withLaterOutcome(outcome, outcome.longer ?? outcome).map((readings, variant) =>
    Object.keys(readings).filter((id) => {
      const reading = readings[id]
      // Only a count has a noun. Counts are not checked.
      const isCount = reading?.noun !== undefined
      // A lab can also know from its input that a wait is endless. That needs no check.
      const isKnownToLab = outcome.readings[variant][id]?.isEndless
      return reading?.isEndless && !isCount && !isKnownToLab
    }),
  )
}

/** Follows the waits of a variant in a separate run, and returns those that are not shown to be endless. */
function* checkWaits(
  engine: LabEngine,
  plan: Plan,
  outcome: Outcome,
  variant: number,
  waits: readonly string[],
): Steps<WaitCheck> {
  const longestRun = outcome.longer ?? outcome
  // Without a separate run, a wait is endless only if the longest run has outlasted the timers.
  const withoutSeparateRun: WaitCheck = { mayEnd: outlastsTimers(longestRun, variant) ? [] : waits }
  const inputsWithoutEnd = plan.until === 'auto' ? plan.inputs : plan.openInputs
  const input = inputsWithoutEnd?.[variant]
  const followedMs = chooseFollowedLength(plan, longestRun, variant, outcome.until)
  if (!input || followedMs === undefined) return withoutSeparateRun

  const runner = new Runner(engine, plan, [input], { isOnlyMeasured: true })
  const separateRun = yield* runner.runFor(followedMs)
  if (reachesLimit(separateRun)) return withoutSeparateRun

  const endedWaits = waits.filter((id) => hasWaitEnded(id, separateRun, outcome))
  if (endedWaits.length === 0) return { mayEnd: [] }
  const [lastProgress] = separateRun.progress
  if (!('settledAt' in lastProgress)) return { mayEnd: endedWaits, endsBy: separateRun.until }
  const enoughMs = MARGIN_FACTOR * Math.max(lastProgress.settledAt, longestRun.until)
  return { mayEnd: endedWaits, endsBy: roundUpLength(enoughMs) }
}

/** Returns whether a wait that was still going on at the end of the shown run has ended in the separate run. */
function hasWaitEnded(id: string, separateRun: Measured, shownRun: Measured): boolean {
  const reading = separateRun.readings[0][id]
  // `atLeast` marks a wait that was still going on at the end of its run.
  const isStillWaiting = reading?.atLeast
  if (!isStillWaiting) return true
  // A wait that is shorter than the added time began later, so the original one has ended.
  return reading.value < separateRun.until - shownRun.until
}

/** Measures all variants for `until` ms. Returns undefined if the plan wants no longer run, or if that has too many events. */
function* runAllVariants(engine: LabEngine, plan: Plan, until: number): Steps<Outcome['longer']> {
  if (!plan.openInputs) return undefined
  const runner = new Runner(engine, plan, plan.openInputs, { isOnlyMeasured: true })
  const { traces, ...measured } = yield* runner.runFor(until)
  if (reachesLimit({ traces })) return undefined
  return { isReduced: isReduced({ traces }), outlastsAuto: true, ...measured }
}
