// What changed for a failover in each release. A release that changed nothing needs no entry.

import {
  notesOf,
  noUpgrade,
  producers,
  producersWithDefaultAcks,
  type ReleaseNotes,
} from '../../base/kafka/releaseNotes.ts'
import { clusterReleases } from '../../base/kafka/releases.ts'

const changes: ReleaseNotes = {
  '2.5': [
    { text: 'Brokers have ZooKeeper sessions of 18 s (KIP-537).' },
    { text: 'The producer’s default is acks=1.', appliesTo: producersWithDefaultAcks },
  ],
  '2.7': [
    {
      text: 'After the leader removes a lagging follower, writes keep waiting until another write arrives (KAFKA-13091). Connection attempts have a setup timeout (KIP-601).',
    },
    { text: 'An isolated leader no longer stops accepting records when it tries to shrink its ISR (KIP-497).' },
  ],
  '3.0': [{ text: 'The producer’s defaults are acks=all and idempotence (KIP-679).', appliesTo: producers }],
  '3.1': [
    { text: 'The leader again acknowledges waiting writes as soon as it removes a lagging follower (KAFKA-13091).' },
  ],
  '3.3': [
    {
      text: 'KRaft is ready for production (KIP-833), with sessions of 9 s. A fenced follower cannot join the ISR (KIP-841).',
    },
  ],
  '3.6': [{ text: 'With KRaft, an ISR shrink no longer raises the leader epoch (KAFKA-15021).' }],
  '3.7': [
    {
      text: 'The high watermark advances only while min.insync.replicas is met (KAFKA-15583). A former leader tells the producer who the new leader is (KIP-951). Retry backoffs grow (KIP-580).',
    },
  ],
  '3.9': [
    { text: 'A KRaft controller applies unclean.leader.election.enable.' },
    {
      text: 'Since 3.9.2, a heartbeat times out after one heartbeat interval. A failed heartbeat or registration is repeated after another interval (KAFKA-19294).',
    },
  ],
  '4.0': [
    {
      text: 'ZooKeeper is removed. The controller checks sessions periodically, and a session outlives a controlled shutdown. A new controller also starts sessions for fenced brokers.',
    },
    { text: 'Kafka 4.0.0 lacks the fix of KAFKA-19294.', appliesTo: noUpgrade },
  ],
  '4.1': [
    {
      text: 'Eligible leader replicas are on by default (KIP-966). A new controller no longer starts sessions for fenced brokers (KAFKA-19130).',
    },
  ],
}

export const releaseNotes: ReleaseNotes = notesOf(clusterReleases, changes, 'cluster')
