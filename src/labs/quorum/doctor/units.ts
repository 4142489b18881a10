// Shows what a timeout that was meant in seconds does to a quorum.

import { formatDuration } from '../../../core/text/duration.ts'
import type { Check } from '../../../doctor/check.ts'
import { SLOW_LATENCY, showUnitMistake, unitCheck } from '../../../doctor/units.ts'
import { ELECTION, FETCH, REQUEST } from '../scenario/settingKeys.ts'
import { leaderStops } from './failover.ts'
import {
  formatDisruptions,
  isQuorumVoter,
  isStable,
  measureQuorum,
  quorumSetup,
  requestsExpireAtOnce,
} from './setup.ts'

const UNTIL = 3000

export const quorumUnitCheck: Check = {
  ...unitCheck,
  components: ['broker'],
  async examine(given, run) {
    if (!isQuorumVoter(given) || requestsExpireAtOnce(given)) return undefined
    const config = { ...given, assumed: { ...given.assumed, latency: SLOW_LATENCY } }
    const withoutFault = await showUnitMistake(config, run, [FETCH, REQUEST], {
      ...quorumSetup(config, 'A quorum without faults', UNTIL),
      measure: measureQuorum,
      isGood: isStable,
      describe: (measure) =>
        `With ${SLOW_LATENCY} ms latency and no fault, the quorum has ${formatDisruptions(measure)} in ${formatDuration(UNTIL)}.`,
    })
    return (
      withoutFault ??
      showUnitMistake(config, run, [ELECTION], {
        ...leaderStops(config),
        measure: measureQuorum,
        isGood: ({ isOngoing }) => !isOngoing,
        describe: ({ leaderless, isOngoing }) =>
          `With ${SLOW_LATENCY} ms latency, a crashed leader is ${isOngoing ? 'not replaced within' : 'replaced after'} ${formatDuration(leaderless)}.`,
      })
    )
  },
}
