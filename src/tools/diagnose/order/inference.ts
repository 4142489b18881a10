import type { CauseId } from '../causes.ts'

/** What several lines, or their numbers, say about the causes. */
export type Inference = {
  /** What the lines show, with their numbers. */
  readonly sentence: string
  /** The most likely one first. */
  readonly supports: readonly CauseId[]
  readonly excludes: readonly CauseId[]
  /** The excluded causes in a few words. It is the subject of "is less likely". */
  readonly excluded: string
}
