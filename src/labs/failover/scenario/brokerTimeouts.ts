// How long a KRaft broker waits for the controller: in a heartbeat, and in a controlled shutdown. Times are in ms.

import type { EffectiveSettings } from '../../../base/kafka/settings/effective.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import type { ClusterBehavior } from '../behavior/behavior.ts'
import { keys } from './settingKeys.ts'

/** BrokerServer.shutdown, and since 3.8 KafkaBroker.shutdown. No setting changes it. */
export const SHUTDOWN_TIMEOUT_MS = 300_000

/** The default of controller.socket.timeout.ms, which limits each request (NodeToControllerRequestThread). */
const SOCKET_TIMEOUT_MS = 30_000

export type HeartbeatTimeout = {
  readonly length: number
  /** The key of the setting that decides the length. Undefined if the socket timeout does. */
  readonly decidedBy: string | undefined
  /** The broker.session.timeout.ms in the broker's own configuration. */
  readonly ownSession: number
}

/** BrokerServer.startup. A combined node has the session timeout of its controller, unless the brokers state one. */
export function heartbeatTimeoutOf(
  { config }: Variant,
  setting: EffectiveSettings,
  { heartbeatTimeout }: ClusterBehavior,
  hasCombinedNodes: boolean,
): HeartbeatTimeout {
  const sessionKey =
    hasCombinedNodes && config.cluster?.[keys.ownSession] === undefined ? keys.session : keys.ownSession
  const ownSession = Math.max(1, Number(setting(sessionKey) ?? Infinity))
  const { length, decidedBy } =
    heartbeatTimeout === 'half the session'
      ? { length: Math.floor(ownSession / 2), decidedBy: sessionKey }
      : { length: Number(setting(keys.heartbeat) ?? Infinity), decidedBy: keys.heartbeat }
  return heartbeatTimeout === 'socket timeout' || length > SOCKET_TIMEOUT_MS
    ? { length: SOCKET_TIMEOUT_MS, decidedBy: undefined, ownSession }
    : { length, decidedBy, ownSession }
}
