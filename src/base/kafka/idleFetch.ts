// The bound below which a healthy KRaft quorum keeps holding elections (KIP-1236). Times are in ms.
//
// A leader without new records holds each Fetch (KafkaRaftClient.MAX_FETCH_WAIT_MS). A follower starts an election if its
// fetch timeout expires before the response (FollowerState.hasFetchTimeoutExpired). With a latency of 1 ms, that response
// takes 502 ms, so a fetch timeout of 503 ms is the least that works. Pre-vote does not help, because all followers time
// out. The request timeout can have the same bound.

import { FETCH_WAIT_MAX } from './settings/settings.ts'

/** How long a Fetch takes when there are no new records. `latency` is one-way. */
export const idleFetchTimeAt = (latency: number): number => FETCH_WAIT_MAX + 2 * latency

/** Whether a fetch timeout or a request timeout of the quorum is above the bound. */
export const outlastsIdleFetch = (timeout: number, latency: number): boolean => timeout > idleFetchTimeAt(latency)
