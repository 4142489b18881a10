// The keys of the consumer and broker settings that affect a group.

import type { GroupWorld } from './world.ts'

/** In form order. */
export const settingKeys = {
  sessionTimeout: 'session.timeout.ms',
  heartbeatInterval: 'heartbeat.interval.ms',
  maxPollInterval: 'max.poll.interval.ms',
  maxPollRecords: 'max.poll.records',
  protocol: 'group.protocol',
  assignor: 'partition.assignment.strategy',
  instanceId: 'group.instance.id',
  autoCommit: 'enable.auto.commit',
  autoCommitInterval: 'auto.commit.interval.ms',
  apiTimeout: 'default.api.timeout.ms',
  retryBackoff: 'retry.backoff.ms',
  initialRebalanceDelay: 'group.initial.rebalance.delay.ms',
  minSessionTimeout: 'group.min.session.timeout.ms',
  maxSessionTimeout: 'group.max.session.timeout.ms',
  brokerSessionTimeout: 'group.consumer.session.timeout.ms',
  brokerHeartbeatInterval: 'group.consumer.heartbeat.interval.ms',
} as const

/** The setting that does the job of `key` in a run. Apply it to a rule's setting before showing that. */
export function keyInForce(key: string, { config, behavior }: Pick<GroupWorld, 'config' | 'behavior'>): string {
  if (config.protocol !== 'consumer')
    return key === settingKeys.maxPollInterval && !behavior.heartbeatThread ? settingKeys.sessionTimeout : key
  if (key === settingKeys.sessionTimeout) return settingKeys.brokerSessionTimeout
  return key === settingKeys.heartbeatInterval ? settingKeys.brokerHeartbeatInterval : key
}
