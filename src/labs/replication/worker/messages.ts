// What passes between the page and its workers about partitions. Plain data.

import type { PromiseInput, PromiseResult } from '../promises/promise.ts'
import type { CheckProgress } from '../promises/search.ts'

export type { Counterexample, PromiseInput, PromiseResult } from '../promises/promise.ts'
export type { CheckProgress } from '../promises/search.ts'

export type PartitionRequest =
  /** Check a promise, in the place of what is checked. */
  | { readonly kind: 'promise'; readonly id: number; readonly order: PromiseInput }
  /** Stop where it stands, and go on from there. */
  | { readonly kind: 'halt' | 'go on'; readonly id: number }

export type PartitionResponse =
  | { readonly kind: 'progress'; readonly id: number; readonly progress: CheckProgress }
  | { readonly kind: 'promise'; readonly id: number; readonly verdict: PromiseResult }
  | { readonly kind: 'failed'; readonly id: number; readonly message: string }
