// What the brokers know of a producer's topic. producer/partitions.ts has scripted leaders, and a lab can replicate.

import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { BrokerResponse } from './channel.ts'

/** The error codes of a PRODUCE response (protocol/Errors). */
export const errorCodes = {
  NONE: 0,
  UNKNOWN_TOPIC_OR_PARTITION: 3,
  NOT_LEADER_OR_FOLLOWER: 6,
  REQUEST_TIMED_OUT: 7,
  INVALID_TOPIC_EXCEPTION: 17,
  NOT_ENOUGH_REPLICAS: 19,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 20,
  OUT_OF_ORDER_SEQUENCE_NUMBER: 45,
  INVALID_PRODUCER_EPOCH: 47,
} as const

/** Completes a PRODUCE with a code for each batch. `cause` is the event that ends its wait, if it has waited. */
export type Respond = (codes: readonly number[], cause?: EventIndex) => void

export type Brokers = {
  /** A PRODUCE can take longer than its service time, which must then be at least 1 ms. */
  readonly canWait: boolean
  /** Fills in the leaders of a METADATA response that is about to be sent. It may also change the list of brokers. */
  metadata(answer: BrokerResponse): void
  /** A broker handles a PRODUCE, even if its client has left. It reads nothing more from the connection until `respond`. */
  produce?(answer: BrokerResponse, respond: Respond): void
  /** The same for a request of the client's caller. Without it, such a request takes its service time. */
  serve?(answer: BrokerResponse, respond: () => void): void
}
