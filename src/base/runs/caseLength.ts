// How long a scenario runs in another case of its table. The case has that length as a trial and as a drawn run, so the
// picture has the table's figures, also of a count that keeps growing.
//
// For example, the scenario's own automatic run lasts 75 s, and a case starts its faults 4 s later. The case then lasts
// 79 s. If a variant that has settled in the own run needs 84 s in this case, all variants run for 84 s.

import type { LabEngine } from './labEngine.ts'
import type { Measured } from './laterOutcome.ts'
import { LARGE_ATTEMPT_EVENTS, MARGIN_FACTOR, type Outcome, type Steps } from './outcome.ts'
import type { Plan } from './plan.ts'
import { budgetOfTrial, type Length } from './trial.ts'
import { runTrialAttempts } from './trials.ts'

type OwnRun = Measured & Pick<Outcome, 'longer'>

/** Returns the length of a variant's trials in the table, before the delay of a case is added. */
export function lengthOfCases(ownRun: OwnRun, isAutomatic: boolean, variant: number): Length {
  const hasSettled = 'settledAt' in ownRun.progress[variant]
  return { until: shownLengthOf(ownRun, variant), extend: isAutomatic && hasSettled && !ownRun.longer }
}

/** Returns the length in ms of a trial that shows what the run shows. A large one leaves out the time after it has settled. */
export function shownLengthOf(run: Measured, variant: number): number {
  const progress = run.progress[variant]
  const isLarge = run.events[variant] > LARGE_ATTEMPT_EVENTS
  if (!isLarge || !('settledAt' in progress)) return run.until
  return Math.min(run.until, Math.ceil(MARGIN_FACTOR * progress.settledAt))
}

/** Returns the plan of a case with what decides its length. `plan` is that of the scenario in the case. */
export function asCaseOf(ownRun: OwnRun, plan: Plan, delay: number): Plan {
  // A fixed length already includes the delay.
  if (plan.until !== 'auto') return plan
  const trials = plan.inputs.map((_, variant) => {
    const { until, extend } = lengthOfCases(ownRun, true, variant)
    return { until: until + delay, extend, maxEvents: budgetOfTrial(ownRun.events[variant]) }
  })
  return { ...plan, ofCase: { shortestMs: ownRun.until + delay, trials } }
}

/** Returns the plan of a case with its length. Any other plan stays as it is. */
export function* planForCase(engine: LabEngine, plan: Plan): Steps<Plan> {
  const { ofCase, openInputs: _, ...fixedPlan } = plan
  if (!ofCase) return plan
  let longestMs = ofCase.shortestMs
  for (const [variant, { until, extend, maxEvents }] of ofCase.trials.entries()) {
    if (!extend) continue
    const trialPlan = { ...fixedPlan, inputs: [plan.inputs[variant]], until }
    const attempt = yield* runTrialAttempts(engine, { plan: trialPlan, extend, maxEvents, endsEarly: false })
    longestMs = Math.max(longestMs, attempt.until)
  }
  return { ...fixedPlan, until: longestMs }
}
