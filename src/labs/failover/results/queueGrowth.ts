// Finds out whether the producer's queue grows, because the application sends more than its connection carries.
//
// For example, 1000 records of 1 kB per second fill 63 batches, but a broker that is 40 ms from its followers handles only
// 12 requests in that time. Acknowledgments keep coming, so the cluster looks healthy. But each record waits longer than the
// one before, and after 150 s they expire. So the longest wait near the end of a run is compared with an earlier one.

import { sum } from '../../../base/core/sum.ts'
import { NO_EVENT, timeOf } from '../../../base/core/trace/trace.ts'
import { type FailoverInput, requestTimeOf } from '../../../simulation/cluster/input/world.ts'
import type { FailoverRun } from './failoverRun.ts'

/** A connection that is calculated to be this busy may be overloaded, too slightly for a short run to show. */
const HIGH_LOAD = 0.8
/** In this time, a queue that grows by a few ms per second stands out from the variation of the waits. */
const HIGH_LOAD_WATCH_MS = 60_000

/** Returns for how many ms a run must go on after its recovery to show that the queue does not grow, or 0 for no extra time. */
export function chooseWatchMs(input: FailoverInput): number {
  const finalConditions = input.world.hosts.map((host) => host.conditions[0][host.conditions[0].length - 1])
  const requestMs = Math.max(
    ...finalConditions.map(({ latencyOut, latencyBack, service }) =>
      requestTimeOf(input, latencyOut + latencyBack, service),
    ),
  )
  // A request of librdkafka has the batch of one partition (rd_kafka_ProduceRequest). At worst, one broker leads them all.
  const requestsPerRound = input.producer.behavior.queuesRecords ? sum(input.scale.partitions) : 1
  return requestsPerRound * requestMs > HIGH_LOAD * batchIntervalOf(input) ? HIGH_LOAD_WATCH_MS : 0
}

/** Returns the time in ms in which one producer fills a batch for a partition. */
export const batchIntervalOf = ({ scale, workload, producer }: FailoverInput): number =>
  scale.recordInterval * workload.producers * producer.recordsPerBatch

/** Returns when records will wait for as long as the delivery timeout, or undefined if their waits have not grown since `from`. */
export function estimateExpiryAt(run: FailoverRun, from: number): number | undefined {
  const { trace, input, usualWait } = run
  // The first third can have the wait for a new connection, which would hide a small growth.
  const thirdMs = (trace.until - from) / 3
  const earlierMs = findLongestWait(run, from + thirdMs, from + 2 * thirdMs)
  // A queue that grows is longest at the very end. A single delay before that is no growth.
  const latestMs = findLongestWait(run, trace.until - Math.min(thirdMs, usualWait), trace.until)
  // A wait varies by one request, depending on when its record arrives.
  const growthMs = latestMs - earlierMs
  const hasGrown = growthMs > usualWait / 4 && latestMs > usualWait
  if (!hasGrown) return undefined
  const remainingMs = Math.max(0, input.producer.config.deliveryTimeout - latestMs)
  return trace.until + (remainingMs * thirdMs) / growthMs
}

/** Returns the longest wait in ms of the records that end in this time. One that is still waiting ends with the run. */
function findLongestWait({ trace, records }: FailoverRun, from: number, to: number): number {
  // An application with one thread calls send() late after it has blocked, and that counts too.
  const sendDelaysMs = trace.series?.delays ?? []
  let longestMs = 0
  records.forEach(({ sent, ended }, index) => {
    const endsAt = ended === NO_EVENT ? trace.until : timeOf(trace, ended)
    if (endsAt <= from || endsAt > to) return
    longestMs = Math.max(longestMs, endsAt - timeOf(trace, sent) + (sendDelaysMs[index] ?? 0))
  })
  return longestMs
}
