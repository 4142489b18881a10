// What changed for replication in each release. A release that changed nothing needs no entry.

import { notesOf, noUpgrade, producersWithDefaultAcks, type ReleaseNotes } from '../../base/kafka/releaseNotes.ts'
import { partitionReleases } from '../../base/kafka/releases.ts'

const changes: ReleaseNotes = {
  '0.8.1': [
    {
      text: 'KAFKA-1555 was reported for this release. It has no min.insync.replicas and always allows unclean election. acks can be any number. Followers that exceed replica.lag.max.messages leave the ISR. The oldest live ISR member is elected.',
    },
  ],
  '0.8.2': [
    {
      text: 'Adds min.insync.replicas (KAFKA-1555) and unclean.leader.election.enable, which is true by default (KAFKA-1028). The first live ISR member in assignment order is elected. Followers get the high watermark 1 fetch later.',
    },
  ],
  '0.9': [
    {
      text: 'Removes replica.lag.max.messages (KAFKA-1546). acks must be -1, 0 or 1 (KAFKA-1697). The leader keeps its followers’ offsets when the controller shrinks the ISR.',
    },
  ],
  '0.11': [
    {
      text: 'A follower truncates to where its last epoch ends on the leader, instead of to its own high watermark (KIP-101). Unclean election is disabled by default (KIP-106).',
    },
  ],
  '1.1': [
    { text: 'The last ISR member stays in the ISR when it fails, even with unclean election enabled.' },
    { text: 'The recordings have it disabled.', appliesTo: noUpgrade },
  ],
  '2.1': [
    {
      text: 'A follower truncates to where the logs diverge (KIP-279). It must reach the start of the leader epoch to join the ISR (KAFKA-7128). A follower with the entire log is never too slow.',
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
    { text: 'KRaft performs no unclean election before 3.9.' },
  ],
  '3.3': [
    { text: 'Replication behaves as in 3.0.', appliesTo: noUpgrade },
    { text: 'With KRaft, a broker that is fenced or shuts down does not join the ISR (KIP-841).' },
  ],
  '3.5': [
    { text: 'Replication behaves as in 3.0.', appliesTo: noUpgrade },
    { text: 'With KRaft, a broker joins the ISR only with its current broker epoch (KIP-903).' },
  ],
  '3.7': [
    { text: 'The high watermark does not advance while the ISR is smaller than min.insync.replicas (KAFKA-15583).' },
  ],
  '3.9': [
    { text: 'Replication behaves as in 3.7.', appliesTo: noUpgrade },
    { text: 'KRaft honors unclean.leader.election.enable.' },
  ],
  '4.0': [
    {
      text: 'Adds eligible leader replicas (KIP-966). They need eligible.leader.replicas.version=1, and the default is 0.',
    },
  ],
  '4.1': [{ text: 'Eligible leader replicas are on by default in a new cluster.' }],
  '4.3': [{ text: 'This release was recorded on a real cluster.', appliesTo: noUpgrade }],
}

export const releaseNotes: ReleaseNotes = notesOf(partitionReleases, changes, 'partition')
