import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { FETCH_WAIT_MAX } from '../../../base/kafka/settings/settings.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { hasCheckQuorum } from '../behavior/releases.ts'
import { keys } from './settingKeys.ts'
import type { CompleteFailover } from './types.ts'
import { failoverFields } from './types.ts'
// Models      how long the KRaft controllers take to elect an active one, from the settings of their quorum.
// Kafka       FollowerState.hasFetchTimeoutExpired; QuorumState.randomElectionTimeoutMs;
//             LeaderState.timeUntilCheckQuorumExpires (KAFKA-15489).
// Leaves out  a second split vote, and timeouts that are so short that a healthy quorum holds elections (unstableQuorum.ts).

/** All are in ms. */
export type ElectionTimers = {
  /** The least time from the failure of the active controller to its successor. */
  readonly least: number
  /** The length of a follower's fetch timer. It ends after `least`. */
  readonly fetchTimeout: number
  /** The least time from the return of a majority, if the fetch timeout has passed by then. */
  readonly retry: number
  /** An election takes up to this much longer. */
  readonly spread: number
  /** An active controller without a majority resigns after this time. Infinity before 3.7. */
  readonly checkQuorum: number
  /** The id of the input that decides `least`. */
  readonly decidedBy: string
}

/** An election time or spread other than the default replaces what follows from the settings. */
export function electionTimersOf({ electionTime, electionSpread }: CompleteFailover, variant: Variant): ElectionTimers {
  const setting = effectiveSettings(variant, 'cluster')
  const [fetch, election] = [keys.quorumFetch, keys.quorumElection].map((key) => Number(setting(key) ?? 0))
  const isGiven = electionTime !== failoverFields.electionTime.omit
  const least = isGiven ? electionTime : Math.max(1, fetch - FETCH_WAIT_MAX)
  const fetchTimeout = isGiven ? least + FETCH_WAIT_MAX : fetch
  return {
    least,
    fetchTimeout,
    // An election timer is between 1 and 2 election timeouts long.
    retry: isGiven ? electionTime : Math.floor(1.5 * election),
    spread: electionSpread === failoverFields.electionSpread.omit ? 2 * election : electionSpread,
    checkQuorum: hasCheckQuorum(variant.kafka) ? Math.floor(1.5 * fetchTimeout) : Infinity,
    decidedBy: isGiven ? 'electionTime' : keys.quorumFetch,
  }
}
