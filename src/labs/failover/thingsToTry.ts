// The things to try of the presets about broker failover.

import {
  all,
  breakFirst,
  changeFault,
  release,
  set,
  type ThingsToTry,
  untilKnown,
} from '../../analysis/learn/thingToTry.ts'
import { ACK_TIMEOUT_KEY } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { keys } from '../../simulation/cluster/input/settingKeys.ts'

const REQUEST = 'request.timeout.ms'

export const thingsToTry: ThingsToTry = {
  'killed-or-frozen': [
    {
      action: 'Set broker.session.timeout.ms=4000',
      apply: set(keys.session, 4000),
      outcome:
        'Writes stop for {v1.outage} with the killed leader. With the frozen leader, they still stop for {v2.outage}.',
      expected: ['v1.outage < 6 s', 'v2.outage > 30 s'],
    },
    {
      action: 'Set request.timeout.ms=10000',
      apply: set(REQUEST, 10_000),
      outcome: 'The producer gives up on the frozen leader sooner, and writes stop for {v2.outage}.',
      expected: ['v2.outage < 15 s'],
    },
  ],
  'java-or-librdkafka': [
    {
      action: 'Set librdkafka’s request.timeout.ms=10000',
      apply: set(ACK_TIMEOUT_KEY, 10_000, [2]),
      outcome: 'Writes still stop for {v2.outage}. Only the leader checks this timeout, and the leader is frozen.',
      expected: ['v2.outage > 55 s'],
    },
    {
      action: 'Set socket.timeout.ms=10000',
      apply: set(REQUEST, 10_000, [2]),
      outcome: 'librdkafka gives up on the frozen leader sooner, and writes stop for {v2.outage}.',
      expected: ['v2.outage < 25 s'],
    },
  ],
  'killed-or-shut-down': [
    {
      action: 'Use 1 replica',
      apply: all(set('replicas', 1), untilKnown),
      outcome: 'No other broker can take over. Writes stop for {v2.outage}, even after a controlled shutdown.',
      expected: ['v2.outage > 60 s'],
    },
  ],
  'combined-node-killed': [
    {
      action: 'Set broker.session.timeout.ms=6000',
      apply: set(keys.session, 6000),
      outcome: 'The election of a new controller takes as long as before, and writes stop for {v1.outage}.',
      expected: ['v1.outage > 7500 ms', 'v1.outage < 11 s'],
    },
  ],
  'zone-killed-or-cut': [
    {
      action: 'Use 2 zones',
      apply: all(set('zones', 2), untilKnown),
      outcome:
        'Zone A has two of the three controllers. The remaining one cannot move leaders alone, so writes do not resume.',
      expected: ['v1.outage > 60 s'],
    },
  ],
  'follower-fails': [
    {
      action: 'Set replica.lag.time.max.ms=10000',
      apply: set(keys.lagTime, 10_000),
      outcome: 'The follower that cannot fetch leaves the ISR sooner, and writes stop for {v2.outage}.',
      expected: ['v2.outage < 16 s', 'v2.outage > 10 s'],
    },
    {
      action: 'Set acks=1',
      apply: set('acks', '1'),
      outcome: 'The leader does not wait for its followers, so writes do not stop.',
      expected: ['v1.outage < 100 ms', 'v2.outage < 100 ms'],
    },
  ],
  'quick-restart': [
    {
      action: 'Kill a follower instead',
      apply: all(changeFault(1, { node: 1 }), changeFault(2, { node: 1 })),
      outcome: 'A restarted follower can fetch before it has registered, so writes resume after {v2.outage}.',
      expected: ['v2.outage < 5 s', 'v1.outage > 7 s'],
    },
  ],
  'zookeeper-or-kraft': [
    {
      action: 'Set zookeeper.session.timeout.ms=9000',
      apply: set(keys.zookeeperSession, 9000, [1]),
      outcome: 'With the same timeout, writes stop for {v1.outage} with ZooKeeper and for {v2.outage} with KRaft.',
      expected: ['v1.outage < 12 s'],
    },
  ],
  'broker-gc-pause': [
    {
      action: 'Set request.timeout.ms=4000',
      apply: set(REQUEST, 4000),
      outcome: 'Now the shorter session helps the producer too: writes stop for {v2.outage} instead of {v1.outage}.',
      expected: ['v2.outage < 5500 ms', 'v1.outage > 5900 ms'],
    },
  ],
  'isolated-leader': [
    {
      action: 'End the isolation after 5 s',
      apply: set('fault.1.length', 5000),
      outcome:
        'The leader is back before its session expires. The followers fetch the records later, so nothing is lost.',
      expected: ['v1.lost = 0'],
    },
  ],
  'paused-leader-truncates': [
    {
      action: 'End the freeze after 6 s',
      apply: set('fault.1.length', 6000),
      outcome: 'The broker wakes up before its session expires. It is still the leader, so nothing is lost.',
      expected: ['v1.lost = 0'],
    },
  ],
  'failover-duplicates': [
    {
      action: 'Set request.timeout.ms=30000',
      apply: set(REQUEST, 30_000),
      outcome: 'The follower leaves the ISR before a request times out. Without a retry, there is no duplicate.',
      expected: ['v1.duplicates = 0'],
    },
  ],
  'broker-rolling-restart': [
    {
      action: 'Use 3 replicas',
      apply: set('replicas', 3),
      outcome: 'Two replicas are always in sync, so no record waits longer than {v1.outage}.',
      expected: ['v1.outage < 1 s'],
    },
    {
      action: 'Use Kafka 3.9 in the first variant',
      apply: release('3.9', 1),
      outcome: 'A broker can register as soon as it has started, so writes stop for only {v1.outage}.',
      expected: ['v1.outage < 15 s'],
    },
  ],
  'sweep-acks-min-isr': [
    {
      action: 'Set acks=1',
      apply: set('acks', '1'),
      outcome: 'The old leader wakes up and acknowledges {v1.lost} records, which are then lost.',
      expected: ['v1.lost > 0'],
    },
  ],
  'consumers-frozen-leader': [
    {
      action: 'Kill the broker instead',
      apply: changeFault(1, { kind: 'kill' }),
      outcome:
        'The consumer sees that its connection is closed and asks for metadata, so reads stop for only {v1.readGap}.',
      expected: ['v1.readGap < 13 s'],
    },
  ],
  'coordinator-freezes': [
    {
      action: 'Set default.api.timeout.ms to 10 s',
      apply: set('default.api.timeout.ms', 10_000),
      outcome: 'commitSync() throws {v1.failedCommits} times, and the consumer polls in between.',
      expected: ['v1.failedCommits > 1', 'v1.readGap < 11 s'],
    },
  ],
  'healthy-consumer-removed': [
    {
      action: 'Use the classic protocol',
      apply: set('group.protocol', 'classic'),
      outcome:
        'The consumer looks for a new coordinator after its own session timeout, so {v1.processedTwice} records are processed twice.',
      expected: ['v1.rebalances = 0'],
    },
  ],
  'zone-with-consumers': [
    {
      action: 'Make broker 1 the coordinator',
      apply: all(set('coordinator', 1), untilKnown),
      outcome:
        'The new coordinator restarts the failed consumer’s session. Even with the shorter timeout, reads stop for {v2.readGap}.',
      expected: ['v2.readGap > 30 s'],
    },
  ],
  'zone-fails': [
    {
      action: 'Make broker 1 the coordinator',
      apply: set('coordinator', 1),
      outcome: 'A new coordinator starts the session of the failed consumer again, and reads stop for {v1.readGap}.',
      expected: ['v1.readGap > 55 s'],
    },
  ],
  'broker-dies': [
    {
      action: 'Set request.timeout.ms=10000',
      apply: set('request.timeout.ms', 10_000),
      outcome: 'The producer gives up on the offline broker sooner, and writes stop for {v2.outage}.',
      expected: ['v2.outage < 25 s'],
    },
  ],
  'broker-roll': [
    {
      action: 'Use 2 replicas',
      apply: set('replicas', 2),
      outcome: 'Too few replicas are in sync for min.insync.replicas, so writes stop for {v1.outage}.',
      expected: ['v1.outage > 3 s'],
    },
  ],
  'break-cluster': [
    {
      action: 'Kill broker 1',
      apply: breakFirst('kill'),
      outcome: 'Writes to its partition stop for {v1.outage}.',
      expected: ['v1.outage > 5 s'],
    },
  ],
}
