// The settings that decide how a failed broker is detected.

import { MINUTE, type Settings } from './setting.ts'

export const brokerSettings: Settings = {
  'broker.session.timeout.ms': {
    label: 'Broker session',
    labs: { failover: 'main' },
    owners: ['controller'],
    unit: 'ms',
    slider: [1000, MINUTE],
    help: 'How long the KRaft controller waits for a heartbeat before it fences a broker and moves its leaders. Only the controller’s value counts.',
    source: 'BrokerHeartbeatManager; KIP-631',
    modeled:
      'The session ends this long after the last heartbeat, even if the broker’s connection was closed. Since 4.0, the controller checks the sessions every eighth of this time.',
  },
  'broker.heartbeat.interval.ms': {
    label: 'Broker heartbeat',
    labs: { failover: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [100, 10_000],
    help: 'The time between a broker’s heartbeats to the KRaft controller.',
    source: 'BrokerLifecycleManager; KIP-631',
    modeled: 'The random seed decides when each broker sends its first heartbeat. A heartbeat arrives at once.',
  },
  'zookeeper.session.timeout.ms': {
    label: 'ZooKeeper session',
    labs: { failover: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [4000, 40_000],
    help: 'How long ZooKeeper waits for a request from a broker before it ends the session. The controller then moves the broker’s leaders.',
    source: 'ZooKeeperServer; KIP-537',
    modeled:
      'ZooKeeper limits it to between 2 and 20 ticks, and ends a session at the next tick. A broker sends a ping every third of this time.',
  },
  'replica.fetch.backoff.ms': {
    label: 'Replica fetch backoff',
    labs: { failover: 'advanced' },
    owners: ['broker'],
    unit: 'ms',
    slider: [0, 5000],
    help: 'How long a follower waits after a failed fetch.',
    source: 'AbstractFetcherThread.delayPartitions',
    leavesOut: 'A follower that learns of an election before the new leader does. It delays acks=all by this time.',
    modeled: 'A follower waits this long if its leader refuses connections or does not know yet that it leads.',
  },
}
