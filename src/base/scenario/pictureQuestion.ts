/** What a scenario's picture is about. An edit of a value keeps it, so the lanes do not depend on the run. */
export type PictureQuestion = {
  /** The id of the measure in the headline and in the result's lane. */
  readonly measure: string
  /** The ids of the timers, in the order of their lanes. Empty in a lab without time. */
  readonly timers: readonly string[]
  /** The last of `timers`, which have a lane because the user has changed them. They stay if the question is replaced. */
  readonly added?: readonly string[]
  /** Patterns of the events that a claim is about (results/values.ts). Messages marks their times, messages and timers. */
  readonly moments?: readonly string[]
  /** No run has had a problem yet. The first one that has replaces the question. */
  readonly isProvisional?: true
  /** Neither a link nor an edit has kept this measure, so the table of results chooses it anew. A link does not store this. */
  readonly isOpen?: true
  /** The question that the run would have without a table, if a table has chosen this one instead. A link does not store it. */
  readonly guess?: PictureQuestion
  /** The user has chosen this measure, so the page never replaces it with a more serious one. */
  readonly isPinned?: true
}
