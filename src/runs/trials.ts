// Runs trials in slices.

import type { LabEngine } from '../labs/engine.ts'
import type { Trial, TrialResult } from '../results/trial.ts'
import type { Attempt, Steps } from './outcome.ts'
import { ENTRIES_PER_STEP, extend, isSettled, reachesLimit, runFor } from './outcome.ts'

/** Yields the number of finished trials after each step. */
export function* runTrials(engine: LabEngine, trials: readonly Trial[]): Generator<number, TrialResult[]> {
  const results: TrialResult[] = []
  for (const trial of trials) {
    const steps = attemptsOf(engine, trial)
    let entries = -ENTRIES_PER_STEP
    let step = steps.next()
    // A longer attempt may exceed the limit, because its predecessor was within it.
    while (!step.done && (entries < trial.maxEvents || step.value.until > trial.plan.until)) {
      yield results.length
      entries += ENTRIES_PER_STEP
      step = steps.next()
    }
    results.push(step.done ? resultOf(trial, step.value) : { events: entries })
  }
  return results
}

function* attemptsOf(engine: LabEngine, { plan, ...trial }: Trial): Steps<Attempt> {
  const first = yield* runFor(engine, plan, plan.inputs, plan.until)
  return trial.extend ? yield* extend(engine, plan, plan.inputs, first, trial.maxEvents / 2) : first
}

function resultOf({ withTrace }: Trial, attempt: Attempt): TrialResult {
  const {
    traces: [trace],
    readings: [readings],
    events: [events],
    until,
  } = attempt

  if (reachesLimit(attempt)) return { events }
  return { events, measured: { readings, until, isSettled: isSettled(attempt), ...(withTrace && { trace }) } }
}
