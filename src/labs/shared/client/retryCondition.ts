// Says how long a limited number of retries lasts. The configuration check and the review state the same threshold with it.
//
// With retries=3 and the default backoff, a record's attempts are 100, 200 and 400 ms apart. So it fails if the brokers
// still name the old leader after 0.7 s. Round trips and the jitter of the backoff are left out.
//
// Kafka       Sender.canRetry; ProducerBatch.waitedTimeMs; ExponentialBackoff.backoff.

import { formatResultDuration } from '../../../base/core/text/duration.ts'

/** `maxBackoffMs` is undefined before Kafka 3.7, where the backoff is constant. Since then, it doubles up to that limit. */
export type RetrySettings = {
  readonly retries: number
  readonly backoffMs: number
  readonly maxBackoffMs: number | undefined
}

/** Returns the sum of the backoffs of all retries, in ms. */
export function retryWindowMsOf({ retries, backoffMs: firstMs, maxBackoffMs = firstMs }: RetrySettings): number {
  let totalMs = 0
  let retriesLeft = retries
  let backoffMs = Math.max(firstMs, 1)
  while (retriesLeft > 0 && backoffMs < maxBackoffMs) {
    totalMs += backoffMs
    backoffMs *= 2
    retriesLeft--
  }
  return totalMs + retriesLeft * Math.max(maxBackoffMs, 1)
}

/** Returns the condition as a sentence without its period. */
export function describeRetryCondition(settings: RetrySettings): string {
  if (settings.retries === 0) return 'Records fail if they reach a broker that is no longer their leader'
  return `Records fail if the brokers need more than ${formatResultDuration(retryWindowMsOf(settings))} to learn of a new leader`
}
