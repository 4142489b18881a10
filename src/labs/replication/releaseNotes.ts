// What changed in each release.

import type { PartitionReleaseId } from '../../base/kafka/releases.ts'

/** How each release differs from the previous one in the list. The type requires an entry for every release. */
export const releaseNotes: { readonly [id in PartitionReleaseId]: string } = {
  '0.8.1':
    'KAFKA-1555 was reported for this release. It has no min.insync.replicas and always allows unclean election. acks can be any number. Followers that exceed replica.lag.max.messages leave the ISR. The oldest live ISR member is elected.',
  '0.8.2':
    'Adds min.insync.replicas (KAFKA-1555) and unclean.leader.election.enable, which is true by default (KAFKA-1028). The first live ISR member in assignment order is elected. Followers get the high watermark 1 fetch later.',
  '0.9':
    'Removes replica.lag.max.messages (KAFKA-1546). acks must be -1, 0 or 1 (KAFKA-1697). The leader keeps its followers’ offsets when the controller shrinks the ISR.',
  '0.10': 'Replication behaves as in 0.9.',
  '0.11':
    'A follower truncates to where its last epoch ends on the leader, instead of to its own high watermark (KIP-101). Unclean election is disabled by default (KIP-106).',
  '1.0': 'Replication behaves as in 0.11.',
  '1.1':
    'The last ISR member stays in the ISR when it fails, even with unclean election enabled. The recordings have it disabled.',
  '2.1':
    'A follower truncates to where the logs diverge (KIP-279). It must reach the start of the leader epoch to join the ISR (KAFKA-7128). A follower with the entire log is never too slow.',
  '2.2': 'Replication behaves as in 2.1.',
  '2.3': 'Replication behaves as in 2.1.',
  '2.4': 'Replication behaves as in 2.1.',
  '2.5': 'Replication behaves as in 2.1. The default of replica.lag.time.max.ms is 30 s (KIP-537).',
  '2.6': 'Replication behaves as in 2.1.',
  '2.7': 'Replication behaves as in 2.1. Fetch responses report where the logs diverge.',
  '2.8': 'Replication behaves as in 2.1.',
  '3.0':
    'Replication behaves as in 2.1. The default is acks=all (KIP-679). KRaft performs no unclean election before 3.9.',
  '3.1': 'Replication behaves as in 3.0.',
  '3.2': 'Replication behaves as in 3.0.',
  '3.3':
    'Replication behaves as in 3.0. With KRaft, a broker that is fenced or shuts down does not join the ISR (KIP-841).',
  '3.4': 'Replication behaves as in 3.0.',
  '3.5':
    'Replication behaves as in 3.0. With KRaft, a broker joins the ISR only with its current broker epoch (KIP-903).',
  '3.6': 'Replication behaves as in 3.0.',
  '3.7': 'The high watermark does not advance while the ISR is smaller than min.insync.replicas (KAFKA-15583).',
  '3.8': 'Replication behaves as in 3.7.',
  '3.9': 'Replication behaves as in 3.7. KRaft honors unclean.leader.election.enable.',
  '4.0': 'Adds eligible leader replicas (KIP-966). They need eligible.leader.replicas.version=1, and the default is 0.',
  '4.1': 'Eligible leader replicas are on by default in a new cluster.',
  '4.2': 'Replication behaves as in 4.1.',
  '4.3': 'Replication behaves as in 4.1. This release was recorded on a real cluster.',
  '4.4': 'Replication behaves as in 4.1.',
}
