// The timers of a consumer group. simulation/group/stopwatches.ts records their periods.

import { type DeclaredTimer, type Outline, withOutline } from '../../../base/core/timerOutline.ts'
import type { Timer, TimerAbsence } from '../../../base/core/timers.ts'
import { keyInForce, settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'

const NOT_IN_RELEASE = 'not in this release'

export const groupOutline = {
  Consumer: ['poll', 'commit', 'auto-commit', 'heartbeat', 'join-backoff'],
  Coordinator: ['session', 'rebalance', 'initial-delay', 'new-member'],
} as const satisfies Outline

export type GroupTimerId = (typeof groupOutline)[keyof typeof groupOutline][number]

export function groupTimers(world: GroupWorld): Timer[] {
  const { config, behavior, consumers } = world
  const commitsSync = consumers.some((each) => each.commitsSync)
  const onlyClassic = config.protocol === 'consumer' ? 'not in the consumer protocol' : undefined
  const timer = (
    id: GroupTimerId,
    name: string,
    runBy: 'consumer' | 'coordinator',
    key: string | undefined,
    absence?: TimerAbsence,
  ): DeclaredTimer => {
    const input = key && !absence ? keyInForce(key, world) : key
    return {
      id,
      name,
      runBy,
      isPerNode: runBy === 'consumer',
      owner: 'setting',
      input,
      absence,
      ...(key && key !== input && { otherKeys: [key] }),
    }
  }
  const interval = (...values: Parameters<typeof timer>): DeclaredTimer => ({ ...timer(...values), isInterval: true })
  const since = (exists: boolean): TimerAbsence | undefined => (exists ? undefined : NOT_IN_RELEASE)
  const commitAbsence = behavior.fetchesInBackground ? 'not in librdkafka' : since(config.commitTimeout < Infinity)
  const timers = [
    timer('session', 'Session timeout', 'coordinator', keys.sessionTimeout),
    {
      ...timer('poll', 'Max poll interval', 'consumer', keys.maxPollInterval, since(behavior.heartbeatThread)),
      whenKilled: 'polls stop',
    },
    {
      ...interval('heartbeat', 'Heartbeat interval', 'consumer', keys.heartbeatInterval),
      sends: 'heartbeat',
      whenKilled: 'heartbeats stop',
    },
    { ...timer('rebalance', 'Rebalance timeout', 'coordinator', keys.maxPollInterval), rules: ['rebalance-timeout'] },
    interval(
      'initial-delay',
      'Initial delay',
      'coordinator',
      keys.initialRebalanceDelay,
      onlyClassic ?? (config.initialRebalanceDelay > 0 ? undefined : 'no delay'),
    ),
    {
      ...timer(
        'commit',
        'Commit timeout',
        'consumer',
        keys.apiTimeout,
        commitsSync ? commitAbsence : 'not with auto-commit',
      ),
      whenKilled: 'commits stop',
    },
    {
      ...interval(
        'auto-commit',
        'Auto-commit',
        'consumer',
        keys.autoCommitInterval,
        commitsSync || config.autoCommitInterval === Infinity ? 'turned off' : undefined,
      ),
      barName: 'Auto-commit timer',
    },
    interval('join-backoff', 'Join backoff', 'consumer', behavior.joinInterval ? undefined : keys.retryBackoff),
    timer('new-member', 'Join timeout', 'coordinator', undefined, onlyClassic ?? since(behavior.newMemberTimeout)),
  ]
  return withOutline(timers, groupOutline)
}
