// Validation errors in a scenario, as reported to the user.

/** One invalid input: where it is, what is wrong and what is allowed. `parse` returns all problems at once. */
export type Problem = {
  /** Dotted path in the scenario, such as `variants.0.config.producer.retry.backoff.ms`. */
  readonly path: string
  readonly what: string
  readonly hint: string
  /** Whether Kafka itself accepts the value. Undefined if that is not known. */
  readonly kafka?: 'accepts' | 'refuses'
  /** `what` says that Kafka rejects the value. */
  readonly statesRejection?: true
  /** The settings that `what` names, if Kafka rejects a variant's configuration. */
  readonly namedKeys?: readonly string[]
  /** The settings that can be lowered instead. */
  readonly otherKeys?: readonly string[] | undefined
}
