// The quorum on which configurations are tried: up to 3 voters at the assumed latency. Times are in ms.

import { mayHaveRole } from '../../../../analysis/configFiles/serverRoles.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { ceilToSeconds } from '../../../../base/core/time.ts'
import { definitionOf } from '../../../../base/kafka/verdicts/definitions.ts'
import { numberIn } from '../../../../base/kafka/verdicts/verdict.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { worldWithQuorum } from '../../../../labs/quorum/presets/parts.ts'
import type { Quorum } from '../../../../labs/quorum/scenario/types.ts'
import { FETCH, REQUEST } from '../../../../simulation/quorum/input/settingKeys.ts'
import type { AllReadings, Configuration, Setup } from '../../check.ts'
import { hasOneVoter, usesZooKeeper, votersInRun } from '../../cluster.ts'
import { fetchBoundIn } from '../../fetchBound.ts'

export const NOT_SIMULATED = 'These values are outside the range that we can simulate for a quorum.'

const LONGEST_RUN = 3_600_000

/** False for a single controller, which neither fetches nor can be replaced. */
export const isQuorumVoter = (config: Configuration): boolean =>
  config.component === 'broker' &&
  definitionOf('broker', config.kafka, FETCH) !== undefined &&
  mayHaveRole(config, 'controller') &&
  !usesZooKeeper(config) &&
  !hasOneVoter(config)

/** How long a Fetch can take in a healthy quorum, which is after an election. */
export const longestFetchMs = (config: Configuration): number => fetchBoundIn(config).afterElectionMs

export const longestFetchFits = (config: Configuration): boolean =>
  [FETCH, REQUEST].every((key) => numberIn(config, key) > longestFetchMs(config))

/** A run would then retry without a pause, until it reaches the event limit. */
export const requestsExpireAtOnce = (config: Configuration): boolean => numberIn(config, REQUEST) <= 0

export const quorumSetup = (
  config: Configuration,
  title: string,
  until: number,
  faults: readonly Fault[] = [],
  start: Quorum['start'] = 'steady',
): Setup => ({
  lab: 'quorum',
  title,
  seed: 1,
  until: Math.min(ceilToSeconds(until), LONGEST_RUN),
  world: worldWithQuorum(votersInRun(config), config.assumed.latency, { faults, start }),
})

export const isStable = ({ timeouts, elections }: AllReadings): boolean => timeouts.value + elections.value === 0

/** `2 fetch timeouts and 1 election`. */
export const formatDisruptions = ({ timeouts, elections }: AllReadings): string =>
  `${formatCount(timeouts.value, 'fetch timeout')} and ${formatCount(elections.value, 'election')}`
