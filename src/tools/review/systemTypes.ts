// What a lab provides so that a system can be read and edited as sentences.

import type { Scenario } from '../../base/scenario/scenario.ts'

/** A number of a system that files can omit. */
export type SystemSize = {
  /** The id of its input. */
  readonly id: string
  /** The keys under which the reader of files reports it as applied. */
  readonly keys: readonly string[]
  /** The word after the number, such as `brokers`. */
  nounFor(value: number): string
}

/** Plain words, or a value that can be edited in place. */
export type SentencePart =
  | string
  | { readonly kind: 'release' }
  | { readonly kind: 'size'; readonly size: SystemSize }
  | { readonly kind: 'clients'; readonly name: string }

export type SystemDescription = {
  /** A small system with a failure that one change fixes. */
  readonly exampleSystem: Scenario
  readonly sizes: readonly SystemSize[]
  sentenceOf(system: Scenario): SentencePart[]
  /** The words before the limit of each wait, by its measure. Together they form a sentence. */
  readonly waitLeads: { readonly [measure: string]: string }
  /** All usual requirements in one phrase. */
  readonly usualRequirementsText: string
}
