// What changed for a failover in each release.

import { clusterReleases, notesOf } from '../../base/kafka/releases.ts'

const changes: { readonly [id: string]: string | undefined } = {
  '2.5': 'Brokers have ZooKeeper sessions of 18 s (KIP-537). The producer’s default is acks=1.',
  '2.7':
    'Removing a lagging follower no longer releases waiting writes (KAFKA-13091). Connection attempts have a setup timeout (KIP-601).',
  '3.0': 'The producer’s defaults are acks=all and idempotence (KIP-679).',
  '3.1': 'Removing a lagging follower releases waiting writes again (KAFKA-13091).',
  '3.3':
    'KRaft is ready for production (KIP-833), with sessions of 9 s. A fenced follower cannot join the ISR (KIP-841).',
  '3.6': 'With KRaft, an ISR shrink no longer raises the leader epoch (KAFKA-15021).',
  '3.7':
    'The high watermark waits for min.insync.replicas (KAFKA-15583). A former leader names the new one (KIP-951). Retry backoffs grow (KIP-580).',
  '3.9': 'A KRaft controller applies unclean.leader.election.enable.',
  '4.0':
    'ZooKeeper is removed. The controller checks sessions periodically, and a session outlives a controlled shutdown. A new controller also starts sessions for fenced brokers.',
  '4.1':
    'Eligible leader replicas are on by default (KIP-966). A refused registration is repeated every heartbeat interval. A new controller starts no session for a fenced broker (KAFKA-19130).',
}

/** The changes since the previous release in the list. */
export const releaseNotes: { readonly [id: string]: string } = notesOf(clusterReleases, changes, 'cluster')
