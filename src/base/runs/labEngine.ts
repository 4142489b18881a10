// The part of a lab that runs in a worker. It imports no other lab and no `Lab`, so that the worker stays small.

import type { Simulation } from '../core/engine/simulation.ts'
import type { LaneBuilder } from '../core/lanes/laneBuilder.ts'
import type { Progress, Readings } from '../core/measure.ts'
import type { Range } from '../core/range.ts'
import type { Trace } from '../core/trace/trace.ts'

/**
 * What `LabModel.compile` returns. Only the lab's own engine reads it. It is plain data for a worker.
 */
export type RunInput = object & {
  /** True if other fields are derived from `seed`, so that another seed needs a new compilation. */
  readonly isCompiledForSeed?: boolean
  /** The clients that the variant has chosen. `compilePlan` adds them, and its trace gets them. */
  readonly chosenClients?: NonNullable<Trace['clients']>
}

export type LabEngine = {
  /**
   * Starts a run to `until` ms, at most to the end of the compiled scenario. `endsEarly` lets it skip time in which only
   * measures with `needsWholeRun` could change. `isOnlyMeasured` omits the data that only pictures use.
   */
  begin(input: RunInput, until: number, endsEarly?: boolean, isOnlyMeasured?: boolean): Simulation
  /** Reads the lab's measures from a finished run. */
  measure(trace: Trace, input: RunInput): Readings
  /** Reads its `extraMeasures`. `readings` are those of `measure`, and it can add `isRaced` to one of them. */
  measureExtras?(trace: Trace, readings: Readings, input: RunInput): Readings
  /** Whether the outcome is known when the run ends. The last fault starts or ends at `faultsEndAt` ms. */
  progress(trace: Trace, input: RunInput, faultsEndAt: number, readings: Readings): Progress
  /**
   * Starts building the lanes of a finished run. `opens` is what to show first. `variants` are the runs of the whole
   * scenario, including this one, so that all their lanes can be about the same thing.
   */
  lanes(
    trace: Trace,
    input: RunInput,
    variants?: readonly FinishedRun[],
  ): { readonly builder: LaneBuilder; readonly opens?: InitialView }
}

export type FinishedRun<Input = RunInput> = { readonly trace: Trace; readonly input: Input }

/** What to show first: an instant and the time range around it. The variant with the highest `rank` is shown. */
export type InitialView = {
  readonly at: number
  readonly from: number
  readonly to: number
  readonly rank: number
  /** The range of all events that the lab's measures count, if there are any. */
  readonly counted?: Range | undefined
  /** If the trouble repeats too often for one picture, this is the range of a few of its cycles. */
  readonly cycles?: Range | undefined
  /** When a fault of several steps, such as a rolling restart, takes its last one. */
  readonly faultsEndAt?: number | undefined
}

declare module '../scenario/labs.ts' {
  interface LabParts {
    readonly engine: LabEngine
  }
}
