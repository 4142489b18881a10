// The race between the producer's reconnect backoff and the backoff of its metadata request.
//
// Both start when a connection to an unreachable leader fails. By default, they take about 50 ms and 100 ms, and double
// after each failure. So the producer can be connecting to the old leader again when the request is due.
// NetworkClient.leastLoadedNode prefers a connecting node to one without a connection, so no other broker is asked.
// The producer does not learn the new leader, and the race repeats after each setup timeout. The kernel of a paused
// broker accepts the connection, so there it repeats after the request timeout of each ApiVersions request.

import type { Reading } from '../../../base/core/measure.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { firstRowFrom, hasKind, hasRule, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { CONNECT, SEND } from '../../../simulation/client/trace/events.ts'
import { API_VERSIONS_LIMITED } from '../../../simulation/client/trace/sparseRules.ts'
import type { FailoverRun } from './failoverRun.ts'
import type { OutagePart } from './outages.ts'
import { hasResponse, type ProducerWait } from './producerWaits.ts'

/** A reconnect backoff in ms that ends after a retry backoff, even if that has doubled once. */
export const backoffAfterMetadata = (retryBackoff: number): number => Math.ceil(2.5 * retryBackoff)

/** Whether most of an outage consists of repeated connection attempts to a broker that is no longer the leader. */
export function keepsReconnecting(run: FailoverRun, parts: readonly OutagePart[], broker: number): boolean {
  const attempts = parts.filter(({ wait }) => wait?.broker === broker && isAttemptAtOldLeader(run, wait))
  return attempts.length > 1 && 2 * totalLengthOf(attempts) > totalLengthOf(parts)
}

/** Returns the reading of the longest outage, with `isRaced` if the producer has lost the race during that outage. */
export function withRaceMarked(run: FailoverRun, outage: Reading | undefined): Reading | undefined {
  const { longest } = run
  if (!outage || !longest || usesLibrdkafka(run.trace, 'producer')) return outage
  const hasLostRace = run.producer().waits.some((wait) => {
    const isDuringOutage = longest.from <= wait.from && wait.to <= longest.to
    return isDuringOutage && isAttemptAtOldLeader(run, wait) && replacesMetadataRequest(run, wait)
  })
  return hasLostRace ? { isRaced: true, ...outage } : outage
}

function isAttemptAtOldLeader(
  { trace, periods, longest }: FailoverRun,
  { broker, from, startRow }: ProducerWait,
): boolean {
  if (periods[longest?.partition ?? 0].findLast((period) => period.from <= from)?.leader === broker) return false
  if (hasKind(trace, startRow, CONNECT)) return true
  // API_VERSIONS_LIMITED marks a request of librdkafka, which has no such race.
  return wordAt(trace, startRow, 'api') === 'API_VERSIONS' && !hasRule(trace, startRow, API_VERSIONS_LIMITED)
}

/** Whether no metadata request is sent from the producer's previous timeout with that broker until it gives up the attempt. */
function replacesMetadataRequest({ trace, producer }: FailoverRun, attempt: ProducerWait): boolean {
  const previous = producer().waits.findLast(({ broker, to }) => broker === attempt.broker && to <= attempt.from)
  if (!previous || hasResponse(trace, attempt)) return false
  for (let row = firstRowFrom(trace, previous.to); row < trace.rows && timeOfRow(trace, row) < attempt.to; row++)
    if (hasKind(trace, row, SEND) && wordAt(trace, row, 'api') === 'METADATA') return false
  return true
}
