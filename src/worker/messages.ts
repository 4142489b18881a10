// What passes between the page and its worker. Plain data; buffers move, nothing is copied.

import type { LaneGroup } from '../core/lanes/lane.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { InitialView, RunInput } from '../labs/lab.ts'

/** One variant's answer. `opens`: what to see of it first, where the lab says so. */
export type VariantOutput = {
  readonly trace: Trace
  readonly group: LaneGroup
  readonly opens?: InitialView
  readonly panelData?: unknown
}

export type WorkerRequest =
  /** Run these variants. A newer question cancels this one. */
  | { readonly kind: 'run'; readonly id: number; readonly lab: string; readonly orders: readonly RunInput[] }
  /** Run them under seeds 1 … seeds and give the headline of each variant and seed. Cancelled by any newer question. */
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
  /** headlines[variant][seed]: ms, or undefined where it never came. */
  | { readonly kind: 'seeded'; readonly id: number; readonly headlines: readonly (readonly (number | undefined)[])[] }
  /** Our own slip, and where the clock of the run stood. The page, which holds the question, adds the link that replays it. */
  | { readonly kind: 'crashed'; readonly id: number; readonly message: string; readonly at: number }
