// The settings that affect a client run, in form order.

import type { EffectiveSettings } from '../../../kafka/settings/effective.ts'
import type { Value } from '../../../kafka/settings/types.ts'

/** The settings of the client lab. */
export const connectionSettings = [
  'socket.connection.setup.timeout.ms',
  'socket.connection.setup.timeout.max.ms',
  'connections.setup.timeout.ms',
  'reconnect.backoff.ms',
  'reconnect.backoff.max.ms',
  'request.timeout.ms',
  'max.in.flight.requests.per.connection',
  'max.block.ms',
  'metadata.fetch.timeout.ms',
  'timeout.ms',
  'retry.backoff.ms',
  'retry.backoff.max.ms',
  'metadata.max.age.ms',
  'connections.max.idle.ms',
  'metadata.recovery.strategy',
  'metadata.recovery.rebootstrap.trigger.ms',
  'client.dns.lookup',
  'enable.idempotence',
] as const

/** The settings that control records and calls. */
export const mainRequestSettings = [
  'delivery.timeout.ms',
  'request.timeout.ms',
  'retries',
  'default.api.timeout.ms',
  'retry.backoff.ms',
  'linger.ms',
  'max.block.ms',
  'metadata.fetch.timeout.ms',
  'acks',
  'enable.idempotence',
  'buffer.memory',
  'batch.size',
] as const

/** The settings of the requests lab, main settings first. */
export const requestSettings: readonly string[] = [
  ...new Set<string>([
    ...mainRequestSettings,
    ...connectionSettings,
    'session.timeout.ms',
    'heartbeat.interval.ms',
    'fetch.max.wait.ms',
    'block.on.buffer.full',
  ]),
]

export const isTrue = (value: Value): boolean => String(value).trim().toLowerCase() === 'true'

/** Whether the producer runs with idempotence, after the release's default and conflicting settings are applied. */
export const isIdempotent = (value: EffectiveSettings): boolean => isTrue(value('enable.idempotence') ?? false)
