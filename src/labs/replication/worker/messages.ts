// What passes between the page and its workers about partitions. Plain data.

import type { PromiseOrder, PromiseVerdict } from '../promises/promise.ts'
import type { CheckProgress } from '../promises/search.ts'

export type { PromiseOrder, PromiseVerdict, Story } from '../promises/promise.ts'
export type { CheckProgress } from '../promises/search.ts'

export type PartitionQuestions =
  /** Check a promise, in the place of what is checked. */
  | { readonly kind: 'promise'; readonly id: number; readonly order: PromiseOrder }
  /** Stop where it stands, and go on from there. */
  | { readonly kind: 'halt' | 'go on'; readonly id: number }

export type PartitionReply =
  | { readonly kind: 'progress'; readonly id: number; readonly progress: CheckProgress }
  | { readonly kind: 'promise'; readonly id: number; readonly verdict: PromiseVerdict }
  | { readonly kind: 'failed'; readonly id: number; readonly message: string }
