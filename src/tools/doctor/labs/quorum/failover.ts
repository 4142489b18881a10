// Checks how long the cluster has no active controller after the leader stops. Times are in ms.

import type { Reading } from '../../../../base/core/measure.ts'
import { formatDuration, formatResultDuration } from '../../../../base/core/text/duration.ts'
import { ceilToSeconds } from '../../../../base/core/time.ts'
import { numberIn } from '../../../../base/kafka/verdicts/verdict.ts'
import { ELECTION, FETCH } from '../../../../simulation/quorum/input/settingKeys.ts'
import type { Check, Configuration, FindingSeverity, SettingChange, Setup } from '../../check.ts'
import { canReplaceController } from '../../cluster.ts'
import { evidenceOf, settingIn } from '../../sentences.ts'
import { changeTo, runTrial } from '../../trial.ts'
import { isQuorumVoter, longestFetchFits, longestFetchMs, NOT_SIMULATED, quorumSetup } from './setup.ts'

const NOTABLE_ABOVE = 15_000
const RISKY_FROM = 60_000
/** The default of delivery.timeout.ms. */
const PRODUCER_LIMIT = 120_000

/** The run has time for several split votes. */
export const leaderStops = (config: Configuration): Setup =>
  quorumSetup(
    config,
    'The active controller crashes',
    numberIn(config, FETCH) + 6 * numberIn(config, ELECTION) + NOTABLE_ABOVE,
    [{ kind: 'stop', node: 0, at: 2 * longestFetchMs(config), on: true }],
  )

export const failoverCheck: Check = {
  id: 'M9',
  title: 'Controller failover',
  problem: 'The cluster has no active controller for a long time after a crash',
  rule: 'The other controllers start an election only when their fetch timeout expires. If no candidate gets a majority, the failover takes at least one more election timeout. Without an active controller, no partition gets a new leader.',
  source: 'KafkaRaftClient; KIP-595',
  components: ['broker'],
  *examine(config) {
    if (!isQuorumVoter(config) || !canReplaceController(config) || !longestFetchFits(config)) return undefined
    const result = yield* runTrial(config, {
      ...leaderStops(config),
      isGood: ({ leaderless }, each) => severityOf(leaderless) === 'fine' && longestFetchFits(each),
      candidates: fittingElectionTimeout(config),
      lowers: [FETCH],
    })
    const outage = result?.before.leaderless ?? { value: numberIn(config, FETCH), atLeast: false }
    return {
      severity: severityOf(outage),
      keys: [FETCH, ELECTION],
      sentence: [
        'With ',
        settingIn(config, FETCH),
        ...(ELECTION in config.given ? [' and ', settingIn(config, ELECTION)] : []),
        `, the cluster has no active controller for ${formatResultDuration(outage.value, true)}${!result || outage.atLeast ? ' or more' : ''} after the active controller crashes.`,
        outage.value > PRODUCER_LIMIT
          ? ` If the leader of a partition fails at the same time, producers with default settings give up after ${formatDuration(PRODUCER_LIMIT)}, before there is a new leader.`
          : '',
      ],
      ...evidenceOf(
        result,
        NOT_SIMULATED,
        (after) => `The failover takes ${formatResultDuration(after.leaderless.value, true)}.`,
      ),
    }
  },
}

function severityOf({ value, atLeast }: Pick<Reading, 'value' | 'atLeast'>): FindingSeverity {
  if (atLeast || value >= RISKY_FROM) return 'risky'
  return value > NOTABLE_ABOVE ? 'notable' : 'fine'
}

/** The election timeout can be too long, and also too short for the latency. */
function fittingElectionTimeout(config: Configuration): SettingChange[][] {
  const needed = ceilToSeconds(5 * config.assumed.latency + 1)
  return numberIn(config, ELECTION) === needed ? [] : [[changeTo(ELECTION, needed)]]
}
