import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { FETCH_WAIT_MAX } from '../../../base/kafka/settings/settings.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import type { ElectionTimers } from '../../../simulation/cluster/input/world.ts'
import { hasCheckQuorum } from '../behavior/releases.ts'
import { type CompleteFailover, failoverFields } from './types.ts'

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
