// What a review's document has beside the blocks of any document.

import type { CardOptions } from '../../../analysis/sweep/card.ts'

export type DocumentOptions = CardOptions & {
  /** Sentences about the configuration files that were read into the system. */
  readonly notes?: readonly string[] | undefined
  /** Sentences about the parts of those files that could not be applied. They stand right below the headline. */
  readonly problems?: readonly string[] | undefined
  /** Plain text has no color, so its table marks a failing value with a sign that needs an explanation. */
  readonly isPlainText?: boolean
}

/** The place of the pictures of a variant's failures that miss a requirement. `said` are the sentences about those failures that stand elsewhere. */
export type Pictures = { readonly kind: 'pictures'; readonly variant: number; readonly said: readonly string[] }
