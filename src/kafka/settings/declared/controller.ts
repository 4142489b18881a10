// The settings of a KRaft controller.

import type { Settings } from './setting.ts'

export const controllerSettings: Settings = {
  'controller.quorum.fetch.timeout.ms': {
    label: 'Fetch timeout',
    labs: { quorum: 'main' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'How long a follower waits for a successful Fetch response before it starts an election (F in formulas). A leader resigns if no majority fetches within 1.5 × F. It sends BeginQuorumEpoch every F/2.',
    source: 'QuorumConfig; KIP-595, KIP-1236',
    modeled:
      'Each follower has a fetch timer of this length (F). Only a successful Fetch response resets it. The Raft thread checks it when it expires and after each message. The check-quorum timeout is 1.5 × F. Since 3.9, the BeginQuorumEpoch interval is F/2. Both are rounded down to whole milliseconds.',
  },
  'controller.quorum.election.timeout.ms': {
    label: 'Election timeout',
    labs: { quorum: 'main' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'How long a voter without a leader waits before it starts an election (E in formulas). Each wait adds a random time of less than E.',
    source: 'QuorumConfig; KIP-595',
    modeled:
      'A voter that enters a state without a leader waits this long (E), plus a random 0 to E − 1 ms. The remaining time carries over between states as in Kafka. With 0, nothing is added.',
  },
  'controller.quorum.election.backoff.max.ms': {
    label: 'Max election backoff',
    labs: { quorum: 'main' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'The maximum wait of a voter whose leader has resigned (X in formulas). Up to 4.0, it also limits the wait after a lost election.',
    source: 'QuorumConfig; KIP-595',
    modeled:
      'Up to 4.0, it limits a candidate’s backoff, which grows and varies as in that release. In every release, it limits the wait after EndQuorumEpoch for all successors except the first.',
  },
  'controller.quorum.request.timeout.ms': {
    label: 'Request timeout',
    labs: { quorum: 'main' },
    unit: 'ms',
    slider: [0, 10_000],
    help: 'How long a node waits for a response before it can send another request to the same node (Q in formulas). If it exceeds the fetch timeout, a lost Fetch is retried too late.',
    source: 'QuorumConfig; RequestManager',
    modeled:
      'A node has at most 1 in-flight request to each other node. Without a response, it can send the next one after this timeout. In 3.7, the timeout does not wake the Raft thread.',
  },
  'controller.quorum.retry.backoff.ms': {
    label: 'Retry backoff',
    labs: { quorum: 'advanced' },
    unit: 'ms',
    slider: [0, 1000],
    help: 'How long a node waits after a failed request, such as on a reset connection, before it sends another to the same node (B in formulas).',
    source: 'QuorumConfig; RequestManager',
    modeled:
      'After a failed request, the next request to the same node waits this long. The wait does not grow and has no jitter.',
  },
  'controller.quorum.append.linger.ms': {
    label: 'Append linger time',
    labs: { quorum: 'advanced' },
    unit: 'ms',
    slider: [0, 1000],
    help: 'How long the leader waits for more records before it writes them to its log.',
    source: 'QuorumConfig; BatchAccumulator',
    modeled: 'The leader writes its accumulated records to the log this long after the first of them was appended.',
  },
}
