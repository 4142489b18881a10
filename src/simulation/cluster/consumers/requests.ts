// What a consumer asks of a broker.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Leaders } from '../../client/input/world.ts'
import type { GroupError, GroupRequest, GroupResponse } from '../../group/messages.ts'

/** A consumer has a separate connection to its coordinator, under another node id. */
export const coordinatorNode = (broker: number): number => 1000 + broker

export type FetchCall = {
  readonly api: 'Fetch'
  readonly partitions: readonly number[]
  readonly offsets: readonly number[]
  /** The response: the high watermark of each partition, or -1 if the broker does not lead it. */
  ends?: readonly number[]
  leaders?: Leaders
}
export type LookupCall = { readonly api: 'FindCoordinator'; broker?: number }
export type GroupCall = {
  readonly api: GroupRequest['api']
  readonly request: GroupRequest
  response?: GroupResponse
  /** The real error is REQUEST_TIMED_OUT. The Java consumer handles that like the COORDINATOR_NOT_AVAILABLE in `response`. */
  isTimedOut?: boolean
}

/** The broker fills in the response. */
export type ConsumerRequest = FetchCall | LookupCall | GroupCall

export const errorResponse = (request: GroupRequest, error: GroupError, cause: EventIndex): GroupResponse => ({
  request,
  error,
  member: request.member,
  generation: request.generation,
  cause,
})
