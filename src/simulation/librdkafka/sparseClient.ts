// What librdkafka's updater uses of its network client.

import type { Ms } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Connection } from '../client/connection.ts'
import type { Api, InFlightRequest } from '../client/inFlightRequests.ts'
import type { PollingClient } from '../client/pollingClient.ts'

export interface SparseClient extends PollingClient {
  /** The cause of the events being written. */
  readonly cause: EventIndex
  connection(node: number): Connection
  sendable(node: number): boolean
  connect(node: number, why: number, cause: EventIndex, armedBy: EventIndex): void
  send(node: number, api: Api, request: undefined, timeout: Ms, why: number, cause: EventIndex): number
  closeLateConnection(node: number, why: number): number
  closeLateRequest(node: number, why: number, request: InFlightRequest): number
  timeOut(node: number, closeEvent: EventIndex): void
  drop(node: number, why: number, cause: EventIndex): void
}
