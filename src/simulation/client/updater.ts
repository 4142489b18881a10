// What a network client needs from the part that keeps its metadata (clients/MetadataUpdater). metadataUpdater.ts is
// that of the Java clients, and librdkafka/sparseUpdater.ts that of librdkafka.

import type { Instant } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { Api } from './inFlightRequests.ts'
import type { Metadata } from './metadata.ts'
import type { PollWait } from './pollingClient.ts'

export type Updater = {
  readonly metadata: Metadata
  start(): void
  /** Whether an update goes before the caller's requests. */
  isUpdateDue(now: Instant): boolean
  /** Starts what is due. Returns how long the select may block. */
  maybeUpdate(): PollWait
  /** The node for a request that any broker can take. */
  leastLoaded(): number | undefined
  requestUpdate(byCaller: boolean, why: number, cause: EventIndex): void
  handleResponse(answer: BrokerResponse): void
  /** The event of the failed update that delayed a request, or -1. */
  armedBy(api: Api): number
}
