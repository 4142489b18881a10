// Messages between the page and the worker. They are plain data.

import type { LaneGroup } from '../core/lanes/lane.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { InitialView, RunInput } from '../labs/lab.ts'

/** The output of one variant's run. `opens` is the initial view, if the lab suggests one. */
export type VariantOutput = {
  readonly trace: Trace
  readonly group: LaneGroup
  readonly opens?: InitialView
  readonly panelData?: unknown
}

export type WorkerRequest =
  /** Runs these variants. `warm up` repeats them briefly and gets no response. A newer request can cancel both. */
  | {
      readonly kind: 'run' | 'warm up'
      readonly id: number
      readonly lab: string
      readonly orders: readonly RunInput[]
    }
  /** Runs the variants with the seeds 1 to `seeds` and returns each headline. A newer request cancels this one. */
  | {
      readonly kind: 'seeds'
      readonly id: number
      readonly lab: string
      readonly orders: readonly RunInput[]
      readonly seeds: number
    }

export type WorkerResponse =
  | {
      readonly kind: 'ran'
      readonly id: number
      readonly answers: readonly VariantOutput[]
      readonly digest: number
      readonly tookMs: number
    }
  /** headlines[variant][seed - 1] is in ms, or undefined if the run never reached its headline. */
  | { readonly kind: 'seeded'; readonly id: number; readonly headlines: readonly (readonly (number | undefined)[])[] }
  /** A bug in the lab, with the simulated time at which it occurred. The page adds a link that reproduces it. */
  | { readonly kind: 'crashed'; readonly id: number; readonly message: string; readonly at: number }
