/** The rule by which a producer's batch expires. */
export type BatchExpiry = 'none' | 'from last attempt' | 'from last append' | 'delivery timeout'

/**
 * The longest time of a batch after its append, as a factor for each setting. For example, `{ 'request.timeout.ms': 2 }`
 * is twice that timeout. Empty if nothing limits the time.
 *
 * Since 2.1, delivery.timeout.ms covers everything (KIP-91). Before that, each attempt can spend request.timeout.ms in
 * flight and the same time in the accumulator. In 0.9, the time in the accumulator counts from the end of linger.ms on
 * each attempt. From 0.10, a retry counts it from the end of retry.backoff.ms (RecordBatch.maybeExpire).
 */
export function longestWaitsOfBatch(expiry: BatchExpiry, retries: number): Record<string, number> {
  const attempts = 1 + retries
  switch (expiry) {
    case 'none':
      return {}
    case 'delivery timeout':
      return { 'delivery.timeout.ms': 1 }
    case 'from last attempt':
      return { 'linger.ms': attempts, 'request.timeout.ms': 2 * attempts }
    case 'from last append':
      return { 'linger.ms': 1, 'retry.backoff.ms': retries, 'request.timeout.ms': 2 * attempts }
  }
}
