// The cost of a short request timeout in the quorum, which no run shows.
//
// The timeout covers the whole transfer of a Fetch response, and a retry starts again from the same offset
// (InFlightRequests.hasExpiredRequest). So a node that is behind stores nothing unless its link can carry a full response
// within that time.

import { formatDecimal, toSignificant } from '../../../base/core/text/number.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'

export const DEFAULT_REQUEST_TIMEOUT_MS = 2000

const MIB = 1_048_576

/** Says what speed the link needs with a request timeout in ms. The size of a Fetch is that of KafkaRaftClient.buildFetchRequest. */
export function describeNeededSpeed(kafka: string, requestTimeoutMs: number): string {
  // KIP-1219 has lowered the size.
  const fetchMib = compareVersions(kafka, '4.3') >= 0 ? 1 : 8
  const megabytesPerSecond = (fetchMib * MIB) / requestTimeoutMs / 1000
  const speed = formatDecimal(toSignificant(megabytesPerSecond, 2))
  return `A node that is behind must get up to ${fetchMib} MiB within the request timeout, so its link needs about ${speed} MB/s. On a slower link, it never catches up.`
}
