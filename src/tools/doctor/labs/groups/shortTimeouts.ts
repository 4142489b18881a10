// Checks whether a consumer's timeouts outlast a pause and a slow batch.

import { tradeOffs } from '../../../../labs/groups/tradeOffs.ts'
import { LEAST_POLL_INTERVAL_MS, LEAST_SESSION_MS } from '../../../../labs/shared/group/remedies.ts'
import { settingKeys as keys } from '../../../../simulation/group/input/settingKeys.ts'
import type { Check, Configuration } from '../../check.ts'
import { shortTimeoutCheck } from '../../shortTimeout.ts'
import { numberInForce } from '../../valuesInForce.ts'
import { exceededLimit } from './sessionLimits.ts'
import { FAULT_AT, groupSetup, isClassic } from './setup.ts'

const healthy = groupSetup('No faults', FAULT_AT, [])
const ofConsumer = {
  components: ['consumer'],
  source: 'AbstractCoordinator.HeartbeatThread; KIP-62',
  tradeOffs,
} as const

/** Other checks report a session that ends, or is refused, without any delay. */
const canJoin = (config: Configuration): boolean =>
  !exceededLimit(config) && numberInForce(config, keys.heartbeatInterval) < numberInForce(config, keys.sessionTimeout)

export const shortTimeoutChecks: readonly Check[] = [
  shortTimeoutCheck({
    ...ofConsumer,
    timer: 'session',
    name: 'session timeout',
    triedIn: (config) =>
      isClassic(config) && canJoin(config) ? { key: keys.sessionTimeout, least: LEAST_SESSION_MS, healthy } : undefined,
  }),
  shortTimeoutCheck({
    ...ofConsumer,
    timer: 'poll',
    name: 'poll timeout',
    triedIn: (config) =>
      config.keepsPolling || !canJoin(config)
        ? undefined
        : { key: keys.maxPollInterval, least: LEAST_POLL_INTERVAL_MS, healthy },
  }),
]
