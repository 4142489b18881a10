// The timers that librdkafka's consumer has for some kinds of requests.
// simulation/cluster/consumers/requestLimits.ts assigns them.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import type { DeclaredTimer } from '../../../base/core/timerOutline.ts'
import { consumerKey } from '../../../base/kafka/settings/consumerKeys.ts'
import { REQUEST_KEY } from '../../../simulation/cluster/input/settingKeys.ts'
import type { GroupInput } from '../../../simulation/cluster/input/world.ts'
import { VERSIONS_KEY } from '../../../simulation/cluster/trace/consumerRules.ts'
import { settingKeys } from '../../../simulation/group/input/settingKeys.ts'

export const requestTimerIds = ['consumer-fetch', 'consumer-heartbeat', 'consumer-versions'] as const

export type RequestTimerId = (typeof requestTimerIds)[number]

/** Empty for the Java consumer. */
export function requestTimers({ world, clients: [{ config }], fetchMaxWait }: GroupInput): DeclaredTimer[] {
  if (!world.behavior.fetchesInBackground) return []
  const timer = (id: RequestTimerId, name: string, termOnNode: string, input: string): DeclaredTimer => ({
    id,
    name,
    runBy: 'consumer',
    isPerNode: true,
    owner: 'setting',
    input,
    // Other timers have the same keys, so the rule of its expiry identifies it.
    rules: [`${id}-timeout`],
    term: `consumer ${termOnNode}`,
    termOnNode,
  })
  const heartbeat: DeclaredTimer = {
    ...timer('consumer-heartbeat', 'Heartbeat timeout', 'heartbeat timeout', consumerKey(settingKeys.sessionTimeout)),
    absence: world.config.sessionTimeout < config.requestTimeout ? undefined : 'socket.timeout.ms expires first',
  }
  return [
    {
      ...timer('consumer-fetch', 'Fetch timeout', 'fetch timeout', REQUEST_KEY),
      formula: `${formatPreciseDuration(config.requestTimeout)} + ${formatPreciseDuration(fetchMaxWait)}`,
    },
    ...(world.behavior.serveInterval ? [heartbeat] : []),
    timer('consumer-versions', 'ApiVersions timeout', 'ApiVersions timeout', VERSIONS_KEY),
  ]
}
