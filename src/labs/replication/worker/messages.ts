// The messages between the page and its partition workers. They are plain data.

import type { PromiseInput, PromiseResult } from '../promises/promise.ts'
import type { CheckProgress } from '../promises/search.ts'

export type { Counterexample, PromiseInput, PromiseResult } from '../promises/promise.ts'
export type { CheckProgress } from '../promises/search.ts'

export type PartitionRequest =
  /** Starts a promise check, replacing the current one. */
  | { readonly kind: 'promise'; readonly id: number; readonly order: PromiseInput }
  /** Pauses or resumes the current check. */
  | { readonly kind: 'halt' | 'go on'; readonly id: number }

export type PartitionResponse =
  | { readonly kind: 'progress'; readonly id: number; readonly progress: CheckProgress }
  | { readonly kind: 'promise'; readonly id: number; readonly verdict: PromiseResult }
  | { readonly kind: 'failed'; readonly id: number; readonly message: string }
