// What changed for replication in each release. A release that changed nothing needs no entry.

import { notesOf, noUpgrade, producersWithDefaultAcks, type ReleaseNotes } from '../../base/kafka/releaseNotes.ts'
import { partitionReleases } from '../../base/kafka/releases.ts'

const changes: ReleaseNotes = {
  '0.8.1': [
    {
      text: 'KAFKA-1555 was reported for this release. It does not have min.insync.replicas, and always allows unclean election. acks can be any number. Followers that exceed replica.lag.max.messages leave the ISR. The controller elects the running replica that has been in the ISR longest.',
    },
  ],
  '0.8.2': [
    {
      text: 'This release adds min.insync.replicas (KAFKA-1555) and unclean.leader.election.enable, which is true by default (KAFKA-1028). The controller elects the first running in-sync replica in the partition’s list of replicas. Followers learn one fetch later which records are committed.',
    },
  ],
  '0.9': [
    {
      text: 'This release removes replica.lag.max.messages (KAFKA-1546). acks must be -1, 0 or 1 (KAFKA-1697). The leader keeps its followers’ offsets when the controller shrinks the ISR.',
    },
  ],
  '0.11': [
    {
      text: 'A follower asks the leader where to truncate its log, instead of removing all records that it does not know to be committed (KIP-101). Unclean election is disabled by default (KIP-106).',
    },
  ],
  '1.1': [
    { text: 'The last ISR member stays in the ISR when it fails, even with unclean election enabled.' },
    { text: 'We recorded this release with unclean election disabled.', appliesTo: noUpgrade },
  ],
  '2.1': [
    {
      text: 'A follower truncates its log only where it differs from the leader’s (KIP-279). To join the ISR, it needs all records that the leader had at its election (KAFKA-7128). A follower that has the entire log is never removed as too slow.',
    },
  ],
  '2.5': [
    { text: 'Replication behaves as in 2.1.', appliesTo: noUpgrade },
    { text: 'The default of replica.lag.time.max.ms is 30 s (KIP-537).' },
  ],
  '2.7': [
    { text: 'Replication behaves as in 2.1.', appliesTo: noUpgrade },
    { text: 'Fetch responses report where the logs diverge.' },
  ],
  '3.0': [
    { text: 'Replication behaves as in 2.1.', appliesTo: noUpgrade },
    { text: 'The default is acks=all (KIP-679).', appliesTo: producersWithDefaultAcks },
    { text: 'Before Kafka 3.9, a KRaft controller does not hold unclean elections.' },
  ],
  '3.3': [
    { text: 'Replication behaves as in 3.0.', appliesTo: noUpgrade },
    { text: 'With KRaft, a broker that is fenced or shuts down does not join the ISR (KIP-841).' },
  ],
  '3.5': [
    { text: 'Replication behaves as in 3.0.', appliesTo: noUpgrade },
    { text: 'With KRaft, a broker joins the ISR only if it has not restarted since it caught up (KIP-903).' },
  ],
  '3.7': [
    { text: 'The leader does not commit records while the ISR is smaller than min.insync.replicas (KAFKA-15583).' },
  ],
  '3.9': [
    { text: 'Replication behaves as in 3.7.', appliesTo: noUpgrade },
    { text: 'A KRaft controller now applies unclean.leader.election.enable.' },
  ],
  '4.0': [
    {
      text: 'This release adds eligible leader replicas (KIP-966), which can be elected safely although they have left the ISR. They need eligible.leader.replicas.version=1, and the default is 0.',
    },
  ],
  '4.1': [{ text: 'Eligible leader replicas are on by default in a new cluster.' }],
  '4.3': [{ text: 'This release was recorded on a real cluster.', appliesTo: noUpgrade }],
}

export const releaseNotes: ReleaseNotes = notesOf(partitionReleases, changes, 'partition')
