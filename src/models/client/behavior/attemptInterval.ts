// How far apart librdkafka starts its attempts to random brokers (sparse_connect_intvl).

const SHORTEST_INTERVAL_MS = 11
const LONGEST_INTERVAL_MS = 1000

/** The least time in ms from one attempt to the next. The interval must have passed, so it is 1 ms more. */
export const attemptIntervalOf = (reconnectBackoff: number): number =>
  Math.max(SHORTEST_INTERVAL_MS, Math.min(Math.floor(reconnectBackoff / 2), LONGEST_INTERVAL_MS)) + 1
