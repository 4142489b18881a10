// A run as the messages and notes of a sequence diagram. A participant is an index in the trace's subjects.

export type SequenceMessage = {
  /** In ms. */
  readonly at: number
  /** When it arrives or would have arrived, if the trace says so. */
  readonly endsAt?: number
  readonly row: number
  readonly from: number
  readonly to: number
  readonly text: string
  readonly isResponse?: boolean
  readonly isLost?: boolean
  /** Shown only if all messages fit. */
  readonly isRoutine?: boolean
}

/** An event to describe at a participant. */
export type SequenceNote = { readonly row: number; readonly over: number }

export type Sequence = {
  readonly messages: readonly SequenceMessage[]
  readonly notes: readonly SequenceNote[]
  /** What a reader must know about the lab's diagrams, such as traffic that is never shown. */
  readonly remark?: string
}
