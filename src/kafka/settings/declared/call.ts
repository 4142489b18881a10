// The settings of a consumer’s or an admin client’s calls, and of a producer’s memory.

import { MINUTE, type Settings } from './setting.ts'

export const callSettings: Settings = {
  'default.api.timeout.ms': {
    label: 'API timeout',
    labs: { requests: 'main', groups: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'The total time that a consumer or admin client call can take, including retries. It applies to calls without their own timeout.',
    source: 'ConsumerConfig, KIP-266; AdminClientConfig, KIP-533',
    modeled:
      'A consumer or admin client call without its own timeout fails after this time, regardless of its attempts. Consumers before 2.0 and admin clients before 2.5 use request.timeout.ms instead.',
    textsIn: {
      group: {
        help: 'How long commitSync() waits for the coordinator before it throws a TimeoutException. Before 2.0, it waits without a limit.',
        source: 'ConsumerConfig; KIP-266',
        leavesOut: 'Other calls. The simulated application catches the exception and polls again.',
      },
    },
  },
  'session.timeout.ms': {
    label: 'Session timeout',
    labs: { requests: 'advanced', groups: 'main' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
    help: 'How long the coordinator waits for a heartbeat. Up to 1.1, request.timeout.ms must be greater.',
    source: 'ConsumerConfig',
    leavesOut: 'Heartbeats, except in the Consumer groups lab.',
    modeled:
      'The coordinator removes a member that has sent no heartbeat or commit for this long. The value is validated against heartbeat.interval.ms and, up to 1.1, against request.timeout.ms.',
    textsIn: {
      group: {
        help: 'How long the coordinator waits for a heartbeat before it removes a member. Up to 0.10.0, it also limits the time between polls.',
        source: 'ConsumerConfig; KIP-62, KIP-735',
        leavesOut: 'Up to 1.1, request.timeout.ms must be greater.',
      },
    },
  },
  'heartbeat.interval.ms': {
    label: 'Heartbeat interval',
    labs: { requests: 'advanced', groups: 'main' },
    unit: 'ms',
    slider: [100, MINUTE],
    help: 'How often a group member sends a heartbeat. It must be less than session.timeout.ms. It also limits each network poll of a consumer.',
    source: 'ConsumerConfig; ConsumerNetworkClient',
    leavesOut: 'Heartbeats, except in the Consumer groups lab.',
    modeled:
      'A group member sends a heartbeat this often. The value is validated against session.timeout.ms. Since 2.0, a consumer’s network poll lasts at most this long, and at most 5 s.',
    textsIn: {
      group: {
        help: 'How often a member sends a heartbeat. It learns of a rebalance from the response. The interval must be less than session.timeout.ms.',
        source: 'ConsumerConfig',
      },
    },
  },
  'fetch.max.wait.ms': {
    label: 'Max fetch wait',
    labs: { requests: 'advanced' },
    unit: 'ms',
    slider: [0, MINUTE],
    help: 'How long a broker waits for enough data before it responds to a fetch. Up to 1.1, request.timeout.ms must be greater.',
    source: 'ConsumerConfig',
    leavesOut: 'Fetch requests.',
    modeled: 'Up to 1.1, it is validated against request.timeout.ms.',
  },
  'buffer.memory': {
    label: 'Buffer memory',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'bytes',
    slider: [0, 67_108_864],
    help: 'The total bytes available for incomplete batches. send() blocks if there is not enough space for a new batch.',
    source: 'ProducerConfig; BufferPool',
    leavesOut: 'Compressed and split batches. The setting applies only if records have a size.',
    modeled:
      'If records have a size, it limits the total size of incomplete batches. A send() that lacks space for a new batch queues until other batches complete. Batches do not linger while a send() waits.',
  },
  'batch.size': {
    label: 'Batch size',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'bytes',
    slider: [0, 1_048_576],
    help: 'The capacity of a batch in bytes. Each batch takes this much of buffer.memory, even if it is not full. A larger record gets its own batch.',
    source: 'ProducerConfig; RecordAccumulator.append',
    leavesOut: 'Any effect in scenarios that set no record size.',
    modeled:
      'If records have a size, each new batch takes this much of buffer.memory, and its records must fit into it. A larger record takes its own size.',
  },
  'block.on.buffer.full': {
    label: 'Block on full buffer',
    labs: { requests: 'advanced' },
    unit: 'word',
    help: 'Whether send() in 0.8.2 waits forever for memory or throws immediately. In 0.9, true removes the limit of max.block.ms.',
    source: 'ProducerConfig; KIP-19',
    modeled:
      'In 0.8.2, send() either waits forever for memory or throws a BufferExhaustedException immediately. In 0.9, true removes the time limit from every wait in send().',
  },
}
