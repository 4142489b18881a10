// Whether a quorum keeps its leader, and can elect another.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import type { Configuration, SmokeTest } from '../../check.ts'
import { canReplaceController } from '../../cluster.ts'
import { SLOW_LATENCY } from '../../units.ts'
import { leaderStops } from './failover.ts'
import { formatDisruptions, isQuorumVoter, isStable, quorumSetup, requestsExpireAtOnce } from './setup.ts'

const UNTIL = 3000

export function smokeTests(given: Configuration): readonly SmokeTest[] {
  if (!isQuorumVoter(given) || requestsExpireAtOnce(given)) return []
  const config = { ...given, assumed: { ...given.assumed, latency: SLOW_LATENCY } }
  const keepsLeader: SmokeTest = {
    ...quorumSetup(config, 'A quorum without faults', UNTIL),
    measure(_trace, _scenario, measure) {
      const statement = `With ${SLOW_LATENCY} ms latency and no fault, the quorum has ${formatDisruptions(measure)} in ${formatDuration(UNTIL)}.`
      return { works: isStable(measure), statement }
    },
  }
  const replacesLeader: SmokeTest = {
    ...leaderStops(config),
    measure(_trace, _scenario, { leaderless: { value, atLeast } }) {
      const statement = `With ${SLOW_LATENCY} ms latency, a crashed leader is ${atLeast ? 'not replaced within' : 'replaced after'} ${formatDuration(value)}.`
      return { works: !atLeast, statement }
    },
  }
  return canReplaceController(config) ? [keepsLeader, replacesLeader] : [keepsLeader]
}
