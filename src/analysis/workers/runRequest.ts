// The work for one request of the page: the run, its lanes, and the run before the user's edits.
//
// The time axis keeps its length when an edit shortens the run. For example, a fix ends a run at 19 s on an axis of 38 s. A second
// simulation of 38 s then gives the lane of state, which would otherwise stop halfway. Nothing else is taken from it, so the
// result and the digests do not depend on the axis.

import type { Simulation } from '../../base/core/engine/simulation.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import { kindOf, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import type { LabEngine } from '../../base/runs/labEngine.ts'
import { ENTRIES_PER_STEP, reachesLimit } from '../../base/runs/outcome.ts'
import { inputOfTrace, type Plan } from '../../base/runs/plan.ts'
import { runPlan } from '../../base/runs/runPlan.ts'
import type { Trial } from '../../base/runs/trial.ts'
import { attemptsOf } from '../../base/runs/trials.ts'
import type { RunOutput, VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/** Work that pauses often. It yields the running simulation, if there is one. */
export type Work<Result> = Generator<{ readonly simulation?: Simulation }, Result>

export function* runRequest(
  engine: LabEngine,
  { id, plan, trial, toAxisEnd, was }: WorkerRequest,
): Work<WorkerResponse & RunOutput> {
  const shown = yield* continuedTo(engine, yield* outputOf(engine, plan, trial), toAxisEnd)
  return { kind: 'ran', id, ...shown, ...(was && { was: yield* optionalOutputOf(engine, was) }) }
}

/** A run whose lanes of state go on to the end of the axis. */
export function* continuedTo(
  engine: LabEngine,
  own: RunOutput,
  toAxisEnd: WorkerRequest['toAxisEnd'],
): Work<RunOutput> {
  const endsEarly = toAxisEnd && toAxisEnd.until > own.outcome.until && !reachesLimit(own.outcome)
  const longer = endsEarly ? yield* optionalOutputOf(engine, toAxisEnd) : undefined
  return longer && !reachesLimit(longer.outcome) ? withStateOf(own, longer) : own
}

function* outputOf(engine: LabEngine, plan: Plan, trial?: Trial): Work<RunOutput> {
  const outcome = yield* trial ? attemptsOf(engine, trial) : runPlan(engine, plan)
  const variants: VariantOutput[] = []
  for (const [variant, trace] of outcome.traces.entries()) {
    const { builder, ...rest } = engine.lanes(trace, inputOfTrace(plan, variant, trace), 'main')
    do yield {}
    while (!builder.advance(ENTRIES_PER_STEP))
    variants.push({ ...rest, group: builder.finish() })
  }
  return { outcome, variants }
}

/** Undefined after a crash. The user may have edited the scenario to avoid it, so it must not hide the new result. */
function* optionalOutputOf(engine: LabEngine, plan: Plan): Work<RunOutput | undefined> {
  try {
    return yield* outputOf(engine, plan)
  } catch {
    return undefined
  }
}

function withStateOf({ outcome, variants }: RunOutput, longer: RunOutput): RunOutput {
  const continued = variants.map((each, n) => {
    const { state } = longer.variants[n].group
    if (!state) return each
    return {
      ...each,
      group: { ...each.group, state: withEventsOf(outcome.traces[n], state, longer.outcome.traces[n]) },
    }
  })
  return { outcome, variants: continued, drawnUntil: longer.outcome.until }
}

/** A lane of the longer trace, whose marks select only the events that the shown trace has too. */
function withEventsOf(shown: Trace, lane: Lane, longer: Trace): Lane {
  const isShared = (row: number): boolean =>
    row >= 0 &&
    row < shown.rows &&
    timeOfRow(shown, row) === timeOfRow(longer, row) &&
    kindOf(shown, row) === kindOf(longer, row)
  const tracks = lane.tracks.map((track) => ({ ...track, row: track.row.map((row) => (isShared(row) ? row : -1)) }))
  return { ...lane, tracks }
}
