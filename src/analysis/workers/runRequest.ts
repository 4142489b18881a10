// What the worker does for one request of the page. It simulates each variant, and builds the lanes that the page draws.
// If the request asks for it, it also runs the baseline, which is the scenario before the user's edits.
//
// The time axis keeps its length when an edit shortens the run. For example, a fix ends a run at 19 s on an axis of 38 s.
// The lane that shows the system's state would then stop halfway, so a second simulation of 38 s supplies that lane.
// Nothing else is taken from it, so the result and the digests do not depend on the axis.

import type { Simulation } from '../../base/core/engine/simulation.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { type EventIndex, kindOf, NO_EVENT, type Trace, timeOf } from '../../base/core/trace/trace.ts'
import { asCaseOf } from '../../base/runs/caseLength.ts'
import type { LabEngine } from '../../base/runs/labEngine.ts'
import { ENTRIES_PER_STEP, reachesLimit } from '../../base/runs/outcome.ts'
import { inputOfTrace, type Plan } from '../../base/runs/plan.ts'
import { runPlan } from '../../base/runs/runPlan.ts'
import type { Trial } from '../../base/runs/trial.ts'
import { runTrialAttempts } from '../../base/runs/trials.ts'
import type { RunOutput, VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/**
 * Work that pauses often, so that the worker can report its progress or drop it for a newer request. It yields the running
 * simulation, if there is one.
 */
export type Work<Result> = Generator<{ readonly simulation?: Simulation }, Result>

/** Does all the work for a request, and returns the response for the page. */
export function* runRequest(engine: LabEngine, request: WorkerRequest): Work<WorkerResponse & RunOutput> {
  // `plan` has the compiled variants. `toAxisEnd` is the same plan, as long as the time axis. `trial` is set if the run
  // must repeat a trial of an analysis, with its length and its readings.
  const { id, plan, trial, toAxisEnd, otherCase, was: baselinePlan } = request
  const mainRun = yield* runWithLanes(engine, plan, trial)
  const drawnRun = yield* extendStateLanes(engine, mainRun, toAxisEnd)
  let response: WorkerResponse & RunOutput = { kind: 'ran', id, ...drawnRun }
  if (otherCase) {
    const { plan: casePlan, delay } = otherCase
    const caseRun = yield* runWithLanes(
      engine,
      delay === undefined ? casePlan : asCaseOf(mainRun.outcome, casePlan, delay),
    )
    response = { ...response, otherCase: yield* extendStateLanes(engine, caseRun, otherCase.toAxisEnd) }
  }
  if (!baselinePlan) return response
  return { ...response, was: yield* tryRunWithLanes(engine, baselinePlan) }
}

/** Returns the run with lanes of state that go on to the end of the axis, or as it is if that is needless or impossible. */
export function* extendStateLanes(
  engine: LabEngine,
  run: RunOutput,
  planToAxisEnd: WorkerRequest['toAxisEnd'],
): Work<RunOutput> {
  const endsBeforeAxis = planToAxisEnd !== undefined && planToAxisEnd.until > run.outcome.until
  // A run that has reached a limit, such as that of its number of events, cannot go on.
  if (!endsBeforeAxis || reachesLimit(run.outcome)) return run

  const longerRun = yield* tryRunWithLanes(engine, planToAxisEnd)
  if (!longerRun || reachesLimit(longerRun.outcome)) return run
  return takeStateLanes(run, longerRun)
}

/** Simulates all variants of a plan, and builds their lanes. With a `trial`, the run has that trial's length and readings. */
function* runWithLanes(engine: LabEngine, plan: Plan, trial?: Trial): Work<RunOutput> {
  const simulations = trial ? runTrialAttempts(engine, trial) : runPlan(engine, plan)
  const outcome = yield* simulations

  const variants: VariantOutput[] = []
  const runs = outcome.traces.map((trace, variant) => ({ trace, input: inputOfTrace(plan, variant, trace) }))
  for (const { trace, input } of runs) {
    const { builder, ...viewHints } = engine.lanes(trace, input, runs)
    // The lanes are built in steps, with a pause before each.
    let isBuilt = false
    while (!isBuilt) {
      yield {}
      isBuilt = builder.advance(ENTRIES_PER_STEP)
    }
    variants.push({ ...viewHints, group: builder.finish() })
  }
  return { outcome, variants }
}

/**
 * Does the same for an extra run, but returns undefined if that crashes. The user may have edited the scenario to avoid
 * the crash, so it must not hide the new result.
 */
function* tryRunWithLanes(engine: LabEngine, plan: Plan): Work<RunOutput | undefined> {
  try {
    return yield* runWithLanes(engine, plan)
  } catch {
    return undefined
  }
}

/** Returns `run` with each variant's lane of state replaced by that of `longerRun`. */
function takeStateLanes(run: RunOutput, longerRun: RunOutput): RunOutput {
  const { outcome } = run
  const variants = run.variants.map((output, variant) => {
    const longerLane = longerRun.variants[variant].group.state
    if (!longerLane) return output
    const state = keepSharedEvents(longerLane, outcome.traces[variant], longerRun.outcome.traces[variant])
    return { ...output, group: { ...output.group, state } }
  })
  return { outcome, variants, drawnUntil: longerRun.outcome.until }
}

/**
 * Returns a lane of `longerTrace` that is safe to show with `trace`. A click on a mark selects its event by index, and the
 * page has only `trace`. So a mark whose event is not in both traces selects nothing.
 */
function keepSharedEvents(lane: Lane, trace: Trace, longerTrace: Trace): Lane {
  function isShared(event: EventIndex): boolean {
    const isInTrace = event >= 0 && event < trace.eventCount
    if (!isInTrace) return false
    const hasSameTime = timeOf(trace, event) === timeOf(longerTrace, event)
    return hasSameTime && kindOf(trace, event) === kindOf(longerTrace, event)
  }

  const tracks = lane.tracks.map((track) => {
    const eventsOfMarks = track.event.map((event) => (isShared(event) ? event : NO_EVENT))
    return { ...track, event: eventsOfMarks }
  })
  return { ...lane, tracks }
}
