// The settings of a consumer group and its coordinator.

import { MINUTE, type Settings } from './setting.ts'

export const groupSettings: Settings = {
  'max.poll.interval.ms': {
    label: 'Max poll interval',
    labs: { groups: 'main' },
    unit: 'ms',
    slider: [100, 10 * MINUTE],
    help: 'The maximum time between 2 calls of poll(). After that, the consumer releases its partitions. It is also how long a rebalance waits for a member.',
    source: 'ConsumerConfig; KIP-62',
    modeled:
      'The poll timer runs while the application processes a batch. When it expires, a dynamic member leaves the group. The coordinator uses the value as the rebalance timeout.',
  },
  'max.poll.records': {
    label: 'Max poll records',
    labs: { groups: 'main' },
    unit: 'records',
    slider: [1, 1000],
    help: 'The maximum number of records that 1 call of poll() returns.',
    source: 'ConsumerConfig',
    leavesOut: 'The byte limits of a fetch, which can make a batch smaller.',
    modeled:
      'A poll returns the available records up to this number, partition by partition. The batch takes their number times the time per record.',
  },
  'group.protocol': {
    label: 'Group protocol',
    labs: { groups: 'main' },
    unit: 'word',
    help: 'With classic, all members join each rebalance. With consumer, the broker assigns the partitions and decides the session timeout and the heartbeat interval.',
    source: 'ConsumerConfig; KIP-848',
    leavesOut: 'Groups that mix both protocols.',
    modeled:
      'It selects JoinGroup, SyncGroup and Heartbeat, or ConsumerGroupHeartbeat. The settings of the other protocol are ignored.',
  },
  'partition.assignment.strategy': {
    label: 'Assignor',
    labs: { groups: 'main' },
    unit: 'word',
    help: 'With RangeAssignor, a rebalance is eager: all consumers revoke all partitions. With CooperativeStickyAssignor, only the partitions that move stop.',
    source: 'ConsumerConfig; KIP-429',
    leavesOut: 'Other assignors, and lists of assignors. Kafka needs the full class name.',
    modeled:
      'RangeAssignor gives each member consecutive partitions. CooperativeStickyAssignor keeps as many partitions with their owners as an even assignment allows.',
  },
  'group.instance.id': {
    label: 'Instance ID',
    labs: { groups: 'main' },
    unit: 'word',
    help: 'Makes a consumer a static member, which can restart within the session timeout without a rebalance. Here, per-consumer means a unique ID for each consumer.',
    source: 'ConsumerConfig; KIP-345',
    leavesOut: 'Consumers that run with the same ID at the same time.',
    modeled:
      'A static member keeps its partitions when it closes. It gets them back if it returns before its session expires.',
  },
  'enable.auto.commit': {
    weakens: (_, to) => to === 'true',
    label: 'Auto-commit',
    labs: { groups: 'main' },
    unit: 'word',
    help: 'Whether poll() commits offsets periodically. With false, the simulated application calls commitSync() after each batch.',
    source: 'ConsumerConfig',
    modeled:
      'With true, the consumer commits in poll(), before it joins, and when it closes. With false, it commits after each batch, and gets a CommitFailedException if it was removed.',
  },
  'auto.commit.interval.ms': {
    label: 'Auto-commit interval',
    labs: { groups: 'main' },
    unit: 'ms',
    slider: [100, MINUTE],
    help: 'How often poll() commits offsets. After a crash, the records since the last commit are processed again.',
    source: 'ConsumerConfig',
    modeled: 'The first poll after this interval commits the records that earlier polls have returned.',
  },
  'group.initial.rebalance.delay.ms': {
    label: 'Initial rebalance delay',
    labs: { groups: 'advanced' },
    owners: ['broker'],
    unit: 'ms',
    slider: [0, MINUTE],
    help: 'A broker setting. How long the first rebalance of an empty group waits for more consumers.',
    source: 'GroupCoordinatorConfig',
    modeled:
      'The wait repeats while new members arrive, up to the rebalance timeout in total. It applies only to the classic protocol.',
  },
  'group.min.session.timeout.ms': {
    label: 'Min session timeout',
    labs: { groups: 'advanced' },
    owners: ['broker'],
    unit: 'ms',
    slider: [100, MINUTE],
    help: 'A broker setting. The shortest session.timeout.ms with which a consumer can join. The simulator applies it if you change it, or turn on the limits under Behavior.',
    source: 'GroupCoordinatorConfig',
    modeled: 'The classic coordinator rejects a JoinGroup with a shorter session timeout.',
  },
  'group.max.session.timeout.ms': {
    label: 'Max session timeout',
    labs: { groups: 'advanced' },
    owners: ['broker'],
    unit: 'ms',
    slider: [1000, 60 * MINUTE],
    help: 'A broker setting. The longest session.timeout.ms with which a consumer can join. The simulator applies it if you change it, or turn on the limits under Behavior.',
    source: 'GroupCoordinatorConfig',
    modeled: 'The classic coordinator rejects a JoinGroup with a longer session timeout.',
  },
  'group.consumer.session.timeout.ms': {
    label: 'Session timeout (broker)',
    labs: { groups: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'A broker setting. It replaces session.timeout.ms with group.protocol=consumer.',
    source: 'GroupCoordinatorConfig; KIP-848',
    modeled: 'The coordinator removes a member that has sent no ConsumerGroupHeartbeat for this long.',
  },
  'group.consumer.heartbeat.interval.ms': {
    label: 'Heartbeat interval (broker)',
    labs: { groups: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [100, MINUTE],
    help: 'A broker setting. It replaces heartbeat.interval.ms with group.protocol=consumer.',
    source: 'GroupCoordinatorConfig; KIP-848',
    modeled: 'Each member sends a ConsumerGroupHeartbeat this often. It acknowledges a new assignment immediately.',
  },
}
