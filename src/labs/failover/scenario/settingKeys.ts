// The keys of the topic, broker and controller settings that affect a failover.

import { consumerKey } from '../../../base/kafka/settings/consumerKeys.ts'
import type { ClusterBehavior, Mode } from '../behavior/behavior.ts'

export const keys = {
  session: 'broker.session.timeout.ms',
  heartbeat: 'broker.heartbeat.interval.ms',
  zookeeperSession: 'zookeeper.session.timeout.ms',
  lagTime: 'replica.lag.time.max.ms',
  fetchBackoff: 'replica.fetch.backoff.ms',
  minIsr: 'min.insync.replicas',
  unclean: 'unclean.leader.election.enable',
  elr: 'eligible.leader.replicas.version',
} as const

export const sessionKeyOf = ({ mode }: Pick<ClusterBehavior, 'mode'>): string =>
  mode === 'KRaft' ? keys.session : keys.zookeeperSession

/** The settings that have no effect in a mode. */
export const unusedKeys: { readonly [mode in Mode]: readonly string[] } = {
  KRaft: [keys.zookeeperSession],
  ZooKeeper: [keys.session, keys.heartbeat],
}

/** Of the consumers. */
export const REQUEST_KEY = consumerKey('request.timeout.ms')
export const SETUP_KEY = consumerKey('socket.connection.setup.timeout.ms')
