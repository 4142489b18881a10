// Checks whether a broker's timeouts outlast a pause and a follower's stall.

import { mayHaveRole } from '../../../../analysis/configFiles/serverRoles.ts'
import { LEAST_LAG_MS, leastSessionOf } from '../../../../labs/failover/remedies.ts'
import { tradeOffs } from '../../../../labs/failover/tradeOffs.ts'
import { keys, sessionKeyOf } from '../../../../simulation/cluster/input/settingKeys.ts'
import type { Check } from '../../check.ts'
import { hasOneBroker } from '../../cluster.ts'
import { shortTimeoutCheck } from '../../shortTimeout.ts'
import { whyNoRun } from './session.ts'
import { clusterSetup, timersIn, WARM_UP } from './setup.ts'
import { modeIn, readsOwnValue, timersInForce } from './timers.ts'

export const shortSessionCheck: Check = shortTimeoutCheck({
  timer: 'broker-session',
  name: 'broker session',
  components: ['broker'],
  source: 'BrokerHeartbeatManager.hasValidSession; KIP-631',
  tradeOffs,
  triedIn(config) {
    const key = sessionKeyOf({ mode: modeIn(config) })
    const cluster = { config, settings: timersInForce }
    if (!(key in config.given) || !readsOwnValue(config, key) || whyNoRun(config) || !timersIn(cluster))
      return undefined
    return { key, least: leastSessionOf(key), healthy: clusterSetup(cluster, '', WARM_UP) }
  },
})

export const shortLagCheck: Check = shortTimeoutCheck({
  timer: 'replica-lag',
  name: 'replica lag limit',
  components: ['broker'],
  source: 'ReplicaManager.maybeShrinkIsr',
  tradeOffs,
  triedIn(config) {
    if (!mayHaveRole(config, 'broker') || hasOneBroker(config)) return undefined
    const key = keys.lagTime
    return {
      key,
      least: LEAST_LAG_MS,
      healthy: clusterSetup({ config, settings: ({ given }) => ({ [key]: given[key] }) }, '', WARM_UP),
    }
  },
})
