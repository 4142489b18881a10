// The parts of a sentence that describes a system, such as "Kafka 3.9 on 6 brokers in 3 zones".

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
