// The settings of a replicated partition.

import { MINUTE, type Settings } from './setting.ts'

export const topicSettings: Settings = {
  'request.required.acks': {
    weakens: (_, to) => to !== 'all',
    label: 'acks',
    labs: { replication: 'main' },
    unit: 'replicas',
    slider: [-1, 3],
    help: 'How many in-sync replicas must have a record before it is acknowledged to a 0.8 producer. Use 0, 1, a higher number, or -1 for all.',
    source: 'SyncProducerConfig; KafkaApis.handleProduceRequest',
    modeled:
      'With 0, a write completes when it is sent. With 1, it completes when the leader appends it. With n, it completes when n replicas in the ISR have it. With a negative value, it completes when the high watermark passes it.',
  },
  'min.insync.replicas': {
    weakens: (from, to) => Number(to) < Math.min(Number(from), 2),
    label: 'min.insync.replicas',
    labs: { replication: 'main', failover: 'main' },
    owners: ['topic', 'broker', 'controller'],
    unit: 'replicas',
    slider: [1, 4],
    help: 'How many replicas must be in sync for a write with acks=all. With fewer, the leader rejects the write rather than risk losing it.',
    source: 'LogConfig; KAFKA-1555',
    leavesOut:
      'In the Replication lab, replication factors other than 3. Kafka does not validate the setting against the replication factor.',
    modeled:
      'While the ISR is smaller than this, the leader rejects writes with acks=all (NOT_ENOUGH_REPLICAS). A record that the high watermark passes during that time is not acknowledged. Since 3.7, the high watermark does not advance during that time.',
  },
  'unclean.leader.election.enable': {
    weakens: (_, to) => to === 'true',
    label: 'Unclean election',
    labs: { replication: 'main', failover: 'main' },
    owners: ['topic', 'broker', 'controller'],
    unit: 'word',
    help: 'Whether an out-of-sync replica can become the leader when no in-sync replica is available. Writes can then continue, but records can be lost.',
    source: 'LogConfig; KAFKA-1028, KIP-106',
    leavesOut: 'KRaft controllers ignored this setting up to 3.8. The Replication lab always applies it.',
    modeled:
      'It applies when no in-sync replica is available. With true, the first available replica in assignment order becomes the leader. With false, the partition has no leader.',
  },
  'eligible.leader.replicas.version': {
    label: 'ELR version',
    labs: { replication: 'main', failover: 'advanced' },
    owners: ['controller'],
    unit: 'word',
    help: 'A cluster feature. With 1, the controller tracks replicas that have left the ISR but still have all committed records.',
    source: 'KIP-966, KIP-1022',
    modeled:
      'With 1, a replica that leaves an ISR below min.insync.replicas stays eligible. It can become the leader when the ISR is empty.',
  },
  'replica.lag.max.messages': {
    label: 'Max lag in records',
    labs: { replication: 'main' },
    unit: 'messages',
    slider: [0, 6],
    help: 'How many messages a follower can lag before the leader removes it from the ISR. Kafka 0.9 removed this setting.',
    source: 'Partition.getOutOfSyncReplicas; KAFKA-1546',
    modeled:
      'The step “remove lagging follower” removes a follower from the ISR if the leader sees it lag by more than this.',
  },
  'replica.lag.time.max.ms': {
    label: 'Max lag time',
    labs: { replication: 'advanced', failover: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [500, 2 * MINUTE],
    help: 'How long a follower can lag or stop fetching before the leader removes it from the ISR.',
    source: 'Partition.maybeShrinkIsr; KIP-537',
    leavesOut: 'In the Replication lab, elapsed time. The step “remove slow follower” represents this check.',
    modeled:
      'In Broker failover, the leader checks its followers every half of this time. The Replication lab has no clock. Its step “remove slow follower” assumes that the follower has lagged for longer than this.',
  },
}
