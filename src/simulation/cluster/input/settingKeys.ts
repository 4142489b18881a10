// The keys of the topic, broker and controller settings that affect a failover.

import { IDLE_INTERVAL_KEY } from '../../../base/kafka/fetchBound.ts'
import { CLUSTER_MIN_ISR_KEY, consumerKey, OWN_SESSION_KEY } from '../../../base/kafka/settings/consumerKeys.ts'
import type { ClusterBehavior, Mode } from './behavior.ts'

export const keys = {
  session: 'broker.session.timeout.ms',
  ownSession: OWN_SESSION_KEY,
  heartbeat: 'broker.heartbeat.interval.ms',
  registration: 'initial.broker.registration.timeout.ms',
  zookeeperSession: 'zookeeper.session.timeout.ms',
  lagTime: 'replica.lag.time.max.ms',
  fetchBackoff: 'replica.fetch.backoff.ms',
  minIsr: 'min.insync.replicas',
  unclean: 'unclean.leader.election.enable',
  elr: 'eligible.leader.replicas.version',
  idleInterval: IDLE_INTERVAL_KEY,
  quorumFetch: 'controller.quorum.fetch.timeout.ms',
  quorumElection: 'controller.quorum.election.timeout.ms',
  leaderRebalance: 'auto.leader.rebalance.enable',
  leaderCheck: 'leader.imbalance.check.interval.seconds',
  offsetsReplicas: 'offsets.topic.replication.factor',
  offsetsMinIsr: CLUSTER_MIN_ISR_KEY,
} as const

/** Of the producer, for records without a key. It came with the partitioner of Kafka 3.3. */
export const AVAILABILITY_KEY = 'partitioner.availability.timeout.ms'

export const sessionKeyOf = ({ mode }: Pick<ClusterBehavior, 'mode'>): string =>
  mode === 'KRaft' ? keys.session : keys.zookeeperSession

/** The settings that have no effect in a mode. */
export const unusedKeys: { readonly [mode in Mode]: readonly string[] } = {
  KRaft: [keys.zookeeperSession],
  ZooKeeper: [
    keys.session,
    keys.ownSession,
    keys.heartbeat,
    keys.registration,
    keys.quorumFetch,
    keys.quorumElection,
    keys.idleInterval,
  ],
}

/** Of the consumers. */
export const REQUEST_KEY = consumerKey('request.timeout.ms')
export const SETUP_KEY = consumerKey('socket.connection.setup.timeout.ms')
