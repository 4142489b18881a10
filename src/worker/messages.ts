// Messages between the page and the worker. They are plain data.

import type { LaneGroup } from '../core/lanes/lane.ts'
import type { InitialView } from '../labs/engine.ts'
import type { Outcome } from '../runs/outcome.ts'
import type { SeedReadings } from '../runs/seeds.ts'
import type { Plan } from '../scenario/compile.ts'

/** The lanes of one variant. `opens` is the initial view, if the lab suggests one. */
export type VariantOutput = { readonly group: LaneGroup; readonly opens?: InitialView; readonly panelData?: unknown }

export type WorkerRequest =
  /** Runs a plan. `warm up` repeats it briefly and gets no response. A newer request can cancel both. */
  | { readonly kind: 'run' | 'warm up'; readonly id: number; readonly plan: Plan }
  /** Runs a plan with the seeds 1 to `seeds`. A newer request cancels this one. */
  | { readonly kind: 'seeds'; readonly id: number; readonly plan: Plan; readonly seeds: number }

export type WorkerResponse =
  | {
      readonly kind: 'ran'
      readonly id: number
      readonly outcome: Outcome
      readonly variants: readonly VariantOutput[]
    }
  | { readonly kind: 'seeded'; readonly id: number; readonly readings: SeedReadings }
  /** A bug in the lab, with the simulated time at which it occurred. The page adds a link that reproduces it. */
  | { readonly kind: 'crashed'; readonly id: number; readonly message: string; readonly at: number }
