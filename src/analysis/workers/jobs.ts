// The jobs of the pool, and the messages between the pool and its workers. All are plain data.

import type { Outcome } from '../../base/runs/outcome.ts'
import type { Plan } from '../../base/runs/plan.ts'
import type { Trial, TrialResult } from '../../base/runs/trial.ts'

/** The jobs that the labs and the tools add by declaration merging. A lab's own job has the lab's name. */
// biome-ignore lint/suspicious/noEmptyInterface: other layers fill it.
export interface AddedJobs {}

/** By name. */
export type Jobs = AddedJobs & {
  /** `progress` is the number of finished trials. */
  trials: { input: readonly Trial[]; progress: number; result: readonly TrialResult[] }
  /** A whole scenario with its traces. */
  run: { input: Plan; progress: undefined; result: Outcome }
}

export type JobName = keyof Jobs

/** The functions that load the code of a job, and return its steps. */
export type JobStarters = {
  readonly [Name in JobName]?: (
    input: Jobs[Name]['input'],
  ) => Promise<Generator<Jobs[Name]['progress'], Jobs[Name]['result']>>
}

export type JobRequest =
  | { readonly kind: 'start'; readonly id: number; readonly job: JobName; readonly input: unknown }
  | { readonly kind: 'pause' | 'resume' | 'cancel'; readonly id: number }

export type JobResponse =
  | { readonly kind: 'progress' | 'done'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'failed'; readonly id: number; readonly message: string }

declare module '../../base/scenario/labs.ts' {
  interface LabParts {
    readonly job: (input: never) => Generator
  }
}
