// Models      the in-flight requests of one connection, oldest first.
// Kafka       clients/InFlightRequests.
// Leaves out  nothing.

import { elapsed, type Instant, type Ms, plus } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { BatchSequence } from '../producer/batch.ts'

export type Api = 'METADATA' | 'API_VERSIONS' | 'USER' | 'PRODUCE' | 'INIT_PRODUCER_ID'

/** The batches of a PRODUCE request. `acknowledged` means that a response is expected (acks is not 0). */
export type ProducePayload = {
  readonly batches: readonly number[]
  readonly partitions: readonly number[]
  /** The number of records in each batch. */
  readonly sizes: readonly number[]
  /** Empty without idempotence. */
  readonly sequences: readonly BatchSequence[]
  readonly acknowledged: boolean
  /** Present if the request times out sooner than others, with the rule that then closes its connection. */
  readonly limit?: { readonly timeout: Ms; readonly rule: number }
}

export type InFlightRequest = {
  readonly api: Api
  readonly correlation: number
  /** The caller's id for the request. Undefined for internal requests. */
  readonly request: number | undefined
  readonly version: number
  readonly produce: ProducePayload | undefined
  /** METADATA: whether the request includes the topic. */
  readonly topic: boolean
  readonly sentAt: Instant
  readonly timeout: Ms
  /** The throttle time reported by the node since the request was sent (3.8, KAFKA-16083). */
  throttle: Ms
  /** The request has been written to the network completely. */
  written: boolean
  /** The request's latest event, such as SEND, REACHED or LOST. */
  event: EventIndex
  /** Its SEND event. */
  readonly sentEvent: EventIndex
}

/** canSendMore: nothing is in flight, or the newest request is written and fewer than `most` are in flight. */
export function canSendMore(requests: readonly InFlightRequest[] | undefined, most: number): boolean {
  const newest = requests?.at(-1)
  return newest === undefined || requests === undefined || (newest.written && requests.length < most)
}

/** hasExpiredRequest, strictly: max(0, elapsed) - throttle > timeout. */
export const isRequestExpired = (request: InFlightRequest, now: Instant): boolean =>
  elapsed(request.sentAt, now) - request.throttle > request.timeout

/** A request's deadline in the KIP-19 draft. It expires when now >= sent + timeout. */
export const deadlineOf = ({ sentAt, timeout }: InFlightRequest): Instant => plus(sentAt, timeout)
