// A run as the messages and notes of a sequence diagram. A participant is an index in the trace's subjects.

import type { EventIndex } from '../../base/core/trace/trace.ts'

export type MessageType = {
  /** `Produce`, also for its response, or `SYN`. Empty for a request whose API is not simulated. */
  readonly api: string
  /** A notice is no response to anything, and has the time at which it arrives. */
  readonly kind: 'request' | 'response' | 'notice' | 'tcp' | 'tcp response'
  /** The error code of a response. */
  readonly error?: string | undefined
  /** `retry 2`, `epoch 3`. */
  readonly detail?: string | undefined
  /** The kernel sends it again, because TCP has not acknowledged it. */
  readonly isRetransmission?: boolean
}

export const isReply = ({ kind }: MessageType): boolean => kind !== 'request' && kind !== 'tcp'

/** Returns the name of a message, such as `Fetch response`. */
export function nameOfMessage({ api, kind }: MessageType): string {
  if (api === '') return kind
  return kind === 'response' ? `${api} response` : api
}

/** `Fetch response, 2 records`. */
export const textOfMessage = (message: MessageType): string =>
  [nameOfMessage(message), message.detail ?? message.error].filter(Boolean).join(', ')

/** The same for messages that repeat each other. */
export const seriesKeyOf = ({ from, to, api, kind, error, isLost }: MessageType & Route): string =>
  [from, to, api, kind, error, Boolean(isLost)].join()

type Route = { readonly from: number | string; readonly to: number | string; readonly isLost?: boolean }

export type SequenceMessage = MessageType & {
  /** In ms. */
  readonly at: number
  /** When it arrives or would have arrived, if the trace says so. */
  readonly endsAt?: number
  readonly event: EventIndex
  readonly from: number
  readonly to: number
  readonly isLost?: boolean
  /** Shown only if all messages fit. */
  readonly isRoutine?: boolean
}

/** An event to describe at a participant. */
export type SequenceNote = { readonly event: EventIndex; readonly over: number }

/** The time in ms for which a participant holds a request before it responds. `label` is like `waits up to 500 ms`. */
export type SequenceHold = SequenceNote & { readonly from: number; readonly to: number; readonly label: string }

export type Sequence = {
  readonly messages: readonly SequenceMessage[]
  readonly notes: readonly SequenceNote[]
  readonly holds?: readonly SequenceHold[]
  /** What a reader must know about the lab's diagrams, such as traffic that is never shown. */
  readonly remark?: string
}
