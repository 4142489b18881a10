// Messages between the page and the worker. They are plain data.

import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import type { InitialView } from '../../base/runs/labEngine.ts'
import type { Outcome } from '../../base/runs/outcome.ts'
import type { Plan } from '../../base/runs/plan.ts'

/** The lanes of one variant. `opens` is the initial view, if the lab suggests one. */
export type VariantOutput = { readonly group: LaneGroup; readonly opens?: InitialView; readonly panelData?: unknown }

/** Runs a plan. `warm up` repeats it briefly and gets no response. A newer request can cancel both. */
export type WorkerRequest = { readonly kind: 'run' | 'warm up'; readonly id: number; readonly plan: Plan }

export type WorkerResponse =
  | {
      readonly kind: 'ran'
      readonly id: number
      readonly outcome: Outcome
      readonly variants: readonly VariantOutput[]
    }

  /** A bug in the lab, with the simulated time at which it occurred. The page adds a link that reproduces it. */
  | { readonly kind: 'crashed'; readonly id: number; readonly message: string; readonly at: number }
