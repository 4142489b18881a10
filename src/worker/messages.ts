// What passes between the page and its worker. Plain data; buffers move, nothing is copied.

import type { LaneGroup } from '../core/lanes/lane.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { Opens, RunOrder } from '../labs/lab.ts'

/** One variant's answer. `opens`: what to see of it first, where the lab says so. */
export type Answer = {
  readonly trace: Trace
  readonly group: LaneGroup
  readonly opens?: Opens
  readonly panelData?: unknown
}

export type Question =
  /** Run these variants. A newer question cancels this one. */
  | { readonly kind: 'run'; readonly id: number; readonly lab: string; readonly orders: readonly RunOrder[] }
  /** Run them under seeds 1 … seeds and give the headline of each variant and seed. Cancelled by any newer question. */
  | {
      readonly kind: 'seeds'
      readonly id: number
      readonly lab: string
      readonly orders: readonly RunOrder[]
      readonly seeds: number
    }

export type Reply =
  | {
      readonly kind: 'ran'
      readonly id: number
      readonly answers: readonly Answer[]
      readonly digest: number
      readonly tookMs: number
    }
  /** headlines[variant][seed]: ms, or undefined where it never came. */
  | { readonly kind: 'seeded'; readonly id: number; readonly headlines: readonly (readonly (number | undefined)[])[] }
  /** Our own slip, and where the clock of the run stood. The page, which holds the question, adds the link that replays it. */
  | { readonly kind: 'crashed'; readonly id: number; readonly message: string; readonly at: number }
